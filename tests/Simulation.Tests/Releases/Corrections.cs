namespace Simulation.Tests.Releases;

/// <summary>Compares the differences from the releases with <c>tests/data/releases/corrections.txt</c>.</summary>
internal static class Corrections
{
    private const string Separator = " | ";

    /// <summary>The fields of each line: check, subject, releases, difference, and the wrong result.</summary>
    public static IReadOnlyList<string[]> Lines { get; } =
    [
        .. File.ReadLines(Path.Combine(Release.Folder, "corrections.txt"))
            .Where(line => line is [not '#', ..])
            .Select(line => line.Split(Separator)),
    ];

    /// <summary>Fails for a difference that has no line, and for a line that has no difference.</summary>
    public static void AssertListed(
        string check,
        string subject,
        Func<Release, IEnumerable<string>> differencesFrom
    )
    {
        string[] found =
        [
            .. from release in Release.All
            from difference in differencesFrom(release).Distinct(StringComparer.Ordinal)
            group release.Commit by difference into commits
            select string.Join(Separator, check, subject, string.Join(' ', commits), commits.Key),
        ];
        string[] listed =
        [
            .. Lines
                .Where(fields => fields[0] == check && fields[1] == subject)
                .Select(fields => string.Join(Separator, fields[..^1])),
        ];
        string[] problems =
        [
            .. found
                .Except(listed, StringComparer.Ordinal)
                .Select(line => "Restore this, or name the wrong result in corrections.txt: " + line),
            .. listed
                .Except(found, StringComparer.Ordinal)
                .Select(line => "Remove this stale line from corrections.txt: " + line),
        ];
        Assert.True(problems.Length == 0, string.Join('\n', problems));
    }
}
