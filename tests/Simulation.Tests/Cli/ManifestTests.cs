using System.Text.Json;
using System.Text.RegularExpressions;
using Simulation.Checkers;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>
/// Runs <c>simlab check</c> on every history in <c>known-verdicts.tsv</c>, with the models that its row names.
/// </summary>
public sealed class ManifestTests : IDisposable
{
    /// <summary>
    /// The histories in which no read follows another operation's write of its key. Their reference verdicts hold
    /// without evidence, so the command answers unknown.
    /// </summary>
    private const string WithoutReads =
        "small-list-(000|003|030|036|059|061|069|073|079|082)|small-register-(004|014|061|110)"
        + @"|small-txn-(018|030|045|048|057|074)|elle-list-append-10-|elle-cli/counter\.edn|ack-rollback-11\.";

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-manifest-").FullName;
    private readonly StringWriter _out = new();
    private readonly StringWriter _error = new();

    /// <summary>Each history (a file, or <c>file#id</c> for one line) with its kind and verdict.</summary>
    public static TheoryData<string, string, string> Rows => [.. SharedHistories.Manifest()];

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        _out.Dispose();
        _error.Dispose();
    }

    [SlowTheory]
    [MemberData(nameof(Rows))]
    public void Every_row_of_the_manifest_gets_its_verdict(string file, string kind, string verdict)
    {
        int mark = file.IndexOf('#', StringComparison.Ordinal);
        string path = SharedHistories.Require(mark < 0 ? file : file[..mark]);
        List<(string Model, bool Holds)> expected = [];
        string[] untested = [];
        if (mark < 0)
        {
            expected.AddRange(OfFile(kind, verdict));
        }
        else
        {
            string line = LineOf(path, file[(mark + 1)..]);
            path = Path.Combine(_folder, "case");
            File.WriteAllText(path, line);
            expected.AddRange(OfCase(line));
            untested = kind == "register-ops" ? [.. UntestedIn(line)] : [];
        }

        Dictionary<string, string> found = Check(path, expected.Select(one => one.Model));

        string holds = Regex.IsMatch(
            file,
            WithoutReads,
            RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
        )
            ? "undecided"
            : "holds";
        Assert.NotEmpty(expected);
        Assert.All(expected, one => Assert.Equal(
                (
                    one.Model,
                    !one.Holds ? "violated"
                    : untested.Contains(one.Model) ? "undecided"
                    : holds
                ),
                (one.Model, found[NameOf(one.Model)])
            ));
    }

    private static string NameOf(string model) => ConsistencyModels.Find(model)!.Name;

    private static string LineOf(string path, string id)
    {
        string start = $"{{\"id\":\"{id}\",";
        return File.ReadLines(path).Single(line => line.StartsWith(start, StringComparison.Ordinal));
    }

    /// <summary>Returns the guarantees that no process of a case could have violated.</summary>
    private static IEnumerable<string> UntestedIn(string line)
    {
        string[] sessions =
        [
            .. JsonElement
                .Parse(line)
                .GetProperty("history")
                .EnumerateArray()
                .Where(one => one.GetProperty("type").GetString() == "ok")
                .GroupBy(
                    one => one.GetProperty("process").GetInt32(),
                    one => one.GetProperty("f").GetString()![0]
                )
                .Select(calls => string.Concat(calls)),
        ];
        if (!sessions.Any(one => Regex.IsMatch(one, "r.*r")))
        {
            yield return "monotonic-reads";
        }

        if (!sessions.Any(one => Regex.IsMatch(one, "w.*r")))
        {
            yield return "read-your-writes";
        }
    }

    /// <summary>
    /// Returns the expected verdicts from exhaustive search if available, and otherwise from Elle, which is sound
    /// but may miss violations. Elle results with options are ignored because they assume a version order that the
    /// history does not show.
    /// </summary>
    private static IEnumerable<(string Model, bool Holds)> OfCase(string line)
    {
        using JsonDocument document = JsonDocument.Parse(line);
        JsonElement root = document.RootElement;
        HashSet<string> satisfied = [.. Names("exact_satisfied")];
        bool isAssuming =
            root.TryGetProperty("options", out JsonElement options) && options.EnumerateObject().Any();
        string[] violated =
        [
            .. Names("exact_violated")
                .Concat(isAssuming ? [] : Names("elle_violated"))
                .DistinctBy(NameOf)
                .Where(model => !satisfied.Any(other => NameOf(other) == NameOf(model))),
        ];
        return
        [
            .. satisfied.Select(model => (model, true)),
            .. violated.Select(model => (model, false)),
            .. satisfied.Count + violated.Length == 0
                ? [("read-committed", true)]
                : Array.Empty<(string, bool)>(),
        ];

        IEnumerable<string> Names(string property) =>
            root.TryGetProperty(property, out JsonElement names)
                ? [.. names.EnumerateArray().Select(name => name.GetString()!)]
                : [];
    }

    private static IEnumerable<(string Model, bool Holds)> OfFile(string kind, string verdict)
    {
        if (verdict.StartsWith("elle-cli true", StringComparison.Ordinal))
        {
            // Elle's default model passes this history, but it reads a value that was never written.
            return [("read-committed", false)];
        }

        string workload = kind.Split(' ')[0];
        return verdict
            .Split("; ")
            .Select(part => part.Split('='))
            .Where(parts => parts.Length == 2)
            .Select(parts =>
                (
                    parts[0] == "valid" ? workload : parts[0],
                    parts[1].StartsWith("true", StringComparison.Ordinal)
                )
            );
    }

    private Dictionary<string, string> Check(string path, IEnumerable<string> models)
    {
        using Shell shell = InProcessCli.CreateShell(_out, _error);
        CommandLine.Run(
            ["check", path, "--model", string.Join(',', models), "-o", "json"],
            shell,
            new SampleLaboratory()
        );

        // A history that reads a value before any write gets a hint, and nothing else is printed.
        Assert.Matches(@"^(The first read returned \d+ before any write\.[^\n]*\n)*$", _error.ToString());
        using JsonDocument document = JsonDocument.Parse(_out.ToString());
        return document
            .RootElement.GetProperty("verdicts")
            .EnumerateArray()
            .ToDictionary(
                entry => entry.GetProperty("model").GetString()!,
                entry => entry.GetProperty("verdict").GetString()!
            );
    }
}
