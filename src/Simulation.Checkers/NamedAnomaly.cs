using Simulation.Checkers.Transactions.Anomalies;

namespace Simulation.Checkers;

/// <summary>A kind of consistency violation, identified by the name that verdicts use.</summary>
/// <param name="Name">The name from the literature if there is one, and otherwise a kebab-case name.</param>
/// <param name="Summary">A one-sentence description without a final period.</param>
internal sealed record NamedAnomaly(string Name, string Summary)
{
    private static readonly NamedAnomaly[] NonTransactional =
    [
        new("stale-read", "a read returns a value that had already been overwritten"),
        new("new-old-inversion", "a read returns an older value than a read that completed before it began"),
        new("thin-air-read", "a read returns a value that was never written"),
        new("future-read", "a read returns a value before the write of that value begins"),
        new("lost-update", "two updates are based on the same version, so one overwrites the other"),
        new("two-holders", "a client acquires a lock while another client holds it"),
        new("unheld-release", "a client releases a lock that is not held"),
        new("no-legal-order", "no linearization of the operations explains all results"),
        new("no-sequential-order", "no total order that respects session order explains all results"),
        new("no-common-log", "the clients' reads do not match prefixes of any single order of writes"),
        new("own-write-missed", "a client does not observe its own earlier write"),
        new("reads-went-back", "a client reads an older state than it had read before"),
        new("writes-out-of-order", "a client's later write is seen without its earlier one"),
        new("write-before-its-cause", "a write is observed without a write that its client had read earlier"),
        new("session-out-of-order", "no order that respects session order explains one client's reads"),
        new("causal-reversal", "a write is observed without a write that causally precedes it"),
        new("causal-divergence", "no single order of the writes explains all reads"),
        new("too-stale", "a read returns a value that was overwritten longer ago than the bound allows"),
        new("too-many-versions-behind", "a read misses more versions than allowed"),
        new("divergent-at-the-end", "clients still read different values after the last update"),
        new("query-misses", "a query omits a key that should be in its result"),
        new("query-shows-gone", "a query returns a value that had been deleted or overwritten"),
        new("query-invents", "a query returns a value that was never written"),
        new("negative-balance", "an account is overdrawn"),
        new("wrong-total", "the account balances do not add up to the expected total"),
        new("write-skew", "two transactions each read what the other changes, and both commit"),
        new("lost-value", "an enqueued value is never dequeued"),
        new("unexpected-value", "a dequeued value was never enqueued"),
        new("lost", "an acknowledged record is never polled, although later records are"),
        new("duplicate", "the same record appears at two offsets of a log"),
        new("reordered", "a producer's records are stored out of send order, or a consumer polls backwards"),
        new("skipped", "a consumer skips a record that other consumers received"),
        new("phantom", "a log contains a record that was never sent to it"),
        new("aborted-read", "a poll returns a record from a failed send or an aborted transaction"),
        new("inconsistent-offsets", "producers or consumers observe different records at the same offset"),
        new("precommitted-read", "a transaction polls its own record before it commits"),
        new("twice", "a record is processed twice"),
        new("lost-after-commit", "a record is never processed, although its group committed a later offset"),
        new("lost-element", "an element that was added to a set is missing from it"),
        new("duplicate-id", "the same id is issued twice"),
        new("counters-out-of-step", "reads of several grow-only counters do not fit any single order"),
        new("counter-out-of-bounds", "a counter's value is outside the range that its updates allow"),
    ];

    /// <summary>Every anomaly that a checker can report.</summary>
    public static IReadOnlyList<NamedAnomaly> All { get; } =
    [
        .. NonTransactional
            .Concat(AnomalyKind.All.Select(kind => new NamedAnomaly(kind.Name, kind.Summary)))
            .DistinctBy(anomaly => anomaly.Name),
    ];

    /// <summary>Returns the anomaly with the given name, or null if there is none.</summary>
    public static NamedAnomaly? Find(string name) =>
        All.FirstOrDefault(anomaly => string.Equals(anomaly.Name, name, StringComparison.Ordinal));
}
