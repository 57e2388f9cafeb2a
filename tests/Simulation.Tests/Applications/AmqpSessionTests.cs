using Simulation.Applications.Amqp.Routing;
using Simulation.Applications.Amqp.Sessions;
using Simulation.Applications.Amqp.Wire;
using Simulation.Kernel.Time;

namespace Simulation.Tests.Applications;

/// <summary>Feeds malformed and random input to the broker's sessions, without sockets.</summary>
public sealed class AmqpSessionTests
{
    private static readonly byte[] OpenChannel = FrameOf(new AmqpWriter(Method.ChannelOpen).ShortString(""));

    private static readonly byte[] Handshake =
    [
        .. Frame.ProtocolHeader,
        .. FrameOf(
            new AmqpWriter(Method.ConnectionStartOk).Table([]).ShortString("PLAIN").LongString("\0a\0b"),
            0
        ),
        .. FrameOf(new AmqpWriter(Method.ConnectionTuneOk).Short(9).Long(131_072).Short(2), 0),
        .. FrameOf(new AmqpWriter(Method.ConnectionOpen).ShortString("/"), 0),
        .. OpenChannel,
    ];

    /// <summary>The codes are the replies of RabbitMQ 4.2.5 to the same bytes.</summary>
    [Theory]
    [InlineData("0100017FFFFFFF", 501)]
    [InlineData("0800000000000000", 501)]
    [InlineData("09000100000000CE", 501)]
    [InlineData("01000100000004003C0028CE", 501)]
    [InlineData("0300010000000141CE", 505)]
    [InlineData("08000100000000CE", 505)]
    [InlineData("010002000000050055000A00CE", 504)]
    [InlineData("010001000000050014000A00CE", 504)]
    public void A_malformed_frame_closes_the_connection(string hex, int code)
    {
        AmqpSession session = new Node().Connect([.. Handshake, .. Convert.FromHexString(hex)]);

        var reply = new AmqpReader(TakeFrames(session)[^1].Payload);

        Assert.Equal((Method.ConnectionClose, code), ((Method)reply.Long(), reply.Short()));
    }

    [Fact]
    public void Deeply_nested_tables_are_refused()
    {
        FieldTable table = Enumerable
            .Range(0, 100)
            .Aggregate(new FieldTable(), (inner, _) => new() { ["a"] = inner });

        Assert.Throws<AmqpException>(() => new AmqpReader(new AmqpWriter().Table(table).Written).Table());
    }

    /// <summary>With a timeout of 2 s, RabbitMQ 4.2.5 sends five heartbeats and closes the socket after 6 s.</summary>
    [Fact]
    public void A_silent_client_is_disconnected()
    {
        var node = new Node();
        AmqpSession session = node.Connect(Handshake);
        while (!session.IsClosed && node.Now.TotalSeconds < 60)
        {
            node.Now += session.DueIn!.Value;
            session.CheckTimers();
        }

        Assert.Equal(6, node.Now.TotalSeconds);
        Assert.Equal(5, TakeFrames(session).Count(frame => frame.Type == FrameType.Heartbeat));
    }

    [ScaledFact]
    public void Corrupted_input_gets_the_same_valid_frames_however_it_is_split()
    {
        foreach (int seed in TestScale.Seeds(3_000).Select(seed => seed - 1))
        {
            var random = new Random(seed);
            byte[] input = [.. Handshake, .. Enumerable.Range(0, 20).SelectMany(_ => RandomRequest(random))];
            for (int count = random.Next(1, 4); count > 0; count--)
            {
                input[random.Next(Frame.ProtocolHeader.Length, input.Length)] = (byte)random.Next(256);
            }

            try
            {
                AmqpSession whole = new Node().Connect(input);
                AmqpSession split = new Node().Connect([.. input.Chunk(random.Next(1, 50))]);
                Assert.True(whole.Output.Span.SequenceEqual(split.Output.Span), $"seed {seed}");
                TakeFrames(whole);
            }
            catch (UnsupportedFeatureException)
            {
                // The corruption has produced a valid request, such as one with an unknown argument.
            }
        }
    }

    [ScaledFact]
    public void Random_sessions_leave_exactly_the_stored_messages_in_their_queues()
    {
        int deliveries = 0;
        foreach (int seed in TestScale.Seeds(500).Select(seed => seed - 1))
        {
            var random = new Random(seed);
            var node = new Node();
            AmqpSession[] sessions = [node.Connect(Handshake), node.Connect(Handshake)];
            for (int step = 0; step < 200; step++)
            {
                ref AmqpSession session = ref sessions[random.Next(2)];
                session.Receive(RandomRequest(random));
                Method[] replies =
                [
                    .. TakeFrames(session)
                        .Where(one => one.Type == FrameType.Method)
                        .Select(one => (Method)new AmqpReader(one.Payload).Long()),
                ];
                deliveries += replies.Count(reply => reply == Method.BasicDeliver);
                session.Receive(
                    replies.Contains(Method.ChannelClose)
                        ? [.. FrameOf(new(Method.ChannelCloseOk)), .. OpenChannel]
                        : []
                );
                session = replies.Contains(Method.ConnectionClose) ? node.Connect(Handshake) : session;
                node.Now += 1.Milliseconds;
                node.Broker.Expire();
            }

            Array.ForEach(sessions, session => session.Close());
            Assert.Equal(
                (seed, node.Stored.Values.OfType<StoredMessage>().Count()),
                (seed, node.Broker.Queues.Sum(queue => queue.ReadyCount))
            );
            Assert.Equal(
                (seed, 0),
                (seed, new Broker(node, node.Broker.Ledger).Recover([.. node.Stored.Values], node.Now))
            );
        }

        Assert.True(deliveries > TestScale.Iterations(500), $"only {deliveries} deliveries");
    }

