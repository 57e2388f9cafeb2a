using Simulation.Checkers.Durability;
using Simulation.Components;
using Simulation.Components.Scripts;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Auditing;

/// <summary>Reads a store's ground truth, and records on the hops which writes survive and how many times.</summary>
internal sealed class StoreScan
{
    /// <summary>
    /// The maximum number of writes to search for an earlier copy. A write that is accepted again after more
    /// writes than this counts as a repeat.
    /// </summary>
    private const int SearchLengthMax = 4096;

    private readonly FlowNode _store;
    private readonly WriteLineage _lineage;
    private readonly WritePath? _clientPath;
    private readonly WriteFates _fates;
    private readonly WriteTable<Entry> _entries = new();
    private readonly List<(Applied Change, Hop Hop, int Origin)> _vanished = [];

    /// <summary>For each acceptance, the position of the one that it was built on, or 0 for none.</summary>
    private readonly List<int> _predecessors = [0];

    /// <summary>Scans a store.</summary>
    /// <param name="lineage">Traces the write numbers.</param>
    /// <param name="replicas">The node numbers of the replicas whose data counts.</param>
    /// <param name="operationCount">An upper bound of the numbers of client operations.</param>
    public StoreScan(FlowNode store, WriteLineage lineage, IReadOnlyList<int> replicas, int operationCount)
    {
        _store = store;
        _lineage = lineage;
        _clientPath = lineage.ClientPathAt(store);
        GroundTruth truth = store.Truth;
        _fates = new WriteFates(operationCount, truth, replicas, replicas)
        {
            Calls = WriteFates.CallsOf(_clientPath?.Source.History).Concat(lineage.Calls),
        };
        int remainingInRun = truth.Changes.Count;
        foreach (Applied change in truth.Log.Between(0, truth.Log.Count))
        {
            bool isLate = remainingInRun-- <= 0;
            if (change.Write != Applied.Nothing)
            {
                Read(change, isLate);
            }
        }

        if (_fates.Conflicts is { } conflicts)
        {
            CountNeverVisible(conflicts);
        }

        // The ledger has no keys, so it cannot map a cache's acknowledgement to a store behind a router.
        foreach ((FlowNode cache, int write) in store.UnflushedWrites)
        {
            if (lineage.Trace(write, lineage.ClientPathAt(cache)) is ({ Compensated: null } path, int origin))
            {
                path.Into(store)[origin].Events |= HopEvents.Acknowledged;
            }
        }

        WritePath? bufferedPath = _clientPath ?? lineage.BufferedClientPathAt(store);
        foreach (int write in truth.Buffered.Where(write => !_entries[write].IsSeen))
        {
            Count(default(Applied) with { Write = write }, isLate: true, bufferedPath);
        }

        // A store can acknowledge a write that no replica ever shows.
        HasUntracedScriptLosses |=
            ActorGroup.Of(store.Deployed) is null
            && lineage.ClassWrites.Any(one =>
                one.Key.Store == store && (one.Value || !_entries[one.Key.Write].IsSeen)
            );
    }

    /// <summary>Whether a write without a client operation did not survive.</summary>
    public bool HasUntracedLosses { get; private set; }

    /// <summary>Whether one of those writes came from a script.</summary>
    public bool HasUntracedScriptLosses { get; private set; }

    /// <summary>Whether a write lost on arrival to one that had been acknowledged before it was sent.</summary>
    public bool HasMisorderedWrites { get; private set; }

    /// <summary>Returns the final state of the write with a number.</summary>
    public WriteFate FateOf(int write) => _fates.FateOf(write);

    /// <summary>Returns whether the write with a number is present or superseded.</summary>
    public bool Survives(int write) => write != Applied.Nothing && _fates.Survives(write);

    /// <summary>The first appearance of each write that a replica showed and that was destroyed.</summary>
    public IEnumerable<Applied> Vanished(Func<Hop, int, bool> isIncluded) =>
        _vanished.Where(one => isIncluded(one.Hop, one.Origin)).Select(one => one.Change);

    /// <summary>
    /// Returns the store's changes with each write numbered as its client operation, which is how the white-box checks
    /// and the attribution of losses identify writes.
    /// </summary>
    /// <param name="source">The history of the operations. Other writes keep their numbers.</param>
    /// <param name="omitsLost">Whether to leave out the writes that did not survive.</param>
    public GroundTruth Renumbered(WriteSource source, bool omitsLost)
    {
        int OriginOf(int write) =>
            _lineage.Trace(write, _clientPath) is ({ } path, int origin) && path.Source == source
                ? origin
                : write;

        void Copy(IEnumerable<Applied> changes, GroundTruth target)
        {
            foreach (
                (SimTime time, int replica, string key, int write, int replaced, bool isAcceptance) in changes
            )
            {
                if (!omitsLost || write == Applied.Nothing || _fates.Survives(write))
                {
                    target.Apply(time, replica, key, OriginOf(write), OriginOf(replaced), isAcceptance);
                }
            }
        }

        GroundTruth CopyOf(GroundTruth truth)
        {
            var copy = new GroundTruth
            {
                KeyPrefix = truth.KeyPrefix,
                PrimaryBackupCopies = truth.PrimaryBackupCopies,
                HasIndependentShards = truth.HasIndependentShards,
            };
            Copy(truth.Changes, copy);
            if (truth.HasAftermath)
            {
                copy.EndRun();
                Copy(truth.Aftermath, copy);
            }

            copy.HomesOf = truth.HomesOf;
            copy.CurrentOwnersOf = truth.CurrentOwnersOf;
            copy.AcceptedByFormerOwners.UnionWith(
                truth.AcceptedByFormerOwners.Select(one => (one.Key, OriginOf(one.Write)))
            );
            copy.Merged = truth.Merged is null ? null : CopyOf(truth.Merged);
            return copy;
        }

        return CopyOf(_store.Truth);
    }

