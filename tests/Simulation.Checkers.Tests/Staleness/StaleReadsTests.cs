using Simulation.Checkers.Staleness;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Staleness;

/// <summary>Tests reads of writes that got no reply. The linearizability checker confirms each result.</summary>
public sealed class StaleReadsTests
{
    private const string SeenWrite = "c1 write x=1 lost 0..; c2 read x=1 ok 2..3; c3 write x=2 ok 4..5; ";
    private const string SeenDelete =
        "c3 write x=1 ok 0..1; c1 delete x lost 1..; c2 read x=nil ok 2..3; c3 write x=2 ok 4..5; ";

    [Theory]
    [InlineData(SeenWrite + "c2 read x=1 ok 9..10", 4)]
    [InlineData(SeenWrite + "c2 read x=2 ok 9..10", null)]
    [InlineData("c1 write x=1 lost 0..; c3 write x=2 ok 4..5; c2 read x=1 ok 9..10", null)]
    [InlineData(SeenDelete + "c2 read x=nil ok 12..13", 7)]
    [InlineData(SeenDelete + "c4 delete x lost 6..; c2 read x=nil ok 12..13", null)]
    public void A_write_without_a_reply_has_taken_effect_once_it_is_read(string operations, int? ageMs)
    {
        History history = HistoryLanguage.Parse(operations.Replace(';', '\n'));

        Assert.Equal(ageMs?.Milliseconds, StaleReads.Find(history).Stale.SingleOrDefault()?.Age);
        Assert.Equal(ageMs is not null, IsViolated(history));
    }

    [Fact]
    public void The_age_counts_from_the_first_write_after_the_store_accepted_the_value()
    {
        History history = HistoryLanguage.Parse(
            """
            c1 write x=1 lost 0..
            c3 write x=2 ok 2..3
            c3 write x=3 ok 6..7
            c2 read x=1 ok 20..21
            c3 write x=4 ok 22..23
            c2 read x=1 ok 30..31
            """
        );
        GroundTruth truth = new();
        truth.Apply(SimTime.Zero + 5.Milliseconds, 0, "x", 0, Applied.Nothing, isAcceptance: true);

        Assert.Equal(7.Milliseconds, Assert.Single(StaleReads.Find(history).Stale).Age);
        Assert.Equal(23.Milliseconds, Assert.Single(StaleReads.Find(history, () => truth).Stale).Age);
    }

    [Fact]
    public void No_linearizable_history_has_a_stale_read()
    {
        RandomStream random = new(1);
        string[] stale =
        [
            .. Enumerable
                .Range(0, 3_000)
                .Select(_ => DrawHistory(random))
                .Where(text => StaleReads.Find(HistoryLanguage.Parse(text)).Stale.Count > 0),
        ];

        Assert.True(stale.Length > 100);
        Assert.All(stale, text => Assert.True(IsViolated(HistoryLanguage.Parse(text)), text));
    }

    private static bool IsViolated(History history) =>
        Judge.Check(history, "linearizable", new JudgeOptions()) is Verdict.Violated;

    private static string DrawHistory(RandomStream random)
    {
        List<string> values = ["nil"];
        List<string> lines = [];
        for (int step = 1; step <= 8; step++)
        {
            string acknowledged = $"ok {4 * step}..{(4 * step) + 1 + (2 * random.NextBelow(4))}";
            string outcome = random.NextBelow(2) == 0 ? acknowledged : $"lost {4 * step}..";
            int kind = random.NextBelow(6);
            values.AddRange(kind < 2 ? [$"{step}"] : []);
            lines.Add(
                kind switch
                {
                    < 2 => $"c{step} write x={step} {outcome}",
                    2 => $"c{step} delete x {outcome}",
                    _ => $"c{step} read x={values[random.NextBelow(values.Count)]} {acknowledged}",
                }
            );
        }

        return string.Join('\n', lines);
    }
}
