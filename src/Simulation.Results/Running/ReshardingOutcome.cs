using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The moves of one component in a run.</summary>
/// <param name="Component">The component's name.</param>
/// <param name="Moves">At least one move, in the order of the requests.</param>
/// <param name="Slices">The progress in equal slices of the run's duration.</param>
/// <param name="RequestsBefore">The requests that each shard served before the first move.</param>
/// <param name="RequestsAfter">Those after the last move. Empty if a move was in progress at the end.</param>
internal sealed record ReshardingOutcome(
    string Component,
    IReadOnlyList<MoveOutcome> Moves,
    IReadOnlyList<ReshardingSlice> Slices,
    IReadOnlyList<long> RequestsBefore,
    IReadOnlyList<long> RequestsAfter
)
{
    /// <summary>The requests of the component's workloads that overlapped a move and failed, for any reason.</summary>
    public int FailedRequests { get; init; }

    /// <summary>The lost writes of those workloads in the whole run, or null if they are not all known.</summary>
    public int? LostWrites { get; init; }

    /// <summary>The estimated bytes that the unfinished moves had yet to copy.</summary>
    public long RemainingBytes { get; init; }

    /// <summary>The first move that did not finish, or null.</summary>
    public MoveOutcome? FirstUnfinished => Moves.FirstOrDefault(move => move.Shortfall is not null);

    /// <summary>The time in which a move was requested and had not ended.</summary>
    public SimDuration Duration
    {
        get
        {
            (SimDuration total, SimTime covered) = (SimDuration.Zero, SimTime.Zero);
            foreach (MoveOutcome move in Moves.Where(move => move.End > covered))
            {
                total += move.End - (move.Requested > covered ? move.Requested : covered);
                covered = move.End;
            }

            return total;
        }
    }
}

/// <summary>One change of a component's shards.</summary>
/// <param name="Change">The change, such as <c>add shard 4</c>.</param>
/// <param name="Requested">The time of the request.</param>
/// <param name="Begun">When the move left the queue, or null if it did not.</param>
/// <param name="End">The end of the move, or of the run if the move was still in progress.</param>
/// <param name="Shortfall">Why the move did not finish, or null if it did.</param>
/// <param name="CopiedBytes">The bytes that reached the new owners.</param>
/// <param name="Blocked">The total time in which writes to some keys were blocked.</param>
/// <param name="LongestBlocked">The longest such period.</param>
internal sealed record MoveOutcome(
    string Change,
    SimTime Requested,
    SimTime? Begun,
    SimTime End,
    string? Shortfall,
    long CopiedBytes,
    SimDuration Blocked,
    SimDuration LongestBlocked
)
{
    /// <summary>The shard that the move fills or removes, or null if it does neither.</summary>
    public int? Shard { get; init; }

    public bool IsRemoval { get; init; }

    /// <summary>The change whose move carried out this one too and counts its bytes and blocks, or null.</summary>
    public string? PlannedWith { get; init; }
}

/// <summary>The state of a component's moves in a slice of time.</summary>
/// <param name="Phase">The phase in the middle of the slice, or null if no move was in progress.</param>
/// <param name="WasBlocked">Whether writes were blocked at any time in the slice.</param>
/// <param name="CopiedBytes">The bytes that all moves had copied by its end.</param>
internal readonly record struct ReshardingSlice(string? Phase, bool WasBlocked, long CopiedBytes)
{
    public const string Copy = "copy";
    public const string CatchUp = "catch-up";
    public const string Blocked = "writes blocked";
    public const string CleanUp = "clean-up";
    public const string Waiting = "waiting";
}
