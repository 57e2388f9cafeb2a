using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Playbacks;

/// <summary>One activation of a fault.</summary>
/// <param name="End">The end, which is the start for an instant action. Null if the fault was never healed.</param>
/// <param name="Hit">What it hit. It is empty if the run recorded no topology.</param>
internal sealed record FaultPeriod(FaultOutcome Fault, SimTime Start, SimTime? End, FaultActivation Hit)
{
    /// <summary>The faults that name a component, but harm none of its replicas, or unknown ones.</summary>
    private static readonly string[] IndirectKinds =
    [
        "image-missing",
        "rollout",
        "manual-edit",
        "operator-fault",
        "api-lag",
        "api-overload",
        "metrics-outage",
    ];

    /// <summary>The trigger that ended the activation early, or null.</summary>
    public string? EndedBy { get; init; }

    /// <summary>Whether the fault had an effect that the states of the replicas do not show.</summary>
    public bool NeedsMark =>
        Fault.Touched > 0
        && !FaultSentences.StopsReplicas(Fault.Kind)
        && !IndirectKinds.Contains(Fault.Kind, StringComparer.Ordinal);

    /// <summary>Returns the activations of a run's faults in the order of their start.</summary>
    public static FaultPeriod[] Of(RunResult run) =>
        [
            .. from fault in run.Faults
            let hits = run.Topology?.Faults.FirstOrDefault(one => one.Id == fault.Id)?.Activations ?? []
            from period in fault.Activations.Index()
            let start = period.Item.Start
            orderby start
            select new FaultPeriod(
                fault,
                start,
                fault.IsOneOff ? start : period.Item.End,
                hits.ElementAtOrDefault(period.Index) ?? new FaultActivation([], [], [])
            )
            {
                EndedBy = fault.Hits.ElementAtOrDefault(period.Index)?.EndedBy,
            },
        ];
}
