namespace Simlab.Testing;

/// <summary>The fault schedule of a <see cref="Lab"/>. All times are measured from the start of the run.</summary>
public sealed class Faults
{
    private static readonly string[] DefaultKinds = ["partition", "crash", "pause", "latency", "packet-loss"];

    private readonly Lab _lab;

    internal Faults(Lab lab) => _lab = lab;

    /// <summary>Adds random faults that differ for each seed.</summary>
    /// <param name="until">The time at which all faults end, including those that were added by other methods.</param>
    /// <param name="kinds">
    /// The fault kinds to choose from. Default: partition, crash, pause, latency and packet-loss.
    /// </param>
    public void Swarm(TimeSpan until, params string[] kinds) =>
        _lab.Declare(scenario => scenario.SetSwarm(until, kinds.Length == 0 ? DefaultKinds : kinds));

    /// <summary>Does the same as the overload without <paramref name="version"/>, which must be 4.</summary>
    public void Swarm(TimeSpan until, int version, params string[] kinds) =>
        Swarm(
            until,
            version == 4
                ? kinds
                : throw new SimulationException(
                    $"Version {version} of the random faults is gone. Remove the argument."
                )
        );

    /// <summary>Drops all packets between two groups of nodes. Nodes in neither group reach both.</summary>
    /// <param name="one">The nodes on one side.</param>
    /// <param name="other">The nodes on the other side.</param>
    /// <param name="at">The start time.</param>
    /// <param name="duration">The time until the partition heals.</param>
    public void Partition(
        IEnumerable<string> one,
        IEnumerable<string> other,
        TimeSpan at,
        TimeSpan duration
    ) =>
        Inject(
            "partition",
            at,
            duration,
            $"groups: [{ScenarioBuilder.List(one)}, {ScenarioBuilder.List(other)}]"
        );

    /// <summary>Stops a node without warning, like a power failure. Its processes lose their memory.</summary>
    /// <param name="at">The time of the crash.</param>
    /// <param name="duration">The time until the node restarts.</param>
    public void Crash(string node, TimeSpan at, TimeSpan duration) =>
        Inject("crash", at, duration, $"nodes: {ScenarioBuilder.List([node])}");

    /// <summary>Freezes a node while its clock keeps running, like a long garbage collection.</summary>
    /// <param name="at">The start time.</param>
    /// <param name="duration">The time until the node continues.</param>
    public void Pause(string node, TimeSpan at, TimeSpan duration) =>
        Inject("pause", at, duration, $"nodes: {ScenarioBuilder.List([node])}");

    /// <summary>Adds any fault that a scenario file can have.</summary>
    /// <param name="kind">The fault kind, such as <c>latency</c> or <c>clock-skew</c>.</param>
    /// <param name="at">The start time.</param>
    /// <param name="duration">The time until the fault ends.</param>
    /// <param name="options">The fault's other keys in YAML flow style, such as <c>nodes: [bank], add: 2s</c>.</param>
    public void Inject(string kind, TimeSpan at, TimeSpan duration, string options = "") =>
        _lab.Declare(scenario => scenario.AddFault(kind, at, duration, options));
}
