using Simulation.Kernel;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;
using static Simulation.DataTier.Tests.Selection.StoreDesign;

namespace Simulation.DataTier.Tests.Selection;

/// <summary>Records which engine each combination of keys selects, and what each store fault does to it.</summary>
[Landing]
public sealed class StoreSelectionTests
{
    private static readonly string[] Features = [Serializable, Primary, "shards: 2", "index"];

    private static readonly StoreDesign[] Shapes =
    [
        new("kv-store", ""),
        new("database", "shards: 3"),
        new("database", Primary),
        new("database", Serializable),
        new("database", $"shards: 3, {Serializable}"),
    ];

    private static readonly string[] Faults =
    [
        "add-shard, component: db",
        "split-shard, component: db, shard: 0",
        "remove-shard, component: db, shard: 0",
        "move-replica, component: db",
        "membership-change, component: db",
        "repair, component: db",
        "move-leaders, component: db",
        "forced-split-brain",
    ];

    [SlowFact]
    public void Each_choice_gives_its_recorded_diagnostics_and_deployment()
    {
        StoreDesign[] columns =
        [
            new("kv-store", ""),
            .. Enumerable
                .Range(0, 1 << Features.Length)
                .Select(bits => Features.Where((_, bit) => (bits & (1 << bit)) != 0))
                .Select(keys => new StoreDesign("database", WithIndexOptions(string.Join(", ", keys)))),
        ];
        string Marks(Func<int, bool> isSet) =>
            string.Concat(columns.Select((_, at) => isSet(at) ? 'x' : '.'));

        List<string> lines =
        [
            "Each column is one component. The first is a kv-store, and the others are databases with these keys:",
            .. Features.Select(key =>
                $"{Marks(at => columns[at].Keys.Contains(key, StringComparison.Ordinal))} {key}"
            ),
        ];
        foreach ((string Key, string Value) choice in AllChoices)
        {
            string[][] answers =
            [
                .. columns.Select(column => AnswersFor(column with { Choices = [choice] })),
            ];
            lines.Add($"\n{choice.Key}: {choice.Value}");
            lines.AddRange(
                answers
                    .SelectMany(column => column)
                    .Distinct(StringComparer.Ordinal)
                    .Order(StringComparer.Ordinal)
                    .Select(answer =>
                        $"{Marks(at => answers[at].Contains(answer, StringComparer.Ordinal))} {answer}"
                    )
            );
        }

        AssertGolden("choices", lines);
    }

    [SlowFact]
    public void Each_pair_of_choices_is_accepted_or_refused_as_recorded()
    {
        List<string> lines =
        [
            "Columns are the choices of the keys above: Error, Warning, or Runs without either.",
        ];
        foreach (StoreDesign shape in Shapes[..^1])
        {
            lines.Add($"\n{shape}");
            lines.AddRange(
                from first in AllChoices
                let marks = AllChoices
                    .TakeWhile(second => second.Key != first.Key)
                    .Select(second => AnswersFor(shape with { Choices = [first, second] })[0][0])
                select $"{first.Key + ": " + first.Value, -32}{string.Concat(marks)}".TrimEnd()
            );
        }

        AssertGolden("pairs", lines);
    }

    [SlowFact]
    public void Each_engine_has_its_recorded_fingerprint_and_fault_effects()
    {
        List<string> lines = [];
        foreach (
            StoreDesign design in from shape in Shapes
            from choice in AllChoices
            where choice.Value != "typo"
            where choice.Key == "product" || (choice.Key == "protocol" && IsDistinct(shape, choice.Value))
            select shape with
            {
                Choices = choice is ("product", not "etcd") ? [choice] : [choice, ("factor", "3")],
            }
        )
        {
            if (Load($"{design}", "", "rate: 2/s") is { Cells: [var cell] } loaded)
            {
                RunResult quiet = TestScenario.RunWithNamedModels(cell);
                lines.Add($"{design}: {quiet.Fingerprint:x16}");
                lines.AddRange(
                    Faults
                        .GroupBy(fault => EffectOf(fault, design, loaded, quiet), StringComparer.Ordinal)
                        .Select(same =>
                            $"  {string.Join(' ', same.Select(one => one.Split(',')[0]))}: {same.Key}"
                        )
                );
            }
        }

        AssertGolden("faults", lines);
        Assert.DoesNotContain(lines, line => line.EndsWith(": nothing", StringComparison.Ordinal));
    }

    [Fact]
    public void A_store_without_a_diagnostic_runs_the_written_protocol() =>
        Assert.All(
            from shape in Shapes
            from choice in AllChoices
            where choice.Key == "protocol"
            let answer = AnswersFor(shape with { Choices = [choice] })[0]
            where answer.StartsWith("Runs", StringComparison.Ordinal)
            select (Written: choice.Value, Deployed: answer.Split(' ', ',')),
            // The description of a transactional database names its protocol unless that is Raft.
            row =>
                Assert.Equal(
                    row.Written,
                    row.Deployed.FirstOrDefault(word => StoreProtocol.Find(word) is not null, "raft")
                )
        );

    private static string WithIndexOptions(string keys) =>
        keys.Replace(
            "index",
            keys.Contains(Serializable, StringComparison.Ordinal)
                ? "index: {kind: global, update: transactional}"
                : "index: {kind: local}",
            StringComparison.Ordinal
        );

    /// <summary>Returns false for all but one of the protocols that a transactional database ignores.</summary>
    private static bool IsDistinct(StoreDesign shape, string protocol) =>
        !shape.Keys.Contains(Serializable, StringComparison.Ordinal)
        || protocol is "raft" or "primary-backup" or "quorum";

    /// <summary>Returns the severity of the fault's diagnostic, and the events that it adds to a quiet run.</summary>
    private static string EffectOf(string fault, StoreDesign design, LoadResult plain, RunResult quiet)
    {
        LoadResult loaded = Load(
            $"{design}",
            $"faults: [{{id: f, at: 13s, for: 6s, inject: {fault}}}]",
            "rate: 2/s"
        );
        if (loaded.Cells.Count == 0)
        {
            return "Error";
        }

        if (loaded.Problems.Count > plain.Problems.Count)
        {
            return "Warning";
        }

        RunResult run = TestScenario.RunWithNamedModels(loaded.Cells[0]);
        string[] events = [.. run.Happenings.Except(quiet.Happenings).Select(one => one.Name)];

        // Replicas that agree emit no event during a repair, but they exchange their trees.
        return events.Length > 0 ? string.Join(' ', events)
            : fault.StartsWith("repair", StringComparison.Ordinal) && run.EventCount > quiet.EventCount + 6
                ? "messages"
            : "nothing";
    }

    /// <summary>Returns the errors, then the warnings, and then the description of the deployment.</summary>
    private static string[] AnswersFor(StoreDesign design)
    {
        try
        {
            LoadResult loaded = Load($"{design}");
            return
            [
                .. loaded
                    .Problems.Select(one => $"{one.Severity}: {one.Message}")
                    .Order(StringComparer.Ordinal),
                .. loaded.Cells.Select(cell => $"Runs {Deploy(cell)}"),
            ];
        }
        catch (Exception crash) when (crash is InvariantViolation or NullReferenceException)
        {
            return ["Crash"];
        }
    }

    private static void AssertGolden(string name, List<string> lines)
    {
        string actual = string.Join('\n', lines) + '\n';
        Assert.Equal(Golden.Expected($"store-selection/{name}", actual), actual);
        Assert.DoesNotMatch(@"(?m) (Crash|[ERW]*C[CERW]*)$", actual);
    }
}
