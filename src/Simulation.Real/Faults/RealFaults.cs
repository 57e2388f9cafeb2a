using Simulation.Kernel.Faults;
using Simulation.Real.Loads;
using Simulation.Scenarios.Loading;

namespace Simulation.Real.Faults;

/// <summary>The fault kinds that can be injected into real systems.</summary>
internal static class RealFaults
{
    private static readonly FaultKind[] NodeFaults =
    [
        Crash.Kind,
        Restart.Kind,
        RollingRestart.Kind,
        Churn.Kind,
        OutOfMemory.Kind,
        LeaderKill.Kind,
        Wipe.Kind,
        CapacityLoss.Kind,
        ZoneOutage.Kind,
        RegionOutage.Kind,
        CloudOutage.Kind,
        Pause.Kind,
    ];

    private static readonly FaultKind[] NetworkFaults =
    [
        Partition.Kind,
        RegionIsolated.Kind,
        Blackhole.Kind,
        Clog.Kind,
        Reject.Kind,
        AddedLatency.Kind,
        LimitedBandwidth.Kind,
        PacketLoss.Kind,
        GrayFailures.LossyNic,
        GrayFailures.OneWaySlow,
        Flap.Kind,
    ];

    /// <summary>The names of all supported fault kinds.</summary>
    public static IReadOnlyList<string> SupportedNames { get; } =
    [
        .. NodeFaults
            .Concat(NetworkFaults)
            .Concat(LoadChange.Kinds)
            .Concat(ClientFaults.Kinds)
            .Select(kind => kind.Name),
    ];

    /// <summary>
    /// Returns whether a fault kills or pauses a process, which requires a started server or a container.
    /// </summary>
    public static bool NeedsOwnProcess(FaultKind kind) => NodeFaults.Contains(kind);

    public static bool ActsOnLinks(FaultKind kind) => NetworkFaults.Contains(kind);

    /// <summary>
    /// Returns whether a fault may pause a server that simlab starts. That must stop all child processes too, and only
    /// Linux lists them in <c>/proc</c>.
    /// </summary>
    public static bool NeedsLinux(PlannedFault fault, ScenarioCell cell)
    {
        IReadOnlyList<string> targets = (fault.Options as NodeTarget)?.Nodes ?? [];
        return fault.Kind == Pause.Kind
            && cell.Options.Real.SelectMany(system => system.Value.Nodes)
                .Any(node =>
                    node.Value.Start.Count > 0 && (targets.Count == 0 || targets.Contains(node.Key))
                );
    }

    /// <summary>Returns the fault's kind or key that real systems do not support, or null if there is none.</summary>
    public static (string Name, string Suggestion)? FindUnsupported(PlannedFault fault) =>
        !IsSupported(fault.Kind) ? (fault.Kind.Name, "supported faults: " + string.Join(", ", SupportedNames))
        : fault.Options is IReplicaTarget { Service: not null } or HostTarget { Service: not null }
            ? ("service", "select the servers with 'nodes'")
        : null;

    public static bool IsSupported(FaultKind kind) =>
        SupportedNames.Contains(kind.Name, StringComparer.Ordinal);
}
