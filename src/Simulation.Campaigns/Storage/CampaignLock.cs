namespace Simulation.Campaigns.Storage;

/// <summary>A file lock that shows whether a campaign is running. The system releases it after a kill too.</summary>
internal static class CampaignLock
{
    /// <summary>Marks a campaign as running. Returns null if another process has, or the folder is missing.</summary>
    public static FileStream? Hold(string folder, string id)
    {
        try
        {
            return new(
                PathOf(folder, id),
                FileMode.OpenOrCreate,
                FileAccess.Write,
                FileShare.None,
                1,
                FileOptions.DeleteOnClose
            );
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    public static bool IsHeld(string folder, string id)
    {
        // The id comes from a stored journal, so it must not choose a path.
        if (
            !id.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-')
            || new FileInfo(PathOf(folder, id)) is not { Exists: true, LinkTarget: null } file
        )
        {
            return false;
        }

        try
        {
            file.Open(FileMode.Open, FileAccess.ReadWrite, FileShare.None).Dispose();
            return false;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return true;
        }
    }

    private static string PathOf(string folder, string id) => Path.Combine(folder, $".sweep-{id}.lock");
}