    /// <summary>Returns a well-formed request. Queues are durable or exclusive, and messages are persistent.</summary>
    private static byte[] RandomRequest(Random random)
    {
        T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];
        string Name() => Pick("a", "b");
        AmqpWriter On(Method method) => new AmqpWriter(method).Short(0).ShortString(Name());
        var all = new FieldTable
        {
            ["x-queue-type"] = "quorum",
            ["x-dead-letter-exchange"] = Pick("", "a"),
            ["x-overflow"] = Pick("reject-publish", "reject-publish-dlx"),
            ["x-single-active-consumer"] = true,
            [Pick("x-max-length", "x-max-length-bytes", "x-max-priority")] = Scalar.Of(random.Next(4)),
            [Pick("x-message-ttl", "x-expires")] = Scalar.Of(random.Next(30)),
        };
        var arguments = new FieldTable(all.Where(_ => random.Next(3) == 0));
        AmqpWriter? method = random.Next(24) switch
        {
            < 3 => On(Method.QueueDeclare).Octet(Pick(2, 2, 2, 6, 10)).Table(arguments),
            3 => On(Method.ExchangeDeclare)
                .ShortString(Pick("fanout", "topic", "headers"))
                .Octet(Pick(2, 4))
                .Table([]),
            4 => On(Pick(Method.QueueBind, Method.ExchangeBind, Method.ExchangeUnbind))
                .ShortString(Name())
                .ShortString("#")
                .Octet(0)
                .Table([]),
            5 => On(Pick(Method.QueueDelete, Method.QueuePurge, Method.ExchangeDelete)).Octet(random.Next(4)),
            < 9 => On(Method.BasicConsume).ShortString(Pick("", "", "a")).Octet(Pick(0, 0, 2, 4)).Table([]),
            9 => On(Method.BasicGet).Octet(random.Next(2)),
            10 => new AmqpWriter(Method.BasicCancel).ShortString("a").Octet(0),
            11 => new AmqpWriter(Method.BasicQos).Long(0).Short(random.Next(3)).Octet(random.Next(2)),
            12 => new AmqpWriter(Pick(Method.ConfirmSelect, Method.BasicRecover)).Octet(1),
            < 16 => new AmqpWriter(Pick(Method.BasicAck, Method.BasicNack))
                .LongLong(Pick(0, 0, 1, 2))
                .Octet(Pick(1, 3)),
            _ => null,
        };
        return method is not null
            ? FrameOf(method)
            :
            [
                .. FrameOf(
                    new AmqpWriter(Method.BasicPublish)
                        .Short(0)
                        .ShortString(Pick("", "", "a"))
                        .ShortString(Name())
                        .Octet(1)
                ),
                .. FrameOf(
                    new AmqpWriter()
                        .Short(60)
                        .Short(0)
                        .LongLong(1)
                        .Short(0x3800)
                        .Table(arguments)
                        .Octet(2)
                        .Octet(random.Next(4)),
                    type: FrameType.Header
                ),
                .. FrameOf(new AmqpWriter().Octet(7), type: FrameType.Body),
            ];
    }

    private static byte[] FrameOf(AmqpWriter payload, int channel = 1, FrameType type = FrameType.Method)
    {
        var output = new AmqpWriter();
        new Frame(type, channel, payload.Written).WriteTo(output);
        return output.Written.ToArray();
    }

    /// <summary>Removes a session's output, which must consist of whole frames.</summary>
    private static List<Frame> TakeFrames(AmqpSession session)
    {
        List<Frame> frames = [];
        for (
            ReadOnlyMemory<byte> rest = session.Output.ToArray();
            !rest.IsEmpty;
            rest = rest[frames[^1].SizeBytes..]
        )
        {
            frames.Add(Assert.NotNull(Frame.Parse(rest, 131_072)));
        }

        session.OnSent(session.Output.Length);
        return frames;
    }

    /// <summary>A node whose disk syncs instantly.</summary>
    private sealed class Node : IBrokerNode
    {
        private long _lastId;

        public Broker Broker => field ??= new Broker(this, new MessageLedger());

        public SortedDictionary<long, object> Stored { get; } = [];

        public SimTime Now { get; set; }

        public SimTime Monotonic => Now;

        public long UnixSeconds => 0;

        public AmqpSession Connect(byte[] input) => Connect([input]);

        public AmqpSession Connect(byte[][] segments)
        {
            var session = new AmqpSession(Broker, 30.Minutes, _ => { });
            Array.ForEach(segments, segment => session.Receive(segment));
            return session;
        }

        public long NextId() => ++_lastId;

        public void Store(long id, object? value)
        {
            Stored.Remove(id);
            if (value is not null)
            {
                Stored.Add(id, value);
            }
        }

        public void AfterSync(Action action) => action();

        public void Log(string line) { }
    }
}
