using System.Globalization;
using Simulation.Checkers;
using Simulation.Histories;

namespace Simulation.Tests.Agreement;

/// <summary>What a real or simulated run with readers is compared by.</summary>
/// <param name="ServedPercent">
/// For each client, the part of the faults' time in which its latest read had succeeded.
/// </param>
/// <param name="StaleSeconds">The longest time for which a read's value had been replaced.</param>
/// <param name="ReadsLostWrite">
/// Whether an acknowledged write was read and then lost, or null if that is unknown.
/// </param>
/// <param name="Violated">The violated ones of <see cref="Models"/>.</param>
internal sealed record ReaderAnswers(
    int[] ServedPercent,
    double StaleSeconds,
    bool? ReadsLostWrite,
    string[] Violated
)
{
    /// <summary>The description of the schedules and tolerances, for the page.</summary>
    public const string Rules = """
        Three clients, one in each zone, read and write three registers. They think for 100 ms, and give up after 500 ms. The schedules take
        each product's sources and levels of reads in turn. Six of seven have one or two crashes, pauses or partitions. In Redis Cluster, each
        register is on another shard. A client probes the servers' roles and prefers its own zone, but is not a vendor's driver.
        The recorder's crash keeps unsynced writes, so the simulated Redis syncs its append-only file at every write.

        | answer | counts as the same if |
        |---|---|
        | reads served during the faults | each client's percentages of the time differ by at most 15 points |
        | longest staleness | it is within 30% or 2 s of the real one |
        | a lost write was read | both or neither read an acknowledged write that was later lost |
        | `linearizable`, `read-your-writes`, `monotonic-reads` | both or neither history violates the model |

        A violation counts only if it rests on more than 0.5 s of staleness, because shorter lags depend on the recording machine.
        So reads that are stale by less are removed before simlab checks either history. Each real client is one session.
        """;

    private const double NoiseSeconds = 0.5;
    private const int ServedPointsMax = 15;

    public static string[] Models { get; } = ["linearizable", "read-your-writes", "monotonic-reads"];

    /// <summary>Measures a run.</summary>
    /// <param name="recording">The schedule of the run.</param>
    /// <param name="calls">The operations of its clients.</param>
    /// <param name="isLost">Returns whether an acknowledged write was lost, or null if that is unknown.</param>
    public static ReaderAnswers Of(
        ReaderRecording recording,
        RegisterCall[] calls,
        Func<RegisterCall, bool>? isLost
    )
    {
        ILookup<string, RegisterCall> writes = calls
            .Where(one => one.IsAcknowledgedWrite)
            .ToLookup(one => one.Key);
        double[] ages = [.. calls.Select(one => one.IsServedRead ? AgeOf(one, writes[one.Key]) : 0)];
        History history = RegisterCall.ToHistory([
            .. calls.Where((_, index) => ages[index] is 0 or > NoiseSeconds),
        ]);
        JudgeOptions options = new() { HasEvidence = false };
        HashSet<(string, long)> seen =
        [
            .. calls.Where(one => one.IsServedRead).Select(one => (one.Key, one.Value)),
        ];
        return new(
            [
                .. Enumerable
                    .Range(0, ReaderRecording.Clients)
                    .Select(client => Served(recording, calls, client)),
            ],
            Math.Round(ages.Max(), 2),
            isLost is null
                ? null
                : calls.Any(one =>
                    one.IsAcknowledgedWrite && isLost(one) && seen.Contains((one.Key, one.Value))
                ),
            ages.Max() > NoiseSeconds
                ? [.. Models.Where(model => Judge.Check(history, model, options) is Verdict.Violated)]
                : []
        );
    }

    /// <summary>Returns the names of the answers in which another run differs from this real one.</summary>
    public string[] DifferencesOf(ReaderAnswers other) =>
        Tolerance.Differing([
            (
                "served",
                ServedPercent
                    .Zip(other.ServedPercent)
                    .All(two => Math.Abs(two.First - two.Second) <= ServedPointsMax)
            ),
            ("stale", Tolerance.IsSameDuration(StaleSeconds, other.StaleSeconds)),
            (
                "lost-read",
                ReadsLostWrite is null
                    || other.ReadsLostWrite is null
                    || ReadsLostWrite == other.ReadsLostWrite
            ),
            .. Models.Select(model => (model, Violated.Contains(model) == other.Violated.Contains(model))),
        ]);

    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"served {string.Join('/', ServedPercent)}%, stale {StaleSeconds} s, "
        ) + $"reads a lost write: {ReadsLostWrite}, violates [{string.Join(", ", Violated)}]";

    /// <summary>
    /// Returns for how long a later acknowledged write had replaced a read's value when the read began.
    /// </summary>
    private static double AgeOf(RegisterCall read, IEnumerable<RegisterCall> writes)
    {
        // An unacknowledged write may have taken effect at any later time.
        double written =
            read.Value == 0
                ? double.NegativeInfinity
                : writes.FirstOrDefault(write => write.Value == read.Value)?.End ?? double.PositiveInfinity;
        double replaced = writes.Where(write => write.Start > written).Min(write => (double?)write.End)
            ?? read.Start;
        return Math.Max(0, read.Start - replaced);
    }

    private static int Served(ReaderRecording recording, RegisterCall[] calls, int client)
    {
        double first = recording.Faults.Min(fault => (double?)fault.At) ?? 1;
        double last = recording.Faults.Max(fault => fault.At + fault.For) ?? recording.Duration;
        RegisterCall[] reads = [.. calls.Where(one => one.Client == client && !one.IsWrite)];
        double seconds = reads
            .Zip(reads.Skip(1).Select(next => next.Start).Append(last))
            .Where(one => one.First.IsServedRead)
            .Sum(one => Math.Max(0, Math.Min(one.Second, last) - Math.Max(one.First.Start, first)));
        return (int)Math.Round(100 * seconds / (last - first));
    }
}
