using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Auditing;

namespace Simulation.Scenarios.Explanations;

/// <summary>What the ledger, the audit and the ground truth of the stores say about a script's writes.</summary>
internal sealed class WriteEvidence
{
    private readonly RunFacts _facts;
    private readonly IReadOnlyList<Component> _components;
    private readonly WriteLedger _ledger;
    private readonly IReadOnlyList<StoreRecord> _stores;
    private readonly WriteTable<Entry> _writes = new();

    /// <summary>The keys that each unacknowledged transaction changed, which on shards may be only some.</summary>
    private readonly ILookup<int, string> _keysInDoubt;

    public WriteEvidence(RunFacts facts, IReadOnlyList<Component> components, WriteLedger ledger, StepLog log)
    {
        (_facts, _components, _ledger) = (facts, components, ledger);
        _stores = facts.Records is [var any, ..] ? any.Stores : [];
        foreach (int attempt in log.SelectMany(step => step.Attempts))
        {
            _writes[attempt].Attempt = attempt;
        }

        foreach (LedgerEntry sent in SentWrites().Where(one => AttemptOf(one.Write) is null))
        {
            _writes[sent.Write].Attempt = AttemptOf(sent.Parent) ?? 0;
        }

        HashSet<int> inDoubt = [.. log.Where(IsStatementInDoubt).SelectMany(step => step.Attempts)];
        _keysInDoubt = _stores
            .SelectMany(ChangesOf)
            .Where(change => inDoubt.Contains(change.Write))
            .ToLookup(change => change.Write, change => change.Key);
        foreach (Applied change in _stores.SelectMany(ChangesOf))
        {
            if (AttemptOf(change.Write) is { } attempt && _writes[attempt].AppliedAt == SimTime.Zero)
            {
                _writes[attempt].AppliedAt = change.Time;
            }
        }

        foreach (
            int attempt in (facts.Audit?.Stores ?? [])
                .SelectMany(one => one.LostNumbers)
                .Select(AttemptOf)
                .OfType<int>()
        )
        {
            _writes[attempt].IsLost = true;
        }
    }

    public bool IsCache(string component) =>
        _components.Any(one => one.Name == component && one.CachedStore is not null);

    /// <summary>Returns the script's attempt behind a write, which a router may have renumbered, or null.</summary>
    public int? AttemptOf(int write) => _writes[write].Attempt is not 0 and var attempt ? attempt : null;

    /// <summary>Returns when a replica first applied each attempt of a call that took effect.</summary>
    public IEnumerable<SimTime> TimesApplied(ScriptStep write) =>
        write.Attempts.Select(id => _writes[id].AppliedAt).Where(time => time != SimTime.Zero);

    public bool TookEffect(ScriptStep step) =>
        IsStatementInDoubt(step)
            ? step.Attempts.Any(id => _keysInDoubt[id].Contains(step.Key.Name, StringComparer.Ordinal))
            : step.IsEffect && (step.Status == KvStatus.Done || TimesApplied(step).Any());

    /// <summary>Returns whether the audit found that an acknowledged write did not survive.</summary>
    public bool IsLost(ScriptStep write) => write.Attempts.Any(id => _writes[id].IsLost);

    /// <summary>Returns the node that became primary before a time without having a write, or null.</summary>
    public (string Node, SimTime Time)? FindFailover(ScriptStep write, SimTime before)
    {
        foreach (StoreRecord store in StoresOf(write).Where(one => one.Truth.PrimaryBackupCopies > 0))
        {
            Applied[] copies = CopiesOf(write, store);
            foreach (LeaderMove move in store.LeaderMoves.Where(one => one.Time <= before))
            {
                // A deposed primary may still have accepted the write after the move.
                bool isLatest = !store.LeaderMoves.Any(one =>
                    one.Time > move.Time && one.Time <= write.Start && one.To == move.From
                );
                if (
                    copies is [var first, ..]
                    && first.Replica == move.From
                    && isLatest
                    && !copies.Any(one => one.Replica == move.To)
                    && store.Truth.HomesOf?.Invoke(first.Key).Contains(move.To) != false
                )
                {
                    return (_facts.Nodes[move.To].Name, move.Time);
                }
            }
        }

        return null;
    }

