using System.Globalization;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.DataTier.Sharding;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>One Raft replica of a transactional shard. A leader change aborts all open transactions.</summary>
internal sealed class ShardReplica : ReplicatedProcess, IExecutesOperations
{
    private readonly int _shard;
    private readonly DatabaseLayout _layout;
    private readonly DatabaseOptions _options;
    private readonly ShardTruth _groundTruth;
    private ShardEngine _engine = null!;

    public ShardReplica(
        int shard,
        int place,
        DatabaseLayout layout,
        DatabaseOptions options,
        ShardTruth truth
    )
        : base(
            place,
            layout.Shards[shard].Count,
            layout.Shards[shard],
            options.Raft with
            {
                ProductName = options.Product?.Name,
                Rules = options.Product?.ProtocolRules as RaftRules,
            }
        )
    {
        _shard = shard;
        _layout = layout;
        _options = options;
        _groundTruth = truth;
        State = new ShardState
        {
            Keys = new() { ReadLagNanoseconds = options.Raft.ClosedTimestampLag.Nanoseconds },
            Changes = layout.Plan.Store.Changes.CreateLog(),
            Votes = options.UsesPaxosCommit ? new VoteHistory() : null,
            DropsOvertakenWrites = options.Planted == PlantedDatabaseBug.ForgetLocks,
        };
    }

    /// <summary>The replicated state, exposed for tests.</summary>
    public ShardState State { get; }

    private bool IsTransferring => Core.IsLeader && Core.Leadership.Transfer.Target != HardState.None;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(IsLeading ? "leader" : "replica")} of shard {_shard} term {Term} applied {LastApplied} "
                + $"{_engine.Describe()} prepared {State.Prepared.Count}"
        );

    /// <inheritdoc/>
    protected override void OnReplicaStart()
    {
        var context = new ShardContext(this, _shard, _layout, _options, State, command => Propose(command));
        var closed = new ClosedTimestamps(context);
        _engine = new ShardEngine(
            context,
            _groundTruth,
            () => IsLeading,
            (source, request) => Send(source, new ShardReply.NotLeading(request.Id, _shard, 0, Leader)),
            (_, read) =>
                IsWitness || (Core.IsLeader && read.Start.ReplicaRead!.Consistency.From == ReadFrom.Replica)
                    ? new(null, IsWrongRole: true)
                    : new(closed.Find(read))
        )
        {
            OnSweep = () =>
            {
                if (!IsTransferring)
                {
                    closed.Advance();
                }
            },
        };
        State.OnVisible = _groundTruth.RecordVisible;
    }

    /// <inheritdoc/>
    protected override void Restore(ISized? state)
    {
        State.Restore(state);
        _groundTruth.Replace(State.Keys);
    }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() => State.ToSnapshot();

    /// <summary>
    /// Reports a role change to waiting requests before the Raft group's own messages are sent.
    /// </summary>
    protected override void OnApplied() => UpdateRole();

    /// <inheritdoc/>
    protected override void OnLeaderReady() => _engine.BeginLeading();

    /// <inheritdoc/>
    protected override void OnRoleChanged(bool isLeader)
    {
        if (!isLeader)
        {
            _engine.EndLeading();
        }
    }

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        switch (message)
        {
            case ShardReply.Voted voted:
                _engine.OnVoteReceived(voted);
                break;
            case ShardReply:
                // Ignore other replies from shards. An unanswered request is resent by the sweep.
                break;
            case MoveMessage move:
                _engine.Moves ??= new(
                    this,
                    () => IsLeading && !IsTransferring ? Term : null,
                    step => Propose(new ShardCommand.Move(step)),
                    _engine.Export
                );
                _engine.Moves.Handle(source, move);
                break;
            case ChangesRequest changes:
                Send(source, IsWitness ? changes.Decline() : State.Changes!.Read(changes, State));
                break;
            case ShardRequest request
                when IsTransferring && request is not ShardRequest.Execute { IsReplicaRead: true }:
                Send(source, new ShardReply.NotLeading(request.Id, _shard, 0, null));
                break;
            case ShardRequest request:
                _engine.Serve(source, request);
                break;
            default:
                throw new InvariantViolation($"a shard's replica cannot handle {message.GetType().Name}");
        }
    }

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        var own = (ShardCommand)command;
        State.Apply(own, _shard);
        _engine.OnApplied(own);
        if (own is ShardCommand.Move move)
        {
            _groundTruth.RecordMoved(State);
            _engine.Moves?.OnDurable(move.Step);
        }
    }
}
