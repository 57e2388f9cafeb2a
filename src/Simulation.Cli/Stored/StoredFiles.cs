using System.Text.Json;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Stored;

/// <summary>Reads the files of a result, any of which may be damaged.</summary>
internal static class StoredFiles
{
    private const string Damaged = "it is empty, truncated or damaged";

    /// <summary>Returns an error for each damaged JSON file of a single run.</summary>
    public static IEnumerable<CommandFailure> DamageIn(string folder)
    {
        (string Name, bool IsRead)[] files =
        [
            ("result.json", StoredResult.In(folder) is not null && RunOutline.Read(folder) is not null),
            (StorageManifest.Name, StorageManifest.Read(folder) is not null),
            (FailureStates.Name, FailureStates.Read(folder) is not null),
            ("meta.json", StoredOrigin.Of(folder).Version is not null),
        ];
        return from file in files
            let path = Path.Combine(folder, file.Name)
            where !file.IsRead && File.Exists(path)
            select Unreadable($"{path}: {Damaged}");
    }

    /// <summary>Warns about each damaged JSON file of a run. A command may still work without them.</summary>
    public static void WarnOfDamage(string folder, Shell shell)
    {
        foreach (CommandFailure damage in DamageIn(folder))
        {
            shell.Say("warning: " + damage.Message);
        }
    }

    /// <summary>Reads a stored report, and checks that it starts and ends as its format requires.</summary>
    /// <exception cref="CommandFailure">The file is missing or damaged.</exception>
    public static string ReadReport(string path)
    {
        string text = CommandFailure.Read(path);
        bool isWhole = Path.GetFileName(path) switch
        {
            "result.json" => StoredJson.Read(path, root =>
                root.GetProperty("runs").ValueKind == JsonValueKind.Array ? path : null
            )
                is not null,
            "junit.xml" => EndsWith("</testsuites>"),
            "report.html" => EndsWith("</html>"),
            "openmetrics.txt" => EndsWith("# EOF"),
            "metrics.csv" => HasLinesWith("run,design,"),
            _ => HasLinesWith("# "),
        };
        return isWhole ? text : throw Unreadable($"{path}: {Damaged}");

        bool EndsWith(string end) => text.AsSpan().TrimEnd().EndsWith(end, StringComparison.Ordinal);
        bool HasLinesWith(string header) =>
            text.Contains(header, StringComparison.Ordinal) && text.EndsWith('\n');
    }

    /// <summary>Returns a top-level list of the stored scenario without validating it. It may be empty.</summary>
    public static IReadOnlyList<YamlNode> ListInScenario(string folder, string key) =>
        (InScenario(folder, key) as YamlList)?.Items ?? [];

    /// <summary>Returns a top-level value of the stored scenario, or null.</summary>
    public static YamlNode? InScenario(string folder, string key)
    {
        string file = Path.Combine(folder, StoredResult.ScenarioFile);
        YamlNode? root = File.Exists(file)
            ? YamlReader.Read(file, File.ReadAllText(file), new ProblemList())
            : null;
        return (root as YamlMap)?[key];
    }

    /// <summary>Calls a function that reads the <see cref="StoredEvents"/> of a folder.</summary>
    /// <exception cref="CommandFailure">A file is damaged.</exception>
    public static void ReadEvents(string folder, Action read)
    {
        try
        {
            read();
        }
        catch (InvalidDataException damaged)
        {
            // The message starts with the file's name.
            throw Unreadable(Path.Join(folder, damaged.Message));
        }
    }

    /// <summary>Checks a history without a recorded hash against the operation count in <c>result.json</c>.</summary>
    /// <returns>The path.</returns>
    /// <exception cref="InvalidDataException">The file is truncated.</exception>
    public static string RequireOperations(string path, int operations)
    {
        using StreamReader lines = new(HistoryFiles.Open(path));
        int invoked = 0;
        string last = "}";
        while (lines.ReadLine() is { } line)
        {
            invoked += line.Contains("\"invoke\"", StringComparison.Ordinal) ? 1 : 0;
            last = line;
        }

        return invoked >= operations && last.EndsWith('}') ? path : throw new InvalidDataException(Damaged);
    }

    private static CommandFailure Unreadable(string pathAndReason) =>
        new(ExitCode.WrongInput, $"cannot read {pathAndReason}. Restore the file from a backup.");
}
