using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Recovery;

/// <summary>What a fault does, in increasing order of how likely it is to lose data.</summary>
internal enum FaultImpact
{
    /// <summary>Delays messages or work, or changes the load.</summary>
    Slows,

    /// <summary>Affects disks, clocks or the state of a store.</summary>
    Corrupts,

    /// <summary>Drops messages between running nodes.</summary>
    Disconnects,

    /// <summary>Stops a node.</summary>
    Stops,
}

/// <summary>One activation of a fault, or one node outage that it caused.</summary>
/// <param name="Fault">The fault's id.</param>
/// <param name="Start">When it began.</param>
/// <param name="End">When it ended, or <see cref="SimTime.MaxValue"/>.</param>
/// <param name="Impact">What it does.</param>
/// <param name="Node">The number of the stopped node; null unless <paramref name="Impact"/> is <c>Stops</c>.</param>
internal sealed record Incident(
    string Fault,
    SimTime Start,
    SimTime End,
    FaultImpact Impact,
    int? Node = null
)
{
    /// <summary>The messages that it affects, or null if it does not target the network or they are unknown.</summary>
    public FaultedPaths? Paths { get; init; }

    /// <summary>The names of the nodes on whose disks it destroys records.</summary>
    public IReadOnlyList<string> DamagedDisks { get; init; } = [];

    /// <summary>Returns whether it overlaps a period, including both of its ends.</summary>
    public bool Overlaps(SimTime from, SimTime to) => Start <= to && End >= from;
}

/// <summary>The incidents that can affect a workload, ordered by their start.</summary>
internal sealed class FaultTimeline(IReadOnlyList<FaultOutcome> faults, WorkloadRecord record)
{
    private static readonly string[] DisconnectingKinds =
    [
        Partition.Kind.Name,
        Blackhole.Kind.Name,
        Reject.Kind.Name,
        PacketLoss.Kind.Name,
        Clog.Kind.Name,
        Flap.Kind.Name,
        RegionIsolated.Kind.Name,
    ];

    private readonly Incident[] _incidents =
    [
        .. faults
            .Where(fault => !fault.TouchedNothing && !record.Outages.Any(outage => outage.Fault == fault.Id))
            .SelectMany(fault => IncidentsOf(fault, [.. record.FaultedPaths?[fault.Id] ?? []]))
            .Concat(
                record
                    .Outages.Where(outage =>
                        outage.Fault is not null && !record.UnrelatedNodes.Contains(outage.Node)
                    )
                    .Select(outage => new Incident(
                        outage.Fault!,
                        outage.Start,
                        outage.End ?? SimTime.MaxValue,
                        FaultImpact.Stops,
                        outage.Node
                    ))
            )
            .OrderBy(incident => incident.Start),
    ];

    private readonly bool _damagesDisks = faults.Any(fault => fault.DamagesDisks);

    /// <summary>When the first incident began, or <see cref="SimTime.MaxValue"/>.</summary>
    public SimTime Start => _incidents.Length == 0 ? SimTime.MaxValue : _incidents[0].Start;

    /// <summary>Returns the periods in which a fault was in force.</summary>
    public static IReadOnlyList<(SimTime Start, SimTime? End)> ActivationsOf(FaultOutcome fault) =>
        fault.Activations.Count > 0 || fault.SetOffBy is not null
            ? fault.Activations
            : [(fault.Start, fault.End)];

    /// <summary>Returns the incidents that overlap a period, including both of its ends.</summary>
    public Incident[] IncidentsDuring(SimTime from, SimTime to) =>
        [.. _incidents.Where(incident => incident.Overlaps(from, to))];

    /// <summary>
    /// Returns the disk damage that a node found when it restarted. Damage is latent until then, because a process
    /// reads its records only when it starts.
    /// </summary>
    /// <param name="stop">An outage of the node.</param>
    /// <param name="since">Damage is ignored if the node had already restarted with all of it before this time.</param>
    public IEnumerable<Incident> DamageRevealedBy(Incident stop, SimTime since)
    {
        if (
            !_damagesDisks
            || stop.End == SimTime.MaxValue
            || record.Nodes.ElementAtOrDefault(stop.Node!.Value)?.Name is not { } name
        )
        {
            return [];
        }

        SimTime lastStart = _incidents
            .Where(one => one.Node == stop.Node && one.End < since)
            .Select(one => one.End)
            .DefaultIfEmpty()
            .Max();
        return _incidents.Where(damage =>
            damage.DamagedDisks.Contains(name, StringComparer.Ordinal) && damage.Overlaps(lastStart, stop.End)
        );
    }

    private static IEnumerable<Incident> IncidentsOf(FaultOutcome fault, FaultedPaths?[] paths) =>
        ActivationsOf(fault)
            .Select(
                (active, index) =>
                {
                    FaultedPaths? affected = paths.ElementAtOrDefault(index);
                    FaultImpact impact = affected is { IsCut: true }
                        ? FaultImpact.Disconnects
                        : ImpactOf(fault);
                    return new Incident(fault.Id, active.Start, active.End ?? SimTime.MaxValue, impact)
                    {
                        Paths = affected,
                        DamagedDisks = fault.DamagesDisks ? fault.Hits[index].Nodes : [],
                    };
                }
            );

    private static FaultImpact ImpactOf(FaultOutcome fault) =>
        DisconnectingKinds.Contains(fault.Kind, StringComparer.Ordinal) ? FaultImpact.Disconnects
        : fault.Class is FaultClass.Disk or FaultClass.Clock or FaultClass.Store ? FaultImpact.Corrupts
        : FaultImpact.Slows;
}
