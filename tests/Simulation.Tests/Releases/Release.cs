using System.Formats.Tar;
using System.Globalization;
using System.IO.Compression;
using Simulation.Testing;

namespace Simulation.Tests.Releases;

/// <summary>What <c>.ci/freeze-release</c> has recorded about a release in <c>tests/data/releases</c>.</summary>
internal sealed class Release
{
    public static readonly string Folder = Repository.PathOf("tests", "data", "releases");

    private static readonly Dictionary<string, string> TextByHash = ReadArchives();

    private readonly Dictionary<(string Kind, string Subject), string[]> _rows;

    private Release(string file)
    {
        Commit = Path.GetFileNameWithoutExtension(file);
        _rows = File.ReadLines(file)
            .Select(line => line.Split('\t'))
            .ToDictionary(fields => (fields[0], fields[1]), fields => fields[2..]);
    }

    /// <summary>All releases, oldest first.</summary>
    public static IReadOnlyList<Release> All { get; } =
    [
        .. Directory
            .GetFiles(Folder, "*.tsv")
            .Select(file => new Release(file))
            .OrderBy(release =>
                long.Parse(release.ValuesOf("commit", "time")[0], CultureInfo.InvariantCulture)
            ),
    ];

    public string Commit { get; }

    /// <summary>Returns the subjects of a kind of row in any release, such as the names of all scenarios.</summary>
    public static IEnumerable<string> SubjectsOf(string kind) =>
        All.SelectMany(release => release._rows.Keys)
            .Where(key => key.Kind == kind)
            .Select(key => key.Subject)
            .Distinct(StringComparer.Ordinal);

    /// <summary>Returns the values of a row, or none if this release lacks it.</summary>
    public string[] ValuesOf(string kind, string subject) => _rows.GetValueOrDefault((kind, subject), []);

    /// <summary>Returns a bundled scenario as released, or null if this release lacks it.</summary>
    public ScenarioVersion? Scenario(string name) =>
        ValuesOf("scenario", name) is [var hash] ? new(TextByHash[hash]) : null;

    /// <summary>Returns a scenario of the manual with its exit code, or null if this release lacks it.</summary>
    public (string Text, string Exit)? Example(string name) =>
        ValuesOf("example", name) is [var hash, var exit] ? (TextByHash[hash], exit) : null;

    public string VerdictOf(string scenario, string cell) =>
        ValuesOf("verdict", $"{scenario} {cell}").SingleOrDefault("held");

    private static Dictionary<string, string> ReadArchives()
    {
        Dictionary<string, string> texts = new(StringComparer.Ordinal);
        foreach (string archive in Directory.GetFiles(Folder, "*.tar.gz"))
        {
            using GZipStream stream = new(File.OpenRead(archive), CompressionMode.Decompress);
            using TarReader tar = new(stream);
            while (tar.GetNextEntry(copyData: true) is { } entry)
            {
                using StreamReader text = new(entry.DataStream!, leaveOpen: true);
                texts.Add(entry.Name, text.ReadToEnd());
            }
        }

        return texts;
    }
}
