using CsCheck;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Language.Slo;

namespace Simulation.Tests.Scenarios.Slo;

public sealed class EventCountsTests
{
    private const int Run = 20;

    private static readonly GoodEvent Soon = GoodEvent.Parse("read succeeded within 2s", out _)!;

    /// <summary>Generates operations as pairs of start time and latency, in milliseconds.</summary>
    private static readonly Gen<(int Asked, int Took)[]> Load = Gen.Select(
        Gen.Int[0, (Run * 1000) - 1],
        Gen.Int[0, 4_000]
    ).Array[0, 60];

    [Fact]
    public void Window_counts_match_a_naive_count() =>
        Gen.Select(Load, Gen.Int[1, Run], Gen.Int[1, Run], Gen.Int[0, 5])
            .Sample(
                (load, end, length, warmup) =>
                {
                    length = Math.Min(length, end);
                    List<Operation> operations = Operations(load);
                    (Int128 bad, Int128 all) = EventCounts
                        .Of(operations, Soon, Run, warmup)
                        .CountsInWindow(end, length);

                    List<Operation> inside =
                    [
                        .. operations.Where(operation =>
                            KnownSecond(operation) >= end - length && KnownSecond(operation) < end
                        ),
                    ];
                    Int128 scale = inside.Count == 0 ? 1 : all / inside.Count;

                    Assert.Equal(scale * inside.Count, all);
                    Assert.Equal(scale * inside.Count(operation => !Soon.IsGood(operation)), bad);
                }
            );

    [Fact]
    public void Time_before_the_run_is_extrapolated_from_the_warm_up()
    {
        // Two operations per second, one of them bad, for five seconds. After that all are good.
        List<Operation> operations = Operations([
            .. Enumerable
                .Range(0, 5)
                .SelectMany(second => new[] { (second * 1000, 0), (second * 1000, 5_000) }),
            .. Enumerable.Range(5, 13).Select(second => (second * 1000, 0)),
        ]);

        (Int128 bad, Int128 all) = EventCounts.Of(operations, Soon, Run, warmup: 7).CountsInWindow(0, 100);

        // A bad operation is counted after two seconds, so the warm-up has seven good ones and five bad ones.
        Assert.Equal(5 * 100, bad);
        Assert.Equal(12 * 100, all);
    }

    [Fact]
    public void Without_a_warm_up_time_before_the_run_counts_as_good()
    {
        List<Operation> operations = Operations([(0, 5_000), (1_000, 0)]);

        (Int128 bad, Int128 all) = EventCounts.Of(operations, Soon, Run, warmup: 0).CountsInWindow(0, 40);

        Assert.Equal(0, bad);
        Assert.Equal(2 * 40, all);
    }

    [Theory]
    [InlineData("read succeeded", true)]
    [InlineData("any succeeded within 800ms", true)]
    [InlineData("any succeeded within 800", false)]
    [InlineData("place-order succeeded", true)]
    [InlineData("read within 800ms", false)]
    [InlineData("", false)]
    public void A_good_event_definition_is_parsed_or_rejected(string text, bool isGood) =>
        Assert.Equal(isGood, GoodEvent.Parse(text, out _) is not null);

    private static long KnownSecond(Operation operation) =>
        Soon.KnownAt(operation)!.Value.Nanoseconds / 1_000_000_000;

    private static List<Operation> Operations(IEnumerable<(int Asked, int Took)> load) =>
        [
            .. load.Select(
                (one, index) =>
                    new Operation
                    {
                        Index = index,
                        Process = index,
                        Function = Functions.Read,
                        Outcome = Outcome.Succeeded,
                        Invoked = SimTime.Zero + one.Asked.Milliseconds,
                        Completed = SimTime.Zero + (one.Asked + one.Took).Milliseconds,
                        InvokedOrder = index,
                        CompletedOrder = index,
                    }
            ),
        ];
}
