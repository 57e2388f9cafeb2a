using Simulation.Checkers.Sessions;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Sessions;

public sealed class WhiteBoxTests
{
    [Theory]
    [InlineData("read-your-writes", "c1 write x=1 ok 0..1; c2 write x=2 ok 0..3; c1 read x=2 ok 4..5", "1,0")]
    [InlineData(
        "monotonic-reads",
        "c1 write x=1 ok 0..9; c2 write x=2 ok 0..9; c3 read x=1 ok 10..11; c3 read x=2 ok 12..13",
        "1,0"
    )]
    [InlineData(
        "monotonic-writes",
        "c1 write x=1 ok 0..1; c1 write x=2 ok 2..3; c3 read x=2 ok 4..5; c3 read x=2 ok 6..7",
        "1,0"
    )]
    public void Ground_truth_reveals_violations_that_clients_cannot_observe(
        string model,
        string text,
        string order
    )
    {
        History history = HistoryLanguage.Parse(text.Replace("; ", "\n", StringComparison.Ordinal));
        (int, int)[] shown = [.. order.Split(',').Select((write, i) => (i, write[0] - '0'))];

        IReadOnlyList<IReadOnlyList<GuaranteeBreach>> found = WhiteBox.Breaches(history, Shown(shown));

        Assert.NotEmpty(found[WhiteBox.Guarantees.ToList().IndexOf(model)]);
        Assert.IsType<Verdict.Holds>(
            Assert
                .Single(Judge.CheckAll(history, [ConsistencyModels.Find(model)!], JudgeOptions.Default))
                .Verdict
        );
    }

    [Fact]
    public void Stale_reads_violate_each_session_guarantee()
    {
        History history = HistoryLanguage.Parse(
            """
            c1 write x=1 ok 0..1
            c1 write y=2 ok 2..3
            c2 read y=2 ok 4..5
            c2 read x=nil ok 6..7
            c3 read x=1 ok 4..5
            c3 write z=3 ok 6..7
            c4 read z=3 ok 8..9
            c4 read x=nil ok 10..11
            c1 read x=nil ok 12..13
            c3 read x=nil ok 14..15
            """
        );
        GroundTruth truth = new();
        foreach (Operation write in history.Operations.Where(operation => operation.Function == "write"))
        {
            truth.Apply(write.Invoked, 0, write.Key!, write.Index, Applied.Nothing, isAcceptance: true);
        }

        IReadOnlyList<IReadOnlyList<GuaranteeBreach>> found = WhiteBox.Breaches(history, truth);

        Assert.Equal(
            [
                ("read-your-writes", "1"),
                ("monotonic-reads", "3"),
                ("monotonic-writes", "2"),
                ("writes-follow-reads", "4"),
            ],
            WhiteBox.Guarantees.Zip(found, (model, breaches) =>
                (model, string.Join(',', breaches.Select(breach => breach.Read.Process)))
            )
        );
    }

    [Theory]
    [InlineData("a1 b0 b1", "1 0", 1)] // a applies the newer write first, and b fixes the order.
    [InlineData("a1 b0 b1", "0 1", 0)]
    [InlineData("a1 b0", "1 0", 0)] // No replica applies both, so they are unordered.
    [InlineData("a0 a1 b1 b0", "1 0", 1)] // b regresses, but the first order seen counts.
    public void Version_order_follows_the_order_in_which_replicas_apply_writes(
        string shown,
        string read,
        int breaches
    )
    {
        string[] reads = read.Split(' ');
        History history = HistoryLanguage.Parse(
            $"""
            c1 write x=0 ok 0..9
            c2 write x=1 ok 0..9
            c3 read x={reads[0]} ok 10..11
            c3 read x={reads[1]} ok 12..13
            """
        );
        GroundTruth truth = new();
        foreach ((string change, int i) in shown.Split(' ').Select((change, i) => (change, i)))
        {
            SimTime time = SimTime.Zero + (1 + i).Milliseconds;
            truth.Apply(time, change[0], "x", change[1] - '0', Applied.Nothing, isAcceptance: true);
        }

        IReadOnlyList<IReadOnlyList<GuaranteeBreach>> found = WhiteBox.Breaches(history, truth);

        Assert.Equal(breaches, found[WhiteBox.Guarantees.ToList().IndexOf("monotonic-reads")].Count);
    }

    private static GroundTruth Shown(params (int Milliseconds, int Write)[] changes)
    {
        GroundTruth truth = new();
        foreach ((int milliseconds, int write) in changes)
        {
            truth.Apply(
                SimTime.Zero + milliseconds.Milliseconds,
                0,
                "x",
                write,
                Applied.Nothing,
                isAcceptance: true
            );
        }

        return truth;
    }
}
