using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Recovery;
using Simulation.Results.Running;

namespace Simulation.Scenarios.WrongData;

/// <summary>Follows lost writes from their acknowledgement to the removal of their last copy.</summary>
internal sealed class LostWriteTracer
{
    private const string IsrShrunk = "in-sync-shrunk";

    private readonly StoreEvidence _store;
    private readonly IReadOnlyDictionary<int, Disappearance> _disappearances;
    private readonly ILookup<int, ConflictEntry> _defeats;
    private readonly ILookup<int, Applied> _copies;

    /// <summary>The events with which leaders changed the set of replicas that they wait for.</summary>
    private readonly Happening[] _syncChanges;

    /// <summary>Collects the copies and conflicts of some writes.</summary>
    /// <param name="writes">The lost writes to trace.</param>
    /// <param name="isKept">Tests whether a write survived.</param>
    public LostWriteTracer(StoreEvidence store, IReadOnlyList<Operation> writes, Func<int, bool> isKept)
    {
        _store = store;
        HashSet<int> traced = [.. writes.Select(write => write.Index)];
        _disappearances = Disappearances.Of(writes, store.Truth, store.Record.Outages, write =>
            ResolvesConflicts && isKept(write)
        );
        _defeats = (store.Truth.Conflicts ?? [])
            .Where(one =>
                one.Event is ConflictEvent.WonInRequest or ConflictEvent.WonInBackground
                && traced.Contains(one.Displaced)
            )
            .ToLookup(one => one.Displaced);
        _copies = store.CopiesOf([
            .. traced,
            .. _defeats.SelectMany(same => same).Select(one => one.Write),
            .. _disappearances
                .Where(one => traced.Contains(one.Key) && one.Value.Successor >= 0)
                .Select(one => one.Value.Successor!.Value),
        ]);
        _syncChanges =
        [
            .. (store.Facts.Happenings ?? []).Where(one =>
                one.Name is IsrShrunk or "in-sync-expanded" or "view-changed" && one.IsFrom(store.Store.Name)
            ),
        ];
    }

    private bool ResolvesConflicts => _store.Store.Truth.Conflicts is not null;

    /// <summary>Returns what happened to a write, or null if the ground truth does not show it.</summary>
    /// <param name="responder">The node of the store that answered the request, or null if it is unknown.</param>
    /// <param name="isOverwritten">Whether the write is a concurrent overwrite.</param>
    public OperationTrace? Trace(Operation write, int? responder, bool isOverwritten)
    {
        Disappearance? last = _disappearances.GetValueOrDefault(write.Index);

        // A transaction may have survived on its other shards, where it has more copies.
        Applied[] copies =
        [
            .. _copies[write.Index]
                .GroupBy(copy => copy.Key, StringComparer.Ordinal)
                .MinBy(same => (same.All(copy => copy.Replica != last?.Replica), same.Count()))
                ?? Enumerable.Empty<Applied>(),
        ];
        return TraceConflict(write, responder, copies, last, isOverwritten)
            ?? (
                isOverwritten
                    ? new(
                        write,
                        "conflict",
                        [
                            Acknowledgement(write, responder, copies, term: null),
                            "it lost the conflict to a concurrent write",
                        ],
                        []
                    )
                : copies.Length == 0 ? TraceUncommitted(write)
                : TraceRemoval(write, responder, copies, last)
            );
    }

    private OperationTrace? TraceConflict(
        Operation write,
        int? responder,
        Applied[] copies,
        Disappearance? last,
        bool isOverwritten
    )
    {
        List<(int? Write, SimTime Time)> winners =
        [
            .. _defeats[write.Index].Reverse().Select(one => ((int?)one.Write, one.Time)),
        ];
        if (ResolvesConflicts && last is { } end && OutageAt(end) is null)
        {
            winners.Insert(0, (end.Successor, end.Time));
        }

        foreach ((int? number, SimTime time) in winners)
        {
            if (
                _store.OperationOf(number) is { } winner
                && winner.CompletedOrder < write.InvokedOrder != isOverwritten
                && _copies[winner.Index].ToArray() is [var rival, ..]
            )
            {
                int own = responder ?? copies.FirstOrDefault(rival).Replica;
                string?[] faults = isOverwritten
                    ? [_store.FaultBetween(own, rival.Replica, write.Invoked, time)]
                    :
                    [
                        _store.ClockFaultOn(rival.Replica, winner.Invoked, rival.Time),
                        _store.ClockFaultOn(own, write.Invoked, time),
                    ];
                string accepted = $"that {_store.NameOf(rival.Replica)} accepted {_store.At(rival.Time)}";
                string result = isOverwritten
                    ? $"it lost the conflict {_store.At(time)} to a concurrent write {accepted}"
                        + _store.Around(write.Invoked, faults[0])
                    : $"an earlier write {accepted} had a later timestamp, from a clock that was ahead, and won "
                        + _store.At(time)
                        + _store.During(faults);
                return new OperationTrace(
                    write,
                    isOverwritten ? "conflict" : "timestamp-order",
                    [Acknowledgement(write, responder, copies, term: null), result],
                    faults
                );
            }
        }

        return null;
    }

