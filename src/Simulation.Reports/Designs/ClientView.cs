using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>What the clients of one workload saw of one design, all seeds together.</summary>
/// <param name="Design">The design.</param>
/// <param name="Workload">The workload's name.</param>
/// <param name="Windows">The stretches of the run that all seeds have, their numbers pooled.</param>
/// <param name="LostWrites">Acknowledged writes that are gone, summed over seeds.</param>
/// <param name="IsConverged">Whether replicas agreed again under every seed.</param>
/// <param name="ConvergedAfter">The longest time to agree of all seeds; null when one never did.</param>
/// <param name="Observed">
/// The strongest model satisfied; all of them, slash between, where seeds differ.
/// </param>
/// <param name="Anomalies">What keeps it from satisfying more; each once.</param>
/// <param name="Aborted">Transactions that the component undid, summed over seeds.</param>
public sealed record ClientView(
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
    /// <summary>What the scenario asked of the target; empty where it does not say.</summary>
    public string Called { get; init; } = "";

    /// <summary>Keys that do not hold what the database they are derived from holds in the end, summed over
    /// seeds; null where the target is derived from nothing.</summary>
    public int? DivergentKeys { get; init; }

    /// <summary>Whether anybody behind the target keeps what is written: else nothing can be lost or stale.</summary>
    public bool IsKept { get; init; } = true;

    /// <summary>The share of reads that were stale, in words.</summary>
    public string StaleShare =>
        IsKept ? Figures.Odds(Whole?.StaleReads ?? 0, Whole?.Reads ?? 0) : Figures.Nothing;

    /// <summary>The number of lost writes, in words.</summary>
    public string LostCount =>
        !IsKept ? Figures.Nothing
        : AreAllLossesKnown ? Figures.Count(LostWrites)
        : LostWrites > 0 ? $"at least {Figures.Count(LostWrites)}"
        : Unknown;

    /// <summary>Whether <see cref="LostWrites"/> are all; else there may be more.</summary>
    public bool AreAllLossesKnown { get; init; } = true;

    /// <summary>Whether anybody knows what replicas held, and so whether they agreed.</summary>
    public bool IsConvergenceKnown { get; init; } = true;

    /// <summary>When replicas agreed again, in words.</summary>
    public string Agreed =>
        !IsConvergenceKnown ? Unknown
        : IsConverged ? Figures.Length(ConvergedAfter)
        : "never";

    /// <summary>Whether anybody asked what the history is; else <see cref="Observed"/> says nothing.</summary>
    public bool IsJudged =>
        Observed != Unknown
        || Design.Runs.Any(run => run.Models.Any(outcome => outcome.Workload == Workload));

    /// <summary>What is observed where no checker was asked, or none could tell.</summary>
    public const string Unknown = "unknown";

    private const int AnomaliesShown = 2;

    /// <summary>The name of the window that holds the whole run.</summary>
    public const string WholeRun = "whole run";

    /// <summary>The whole run's window; null when the runner gave none.</summary>
    public WindowOutcome? Whole => Window(WholeRun);

    /// <summary>The first anomalies, and how many more there are.</summary>
    public string AnomaliesInShort =>
        Anomalies.Count <= AnomaliesShown
            ? string.Join(", ", Anomalies)
            : $"{string.Join(", ", Anomalies.Take(AnomaliesShown))} and {Anomalies.Count - AnomaliesShown} more";

    /// <summary>The window of a name, or null.</summary>
    public WindowOutcome? Window(string name) =>
        Windows.FirstOrDefault(window => string.Equals(window.Name, name, StringComparison.Ordinal));

    /// <summary>A window as headings say it, <c>while cut (20s..40s)</c>; no time where designs differ.</summary>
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
        return (name == WholeRun ? WholeRun : "while " + name) + when;
    }

    /// <summary>
    /// How many clients could not ask for some time; null for none. A fault that takes a region down takes
    /// its clients down, too, so that nobody is there to miss the service.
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
                            : $" ({string.Join(", ", same.Select(view => view.Design.Label))})"
                    )
                ),
        ];
        return parts.Count == 0
            ? null
            : $"Could not ask for some time, since their own region or node was down: {string.Join("; ", parts)}."
                + " What they would have asked is in none of these numbers.";
    }

    /// <summary>One view for each design and workload, by workload first.</summary>
    public static IReadOnlyList<ClientView> Of(Report report)
    {
        List<ClientView> views = [];
        foreach (string workload in Workloads(report))
        {
            views.AddRange(Of(report, workload));
        }

        return views;
    }

    /// <summary>One view for each design that has the workload.</summary>
    public static List<ClientView> Of(Report report, string workload) =>
        [.. report.Designs.Select(design => View(design, workload)).OfType<ClientView>()];

    /// <summary>The names of all workloads, each once, in the order of the file.</summary>
    public static IReadOnlyList<string> Workloads(Report report) =>
        [.. report.Runs.SelectMany(run => run.Workloads).Select(workload => workload.Name).Distinct()];

    private static ClientView? View(Design design, string workload)
    {
        List<WorkloadOutcome> outcomes = Outcomes(design, workload);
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
                    .Windows.Where(window => outcomes.TrueForAll(outcome => Has(outcome, window)))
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
            IsKept = outcomes.Exists(outcome => outcome.IsKept),
            AreAllLossesKnown = outcomes.TrueForAll(outcome => outcome.AreAllLossesKnown),
            IsConvergenceKnown = outcomes.TrueForAll(outcome => outcome.IsConvergenceKnown),
            DivergentKeys = outcomes.Exists(outcome => outcome.DivergentKeys is not null)
                ? outcomes.Sum(outcome => outcome.DivergentKeys?.Count ?? 0)
                : null,
        };
    }

    /// <summary>Whether a seed has the same window: what each seed draws for itself cannot be pooled.</summary>
    private static bool Has(WorkloadOutcome outcome, WindowOutcome window) =>
        outcome.Windows.Any(other =>
            string.Equals(other.Name, window.Name, StringComparison.Ordinal) && other.Start == window.Start
        );

    /// <summary>
    /// Returns the lost writes of a workload that were sent after the warm-up or destroyed by a fault after it.
    /// </summary>
    public static IEnumerable<Operation> LostWritesOf(RunResult run, string workload) =>
        run
            .Workloads.Where(outcome => string.Equals(outcome.Name, workload, StringComparison.Ordinal))
            .SelectMany(outcome =>
                outcome.LostWarmupWrites.Concat(
                    outcome.LostWrites.Where(write => write.Invoked >= SimTime.Zero + run.Warmup)
                )
            );

    internal static List<WorkloadOutcome> Outcomes(Design design, string workload) =>
        [
            .. design
                .Runs.SelectMany(run => run.Workloads)
                .Where(outcome => string.Equals(outcome.Name, workload, StringComparison.Ordinal)),
        ];
}
