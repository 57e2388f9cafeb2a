using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Networking;

public sealed class NetworkTests
{
    private static readonly Distribution OneMillisecond = Distribution.Constant(1_000_000);

    [Fact]
    public void Message_arrives_after_the_link_latency()
    {
        using var test = new TestWorld();
        ProcessRef target = test.Add("b", message: (process, _, said) => process.Log(said.ToString()!));
        test.Add("a", start: process => process.SendMessage(target, "hello"));

        test.RunTo(1.Seconds);

        Assert.Equal(["1ms b hello"], test.Lines);
    }

    [Fact]
    public void Receiver_can_reply_to_the_sender_address()
    {
        using var test = new TestWorld();
        ProcessRef target = test.Add("b", message: (process, source, _) =>
            process.SendMessage(source, "pong")
        );
        test.Add(
            "a",
            process => process.SendMessage(target, "ping"),
            (process, source, said) => process.Log($"{said} from {source.Name}")
        );

        test.RunTo(1.Seconds);

        Assert.Equal(["2ms a pong from p@b"], test.Lines);
    }

    [Theory]
    [InlineData(0, 0, 100)]
    [InlineData(1_000_000, 0, 0)]
    [InlineData(0, 1_000_000, 200)]
    public void Loss_and_duplication_are_exact_at_0_and_100_percent(int loss, int duplicate, int arrived)
    {
        var link = new LinkProfile
        {
            Latency = OneMillisecond,
            Loss = new Ratio(loss),
            Duplicate = new Ratio(duplicate),
        };

        Assert.Equal(arrived, CountArrivals(link, messages: 100));
    }

    [Fact]
    public void Loss_matches_its_configured_rate()
    {
        var link = new LinkProfile { Latency = OneMillisecond, Loss = new Ratio(100_000) };

        int arrived = CountArrivals(link, messages: 10_000);

        Assert.InRange(arrived, 8_900, 9_100);
    }

    [Fact]
    public void Reordered_message_arrives_after_a_later_one()
    {
        var link = new LinkProfile
        {
            Latency = OneMillisecond,
            Reorder = new Ratio(500_000),
            ReorderGap = 5.Milliseconds,
        };
        using var test = new TestWorld(link: link);
        ProcessRef target = test.Add("b", message: (process, _, said) => process.Log(said.ToString()!));
        test.Add("a", process =>
        {
            for (int number = 0; number < 20; number++)
            {
                process.SendMessage(target, number);
            }
        });

        test.RunTo(1.Seconds);

        Assert.Equal(20, test.Lines.Count);
        Assert.Contains(test.Lines, line => line.StartsWith("1ms", StringComparison.Ordinal));
        Assert.Contains(test.Lines, line => line.StartsWith("6ms", StringComparison.Ordinal));
    }

    [Fact]
    public void Messages_queue_for_bandwidth_in_order()
    {
        var link = new LinkProfile { Latency = OneMillisecond, Bandwidth = new Bandwidth(1_000_000) };
        using var test = new TestWorld(link: link);
        ProcessRef target = test.Add("b", message: (process, _, said) => process.Log(said.ToString()!));
        test.Add("a", process =>
        {
            process.SendMessage(target, "first", sizeBytes: 10_000);
            process.SendMessage(target, "second", sizeBytes: 10_000);
        });

        test.RunTo(1.Seconds);

        Assert.Equal(["11ms b first", "21ms b second"], test.Lines);
    }

    [Fact]
    public void Full_link_queue_drops_new_messages()
    {
        var link = new LinkProfile
        {
            Latency = OneMillisecond,
            Bandwidth = new Bandwidth(1_000_000),
            QueueLimit = new ByteSize(15_000),
        };
        using var test = new TestWorld(link: link);
        ProcessRef target = test.Add("b", message: (process, _, said) => process.Log(said.ToString()!));
        test.Add("a", process =>
        {
            for (int number = 1; number <= 4; number++)
            {
                process.SendMessage(target, number, sizeBytes: 10_000);
            }
        });

        test.RunTo(1.Seconds);

        Assert.Equal(["11ms b 1", "21ms b 2"], test.Lines);
        Assert.Equal(2, test.World.Metrics.Counter("network.dropped").Value);
    }

    private static int CountArrivals(LinkProfile link, int messages)
    {
        using var test = new TestWorld(link: link);
        int arrived = 0;
        ProcessRef target = test.Add("b", message: (_, _, _) => arrived++);
        test.Add("a", process =>
        {
            for (int number = 0; number < messages; number++)
            {
                process.SendMessage(target, number);
            }
        });
        test.RunTo(1.Seconds);
        return arrived;
    }
}
