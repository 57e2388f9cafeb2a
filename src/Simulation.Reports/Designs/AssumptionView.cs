using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>The entries of <c>assumptions:</c> that share an id, as reports show them.</summary>
/// <param name="Reason">The reasons, followed by their consequences for the results.</param>
/// <param name="Values">One line for each assumed key.</param>
internal sealed record AssumptionView(string Id, string Reason, IReadOnlyList<string> Values)
{
    private const int ExplainedMin = 2;

    /// <summary>
    /// Whether the assumption took effect in a run, or makes some results suspect, unknown or a lower bound.
    /// </summary>
    private bool IsAlwaysExplained { get; init; }

    /// <summary>Returns the assumptions of all runs, in file order.</summary>
    public static IReadOnlyList<AssumptionView> Of(Report report) =>
        Of(report.Runs.SelectMany(run => run.Assumptions));

    /// <summary>Groups assumptions by id, in file order.</summary>
    public static IReadOnlyList<AssumptionView> Of(IEnumerable<AssumptionOutcome> assumptions) =>
        [
            .. assumptions
                .GroupBy(one => one.Id, StringComparer.Ordinal)
                .Select(entries => new AssumptionView(
                    entries.Key,
                    string.Join(
                        ' ',
                        entries
                            .GroupBy(one => one.Reason.Trim().TrimEnd('.') + ".", StringComparer.Ordinal)
                            .Select(runs => runs.Key + Frequency([.. runs.Select(one => one.Count)]))
                            .Concat(entries.Select(Consequence).OfType<string>())
                            .Distinct(StringComparer.Ordinal)
                    ),
                    [.. entries.Select(ValueLine).OfType<string>().Distinct(StringComparer.Ordinal)]
                )
                {
                    IsAlwaysExplained = entries.Any(one => one.Count > 0 || Consequence(one) is not null),
                }),
        ];

    /// <summary>Returns the section that lists assumptions, and their values in the given formats.</summary>
    public static Section Section(
        IReadOnlyList<AssumptionView> assumptions,
        Formats valuesIn = Formats.All
    ) => new("Assumptions", [.. assumptions.SelectMany(assumption => assumption.Describe(valuesIn))]);

    /// <summary>Warns of the assumptions that make results doubtful or that a fault touched.</summary>
    public static IEnumerable<string> InShort(Report report)
    {
        IReadOnlyList<AssumptionView> assumptions = Of(
            from run in report.Runs
            from one in run.Assumptions
            where one.Phrase is null
            where !one.NeedsFault || Consequence(one) is not null || IsTouched(run, one)
            where run.Mechanisms.All(own => own.Name != one.Id || MayDecide(own, run))
            select one
        );
        AssumptionView[] explained =
        [
            .. assumptions
                .OrderByDescending(one => one.IsAlwaysExplained)
                .Where((one, index) => one.IsAlwaysExplained || index < ExplainedMin),
        ];
        string[] others = [.. assumptions.Except(explained).Select(one => one.Id)];
        return explained
            .Select(one => $"Assumption {one.Id}: {one.Reason}")
            .Concat(others.Length == 0 ? [] : [$"Other assumptions: {string.Join(", ", others)}."]);
    }

    /// <summary>Converts an assumption to JSON.</summary>
    public static JsonMap Json(AssumptionOutcome assumption) =>
        new JsonMap()
            .With("alternative", assumption.Alternative)
            .WithOnly(assumption.Count > 0, "count", assumption.Count)
            .With("id", assumption.Id)
            .With("marks", assumption.Mark)
            .With("path", assumption.Path)
            .With("reason", assumption.Reason)
            .With("value", assumption.Value)
            .With("workloads", assumption.Workloads);

    /// <summary>Returns false if an assumed delay is far too short for the stale reads of every workload.</summary>
    private static bool MayDecide(MechanismOutcome delay, RunResult run) =>
        run.Workloads.Where(one => one.StaleReads.Count > 0).ToArray() is not [_, ..] stale
        || Array.Exists(stale, one => WrongDataView.CoversStaleness(delay, one));

    private Block[] Describe(Formats valuesIn) =>
        [
            new Paragraph($"{Id}: {Reason}", Tone.Doubtful),
            new Details(
                Figures.Some(Values.Count, "assumed value"),
                [
                    new BulletList([.. Values.Select(value => Cell.Code(value, Tone.Quiet))])
                    {
                        TerminalItemsMax = 2,
                    },
                ]
            )
            {
                In = valuesIn,
            },
        ];

    /// <summary>A fault on links counts as touching every component.</summary>
    private static bool IsTouched(RunResult run, AssumptionOutcome assumption)
    {
        bool Hosts(NodeOutcome node) =>
            node.Components.Contains(assumption.Component, StringComparer.Ordinal);
        bool Touches(FaultHit hit) =>
            assumption.Component is null
            || (
                hit.Component is not null
                    ? hit.Component == assumption.Component
                    : hit.Nodes.Count == 0 || run.Nodes.Any(node => hit.Includes(node.Name) && Hosts(node))
            );
        return run.Faults.SelectMany(fault => fault.Hits).Any(Touches);
    }

    /// <summary>Returns a sentence with the total of the counts of several runs, or an empty string for zero.</summary>
    private static string Frequency(long[] counts) =>
        counts.Sum() switch
        {
            0 => "",
            1 => " It happened once.",
            long total =>
                $" It happened {Figures.Some(total, "time")}{(counts.Length > 1 ? $" in {counts.Length} runs" : "")}.",
        };

    private static string? Consequence(AssumptionOutcome assumption)
    {
        string results =
            assumption.Workloads.Count == 0
                ? "The results"
                : $"The results of {string.Join(", ", assumption.Workloads)}";
        return assumption.Mark switch
        {
            "lower-bound" => "Errors and latency under load may be higher than shown.",
            "suspect" => $"{results} are suspect.",
            "unknown" => $"{results} are unknown.",
            "skeleton" => "The scenario is a skeleton, so its numbers are not predictions.",
            _ => null,
        };
    }

    private static string? ValueLine(AssumptionOutcome assumption) =>
        assumption.Value is null
            ? null
            : (assumption.Path is null ? "" : assumption.Path + ": ")
                + assumption.Value
                + (assumption.Alternative is null ? "" : $" (alternative: {assumption.Alternative})");
}
