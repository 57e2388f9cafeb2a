using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// Runs anti-entropy by comparing Merkle trees with one peer at a time and exchanging the leaves that differ.
/// </summary>
/// <remarks>Source: DeCandia et al., "Dynamo", SOSP 2007, section 4.7.</remarks>
internal sealed class MerkleExchange
{
    private readonly IProcessContext _context;
    private readonly QuorumPeers _peers;
    private readonly VersionStore _store;
    private readonly Dictionary<
        int,
        (long ChangeCount, PreferenceLists Ring, MerkleTree Tree)
    > _treesByPeer = [];
    private readonly SimDuration _interval;
    private readonly ProcessTimer _timer;
    private int _peerIndex;

    /// <summary>Starts the anti-entropy timer, unless it is disabled or there are no peers.</summary>
    /// <param name="context">The local replica.</param>
    /// <param name="peers">The other replicas.</param>
    /// <param name="store">The local versions.</param>
    /// <param name="interval">The interval between rounds, or null to disable them.</param>
    public MerkleExchange(
        IProcessContext context,
        QuorumPeers peers,
        VersionStore store,
        SimDuration? interval
    )
    {
        _context = context;
        _peers = peers;
        _store = store;
        _peerIndex = peers.SelfIndex;
        _interval = interval ?? SimDuration.Zero;
        _timer = context.CreateTimer("anti-entropy", CompareWithNext);
        if (interval is not null && peers.Count > 1)
        {
            // Stagger the timers so that the replicas do not all compare at the same instant.
            _timer.Set(_interval.Scale(peers.SelfIndex + 1, peers.Count));
        }
    }

    /// <summary>The table that pays for the rows that are sent and merged, or null.</summary>
    public IReplicaTable? Table { get; init; }

    /// <summary>
    /// Compares a peer's hashes with the local tree. Replies with the children of the nodes that differ, or
    /// with their contents at the leaf level.
    /// </summary>
    public void Compare(int other, CompareTrees compare)
    {
        MerkleTree tree = TreeSharedWith(other);
        int[] differing =
        [
            .. compare
                .Nodes.Where(node => tree.HashOf(compare.Level, node.Index) != node.Hash)
                .Select(node => node.Index),
        ];
        if (differing.Length == 0)
        {
            return;
        }

        if (compare.Level == MerkleTree.LeafLevel)
        {
            if (!_context.IsCongested(_peers[other]))
            {
                StoredVersion[] versions = [.. VersionsIn(differing, other)];
                SendLeaves(other, new LeafContents(differing, versions, IsAnswer: false));
            }

            return;
        }

        int level = compare.Level + 1;
        TreeNode[] children =
        [
            .. differing
                .SelectMany(index => new[] { 2 * index, 2 * index + 1 })
                .Select(index => new TreeNode(index, tree.HashOf(level, index))),
        ];
        _context.Send(_peers[other], new CompareTrees(level, children));
    }

    /// <summary>
    /// Merges a peer's versions from the leaves that differ, and replies with the local versions.
    /// </summary>
    public void Reconcile(int other, LeafContents contents)
    {
        int merged = 0;
        StoredVersion[] own = [.. VersionsIn(contents.Leaves, other)];
        foreach (StoredVersion stored in contents.Versions)
        {
            if (_store.Merge(stored, isAcceptance: false))
            {
                merged++;
                Table?.Write(stored.Key);
            }
        }

        if (merged > 0)
        {
            _context.Disk.Sync();
            _context.World.Metrics.Counter("store.anti-entropy-repairs").Add(merged);
            _context.Announce(
                QuorumStore.AntiEntropyRepaired,
                $"{merged} versions from {_peers[other].Node.Name}"
            );
        }

        // The peer cannot see the preloaded values that have just superseded its purged tombstones.
        StoredVersion[] answer =
        [
            .. contents.IsAnswer ? [] : own,
            .. contents
                .Versions.Where(stored =>
                    stored.Version.IsPurged && _store.Find(stored.Key).Contains(KeyVersion.Preloaded)
                )
                .Select(stored => stored with { Version = KeyVersion.Preloaded }),
        ];
        if (answer.Length > 0)
        {
            SendLeaves(other, new LeafContents(contents.Leaves, answer, IsAnswer: true));
        }
    }

    /// <summary>Starts a comparison with each later peer, so that all replicas together cover every pair.</summary>
    public void Repair()
    {
        for (int other = _peers.SelfIndex + 1; other < _peers.Count; other++)
        {
            CompareWith(other);
        }
    }

    private void SendLeaves(int other, LeafContents contents)
    {
        foreach (StoredVersion stored in contents.Versions)
        {
            Table?.Read(stored.Key);
        }

        _context.Send(_peers[other], contents);
    }

    private void CompareWith(int other)
    {
        _store.Purge(_context.Now);
        ulong root = TreeSharedWith(other).HashOf(0, 0);
        _context.Send(_peers[other], new CompareTrees(0, [new TreeNode(0, root)]));
    }

    private void CompareWithNext()
    {
        _peerIndex = (_peerIndex + 1) % _peers.Count;
        _peerIndex = _peerIndex == _peers.SelfIndex ? (_peerIndex + 1) % _peers.Count : _peerIndex;
        CompareWith(_peerIndex);
        _timer.Set(_interval);
    }

    /// <summary>Returns the tree of the keys that both this replica and the peer own.</summary>
    private MerkleTree TreeSharedWith(int other)
    {
        if (
            !_treesByPeer.TryGetValue(other, out var cached)
            || cached.ChangeCount != _store.ChangeCount
            || cached.Ring != _peers.Ring.Current
        )
        {
            cached = (
                _store.ChangeCount,
                _peers.Ring.Current,
                new MerkleTree(_store.All.Where(entry => _peers.IsKeySharedWith(entry.Key, other)))
            );
            _treesByPeer[other] = cached;
        }

        return cached.Tree;
    }

    private IEnumerable<StoredVersion> VersionsIn(int[] leaves, int other) =>
        _store
            .All.Where(entry =>
                leaves.Contains(MerkleTree.LeafOf(entry.Key)) && _peers.IsKeySharedWith(entry.Key, other)
            )
            .SelectMany(entry => entry.Versions.Select(version => new StoredVersion(entry.Key, version)));
}
