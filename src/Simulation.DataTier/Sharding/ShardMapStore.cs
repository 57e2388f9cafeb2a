using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>Commits the controller's changes to the map's Raft group, and distributes the map to the servers.</summary>
/// <param name="term">The controller's term as leader.</param>
/// <param name="resharder">The database.</param>
/// <param name="committed">The last ledger that earlier leaders committed.</param>
internal sealed class ShardMapStore(ShardMapControllerTerm term, Resharder resharder, MapLedger committed)
{
    private readonly Dictionary<int, long> _acknowledgedEpochs = [];
    private ShardMap _publishedMap = committed.Map;
    private Action? _afterCommit;

    /// <summary>The ledger that the controller wrote last. It may not be committed yet.</summary>
    public MapLedger Ledger { get; private set; } = committed;

    /// <summary>Whether a write is in flight.</summary>
    public bool IsWriting => _afterCommit is not null;

    /// <summary>The operation that is in progress, or the last one.</summary>
    public ReshardingOperation Operation => resharder.Operations[Ledger.ChangesStarted - 1];

    /// <summary>Commits a ledger with a new map, sends the map to the servers, and then continues.</summary>
    public void Publish(MapLedger ledger, Action afterCommit) => Write(ledger, () =>
        {
            _publishedMap = ledger.Map;
            SendToStaleServers();
            afterCommit();
        });

    /// <summary>Commits a ledger and then continues. Only one write may be in flight.</summary>
    public void Write(MapLedger ledger, Action afterCommit)
    {
        Invariant.That(_afterCommit is null);
        Ledger = ledger;
        _afterCommit = afterCommit;
        term.Propose(ledger);
    }

    /// <summary>Continues after the write in flight has committed.</summary>
    public void OnCommitted()
    {
        Action afterCommit = _afterCommit!;
        _afterCommit = null;
        afterCommit();
    }

    /// <summary>Records that a server has the map of an epoch on its disk.</summary>
    public void OnAcknowledged(ProcessRef server, long epoch) =>
        _acknowledgedEpochs[server.Index] = Math.Max(EpochOf(server), epoch);

    /// <summary>Returns whether a server has the published map on its disk.</summary>
    public bool IsUpToDate(ProcessRef server) => EpochOf(server) >= _publishedMap.Epoch;

    /// <summary>Sends the published map to the servers that have not acknowledged it.</summary>
    public void SendToStaleServers()
    {
        foreach (ProcessRef server in resharder.Shards.Routers)
        {
            if (!IsUpToDate(server))
            {
                term.Send(server, new ShardingMessage.MapChanged(_publishedMap));
            }
        }
    }

    private long EpochOf(ProcessRef server) =>
        _acknowledgedEpochs.GetValueOrDefault(server.Index, resharder.InitialMap.Epoch);
}
