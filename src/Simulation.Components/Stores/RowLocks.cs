using Simulation.Components.Products;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>Lets a key-value leader commit one write at a time for each row, in the order of arrival.</summary>
/// <remarks>
/// The locks only delay writes. The log still decides their order and their results. A write keeps its place if its
/// client gives up, as an autocommit statement does in the transaction engine.
/// </remarks>
internal sealed class RowLocks
{
    private readonly ProcessRef _leader;
    private readonly KeyRules _rules;
    private readonly Action<ProcessRef, KvRequest> _serve;
    private readonly Dictionary<string, Row> _rows = new(StringComparer.Ordinal);
    private readonly Dictionary<(int Operation, int Client, string Key), Waiter> _waiters = [];

    /// <summary>The locked rows in log order, each with the log position at which it is released.</summary>
    private readonly Queue<(long Position, Row Row)> _held = [];
    private LockUsage? _usage;

    private RowLocks(ProcessRef leader, KeyRules rules, Action<ProcessRef, KvRequest> serve)
    {
        (_leader, _rules, _serve) = (leader, rules, serve);
        leader.World.Resources?.Add(
            LockUsage.ResourceOf(leader, () => (_usage ??= new(leader.World.Loop)).Read(_waiters.Count))
        );
    }

    /// <summary>Returns a replica's locks, or null if its product locks no rows.</summary>
    /// <param name="serve">Handles a write again after its wait, as if it had just arrived.</param>
    public static RowLocks? CreateIfUsed(
        ProcessRef replica,
        KeyRules rules,
        Action<ProcessRef, KvRequest> serve
    ) => rules.Locking == KeyLocking.None ? null : new(replica, rules, serve);

    /// <summary>Returns whether a write may be logged now. Otherwise it is served again in its turn.</summary>
    /// <param name="request">The write as the client sent it.</param>
    /// <param name="stamped">The write as it would be logged.</param>
    /// <param name="state">The leader's applied state.</param>
    /// <param name="position">The leader's applied position once the write is committed.</param>
    public bool TryAcquire(
        ProcessRef client,
        KvRequest request,
        KvRequest stamped,
        KvStateMachine state,
        long position
    )
    {
        if (_waiters.TryGetValue((request.Operation, request.Client, request.Key), out Waiter? retried))
        {
            (retried.Client, retried.Request) = (client, request);
            return false;
        }

        Row? row = _rows.GetValueOrDefault(request.Key);
        if (
            row?.Holder == request.Operation
            || !NeedsLock(stamped, state, hasWaited: row is { Holder: null })
        )
        {
            return true;
        }

        if (row is { Holder: not null })
        {
            var waiter = new Waiter(_leader.World.Loop.Now, request.Waits.Begin(_leader, RequestWaits.Lock))
            {
                Client = client,
                Request = request,
            };
            _waiters.Add((request.Operation, request.Client, request.Key), waiter);
            (row.Waiters ??= []).Enqueue(waiter);
            return false;
        }

        row ??= _rows[request.Key] = new Row(request.Key);
        row.Holder = request.Operation;
        _held.Enqueue((position, row));
        _usage?.OnAcquired(row.Key);
        return true;
    }

    /// <summary>Releases the locks of the writes up to a position, and serves the writes that are next.</summary>
    public void Release(long applied)
    {
        while (_held.TryPeek(out (long Position, Row Row) first) && first.Position <= applied)
        {
            Row row = _held.Dequeue().Row;
            row.Holder = null;
            _usage?.OnReleased(row.Key);
            while (row is { Holder: null, Waiters.Count: > 0 })
            {
                Resume(row.Waiters.Dequeue());
            }

            if (row.Holder is null)
            {
                _rows.Remove(row.Key);
            }
        }
    }

    /// <summary>Serves all waiting writes again, so that a leader that has stepped down redirects them.</summary>
    public void ReleaseAll() => Release(long.MaxValue);

    /// <summary>
    /// A write that changes nothing needs no lock. The exception is an <c>UPDATE ... WHERE</c> that has waited, which
    /// locks the new version of the row before it checks its condition again.
    /// </summary>
    private bool NeedsLock(KvRequest write, KvStateMachine state, bool hasWaited)
    {
        if (write.OfState is not null || !state.IsNew(write) || state.IsFenced(write))
        {
            return false;
        }

        return write.Function is KvFunction.Write or KvFunction.Delete
            ? _rules.Locking == KeyLocking.AllWrites
            : (hasWaited && _rules.ComparesInStatement)
                || KvFunctions.Apply(state.Read(write.Key), write).IsChange;
    }

    private void Resume(Waiter waiter)
    {
        KvRequest request = waiter.Request;
        SimDuration wait = _leader.World.Loop.Now - waiter.Since;
        _waiters.Remove((request.Operation, request.Client, request.Key));
        waiter.Wait.End();
        MechanismLog
            .Record(_leader, "lock-wait", Symptoms.LockWaits, wait.Nanoseconds)
            ?.Text =
                $"a write waited {Phrases.Format(wait)} for the lock on {request.Key}, "
                + "which each holder keeps until its commit has completed";
        _serve(waiter.Client, request);
    }

    private sealed class Row(string key)
    {
        public string Key => key;

        /// <summary>The operation that holds the lock. Null only while the lock passes to a waiter.</summary>
        public int? Holder { get; set; }

        public Queue<Waiter>? Waiters { get; set; }
    }

    /// <summary>A waiting write. A retry replaces its client and request, and keeps its place.</summary>
    private sealed record Waiter(SimTime Since, OpenWait Wait)
    {
        public required ProcessRef Client { get; set; }

        public required KvRequest Request { get; set; }
    }
}