    /// <summary>Returns the replica that accepted an update before it had ever applied a write, or null.</summary>
    public string? FindReplicaWithout(ScriptStep write, ScriptStep update) =>
        (
            from store in StoresOf(write)
            from accepted in CopiesOf(update, store).Take(1)
            where
                !CopiesOf(write, store)
                    .Any(one => one.Replica == accepted.Replica && one.Time <= accepted.Time)
            select _facts.Nodes.ElementAtOrDefault(accepted.Replica)?.Name
        ).FirstOrDefault();

    /// <summary>Returns the first replica that applied a write only after a time, or null.</summary>
    public (string Node, SimTime Time)? FindLateReplica(ScriptStep write, SimTime time) =>
        StoresOf(write)
            .SelectMany(store => CopiesOf(write, store))
            .Where(copy => copy.Time > time && copy.Replica < _facts.Nodes.Count)
            .Select(copy => ((string, SimTime)?)(_facts.Nodes[copy.Replica].Name, copy.Time))
            .FirstOrDefault();

    /// <summary>Returns the script's write that a finding of the audit is about, or null if there is none.</summary>
    public ScriptStep? FindWrite(WriteFinding finding, StepLog log)
    {
        HashSet<int> caused = [];
        foreach (LedgerEntry sent in SentWrites())
        {
            if (
                caused.Contains(sent.Parent)
                || (
                    sent.Parent == finding.OriginIndex
                    && (_ledger.Routes[sent.Route].Workload ?? finding.Workload) == finding.Workload
                )
            )
            {
                caused.Add(sent.Write);
            }
        }

        ScriptStep[] writes = [.. log.Where(step => step.Attempts.Any(caused.Contains) && TookEffect(step))];
        bool Fits(ScriptStep write) =>
            finding.Kind == WriteAnomaly.Duplicated
                ? writes.Where(one => one.Site == write.Site).Sum(one => TimesApplied(one).Count()) > 1
                : IsLost(write) == (finding.Kind == WriteAnomaly.Lost);
        return writes.MaxBy(write =>
            (StoresOf(write).Any(one => one.Name == finding.Component), Fits(write))
        );
    }

    private static bool IsStatementInDoubt(ScriptStep step) =>
        step is { IsUpdate: true, Status: not KvStatus.Done } && step.Span != (step.Start, step.End);

    private static IEnumerable<Applied> ChangesOf(StoreRecord store) =>
        store.Truth.Contents.Log.Between(0, store.Truth.Contents.Log.Count);

    /// <summary>Returns the first appearance of a write on each replica.</summary>
    private Applied[] CopiesOf(ScriptStep write, StoreRecord store) =>
        [
            .. ChangesOf(store)
                .Where(one => AttemptOf(one.Write) is { } id && write.Attempts.Contains(id))
                // The other keys of a transaction may be on other shards.
                .Where(one =>
                    !store.HasRegisters || one.Key.EndsWith(write.Key.Name, StringComparison.Ordinal)
                )
                .DistinctBy(one => one.Replica),
        ];

    private IEnumerable<StoreRecord> StoresOf(ScriptStep write) =>
        _stores.Where(store =>
            _facts.ReachableFrom(write.Key.Component).Contains(store.Name, StringComparer.Ordinal)
        );

    private IEnumerable<LedgerEntry> SentWrites() =>
        _ledger.Pages(_ledger.Count).SelectMany(page => page).Where(entry => entry.Event == LedgerEvent.Sent);

    /// <summary>The fate of a write. Zero means no attempt, and never applied.</summary>
    private record struct Entry(int Attempt, SimTime AppliedAt, bool IsLost);
}
