using Simulation.Checkers.Specials;
using Simulation.Checkers.Specials.Logs;
using Simulation.Histories;

namespace Simulation.Checkers.Tests.Specials.Logs;

public sealed class LogOracleTests
{
    /// <summary>The random logs have no transactions. <see cref="KafkaWorkloadTests"/> covers those.</summary>
    private static readonly LogAnomalyKind[] Faults =
    [
        .. Enum.GetValues<LogAnomalyKind>()
            .Except([LogAnomalyKind.PrecommittedRead, LogAnomalyKind.ReadCycle]),
    ];

    private static int Samples => TestScale.Iterations(10_000);

    [ScaledFact]
    public void Anomaly_counts_agree_with_the_naive_oracle()
    {
        Dictionary<LogAnomalyKind, int> found = Faults.ToDictionary(fault => fault, _ => 0);
        int faultless = 0;
        foreach (ulong seed in TestScale.Seeds(10_000).Select(seed => (ulong)seed - 1))
        {
            string text = new RandomLog(seed).Generate();
            History history = LogLanguage.Parse(text);
            NaiveLog naive = new(history);
            (string, int)[] expected =
            [
                .. Faults
                    .Select(fault => (Fault: fault, Count: naive.Count(fault)))
                    .Where(one => one.Count > 0)
                    .Select(one => (LogAnomalyFormatter.NameOf(one.Fault), one.Count)),
            ];

            LogAnomaly[] anomalies = LogAnomalies.Of(history);
            var result = LogAnalysis.Of(history, Value.Nil).Counts;

            Assert.True(
                expected.SequenceEqual(anomalies.Select(one => (one.Name, one.Count))),
                $"{text}\nexpected {string.Join(' ', expected)}\n"
                    + string.Join('\n', anomalies.Select(one => $"{one.Name} {one.Count}: {one.Because}"))
            );
            Assert.True(
                naive.Unread == result.Unread,
                $"{text}: {result.Unread} unread, expected {naive.Unread}"
            );
            Assert.True(
                naive.Pending == result.Pending,
                $"{text}: {result.Pending} pending, expected {naive.Pending}"
            );
            faultless += expected.Length == 0 ? 1 : 0;
            foreach (LogAnomalyKind fault in Faults)
            {
                found[fault] += naive.Count(fault) > 0 ? 1 : 0;
            }
        }

        Assert.All(found.Values, count => Assert.True(count > Samples / 1_000, string.Join(' ', found)));
        Assert.True(faultless > Samples / 20, $"only {faultless} histories had no fault");
    }
}
