namespace Simulation.Reports.Files;

/// <summary>Writes files so that a reader never sees a part of one.</summary>
internal static class AtomicFiles
{
    /// <summary>
    /// Writes all files under temporary names, and then renames them in order. If a write fails, as on a full disk,
    /// no file changes.
    /// </summary>
    public static void Write(params IReadOnlyList<(string Path, string Text)> files)
    {
        string suffix = $".{Path.GetRandomFileName()}";
        try
        {
            foreach ((string path, string text) in files)
            {
                File.WriteAllText(path + suffix, text);
            }

            foreach ((string path, _) in files)
            {
                File.Move(path + suffix, path, overwrite: true);
            }
        }
        finally
        {
            foreach (string partial in files.Select(file => file.Path + suffix).Where(File.Exists))
            {
                File.Delete(partial);
            }
        }
    }
}