    /// <summary>Counts the writes that lost on arrival at every replica.</summary>
    private void CountNeverVisible(IReadOnlyList<ConflictEntry> conflicts)
    {
        foreach ((int index, ConflictEntry entry) in conflicts.Index())
        {
            if (entry.Displaced == Applied.Nothing || _entries[entry.Displaced].IsSeen)
            {
                continue;
            }

            WriteFate fate = FateOf(entry.Displaced);
            HasMisorderedWrites |= fate == WriteFate.Misordered;
            if (fate is WriteFate.Kept or WriteFate.Overwritten)
            {
                Count(
                    default(Applied) with
                    {
                        Write = entry.Displaced,
                    },
                    isLate: index >= _store.Truth.ConflictCountInRun
                );
            }
        }
    }

    private void Read(in Applied change, bool isLate)
    {
        if (!_entries[change.Write].IsSeen)
        {
            Count(change, isLate);
        }

        // A broker can report one number for several records in a row. In a store, that is a repeat.
        bool replacesItself = change.Replaced == change.Write;
        if (!change.IsAcceptance || (replacesItself && !_store.Deployed.IsDataStore))
        {
            return;
        }

        if (change.Replaced != Applied.Nothing && !_entries[change.Replaced].IsSeen)
        {
            // The write was superseded before any replica showed it.
            Count(change with { Write = change.Replaced }, isLate);
        }

        Entry entry = _entries[change.Write];
        bool isRepeat = entry.Order > 0 && Follows(LatestAcceptanceOf(change.Replaced), entry.Order);
        if (isRepeat && !entry.IsRepeated && !isLate)
        {
            entry.IsRepeated = true;
            Count(change, isLate);
        }

        if (replacesItself)
        {
            _entries[change.Write].IsRepeated = entry.IsRepeated;
        }
        else if (isRepeat || entry.Order == 0 || entry.Replaced != change.Replaced)
        {
            _entries[change.Write] = entry with { Order = _predecessors.Count, Replaced = change.Replaced };
            _predecessors.Add(LatestAcceptanceOf(change.Replaced));
        }
    }

    private int LatestAcceptanceOf(int write) => write == Applied.Nothing ? 0 : _entries[write].Order;

    /// <summary>
    /// Returns whether an acceptance is an earlier one or was built on it. It was not if a second replica accepts the
    /// same writes, or if the earlier copy was truncated.
    /// </summary>
    private bool Follows(int acceptance, int earlier)
    {
        for (int steps = 0; acceptance > earlier && steps < SearchLengthMax; steps++)
        {
            acceptance = _predecessors[acceptance];
        }

        return acceptance >= earlier;
    }

    private void Count(in Applied change, bool isLate) => Count(change, isLate, _clientPath);

    private void Count(in Applied change, bool isLate, WritePath? clientPath)
    {
        _entries[change.Write].IsSeen = true;
        if (_lineage.Trace(change.Write, clientPath) is not ({ } path, int origin))
        {
            HasUntracedLosses |= !_fates.Survives(change.Write);
            HasUntracedScriptLosses |= _lineage.IsUntraced(change.Write) && !_fates.Survives(change.Write);
            return;
        }

        Hop hop = (path.Compensated ?? path).Into(_store);
        Outcome outcome =
            path.Route.Kind == WriteKind.Transactional ? _lineage.OutcomeOf(change.Write) : Outcome.Succeeded;
        WriteFate fate = FateOf(change.Write);
        if (fate == WriteFate.Overwritten)
        {
            hop[origin].Events |= HopEvents.Overwritten;
        }
        else if (fate != WriteFate.Kept)
        {
            _vanished.Add((change, hop, origin));
        }
        else if (path.Compensated is not null)
        {
            hop[origin].Compensations = (byte)(isLate ? hop[origin].Compensations : 1);
        }
        else if (isLate || outcome == Outcome.Lost)
        {
            hop[origin].Events |= isLate ? HopEvents.Late : HopEvents.InDoubt;
        }
        else if (outcome == Outcome.Succeeded)
        {
            hop[origin].AddCopy();
        }
    }

    /// <summary>What is known about a write number in this store.</summary>
    private struct Entry
    {
        /// <summary>The position of its latest acceptance, starting at 1. It is 0 before the first.</summary>
        public int Order;

        /// <summary>The write that its latest acceptance replaced.</summary>
        public int Replaced;
        public bool IsSeen;
        public bool IsRepeated;
    }
}
