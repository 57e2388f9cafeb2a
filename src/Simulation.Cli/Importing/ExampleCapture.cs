using Simulation.Cli.Output;
using Simulation.Reports.Files;

namespace Simulation.Cli.Importing;

/// <summary>The traces and facts of the sample shop, which are embedded in simlab.</summary>
internal static class ExampleCapture
{
    /// <summary>The default name of the scenario.</summary>
    public const string Name = "shop";

    /// <summary>Copies the traces and facts to files, unless they exist. Returns the path of the traces.</summary>
    /// <param name="folder">The output folder, or an empty string for the current one.</param>
    /// <param name="factsPath">The path for the facts, or null if the user has named another file.</param>
    public static string Extract(string folder, string? factsPath)
    {
        string tracesPath = Path.Combine(folder, Name + ".traces.jsonl.gz");
        Copy("example/traces", tracesPath);
        if (factsPath is not null)
        {
            Copy("example/facts", factsPath);
        }

        return tracesPath;
    }

    private static void Copy(string resource, string path)
    {
        if (File.Exists(path))
        {
            return;
        }

        FileOutput.WriteTo(path, () =>
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
            using Stream source = typeof(ExampleCapture).Assembly.GetManifestResourceStream(resource)!;
            AtomicFiles.Write(path, source.CopyTo);
        });
    }
}
