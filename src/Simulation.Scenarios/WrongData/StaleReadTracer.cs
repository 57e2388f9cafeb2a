using Simulation.Checkers.Staleness;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.WrongData;

/// <summary>Finds where the write that a stale read missed was at the time of the read.</summary>
/// <param name="reads">The stale reads to trace.</param>
/// <param name="isKept">Tests whether a write survived.</param>
internal sealed class StaleReadTracer(
    StoreEvidence store,
    IEnumerable<StaleRead> reads,
    Func<int, bool> isKept
)
{
    private readonly ILookup<int, Applied> _copies = store.CopiesOf(reads.Select(read => read.Overwrite));

    /// <summary>Returns whether any replica of the store ever applied the missed write.</summary>
    public bool HasWriteOf(StaleRead stale) => _copies.Contains(stale.Overwrite);

    /// <summary>Returns why a read was stale.</summary>
    /// <param name="component">The component that answered the read.</param>
    /// <param name="node">The node on which it did.</param>
    public OperationTrace Trace(StaleRead stale, string component, int node)
    {
        Operation read = stale.Read;
        Applied[] copies = [.. _copies[stale.Overwrite]];
        Applied[] earlier = [.. copies.Where(copy => copy.Time <= read.Invoked)];
        bool isStore = component == store.Store.Name;
        string served =
            $"{component} on {store.NameOf(node)} served {read.Key} {store.At(read.Invoked)}, "
            + $"{Phrases.Format(stale.Age)} behind an acknowledged write";
        if (earlier.Length == 0)
        {
            string arrival = copies is [var first, ..]
                ? $"reached {store.Store.Name} only {store.At(first.Time)}"
                : $"was never applied in {store.Store.Name}";
            return new(read, "not-stored", [served, $"that write {arrival}"]);
        }

        if (!isStore)
        {
            string lost = isKept(stale.Overwrite) ? "" : $"; {store.Store.Name} also lost that write";
            string applied = $"{store.Store.Name} had applied that write {store.At(earlier[0].Time)}";
            return new(
                read,
                "old-entry",
                [served, $"{applied}, but {component} still returned the older value{lost}"]
            );
        }

        if (!Array.Exists(earlier, copy => copy.Replica == node))
        {
            return TraceLag(stale, node, copies, served);
        }

        string had = $"{store.NameOf(node)} had applied that write";
        NodeOutage? outage = store.OutageOf(
            node,
            earlier.First(copy => copy.Replica == node).Time,
            read.Invoked
        );
        string[] restart = outage is null ? [] : [$"in between, {store.Restarted(outage)}"];
        (string mechanism, string reason) = isKept(stale.Overwrite)
            ? ("older-version", "returned an older version")
            : ("write-lost", "it is one of the lost writes");
        return new(read, mechanism, [served, $"{had}, but {reason}", .. restart], outage?.Fault);
    }

    private OperationTrace TraceLag(StaleRead stale, int node, Applied[] copies, string served)
    {
        (Operation read, Applied first, string name) = (stale.Read, copies[0], store.NameOf(node));
        SimTime end = read.Completed!.Value;
        string? fault = store.FaultBetween(first.Replica, node, first.Time, end);
        string? clock = store.ClockFaultOn(node, first.Time, end);
        LeaderTerm[] terms = store.TermsOf(first.Key);
        LeaderTerm? own = Array.FindLast(terms, one =>
            one.Node == node && one.Start <= end && one.End >= read.Invoked
        );
        LeaderTerm? writer = Array.FindLast(terms, one =>
            one.Node == first.Replica && one.Includes(first.Time)
        );
        if (own is not null && writer?.Start > own.Start)
        {
            string deposed =
                $"{name} still acted as {store.Role}, although {store.NameOf(writer.Node)} had taken over "
                + store.At(writer.Start);
            return new(read, "deposed-leader", [served, deposed + store.During(fault, clock)], fault, clock);
        }

        string holders =
            $"that write had reached {store.NamesOf(copies.Where(copy => copy.Time <= read.Invoked))}";
        (string mechanism, string reason) =
            Array.FindAll(copies, copy => copy.Replica == node) is [var late]
                ? ("replica-behind", $"it took {Phrases.Format(late.Time - first.Time)} to reach {name}")
            : own is not null && writer is not null
                ? ("failover", $"{name} became {store.Role} {store.At(own.Start)} and lacked it")
            : ("replica-behind", $"{name} had not applied it");
        string during =
            mechanism != "failover" && store.IsInForce(fault, end)
                ? store.During(fault)
                : store.Around(first.Time, fault);
        return new(read, mechanism, [served, $"{holders}; {reason}{during}"], fault);
    }
}
