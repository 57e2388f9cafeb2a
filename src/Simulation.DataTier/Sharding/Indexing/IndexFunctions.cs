using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;

namespace Simulation.DataTier.Sharding.Indexing;

/// <summary>The state machine functions that read and maintain a global index.</summary>
/// <remarks>Index updates have no client session. Versions make it safe to repeat and reorder them.</remarks>
internal static class IndexFunctions
{
    /// <summary>Reads a term as a list of [key, value] pairs.</summary>
    public static StateFunction Read { get; } = new ReadTerm();

    /// <summary>Adds, updates or removes a versioned entry of a term.</summary>
    public static StateFunction Put { get; } = new PutIntoTerm();

    /// <summary>Reads a shard's oldest unindexed changes.</summary>
    public static StateFunction ReadChanges { get; } = new OldestChanges();

    /// <summary>Discards the indexed changes before a change number.</summary>
    public static StateFunction TrimChanges { get; } = new ForgetChanges();

    private sealed class ReadTerm : StateFunction
    {
        public override string Name => "ReadIndex";

        public override bool IsRouted => true;

        public override bool IsRead => true;

        public override bool IsOfManyKeys => false;

        public override Value Answer(KvStateMachine state, KvRequest request) =>
            Show(state.Read(request.Key));

        public override Value Show(Value stored) => IndexEntries.LiveEntries(stored);
    }

    private sealed class PutIntoTerm : StateFunction
    {
        public override string Name => "IndexPut";

        public override bool IsRouted => true;

        public override bool IsRead => false;

        public override ApplyResult Apply(KvStateMachine state, KvRequest request)
        {
            KvEffect effect = IndexEntries.Apply(state.Read(request.Key), request.Argument);
            if (effect.IsChange)
            {
                state.PutInternal(request.Key, effect.Next);
            }

            return new ApplyResult(KvStatus.Done, null);
        }
    }

    private sealed class OldestChanges : StateFunction
    {
        public override string Name => "ReadChanges";

        private const int MaxChangesPerRead = 64;

        public override bool IsRead => true;

        public override Value Answer(KvStateMachine state, KvRequest request) =>
            state.Changes is { } log
                ? Value.Of([
                    .. log.ReadFrom(log.IndexedEnd, MaxChangesPerRead).Select(change => change.Pack()),
                ])
                : Value.Nil;
    }

    private sealed class ForgetChanges : StateFunction
    {
        public override string Name => "TrimChanges";

        public override bool IsRead => false;

        public override ApplyResult Apply(KvStateMachine state, KvRequest request)
        {
            state.Changes!.MarkIndexed(request.Argument.AsNumber);
            return new ApplyResult(KvStatus.Done, null);
        }
    }
}
