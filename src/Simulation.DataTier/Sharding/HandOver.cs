using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Sharding;

/// <summary>
/// Hands one part over. First all servers of the source stop serving it; then what is in it is read from the
/// source's log and put into the target's; then the next map gives it to the target.
/// </summary>
/// <param name="context">The keeper of the map.</param>
/// <param name="store">Who has the parts.</param>
/// <param name="book">The map.</param>
/// <param name="logs">Reads and writes the parts.</param>
/// <param name="pause">Lets time pass while data moves.</param>
/// <param name="done">Called when the part is given, or stays for now.</param>
internal sealed class HandOver(
    IProcessContext context,
    ShardedStore store,
    MapBook book,
    LogCalls logs,
    Pause pause,
    Action done
)
{
    /// <summary>The time within which all servers of the source must confirm a freeze.</summary>
    public static readonly SimDuration FreezeLimit = 3.Seconds;

    private const int SessionBytes = 32;

    private static readonly SimDuration RetryAfter = 1.Seconds;

    private readonly SortedSet<int> _frozen = [];
    private bool _isFreezing;
    private SimTime _frozenSince;
    private Value _content;
    private long _bytes;

    private MapLedger Ledger => book.Ledger;

    private int Source => Ledger.Map.OwnerOf(Ledger.Moving);

    private int Target => Ledger.Targets[Ledger.Moving];

    private SimTime Now => context.World.Loop.Now;

    private bool IsFreezeOverdue => Now - _frozenSince >= FreezeLimit;

    private bool CopiesEarly => store.Plan.Planted == PlantedDatabaseBug.CopyBeforeFreeze;

    /// <summary>Begins with a part.</summary>
    public void Begin(int part)
    {
        if (CopiesEarly && _content.IsNil)
        {
            Export(part, content => Transfer(content, () => Mark(part)));
        }
        else
        {
            Mark(part);
        }
    }

    /// <summary>Goes on with the part that the ledger names: it may be frozen already.</summary>
    public void Freeze()
    {
        _isFreezing = true;
        _frozenSince = Now;
        _frozen.Clear();
        RepeatFreeze();
    }

    /// <summary>Asks once more who has not answered, or puts the hand-over off.</summary>
    public void Repeat()
    {
        if (_isFreezing)
        {
            RepeatFreeze();
        }
    }

    /// <summary>A server has stopped to serve a part.</summary>
    public void OnFrozen(ProcessRef server, ShardingMessage.Frozen frozen)
    {
        if (!_isFreezing || frozen.Version != Ledger.State.Version || IsFreezeOverdue)
        {
            return;
        }

        _frozen.Add(server.Index);
        if (store.ServersOf(Ledger.Map, Source).Any(other => !_frozen.Contains(other.Index)))
        {
            return;
        }

        _isFreezing = false;
        if (CopiesEarly && !_content.IsNil)
        {
            Import();
        }
        else
        {
            Export(Ledger.Moving, content => Transfer(content, Import));
        }
    }

    private void Mark(int part) => book.Write(Ledger with { Moving = part }, Freeze);

    private void RepeatFreeze()
    {
        if (IsFreezeOverdue)
        {
            PutOff();
            return;
        }

        foreach (ProcessRef server in store.ServersOf(Ledger.Map, Source))
        {
            if (!_frozen.Contains(server.Index))
            {
                context.Send(server, new ShardingMessage.Freeze(Ledger.State));
            }
        }
    }

    private void PutOff()
    {
        context.Announce(MapKeeper.HandOverPutOff);
        _content = Value.Nil;
        int source = Source;
        End(Ledger.Map with { Epoch = Ledger.FrozenAt }, () => AwaitServers(source));
    }

    /// <summary>Waits until all servers of a shard respond. Until then, a freeze cannot succeed.</summary>
    private void AwaitServers(int shard) =>
        pause.Begin(
            RetryAfter,
            () =>
            {
                if (store.ServersOf(Ledger.Map, shard).All(book.IsUpToDate))
                {
                    done();
                }
                else
                {
                    AwaitServers(shard);
                }
            }
        );

    private void Export(int part, Action<Value> exported) =>
        logs.Ask(
            Ledger.Map.OwnerOf(part),
            PartFunctions.Export,
            Ledger.Map.DescribePart(part),
            Ledger.FrozenAt,
            exported
        );

    /// <summary>The data takes its time, at the rate that the operator allows.</summary>
    private void Transfer(Value content, Action then)
    {
        _content = content;
        _bytes =
            (PartContent.CountOf(content) * store.Plan.RecordSize.Bytes)
            + (content.Items[1].Items.Length * (long)SessionBytes);
        pause.Begin(book.Wish.Rate.TimeFor(_bytes), then);
    }

    /// <summary>
    /// An import repeats the sequence of its hand-over, so that one that arrives late or twice does nothing; sequences
    /// grow with the epochs.
    /// </summary>
    private void Import() => logs.Ask(Target, PartFunctions.Import, _content, Ledger.FrozenAt, _ => Commit());

    private void Commit()
    {
        store.Moves.Keys.Add(PartContent.CountOf(_content));
        store.Moves.Bytes.Add(_bytes);
        store.Moves.Parts.Add();
        _content = Value.Nil;
        End(
            Ledger.Map.Give(Ledger.Moving, Target),
            () =>
            {
                store.Moves.Freeze.Record(Now - _frozenSince);
                done();
            }
        );
    }

    /// <summary>The part is served again, by whom the next map names.</summary>
    private void End(ShardMap map, Action then)
    {
        _isFreezing = false;
        book.Publish(Ledger with { Map = map, Moving = -1 }, then);
    }
}