    /// <summary>Traces a record that never left a partition leader, which reports only committed records.</summary>
    private OperationTrace? TraceUncommitted(Operation write)
    {
        if (write is not { Function: Functions.Send, Key: { } key, Completed: { } time })
        {
            return null;
        }

        bool isConfirmed = write.Result.IsNumber;
        string sent = $"a producer sent a message {_store.At(time)} and waited for no acknowledgement";

        // Of two leaders, one that was never replaced or that went on committing would have kept the record.
        LeaderTerm[] terms = _store.TermsOf(key);
        LeaderTerm[] leaders = [.. terms.Where(term => term.Start <= time && term.End >= write.Invoked)];
        if (
            leaders is not [var first, ..]
            || Array.Find(terms, term => term.Start > first.Start) is not { } next
            || leaders.Skip(1).Any(term => term != terms[^1] && !CommitsAfter(term, key, first.End))
            || (!isConfirmed && CommitsAfter(first, key, time))
        )
        {
            return isConfirmed ? null : new(write, "unconfirmed", [sent, "no leader committed it"]);
        }

        (string takeover, string?[] faults) = Takeover(next, first.Node, write);
        string leader = _store.NameOf(first.Node);
        return new OperationTrace(
            write,
            "failover",
            [
                isConfirmed
                    ? $"leader {leader} acknowledged a message {_store.At(time)}, which no follower copied"
                    : sent,
                takeover,
                $"the former leader {leader} never committed it{Overlap(first, next)}",
            ],
            faults
        )
        {
            Loss = first with { Start = time, End = time },
        };
    }

    private bool CommitsAfter(LeaderTerm term, string key, SimTime time)
    {
        AppliedLog log = _store.Truth.Log;
        return log.Between(log.CountUntil(time), log.CountUntil(term.End))
            .Any(change => change.IsAcceptance && change.Replica == term.Node && change.Key == key);
    }

    private OperationTrace? TraceRemoval(
        Operation write,
        int? responder,
        Applied[] copies,
        Disappearance? last
    )
    {
        Applied first = copies[0];
        LeaderTerm[] terms = _store.TermsOf(first.Key);
        LeaderTerm? term = Array.FindLast(terms, one =>
            one.Node == first.Replica && one.Includes(first.Time)
        );
        LeaderTerm? next = term is null ? null : FindSuccessor(terms, term, copies, last);
        if (next is null && last is null)
        {
            return null;
        }

        NodeOutage? outage = last is null ? null : OutageAt(last);
        string?[] faults = [];
        List<string> lines = [Acknowledgement(write, responder, copies, term)];
        if (next is not null)
        {
            (string takeover, faults) = Takeover(next, first.Replica, write);
            lines.AddRange([takeover, .. Exclusion(term!, next, copies, write)]);
        }
        else if (outage is null && RestartOfLeader(terms, first.Time, last!.Time) is { } restart)
        {
            faults = [restart.Fault];
            lines.Add($"{_store.Restarted(restart)}, and then was the {_store.Role}");
        }

        if (last is { } end)
        {
            lines.Insert(
                end.Time < next?.Start ? 1 : lines.Count,
                Removal(write, end, outage)
                    + _store.During(faults.Contains(outage?.Fault) ? null : outage?.Fault)
            );
        }

        string? damage = outage is { DestroysData: false }
            ? _store.DamageRevealedBy(outage, write.Invoked)
            : null;
        lines[^1] += next is null ? Unreached(copies) : Overlap(term!, next);
        lines.AddRange(damage is null ? [] : [$"{_store.NameFaults(damage)} had damaged that node's disk"]);
        string mechanism =
            next is not null ? "failover"
            : outage is null ? "discarded"
            : outage.DestroysData ? "copies-destroyed"
            : "not-durable";
        return new OperationTrace(write, mechanism, [.. lines], [.. faults, damage, outage?.Fault])
        {
            Loss = term is null ? null : term with { Start = first.Time, End = first.Time },
        };
    }

    /// <summary>Returns the first later leader that lacked a write, up to the one that followed its removal.</summary>
    private static LeaderTerm? FindSuccessor(
        LeaderTerm[] terms,
        LeaderTerm term,
        Applied[] copies,
        Disappearance? last
    )
    {
        // If the group had no leader when the last copy disappeared, the next election completed the loss.
        SimTime removed = last?.Time ?? SimTime.MaxValue;
        SimTime limit = Array.Exists(terms, one => one.Start <= removed && removed < one.End)
            ? removed
            : Array.Find(terms, one => one.Start > removed)?.Start ?? removed;
        return Array.Find(terms, one =>
            one.Start > term.Start
            && one.Start <= limit
            && !Array.Exists(copies, copy => copy.Replica == one.Node)
        );
    }

    /// <summary>Returns the last outage in a period of the node that led at its end, or null.</summary>
    private NodeOutage? RestartOfLeader(LeaderTerm[] terms, SimTime from, SimTime to) =>
        Array.FindLast(terms, term => term.Includes(to)) is { } leader
            ? _store.OutageOf(leader.Node, from, to)
            : null;

