using Simulation.Components;
using Simulation.Components.Sharding;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Sharding;

/// <summary>Runs MIGRATE on a Redis master: block, store some keys on the target, and delete them here.</summary>
/// <remarks>Invariant: no request reaches the source between the export of a step's rows and their deletion.</remarks>
/// <param name="context">The server on the source's node.</param>
/// <param name="unblocked">Serves the requests that have waited for a step.</param>
internal sealed class SlotMigrator(
    IProcessContext context,
    ShardedStore store,
    SlotTable table,
    Action unblocked
)
{
    /// <summary>The time of copying that one step covers, so that the cost does not depend on the bytes.</summary>
    private static readonly SimDuration StepTime = 250.Milliseconds;

    private static readonly SimDuration TickInterval = 200.Milliseconds;

    /// <summary>CLUSTER_MANAGER_MIGRATE_TIMEOUT in redis-cli.c.</summary>
    private static readonly SimDuration Timeout = 60.Seconds;

    private readonly Routine _routine = new();
    private readonly SliceSender _slices = new(context);
    private readonly DelayedAction _commands = new(context, "commands");
    private (SlotMove Move, SlotTransfer Transfer)? _running;
    private (SlotMaster Master, MoveStep Step)? _call;
    private SimTime? _blockedAt;
    private SimTime _answeredAt;

    private Resharder Resharder => store.Resharder!;

    private SlotMove Move => _running!.Value.Move;

    private SlotTransfer Transfer => _running!.Value.Transfer;

    private ProcessTimer Timer => field ??= context.CreateTimer("migrate", OnTick);

    private SimTime Now => context.World.Loop.Now;

    public bool Blocks(int shard) => _blockedAt is not null && Transfer.Source.Shard == shard;

    /// <summary>Handles a message. Returns false if it is not about a move.</summary>
    public bool TryHandle(object message)
    {
        switch (message)
        {
            case ShardingMessage.ChangeWanted
                when !IsRunning()
                    && table is { Move: { HasEnded: false } move, Transfer: { } transfer }
                    && transfer.Source.Address.Node == context.Address.Node:
                (_running, _answeredAt) = ((move, transfer), Now);
                Timer.Set(TickInterval);
                _routine.Start(Run());
                break;
            case SliceStored stored when IsRunning():
                _slices.OnStored(stored);
                break;
            case MoveStepReply reply
                when IsRunning()
                    && _call is var (_, step)
                    && (reply.Epoch, reply.Index) == (step.Epoch, step.Index):
                (_call, _answeredAt) = (null, Now);
                _routine.Resume();
                break;
        }

        return message is ShardingMessage.ChangeWanted or SliceStored or MoveStepReply;
    }

    private IEnumerable<Wait> Run()
    {
        (SlotMove move, SlotTransfer transfer) = (Move, Transfer);
        (Func<string, bool> Source, Func<string, bool> Target) preloaded = (
            TrackPreloaded(transfer.Source),
            TrackPreloaded(transfer.Target)
        );

        // An empty step opens the first slot.
        yield return new(Migrate(transfer.Cursor, preloaded));
        for (double keys = 0.5; transfer.IsOpen; keys %= 1)
        {
            if (move.MasterFailure is not null)
            {
                transfer.Limit =
                    (SlotTransfer.PartitionAt(transfer.Cursor) + 1) * SlotTransfer.PartitionWidth;
            }

            var step = SlotStep.Plan(
                Resharder,
                transfer,
                Math.Max(1, move.Rate.BytesPerSecond * StepTime.TotalSeconds),
                StepTime.TotalSeconds / move.RoundTrip.TotalSeconds
            );

            // The step's own messages are among its round trips, but a stall earns no credit.
            move.CommandsDoneAt =
                (Now - move.CommandsDoneAt > StepTime ? Now : move.CommandsDoneAt)
                + new SimDuration((long)(step.RoundTrips * move.RoundTrip.Nanoseconds));
            yield return new(Copy(step.Bytes));
            if (move.CommandsDoneAt > Now)
            {
                _commands.Schedule(move.CommandsDoneAt - Now, OnCommandsDone);
                yield return default;
            }

            yield return new(Migrate(step.Cursor, preloaded));
            keys += step.PreloadedKeys;
            Resharder.Metrics.KeysMoved.Add((long)keys);
        }

        Stop();
        table.Vacate(transfer.Source.Shard);
        if (transfer.Limit == SlotTransfer.End)
        {
            move.StartNextTransfer();
        }
        else
        {
            move.Abandon(move.MasterFailure!);
        }
    }

    private IEnumerable<Wait> Copy(long bytes)
    {
        ProcessRef target = Transfer.Target.Address;
        bool usesDisk = store.Plan.Store.PrimaryBackup.Persistence == Persistence.Log;
        var route = new SliceRoute(
            context.Address,
            target,
            [.. store.ReplicasOf(Transfer.Target.Shard).Except([target])],
            usesDisk ? Resharder.Sizes.UseDisk : (_, _) => SimDuration.Zero
        );
        while (bytes > 0)
        {
            _slices.Begin(
                new(Transfer.Source.Address, route, Move.Rate, OnStored, _routine.Resume)
                {
                    WaitsForFollowers = false,
                },
                bytes,
                Move.PaidUntil
            );
            yield return default;
        }

        void OnStored(long stored)
        {
            (bytes, _answeredAt) = (bytes - stored, Now);
            Move.AddCopied(stored);
        }
    }

    /// <summary>Moves the keys before a position.</summary>
    /// <param name="preloaded">The preloaded keys that each master had before the transfer.</param>
    private IEnumerable<Wait> Migrate(
        long cursor,
        (Func<string, bool> Source, Func<string, bool> Target) preloaded
    )
    {
        SlotTransfer transfer = Transfer;
        _blockedAt = Now;
        Move.Progress.Enter(MovePhase.Blocked);

        // The reply shows that the source has applied all earlier writes.
        yield return Call(transfer.Source, NextStep(MoveAction.Probe));
        string[] keys =
        [
            .. from range in transfer.RangesUntil(cursor)
            from one in table.KeysBetween(range.Start, range.End)
            where !transfer.AskedKeys.Contains(one.Key)
            select one.Key,
        ];
        MoveStep import = NextStep(MoveAction.Migrate) with { ListedKeys = keys };
        MovedRows rows = transfer.Source.Replica.Machine.Export(import);
        yield return Call(
            transfer.Target,
            import with
            {
                Rows = rows,
                Preloaded = key => HasMoved(key) ? preloaded.Source(key) : preloaded.Target(key),
            }
        );

        table.Advance(transfer, cursor, keys);
        context.Send(
            transfer.Source.Address,
            NextStep(MoveAction.Migrate) with
            {
                ListedKeys = keys,
                Preloaded = key => !HasMoved(key) && preloaded.Source(key),
            }
        );
        Resharder.Metrics.KeysMoved.Add(rows.Versions.Count(row => !Resharder.Sizes.IsPreloaded(row.Key)));
        Unblock();

        bool HasMoved(string key) =>
            table.PositionOf(key) is var position && position < cursor && transfer.Covers(position);
    }

    /// <summary>Limits a shard's replicas to the preloaded keys that they have, and returns the master's.</summary>
    private Func<string, bool> TrackPreloaded(SlotMaster master)
    {
        Func<string, bool> initial = key => store.InitialMap.OwnerOf(key) == master.Shard;
        foreach (ProcessRef replica in store.ReplicasOf(master.Shard))
        {
            PreloadedData.In(context.World)?.Restrict(replica, key => KeysOf(replica)(key));
        }

        return KeysOf(master.Address);

        Func<string, bool> KeysOf(ProcessRef replica) =>
            (replica.CurrentProcess as RegisterReplica)?.Machine.Fences.Preloaded ?? initial;
    }

    private MoveStep NextStep(MoveAction action) => new(Move.Epoch, ++Move.StepCount, action);

    private Wait Call(SlotMaster master, MoveStep step)
    {
        _call = (master, step);
        context.Send(master.Address, step);
        return default;
    }

    private void OnCommandsDone()
    {
        if (IsRunning())
        {
            _routine.Resume();
        }
    }

    private void OnTick()
    {
        if (!IsRunning())
        {
            return;
        }

        if (Now - _answeredAt > StepTime * 4)
        {
            Move.Progress.WaitingFor = $"shard {(_call?.Master ?? Transfer.Target).Shard}";
        }

        if (_call is var (master, step))
        {
            context.Send(master.Address, step);
        }

        Timer.Set(TickInterval);
        _slices.OnTick();
    }

    /// <summary>Stops a transfer that cannot continue, and returns whether one is still running.</summary>
    private bool IsRunning()
    {
        if (_running is not null && !Resharder.IsSettling)
        {
            Move.CheckMasters();
            if (!Move.HasEnded && Now - _answeredAt > Timeout)
            {
                Move.Abandon("MIGRATE timed out");
            }
        }

        if (_running is not null && (Move.HasEnded || Resharder.IsSettling))
        {
            Stop();
        }

        return _running is not null;
    }

    private void Stop()
    {
        _slices.Stop();
        _commands.Cancel();
        Unblock();
        (_running, _call) = (null, null);
    }

    private void Unblock()
    {
        if (_blockedAt is { } since)
        {
            _blockedAt = null;
            Resharder.Metrics.FreezeTime.Record(Now - since);
            Move.Progress.Enter(MovePhase.Copy);
            unblocked();
        }
    }
}
