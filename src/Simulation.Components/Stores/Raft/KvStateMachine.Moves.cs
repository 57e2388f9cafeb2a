using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores.Raft;

/// <content>Resharding.</content>
internal sealed partial class KvStateMachine
{
    /// <inheritdoc/>
    public ShardFences Fences { get; private set; } = ShardFences.None;

    /// <summary>Returns the redirect for a read that has moved away or not yet arrived, or null.</summary>
    public KvReply? RedirectOf(ProcessRef replica, KvRequest request) =>
        IsFenced(request) ? new ApplyResult(KvStatus.Redirect, null).ToReply(request)
        : Fences.LacksImport(request.Route) && !replica.World.Roles.IsLeading(replica)
            ? KvReply.RedirectOnce(request.Operation, null)
        : null;

    /// <summary>Applies a committed step, and returns the result of <see cref="ReplaceRows"/>.</summary>
    public IReadOnlyList<Register> Apply(MoveStep step)
    {
        if (!Fences.IsNew(step))
        {
            return [];
        }

        Fences = Fences.After(step);
        Changes?.Apply(step);
        foreach (
            ClientSession session in (step.Rows?.Sessions as ReadOnlyMemory<ClientSession>? ?? default).Span
        )
        {
            if (_sessions.IsNew(session.Client, session.Sequence))
            {
                _sessions.Remember(session.Client, session.Sequence, session.Answer, session.Result);
            }
        }

        Register[] rows = (Register[]?)step.Rows?.State ?? [];
        return step.ReplacesRows
                ? ReplaceRows([.. ExportRows(step.Keys)], [.. rows.Where(row => step.Keys(row.Key))])
            : step.Action == MoveAction.Migrate ? ReplaceRows([.. RowsOf(step.ListedKeys)], rows)
            : [];
    }

    /// <summary>Returns a step's rows. The client sessions move with the rows that they protect.</summary>
    public MovedRows Export(MoveStep step)
    {
        Register[] rows =
            step.Action == MoveAction.Migrate ? [.. RowsOf(step.ListedKeys)] : ExportRows(step.Keys);
        return new([.. rows.Select(row => (row.Key, row.Write, Payload.Of(row.Key, row.Value)))], rows)
        {
            Sessions = step.Action is MoveAction.Fence or MoveAction.Migrate
                ? (object)_sessions.ToArray()
                : null,
            Changes = Changes?.Tail,
        };
    }

    public Register[] ExportRows(Func<string, bool> keys) => [.. _registers.Where(row => keys(row.Key))];

    public Register? RowOf(string key) =>
        _indexByKey.TryGetValue(key, out int index) ? _registers[index] : null;

    public IEnumerable<Register> RowsOf(IEnumerable<string> keys) => keys.Select(RowOf).OfType<Register>();

    /// <summary>Replaces some rows with others, without recording changes.</summary>
    /// <returns>The affected rows as they were before. A new row had the write <see cref="Applied.Nothing"/>.</returns>
    private List<Register> ReplaceRows(List<Register> before, Register[] added)
    {
        before.AddRange(
            added
                .Where(row => !_indexByKey.ContainsKey(row.Key))
                .Select(row => new Register(row.Key, Value.Nil, Applied.Nothing))
        );
        _index = before.Count == 0 ? _index : null;
        before.ForEach(row => Remove(row.Key));
        Array.ForEach(added, row => Put(row, -1));
        return before;
    }

    private void Remove(string key)
    {
        if (!_indexByKey.Remove(key, out int index))
        {
            return;
        }

        Register last = _registers[^1];
        _registers.RemoveAt(_registers.Count - 1);
        if (index < _registers.Count)
        {
            (_registers[index], _indexByKey[last.Key]) = (last, index);
        }
    }

    /// <summary>Returns whether a move of its key makes the shard reject a request.</summary>
    public bool IsFenced(KvRequest request) =>
        !ReferenceEquals(Fences, ShardFences.None)
        && request.OfState is null or { IsRouted: true }
        && Fences.Rejects(
            request.IsOfManyKeys ? null : request.Key,
            request.Route,
            KvFunctions.IsRead(request.Function)
        );
}