    private string Acknowledgement(Operation write, int? responder, Applied[] copies, LeaderTerm? term)
    {
        string what = StoreEvidence.Describe(
            write,
            copies is [var first, ..] && _store.Store.HasRegisters ? first.Key : write.Key
        );
        string? who =
            term is not null ? $"{_store.Role} {_store.NameOf(term.Node)}"
            : responder is { } node ? _store.NameOf(node)
            : null;
        if (
            write is not { Outcome: Outcome.Succeeded, Completed: { } time }
            || who is null
            || (responder is null && copies[0].Time > time)
        )
        {
            return $"{what} was sent {_store.At(write.Invoked)} and applied by {_store.NamesOf(copies)}";
        }

        Applied[] early = [.. copies.Where(copy => copy.Time <= time)];
        string later =
            early.Length == copies.Length ? "" : $", later {_store.NamesOf(copies.Skip(early.Length))}";
        return $"{who} acknowledged {what} {_store.At(time)}"
            + (copies.Length == 0 ? "" : $" (on {_store.NamesOf(early)}{later})");
    }

    /// <summary>Describes a successor, with the faults at the time of a write and before the failover.</summary>
    private (string Line, string?[] Faults) Takeover(LeaderTerm next, int former, Operation write)
    {
        SimTime written = write.Completed ?? write.Invoked;
        (SimTime from, SimTime to) = written < next.Start ? (written, next.Start) : (next.Start, written);
        string? atWrite = _store.FaultBetween(former, next.Node, written, written);
        string? stop = _store.FaultBetween(former, former, from, next.Start);
        string? trigger =
            atWrite is null ? stop ?? _store.FaultBetween(former, next.Node, from, to)
            : stop == atWrite ? null
            : stop;
        string after = trigger is null ? "" : $", after {_store.NameFaults(trigger)} began,";
        return (
            $"{_store.NameOf(next.Node)} became {_store.Role} {_store.At(next.Start)}{after} and lacked it"
                + _store.Around(written, atWrite),
            [atWrite, trigger]
        );
    }

    private string Overlap(LeaderTerm former, LeaderTerm next)
    {
        SimDuration overlap = new[] { former.End, next.End, _store.Facts.WorldEnd }.Min() - next.Start;
        string both = _store.Role == "primary" ? "primaries" : "leaders";
        return overlap > SimDuration.Zero ? $"; there were two {both} for {Phrases.Format(overlap)}" : "";
    }

    /// <summary>Returns a clause on the key's owners that never applied a write, in a store without a leader.</summary>
    private string Unreached(Applied[] copies) =>
        ResolvesConflicts
        && _store
            .Truth.Contents.HomesOf?.Invoke(copies[0].Key)
            .Except(copies.Select(copy => copy.Replica))
            .ToArray()
            is [_, ..] others
            ? $"; {_store.NamesOf(others)} never applied it"
            : "";

    /// <summary>Returns a line if the leader had stopped waiting for its successor before it took a write.</summary>
    private string[] Exclusion(LeaderTerm former, LeaderTerm next, Applied[] copies, Operation write)
    {
        (Applied first, bool isReplicated) = (copies[0], copies.Length > 1);
        (string leader, string successor) = (_store.NameOf(former.Node), _store.NameOf(next.Node));
        Happening change = Array.FindLast(_syncChanges, one =>
            one.Process == $"{former.Group}@{leader}"
            && former.Includes(one.Time)
            && (one.Time <= first.Time || (one.Time <= next.Start && one.Name != IsrShrunk))
            && (one.Detail == first.Key || one.Detail.EndsWith($" {successor}", StringComparison.Ordinal))
        );
        return change.Name == IsrShrunk
                ? [$"that election was unclean: {leader} had shrunk the ISR {_store.At(change.Time)}"]
            : change.Detail == $"without {successor}" && change.Time <= write.Completed
                ?
                [
                    isReplicated
                        ? $"{leader} had committed it without {successor}, and no replica that had it was promoted"
                        : $"{leader} had stopped waiting for {successor} {_store.At(change.Time)}",
                ]
            : [];
    }

    private string Removal(Operation write, Disappearance last, NodeOutage? outage)
    {
        (string node, string when) = (_store.NameOf(last.Replica), _store.At(last.Time));
        string copy = write.Function == Functions.Delete ? "the last tombstone" : "the last copy";
        SimDuration? lifetime = _store.Store.Truth.TombstoneLifetime;
        return outage switch
        {
            null when write.Function == Functions.Delete && last.Time - write.Invoked >= lifetime =>
                $"{node} discarded {copy} {when}, after its lifetime of {lifetime}",
            null => $"{node} discarded {copy} {when}",
            { IsPermanent: true } => $"{node} stopped with {copy} {when} and never returned",
            { DestroysData: true } => $"{node} lost its disk with {copy} {when}",
            _ => $"{node} stopped with {copy} {when} and restarted without it",
        };
    }

    private NodeOutage? OutageAt(Disappearance last) =>
        _store.Record.Outages.FirstOrDefault(one => one.Node == last.Replica && one.Start == last.Time);
}
