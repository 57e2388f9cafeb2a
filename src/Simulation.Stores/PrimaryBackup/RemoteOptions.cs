using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Options for <c>remote:</c>, the standbys that only an operator promotes.</summary>
internal sealed record RemoteOptions
{
    [Option("Their nodes, zones, regions or clouds.", Names = NameKind.Place)]
    public required IReadOnlyList<string> At { get; init; }

    [Option(
        "The time until an operator promotes one, if no primary works and no other failover is in progress. "
            + "If off, only the promote fault does."
    )]
    public Distribution? Decision { get; init; }

    [Option(
        "The time that one needs before it serves, such as that of a restore. A control plane outage extends it.",
        Default = "promotion.takes"
    )]
    public Distribution? Takes { get; init; }

    /// <summary>The interval between the batches that they get, or null if they get each write at once.</summary>
    internal Distribution? Lag { get; init; }

    internal IEnumerable<MemberOptions> Members =>
        At.Select(place => new MemberOptions
        {
            At = place,
            Priority = 0,
            Votes = false,
            Acks = false,
            IsRemote = true,
        });
}
