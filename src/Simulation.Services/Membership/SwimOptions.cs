using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Services.Membership;

/// <summary>The order in which a member probes the others.</summary>
internal enum ProbeOrder
{
    /// <summary>
    /// Each member in turn, reshuffled every round, so that a failure is detected within two rounds.
    /// </summary>
    RoundRobin,

    /// <summary>A random member each time.</summary>
    Random,
}

/// <summary>Options for a component of kind <c>membership</c>.</summary>
internal sealed record SwimOptions : IValidatedOptions
{
    [Option(
        "The nodes, zones, regions or clouds that form the group.",
        Names = NameKind.Place,
        Default = "all nodes"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option("The protocol period, in which each member probes one other member.", Min = "10ms")]
    public SimDuration Period { get; init; } = 1.Seconds;

    [Option("How long a member waits for a direct probe before it requests indirect probes.", Min = "1ms")]
    public SimDuration ProbeTimeout { get; init; } = 300.Milliseconds;

    [Option("The number of members that indirectly probe an unresponsive member.", Min = "0", Max = "100")]
    public int IndirectProbes { get; init; } = 3;

    [Option(
        "The number of periods after which a suspected member is declared dead, unless it refutes the "
            + "suspicion.",
        Min = "0"
    )]
    public int SuspicionPeriods { get; init; } = 3;

    [Option("The order in which a member probes the others: round-robin or random.")]
    public ProbeOrder Order { get; init; } = ProbeOrder.RoundRobin;

    [Option("The maximum number of membership updates piggybacked on each message.", Min = "1")]
    public int NewsPerMessage { get; init; } = 6;

    [Option(
        "The retransmission multiplier. Each member sends an update this many times the logarithm of the "
            + "group size.",
        Min = "1"
    )]
    public int NewsRepeats { get; init; } = 3;

    [Option(
        "The number of periods between probes of a dead member, which let the sides of a healed "
            + "partition find each other. Set to off to never probe dead members, as in the SWIM paper.",
        Min = "1"
    )]
    public int? ReconnectEvery { get; init; } = 10;

    [Option("Whether the periods of all members start at the same instant, as in the SWIM paper's analysis.")]
    public bool Aligned { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (ProbeTimeout * 2 > Period)
        {
            yield return (
                "probe-timeout",
                "must be at most half of 'period', to leave time for an indirect probe"
            );
        }
    }
}
