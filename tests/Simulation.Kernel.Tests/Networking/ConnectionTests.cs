using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Networking;

/// <summary>Tests simulated TCP connections. The one-way latency is 1 ms by default.</summary>
public sealed class ConnectionTests
{
    [Theory]
    [InlineData(false, "2ms a connected", "3ms b connected", "3ms b hello")]
    [InlineData(true, "4ms a connected", "5ms b connected", "5ms b hello")]
    public void Handshake_takes_one_round_trip_or_two_with_TLS(bool isTls, params string[] lines)
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self =>
            self.Call(target, new ConnectionOptions { Tls = isTls }).Send("hello")
        );

        test.RunTo(1.Seconds);

        Assert.Equal(lines, test.Lines);
    }

    [Fact]
    public void Replies_arrive_on_the_same_connection()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b", self =>
            self.Received = (connection, _) => connection.Send("pong")
        );
        ConnectionProcess.On(test, "a", self => self.Call(target).Send("ping"));

        test.RunTo(1.Seconds);

        Assert.Equal("4ms a pong", test.Lines[^1]);
    }

    [Fact]
    public void Messages_arrive_in_order_despite_variable_latency()
    {
        using TestWorld test = new(link: new LinkProfile { Latency = new Uniform(0, 50_000_000) });
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self =>
            SendEach(self, self.Call(target), 1.Milliseconds, count: 100)
        );

        test.RunTo(1.Seconds);

        Assert.Equal(Enumerable.Range(1, 100).Select(number => $"{number}"), ReceivedBy(test, "b"));
    }

    [Fact]
    public void Segment_costs_one_event_without_faults()
    {
        Assert.Equal(1_000, CountEvents(messages: 2_000) - CountEvents(messages: 1_000));
    }

    [Fact]
    public void Segment_does_not_allocate_without_faults()
    {
        using TestWorld test = new();
        ProcessRef target = test.Add("b");
        Connection? connection = null;
        ConnectionProcess.On(test, "a", self => connection = self.Call(target));
        test.RunTo(1.Seconds);
        object message = new();
        SendMessages(1_000);

        long before = GC.GetAllocatedBytesForCurrentThread();
        SendMessages(10_000);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1_000);

        void SendMessages(int count)
        {
            for (int number = 0; number < count; number++)
            {
                connection!.Send(message, 100);
                test.World.RunUntil(test.World.Loop.Now + 1.Milliseconds);
            }
        }
    }

    [Fact]
    public void Fast_retransmit_resends_a_lost_segment_after_three_later_segments()
    {
        Assert.Equal(
            ["1.001s b 1", "1.043s b 2", "1.043s b 3", "1.043s b 4", "1.043s b 5", "1.051s b 6"],
            LoseSecond(new ConnectionOptions())
        );
    }

    [Fact]
    public void Lost_segment_is_resent_after_208_ms_without_fast_retransmit()
    {
        Assert.Equal("1.219s b 2", LoseSecond(new ConnectionOptions { FastRetransmit = false })[1]);
    }

    [Theory]
    [InlineData(DropDirection.There, "933.992s a TimedOut")]
    [InlineData(DropDirection.Back, "933.993s a TimedOut")]
    [InlineData(DropDirection.Both, "933.992s a TimedOut")]
    public void Connection_partitioned_in_either_direction_resets_after_15_retries(
        DropDirection way,
        string end
    )
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self =>
        {
            Connection connection = self.Call(target);
            self.In(1.Seconds, () =>
            {
                test.World.Network.AddRule(new DropRule(target, way));
                connection.Send("into the cut");
            });
            self.In(2.Seconds, () => connection.Send("too late"));
        });

        test.RunTo(2_000.Seconds);

        // After a probe at 0.208 s, the timeout starts at 0.208 s, doubles nine times, and is then 120 s six times.
        Assert.Contains(end, test.Lines);
        Assert.DoesNotContain(test.Lines, line => line.EndsWith("too late", StringComparison.Ordinal));
    }

    [Fact]
    public void Connect_across_a_partition_times_out_after_131_s()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        test.World.Network.AddRule(new DropRule(target, DropDirection.There));
        ConnectionProcess.On(test, "a", self => self.Call(target).Send("hello"));

        test.RunTo(1_000.Seconds);

        Assert.Equal(["131s a TimedOut"], test.Lines);
    }

    [Fact]
    public void Messages_sent_during_a_partition_arrive_after_it_heals()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        var cut = new DropRule(target, DropDirection.Both);
        ConnectionProcess.On(test, "a", self =>
        {
            SendEach(self, self.Call(target), 10.Milliseconds, count: 1_000);
            self.In(5.Seconds, () => test.World.Network.AddRule(cut));
            self.In(8.Seconds, () => test.World.Network.RemoveRule(cut));
        });

        test.RunTo(60.Seconds);

        Assert.Equal(Enumerable.Range(1, 1_000).Select(number => $"{number}"), ReceivedBy(test, "b"));
    }

    [Fact]
    public void Close_delivers_pending_data_and_notifies_only_the_peer()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self =>
        {
            Connection connection = self.Call(target);
            connection.Send("bye");
            connection.Close();
        });

        test.RunTo(1.Seconds);

        Assert.Equal(["3ms b connected", "3ms b bye", "3ms b Closed"], test.Lines);
        Assert.All(test.World.Topology.Nodes, node => Assert.Equal(0, node.ConnectionCount));
    }

    [Fact]
    public void Process_exit_on_a_live_node_closes_its_connections_immediately()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b", self =>
            self.In(1.Seconds, () => self.StopProcesses(5.Seconds))
        );
        ConnectionProcess.On(test, "a", self =>
        {
            self.Call(target);
            self.In(2.Seconds, () => self.Call(target));
        });

        test.RunTo(4.Seconds);

        Assert.Equal(["1.001s a Closed", "2.002s a Refused"], test.Lines.Skip(2));
    }

    [Fact]
    public void Fail_stop_closes_the_connections_of_the_process()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self => self.Call(target));
        test.RunTo(1.Seconds);

        test.World.FailStop(target, 1.Seconds);
        test.RunTo(2.Seconds);

        Assert.Equal("1.001s a Closed", test.Lines[^1]);
    }

    [Fact]
    public void Message_sent_on_a_closed_connection_is_dropped()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self =>
        {
            Connection connection = self.Call(target);
            connection.Close();
            connection.Send("too late");
        });

        test.RunTo(1.Seconds);

        Assert.Equal(["3ms b connected", "3ms b Closed"], test.Lines);
        Assert.Equal(1, test.World.Metrics.Counter("network.dropped").Value);
    }

    [Fact]
    public void Crashed_node_does_not_respond_and_resets_connections_after_restart()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self =>
        {
            Connection connection = self.Call(target);
            self.In(2.Seconds, () => connection.Send("ping"));
        });
        test.RunTo(1.Seconds);

        target.Node.Crash();
        test.RunTo(10.Seconds);
        Assert.Equal(["2ms a connected", "3ms b connected"], test.Lines);

        target.Node.Restart();
        test.RunTo(60.Seconds);
        Assert.Equal("a Forgotten", test.Lines.Skip(2).Single().Split(' ', 2)[1]);
    }

    [Fact]
    public void Paused_process_receives_buffered_messages_on_resume()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self => SendEach(self, self.Call(target), 1.Seconds, count: 1_200));
        test.RunTo(2500.Milliseconds);

        target.Node.Pause();
        test.RunTo(1_100.Seconds);
        Assert.Equal(["1", "2"], ReceivedBy(test, "b"));

        target.Node.Resume();
        test.RunTo(1_300.Seconds);
        Assert.Equal(Enumerable.Range(1, 1_200).Select(number => $"{number}"), ReceivedBy(test, "b"));
    }

    [Fact]
    public void Messages_stay_in_order_when_a_processor_limit_is_lifted()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        target.Node.LimitProcessor(5.Milliseconds);
        ConnectionProcess.On(test, "a", self =>
            SendEach(self, self.Call(target), 1.Milliseconds, count: 100)
        );
        test.RunTo(50.Milliseconds);

        target.Node.LimitProcessor(SimDuration.Zero);
        test.RunTo(1.Seconds);

        Assert.Equal(Enumerable.Range(1, 100).Select(number => $"{number}"), ReceivedBy(test, "b"));
    }

    [Fact]
    public void Trace_shows_the_payload_of_each_segment()
    {
        using TestWorld test = new();
        var sink = new Sink();
        test.World.Trace.Sink = sink;
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self => self.Call(target).Send("hello"));

        test.RunTo(1.Seconds);

        Assert.Equal(
            [
                "0s Sent t@a t@b SYN",
                "1ms Delivered t@a t@b SYN",
                "1ms Sent t@b t@a SYN-ACK",
                "2ms Sent t@a t@b connected",
                "2ms Sent t@a t@b hello",
                "2ms Delivered t@b t@a SYN-ACK",
                "3ms Delivered t@a t@b connected",
                "3ms Delivered t@a t@b hello",
            ],
            sink.Lines
        );
    }

    [Fact]
    public void Datagram_does_not_wait_for_the_connection_handshake()
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self =>
        {
            self.Call(target).Send("segment");
            self.Datagram(target, "hello");
        });

        test.RunTo(1.Seconds);

        Assert.Equal("1ms b datagram hello", test.Lines[0]);
    }

    /// <summary>Sends the numbers 1 to <paramref name="count"/> at a fixed interval.</summary>
    internal static void SendEach(ConnectionProcess self, Connection connection, SimDuration pause, int count)
    {
        for (int number = 1; number <= count; number++)
        {
            int said = number;
            self.In(pause * number, () => connection.Send(said));
        }
    }

    /// <summary>Returns the numbers that a node received, without timestamps or connection events.</summary>
    internal static IEnumerable<string> ReceivedBy(TestWorld test, string node) =>
        test
            .Lines.Select(line => line.Split(' '))
            .Where(words => words[1] == node && char.IsDigit(words[2][0]))
            .Select(words => words[2]);

    private static long CountEvents(int messages)
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self =>
        {
            Connection connection = self.Call(target);
            self.In(10.Milliseconds, () =>
            {
                for (int number = 0; number < messages; number++)
                {
                    connection.Send(number);
                }
            });
        });
        test.RunTo(1.Seconds);
        Assert.Equal(messages, ReceivedBy(test, "b").Count());
        return test.World.Loop.EventCount;
    }

    /// <summary>Sends six messages 10 ms apart on an open connection and drops the second one once.</summary>
    private static string[] LoseSecond(ConnectionOptions options)
    {
        using TestWorld test = new();
        ProcessRef target = ConnectionProcess.On(test, "b");
        ConnectionProcess.On(test, "a", self =>
        {
            Connection connection = self.Call(target, options);
            self.In(990.Milliseconds, () => SendEach(self, connection, 10.Milliseconds, count: 6));
        });
        test.World.Network.AddRule(new DropOnceRule("2"));
        test.RunTo(10.Seconds);
        return [.. test.Lines.Skip(2)];
    }

    public enum DropDirection
    {
        There,
        Back,
        Both,
    }

    internal sealed class DropRule(ProcessRef target, DropDirection way) : PacketRule
    {
        public override PacketFate Decide(in Packet packet) =>
            way == DropDirection.Both
            || ReferenceEquals(packet.Target, target) == (way == DropDirection.There)
                ? PacketFate.Drop("cut")
                : PacketFate.Pass;
    }

    private sealed class DropOnceRule(string text) : PacketRule
    {
        private bool _hasLost;

        public override PacketFate Decide(in Packet packet)
        {
            if (_hasLost || packet.Message.ToString() != text)
            {
                return PacketFate.Pass;
            }

            _hasLost = true;
            return PacketFate.Drop("lost once");
        }
    }

    private sealed class Sink : Simulation.Kernel.Tracing.ITraceSink
    {
        public List<string> Lines { get; } = [];

        public void Write(
            SimTime time,
            Simulation.Kernel.Tracing.TraceKind kind,
            string? source,
            string? target,
            string detail
        ) => Lines.Add($"{time} {kind} {source} {target} {detail}");
    }
}
