using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>The client-side results of one workload, pooled over the runs of a design.</summary>
/// <param name="Workload">The workload's name.</param>
/// <param name="Windows">The time windows that all seeds share, with pooled metrics.</param>
/// <param name="LostWrites">The number of acknowledged writes that were lost, summed over seeds.</param>
/// <param name="IsConverged">Whether the replicas converged under every seed.</param>
/// <param name="ConvergedAfter">The longest convergence time, or null if a run never converged.</param>
/// <param name="Observed">The strongest satisfied consistency model. Differing results of seeds are separated
/// by slashes.</param>
/// <param name="Anomalies">The distinct anomalies that rule out stronger models.</param>
/// <param name="Aborted">The number of aborted transactions, summed over seeds.</param>
internal sealed record ClientView(
    Design Design,
    string Workload,
    IReadOnlyList<WindowOutcome> Windows,
    int LostWrites,
    bool IsConverged,
    SimDuration? ConvergedAfter,
    string Observed,
    IReadOnlyList<string> Anomalies,
    int Aborted
)
{
    /// <summary>The consistency level configured for the target, or an empty string.</summary>
    public string Called { get; init; } = "";

    /// <summary>
    /// The number of keys that differ from their source database at the end, summed over seeds. Null if the
    /// target is not a derived store.
    /// </summary>
    public int? DivergentKeys { get; init; }

    /// <summary>
    /// Whether the target or a component behind it stores data. If not, no write can be lost and no read
    /// stale.
    /// </summary>
    public bool IsKept { get; init; } = true;

    /// <inheritdoc cref="WorkloadOutcome.CanLoseWrites"/>
    internal bool CanLoseWrites { get; init; } = true;

    /// <summary>The fraction of stale reads, as display text.</summary>
    public string StaleShare =>
        IsKept ? Figures.Odds(Whole?.StaleReads ?? 0, Whole?.Reads ?? 0) : Figures.Nothing;

    /// <summary>The number of lost writes of all seeds, as display text.</summary>
    public string LostCount => DescribeLosses(Figures.Count(LostWrites));

    /// <summary>Whether <see cref="LostWrites"/> is exact. Otherwise it is a lower bound.</summary>
    public bool AreAllLossesKnown { get; init; } = true;

    /// <summary>Whether the replicas' state was visible, so that convergence could be checked.</summary>
    public bool IsConvergenceKnown { get; init; } = true;

    /// <summary>The convergence time, as display text.</summary>
    public string Agreed =>
        !IsConvergenceKnown ? Unknown
        : IsConverged ? Figures.Length(ConvergedAfter)
        : "never";

    /// <summary>
    /// Whether the history was checked and has more than writes. If not, <see cref="Observed"/> is meaningless.
    /// </summary>
    public bool IsJudged =>
        !HasOnlyWrites
        && (
            Observed != Unknown
            || Design.Runs.Any(run => run.Models.Any(outcome => outcome.Workload == Workload))
        );

    /// <summary>The models that held under every seed, or a dash for a history with only writes.</summary>
    internal ObservedModels CommonModels =>
        HasOnlyWrites
            ? new([Figures.Nothing])
            : ObservedConsistency.Common(
                OutcomesOf(Design, Workload).Select(one => one.ObservedModels).DefaultIfEmpty(new([Observed]))
            );

    /// <inheritdoc cref="CommonModels"/>
    internal string ObservedText => CommonModels.ToString();

    /// <summary><see cref="ObservedText"/>, followed by the number of reads of all seeds if there are few.</summary>
    internal string ObservedWithReads => ObservedConsistency.WithReads(CommonModels, Design, Workload);

    /// <summary>Whether no client read the data under any seed.</summary>
    internal bool HasOnlyWrites =>
        OutcomesOf(Design, Workload) is [_, ..] outcomes && outcomes.TrueForAll(IsWriteOnly);

    /// <summary>The observed model if no checker ran or reached a verdict.</summary>
    public const string Unknown = "unknown";

    private const int AnomaliesShown = 2;

    /// <summary>The name of the window that covers the whole run.</summary>
    public const string WholeRun = "whole run";

    /// <summary>The window that covers the whole run, or null if there is none.</summary>
    public WindowOutcome? Whole => Window(WholeRun);

    /// <summary>The first anomalies and the number of further ones.</summary>
    public string AnomaliesInShort =>
        Anomalies.Count <= AnomaliesShown
            ? string.Join(", ", Anomalies)
            : $"{string.Join(", ", Anomalies.Take(AnomaliesShown))} and {Anomalies.Count - AnomaliesShown} more";

    /// <summary>Returns the window with the given name, or null.</summary>
    public WindowOutcome? Window(string name) =>
        Windows.FirstOrDefault(window => string.Equals(window.Name, name, StringComparison.Ordinal));

    /// <summary>
    /// Returns a window's heading, such as <c>during cut (20s..40s)</c>. Omits the times if they differ
    /// between designs.
    /// </summary>
    public static string Heading(IReadOnlyList<ClientView> views, string name)
    {
        List<string> stretches =
        [
            .. views
                .Select(view => view.Window(name))
                .OfType<WindowOutcome>()
                .Select(window => Figures.Stretch(window.Start, window.End))
                .Distinct(),
        ];
        string when = stretches.Count == 1 ? $" ({stretches[0]})" : "";
        return (name == WholeRun ? WholeRun : "during " + name) + when;
    }

    /// <summary>
    /// Returns a note on clients that were down and sent no requests, or null if there were none. A region
    /// outage also stops the clients in that region.
    /// </summary>
    public static string? Silence(IReadOnlyList<ClientView> views)
    {
        List<string> parts =
        [
            .. views
                .Where(view => view.Whole is { SilentClients: > 0 })
                .GroupBy(view =>
                    $"{view.Whole!.SilentClients} of {Figures.Some(view.Whole.Clients, "client")}"
                )
                .Select(same =>
                    same.Key
                    + (
                        same.Count() == views.Count
                            ? ""
                            : $" ({string.Join(", ", same.Select(view => view.Design.Title))})"
                    )
                ),
        ];
        return parts.Count == 0
            ? null
            : $"Some clients sent no requests while their own region or node was down: {string.Join("; ", parts)}."
                + " The metrics do not count those requests.";
    }

    /// <summary>Returns one view per workload and design, ordered by workload.</summary>
    public static IReadOnlyList<ClientView> Of(Report report)
    {
        List<ClientView> views = [];
        foreach (string workload in Workloads(report))
        {
            views.AddRange(Of(report, workload));
        }

        return views;
    }

    /// <summary>Returns one view per workload and design, which pools all stored seeds.</summary>
    public static IEnumerable<ClientView> Pooled(Report report) =>
        Workloads(report)
            .SelectMany(workload =>
                Design.Group(report.StoredRuns).Select(design => TryCreate(design, workload))
            )
            .OfType<ClientView>();

    /// <summary>Returns one view for each design that has the workload.</summary>
    public static List<ClientView> Of(Report report, string workload) =>
        [.. report.Designs.Select(design => TryCreate(design, workload)).OfType<ClientView>()];

    /// <summary>Returns the distinct workload names in file order.</summary>
    public static IReadOnlyList<string> Workloads(Report report) =>
        [.. report.Runs.SelectMany(run => run.Workloads).Select(workload => workload.Name).Distinct()];

    private string DescribeLosses(string count) =>
        !CanLoseWrites ? Figures.Nothing
        : AreAllLossesKnown ? count
        : LostWrites > 0 ? $"at least {count}"
        : Unknown;

    private static ClientView? TryCreate(Design design, string workload)
    {
        List<WorkloadOutcome> outcomes = OutcomesOf(design, workload);
        if (outcomes.Count == 0)
        {
            return null;
        }

        bool converged = outcomes.TrueForAll(outcome => outcome.ConvergedAfter is not null);
        return new ClientView(
            design,
            workload,
            [
                .. outcomes[0]
                    .Windows.Where(window => outcomes.TrueForAll(outcome => HasWindow(outcome, window)))
                    .Select(window => WindowPool.Join(window.Name, outcomes)),
            ],
            design.Runs.Sum(run => LostWritesOf(run, workload).Count()),
            converged,
            converged ? outcomes.Max(outcome => outcome.ConvergedAfter!.Value) : null,
            string.Join(" / ", outcomes.Select(outcome => outcome.Observed).Distinct()),
            [.. outcomes.SelectMany(outcome => outcome.Anomalies).Distinct()],
            outcomes.Sum(outcome => outcome.Aborted)
        )
        {
            Called = outcomes[0].Called,
            CanLoseWrites = outcomes.Exists(outcome => outcome.CanLoseWrites),
            IsKept = outcomes.Exists(outcome => outcome.IsKept),
            AreAllLossesKnown = outcomes.TrueForAll(outcome => outcome.AreAllLossesKnown),
            IsConvergenceKnown = outcomes.TrueForAll(outcome => outcome.IsConvergenceKnown),
            DivergentKeys = outcomes.Exists(outcome => outcome.DivergentKeys is not null)
                ? outcomes.Sum(outcome => outcome.DivergentKeys?.Count ?? 0)
                : null,
        };
    }

    /// <summary>
    /// Returns whether a run has the same window. Windows that vary by seed cannot be pooled.
    /// </summary>
    private static bool HasWindow(WorkloadOutcome outcome, WindowOutcome window) =>
        outcome.Windows.Any(other =>
            string.Equals(other.Name, window.Name, StringComparison.Ordinal) && other.Start == window.Start
        );

    /// <summary>Returns the lost writes of a workload, including those of the warm-up.</summary>
    public static IEnumerable<Operation> LostWritesOf(RunResult run, string workload) =>
        run
            .Workloads.Where(outcome => string.Equals(outcome.Name, workload, StringComparison.Ordinal))
            .SelectMany(outcome => outcome.LostWrites);

    /// <summary>Returns whether a history has only writes, which satisfy every consistency model trivially.</summary>
    internal static bool IsWriteOnly(WorkloadOutcome outcome) =>
        outcome.Whole.Operations is { Count: > 0 } operations
        && operations.All(operation =>
            operation.Function
                is Functions.Write
                    or Functions.Delete
                    or Functions.Put
                    or Functions.Append
                    or Functions.Add
        );

    internal static List<WorkloadOutcome> OutcomesOf(Design design, string workload) =>
        [
            .. design
                .Runs.SelectMany(run => run.Workloads)
                .Where(outcome => string.Equals(outcome.Name, workload, StringComparison.Ordinal)),
        ];
}
