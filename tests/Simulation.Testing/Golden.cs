namespace Simulation.Testing;

/// <summary>Reads golden files with the expected output of tests. <c>GOLDEN=update</c> rewrites them.</summary>
public static class Golden
{
    /// <summary>Returns the text of a golden file. In update mode, overwrites the file first.</summary>
    /// <param name="name">The path relative to <c>tests/data/goldens</c>, without the extension.</param>
    /// <param name="actual">The current output.</param>
    public static string Expected(string name, string actual) =>
        ExpectedAt(Repository.PathOf("tests", "data", "goldens", name + ".txt"), actual);

    /// <summary>Does the same as <see cref="Expected"/> for a file at any path.</summary>
    public static string ExpectedAt(string path, string actual)
    {
        Update(path, actual);
        return File.Exists(path) ? File.ReadAllText(path) : $"no golden file {path}";
    }

    /// <summary>Overwrites a file in update mode, and otherwise does nothing.</summary>
    public static void Update(string path, string actual)
    {
        if (Environment.GetEnvironmentVariable("GOLDEN") == "update")
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, actual);
        }
    }
}
