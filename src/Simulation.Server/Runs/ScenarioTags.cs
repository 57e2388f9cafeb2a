namespace Simulation.Server.Runs;

/// <summary>Reads the <c>tags:</c> line of a resolved scenario without parsing the YAML.</summary>
internal static class ScenarioTags
{
    private const string TagsPrefix = "tags: [";
    private const int HeadLengthMax = 1 << 16;

    /// <summary>Returns the tags from the first folder that has a resolved scenario.</summary>
    /// <param name="folders">The folders of the runs of one scenario.</param>
    public static IReadOnlyList<string> Read(IEnumerable<string> folders)
    {
        string? scenario = folders
            .Select(folder => SafeFolder.FileIn(folder, StoredRun.ScenarioFile))
            .FirstOrDefault(file => file is not null);
        string? line = scenario is null
            ? null
            : Array.Find(ReadHead(scenario).Split('\n'), one =>
                one.StartsWith(TagsPrefix, StringComparison.Ordinal)
            );
        return line is null
            ? []
            :
            [
                .. line[TagsPrefix.Length..]
                    .TrimEnd(']', ' ')
                    .Split(',', StringSplitOptions.TrimEntries)
                    .Select(tag => tag.Trim('"', '\''))
                    .Where(tag => tag.Length > 0),
            ];
    }

    /// <summary>
    /// Reads only the start of the file, because tags are near the top and the file may be huge.
    /// </summary>
    private static string ReadHead(string path)
    {
        using StreamReader reader = new(path);
        char[] head = new char[HeadLengthMax];
        return new string(head, 0, reader.ReadBlock(head));
    }
}
