using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Options for <c>promotion:</c>.</summary>
internal sealed record PromotionOptions
{
    /// <summary>A shared instance, so that two records with default values are equal.</summary>
    internal static Distribution ZeroDuration { get; } = Distribution.Constant(0);

    [Option(
        "The time between detecting the primary's failure and deciding to replace it, such as an on-call "
            + "engineer's response time."
    )]
    public Distribution Decision { get; init; } = ZeroDuration;

    [Option(
        "The time that an elected backup needs before it serves requests, for example to start machines, "
            + "restore data or replay its log. A control plane outage extends it. With 0s, the backup serves "
            + "immediately and does not need the control plane."
    )]
    public Distribution Takes { get; init; } = ZeroDuration;

    [Option(
        "Disables automatic failover. The store is unavailable until its primary returns or the "
            + "promote fault promotes another replica."
    )]
    [Decision(IsOnlyIfSet = true)]
    public bool ByHand { get; init; }

    [Option(
        "Replaces automatic failover with an operator. If the primary is still down or without a majority after "
            + "'decision', the operator promotes the most advanced standby without a vote."
    )]
    public bool Operator { get; init; }

    /// <summary>Whether the members or the arbiter replace a failed primary.</summary>
    internal bool IsAutomatic => !ByHand && !Operator;

    [Option(
        "The backups that an arbiter may promote in semi-sync mode. With in-sync, writes wait for a set of "
            + "'sync-backups' backups that the arbiter records, and only those are promoted. With quorum, writes "
            + "wait for any 'sync-backups' of the recorded backups, and a candidate must reach enough of them. "
            + "An unresponsive backup leaves the set after 'go-alone-after'. If that is off, it leaves after "
            + "'view-timeout', unless it is the last."
    )]
    public PromotionSource From { get; init; }

    [Option(
        "How far a backup may be behind the position that the primary last reported to the arbiter, and still "
            + "be promoted."
    )]
    public ByteSize? MaxLag { get; init; }

    [Option(
        "How long a backup may have been disconnected when the primary failed, and still be promoted by an arbiter.",
        Min = "1ms"
    )]
    public SimDuration? MaxDisconnected { get; init; }

    [Option(
        "What counts first in an arbiter's choice between backups, or in the choice between 'regions': the more "
            + "advanced log, or the priority."
    )]
    public PromotionRank RankBy { get; init; }

    [Option("Whether a candidate first copies the log of the most advanced backup that it can reach.")]
    public bool CatchUp { get; init; }

    [Option(
        "How long a heartbeat waits for its reply, if an elected primary serves only after every other replica has "
            + "answered, refused or timed out. If off, it does not wait.",
        Min = "1ms"
    )]
    public SimDuration? WaitsForMembers { get; init; }

    [Option("How long an arbiter refuses another failover after one has happened.", Min = "1ms")]
    [Decision("1m")]
    public SimDuration? CoolDown { get; init; }
}

/// <summary>The backups that an arbiter may promote in semi-sync mode.</summary>
internal enum PromotionSource
{
    /// <summary>Any backup, even if it lacks acknowledged writes.</summary>
    Any,

    /// <summary>A backup that every write has waited for.</summary>
    InSync,

    /// <summary>A backup that reaches enough of the others to find every acknowledged write.</summary>
    Quorum,
}

/// <summary>What counts first in an arbiter's choice between backups.</summary>
internal enum PromotionRank
{
    /// <summary>The more advanced log.</summary>
    Log,

    /// <summary>The higher priority.</summary>
    Priority,
}
