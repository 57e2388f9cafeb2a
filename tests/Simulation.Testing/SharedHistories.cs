namespace Simulation.Testing;

/// <summary>
/// Histories with known verdicts. simlab's own are in <c>tests/data/histories</c>. Third-party ones are read in
/// place, from <c>SIMLAB_SHARED_HISTORIES</c> if it is set and otherwise from <c>../shared/histories</c>.
/// </summary>
public static class SharedHistories
{
    private static readonly string[] OwnFolders = ["canonical", "small-exact", "synthetic"];

    /// <summary>
    /// Returns the rows of <c>tests/data/known-verdicts.tsv</c>. <c>file#id</c> names one line of a file, and that
    /// line contains its own verdicts.
    /// </summary>
    public static IReadOnlyList<(string File, string Model, string Verdict)> Manifest() =>
        [
            .. File.ReadLines(Repository.PathOf("tests", "data", "known-verdicts.tsv"))
                .Skip(1)
                .Select(line => line.Split('\t'))
                .Select(cells => (cells[0], cells[2], cells[3])),
        ];

    /// <summary>Returns the path of a third-party file or folder, which may not exist.</summary>
    public static string PathOf(string file) =>
        Path.Combine(OutsideInput.Folder("SIMLAB_SHARED_HISTORIES", "histories"), file);

    /// <summary>Returns the path of a history, and skips the calling test if a third-party one is missing.</summary>
    public static string Require(string file) =>
        OwnFolders.Contains(file.Split('/')[0], StringComparer.Ordinal)
            ? Repository.PathOf("tests", "data", "histories", file)
            : OutsideInput.Require(PathOf(file), "A known verdict");
}
