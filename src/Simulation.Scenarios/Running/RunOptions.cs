using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Options for observing and stopping a run. They do not change its behaviour.</summary>
public sealed record RunOptions
{
    /// <summary>Called periodically with the completed fraction of the run, from 0 to 1.</summary>
    public Action<double>? Progress { get; init; }

    /// <summary>Polled periodically. Returning true stops the run.</summary>
    public Func<bool>? IsCancelled { get; init; }

    /// <summary>Receives every trace record. May be null.</summary>
    public ITraceSink? Sink { get; init; }

    /// <summary>
    /// Whether to compute what only reports need: the strongest model that each checked history satisfies, the
    /// headline metrics with their series, and the explanations of a script's failed checks. If false, only the
    /// requested models are checked, which is faster.
    /// </summary>
    public bool NamesObserved { get; init; } = true;

    /// <summary>Called with the processes after the simulation stops and before it is disposed. May be null.</summary>
    public Action<IReadOnlyList<ProcessRef>>? AtEnd { get; init; }

    /// <summary>The times at which to call <see cref="AtLook"/>, in ascending order.</summary>
    public IReadOnlyList<SimTime> Looks { get; init; } = [];

    /// <summary>Called with the time and the processes at each of <see cref="Looks"/>. May be null.</summary>
    public Action<SimTime, IReadOnlyList<ProcessRef>>? AtLook { get; init; }

    /// <summary>Whether to record the data of the topology diagram, which only reports need.</summary>
    internal bool RecordsTopology { get; init; } = true;

    /// <summary>Whether to record why requests fail or are slow, which only reports need.</summary>
    internal bool RecordsCauses { get; init; } = true;

    /// <summary>Whether to measure all built-in metrics, because a comparison may later read the result.</summary>
    internal bool IsStored { get; init; }

    /// <summary>The faults to test by repeating the run without them.</summary>
    internal BlameScope Blame { get; init; }

    /// <summary>Receives the record of each fault's choices, for a caller that repeats the run. May be null.</summary>
    internal Action<IReadOnlyList<FaultChoices>>? OnFaultsScheduled { get; init; }

    /// <summary>Whether to record the abstract states of replicas. A run with a swarm always records them.</summary>
    internal bool RecordsStates { get; init; }

    /// <summary>The time at which a replay stops, or null to run to the end.</summary>
    public SimTime? Until { get; init; }

    /// <summary>Receives the replicas of each component when the run stops. May be null.</summary>
    internal ReplicaCensus? Census { get; init; }

    /// <summary>Receives the values of one key when the run stops. May be null.</summary>
    internal KeyCensus? KeyCensus { get; init; }

    /// <summary>Called with the end of each time slice. A result other than null ends the run there.</summary>
    internal Func<SimTime, EarlyStop?>? StopAt { get; init; }

    /// <summary>Called during the run with each expectation that can no longer pass. May be null.</summary>
    internal Action<CertainFailure>? OnCertainFailure { get; init; }

    /// <summary>Called with the run's world before anything is deployed. May be null.</summary>
    internal Action<World>? OnWorldCreated { get; init; }

    /// <summary>Replaces each deployed component, so that a test can plant a bug in it.</summary>
    internal Func<Component, Component> WrapComponent { get; init; } = component => component;
}
