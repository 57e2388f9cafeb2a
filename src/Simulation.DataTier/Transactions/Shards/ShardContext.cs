using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// The context shared by the parts of a shard's replica: its configuration, state and clock.
/// </summary>
/// <param name="context">The replica's process.</param>
/// <param name="shard">The shard number.</param>
/// <param name="layout">The database's processes.</param>
/// <param name="options">The database options.</param>
/// <param name="state">The replicated state.</param>
/// <param name="propose">Appends a command to the log.</param>
internal sealed class ShardContext(
    IProcessContext context,
    int shard,
    DatabaseLayout layout,
    DatabaseOptions options,
    ShardState state,
    Action<ShardCommand> propose
)
{
    private readonly TrueTimeClock _trueTime = new(options.Clock, context.Address);

    public IProcessContext Context => context;

    public int Shard => shard;

    public DatabaseLayout Layout => layout;

    public LeaderRegistry Leaders => field ??= LeaderRegistry.Of(Layout);

    public DatabaseOptions Options => options;

    public ShardState State => state;

    /// <summary>The shard's hybrid logical clock.</summary>
    public HybridLogicalClock Clock { get; } = new();

    public DatabaseMetrics Metrics { get; } = new(context.World.Metrics);

    /// <summary>Appends a command to the log. It takes effect when it is applied.</summary>
    public void Propose(ShardCommand command) => propose(command);

    /// <summary>Sends a message to another process of the database.</summary>
    public void Send(ProcessRef target, object message) => context.Send(target, message);

    /// <summary>Notifies a coordinator that this shard has aborted a transaction.</summary>
    public void SendAborted(
        ProcessRef coordinator,
        TransactionId id,
        string reason,
        bool answersCommit = false
    ) => Send(coordinator, new ShardReply.Aborted(id, shard, Clock.LatestTimestamp, reason, answersCommit));

    /// <summary>Sends the final decision to a coordinator.</summary>
    public void SendDecision(ProcessRef coordinator, TransactionId id, Decision decision) =>
        Send(
            coordinator,
            new ShardReply.Decided(
                id,
                shard,
                Clock.LatestTimestamp,
                decision.IsCommit,
                decision.Id,
                decision.Results
            )
            {
                Timestamp = decision.Timestamp,
            }
        );

    /// <summary>
    /// Returns whether a decision may be revealed. With Spanner, a commit's timestamp must have passed.
    /// </summary>
    public bool IsCommitWaitOver(Decision decision) =>
        !options.IsSpanner || !decision.IsCommit || _trueTime.IsPast(decision.Timestamp);

    /// <summary>Returns the time elapsed on the node's monotonic clock.</summary>
    public SimDuration ElapsedSince(SimTime then) => context.Monotonic - then;

    /// <summary>
    /// Returns whether at least <paramref name="duration"/> has elapsed since <paramref name="since"/>.
    /// </summary>
    public bool HasPassed(SimTime since, SimDuration duration) => ElapsedSince(since) >= duration;
}
