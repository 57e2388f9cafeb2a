using Simulation.Components;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.DataTier.Tests.Transactions;

/// <summary>A database on a few nodes in one zone, with sessions driven by the test.</summary>
internal sealed class DatabaseWorld : IDisposable
{
    private static readonly Place Here = new("", "eu", "a");

    private int _clients;
    private int _operations = 1_000_000;

    public DatabaseWorld(DatabaseOptions options, int nodes = 3, ulong seed = 1)
    {
        World = Simulator.Current.CreateWorld(seed);
        for (int index = 1; index <= nodes; index++)
        {
            World.Topology.AddNode($"n{index}", Here);
        }

        Nodes = [.. World.Topology.Nodes];
        Database = (Component)
            Simulation.DataTier.Transactions.Deployment.Database.Kind.Deploy(
                new ComponentDeployment(World, "db", Truth, []),
                options
            );
    }

    public World World { get; }

    public Component Database { get; }

    public IReadOnlyList<Node> Nodes { get; }

    public GroundTruth Truth { get; } = new();

    /// <summary>
    /// Opens a session at the given coordinator. The first call also waits for leader elections.
    /// </summary>
    public TestSession Session(int coordinator = 0)
    {
        int number = ++_clients;
        Node node = World.Topology.AddNode($"client-{number}", Here);
        TestSession session = null!;
        World.Deploy(node, $"client@{number}", () =>
            session = new TestSession(number, Database.Replicas[coordinator], () => _operations++)
        );
        World.Boot();
        RunFor(number == 1 ? 2_000 : 0);
        return session;
    }

    public void RunFor(int milliseconds) => World.RunUntil(World.Loop.Now + milliseconds.Milliseconds);

    public int CountOf(string eventName) =>
        World.Happenings.All.Count(entry => string.Equals(entry.Name, eventName, StringComparison.Ordinal));

    /// <summary>Writes the initial values in one transaction.</summary>
    public void Populate(params (string Key, Value Value)[] values)
    {
        TestSession session = Session();
        foreach ((string key, Value value) in values)
        {
            session.Write(key, value);
        }

        session.Commit();
        RunFor(100);
        Assert.Equal("committed", session.State);
    }

    /// <summary>Reads the keys in a new transaction.</summary>
    public Value[] Read(params string[] keys) => ReadAt(0, keys);

    /// <summary>Reads the keys in a new transaction at the given coordinator.</summary>
    public Value[] ReadAt(int coordinator, params string[] keys)
    {
        TestSession session = Session(coordinator);
        foreach (string key in keys)
        {
            session.Read(key);
        }

        session.Commit();
        RunFor(3_000);
        Assert.True(session.State == "committed", $"{session.State} {session.Reason}\n{Describe()}");
        return [.. session.Results];
    }

    /// <summary>Partitions the nodes from all others, including clients, until the rule is removed.</summary>
    public PacketRule Isolate(params Node[] nodes)
    {
        var rule = new Cut(nodes);
        World.Network.AddRule(rule);
        return rule;
    }

    /// <summary>Describes all processes and counters, for use in a failure message.</summary>
    public string Describe() =>
        string.Join(
            "\n",
            [
                .. World.Processes.Select(process => $"{process.Name}: {process.Describe()}"),
                .. World
                    .Metrics.All.Where(entry => entry.Metric is Counter)
                    .Select(entry => $"{entry.Name}: {((Counter)entry.Metric).Value}"),
            ]
        );

    public void Dispose() => World.Dispose();

    private sealed class Cut(Node[] nodes) : PacketRule
    {
        public override PacketFate Decide(in Packet packet) =>
            nodes.Contains(packet.Source.Node) == nodes.Contains(packet.Target.Node)
                ? PacketFate.Pass
                : PacketFate.Drop("cut");
    }
}

/// <summary>
/// A client that runs a transaction one step at a time. Each step is sent after the previous reply, so a
/// blocked step delays all later ones.
/// </summary>
internal sealed class TestSession(int number, ProcessRef coordinator, Func<int> nextOperation) : Process
{
    private readonly Queue<TransactionRequest> _queue = new();
    private TransactionRequest? _pending;
    private ProcessTimer _timer = null!;
    private int _operation = -1;
    private int _steps;

    /// <summary>The results of the completed steps.</summary>
    public List<Value> Results { get; } = [];

    /// <summary>
    /// The transaction state: <c>open</c>, <c>committed</c>, <c>aborted</c> or <c>unknown</c>.
    /// </summary>
    public string State { get; private set; } = "open";

    public string? Reason { get; private set; }

    /// <summary>Whether a request is waiting for its reply.</summary>
    public bool IsWaiting => _pending is not null;

    /// <summary>The node that receives the requests. A test can change it during a transaction.</summary>
    public ProcessRef Coordinator { get; set; } = coordinator;

    public TransactionRequest? LastSent { get; private set; }

    public int ReplyCount { get; private set; }

    public void Read(string key) =>
        EnqueueStep(new TransactionStep(TransactionFunction.Read, key, Value.Nil));

    public void Write(string key, long value) => Write(key, Value.Of(value));

    public void Write(string key, Value value) =>
        EnqueueStep(new TransactionStep(TransactionFunction.Write, key, value));

    public void Append(string key, long value) =>
        EnqueueStep(new TransactionStep(TransactionFunction.Append, key, Value.Of(value)));

    public void ReadRange(string first, string last) =>
        EnqueueStep(new TransactionStep(TransactionFunction.ReadRange, first, Value.Of(last)));

    public void Commit() => EnqueueRequest([], TransactionEnd.Commit);

    public void Abort() => EnqueueRequest([], TransactionEnd.Abort);

    /// <summary>Sends all steps and the commit in one request.</summary>
    public void Run(params TransactionStep[] steps) => EnqueueRequest(steps, TransactionEnd.Commit);

    /// <summary>Resends the last request to the given node.</summary>
    public void Resend(ProcessRef target) => Send(target, LastSent!);

    /// <summary>Resets the session for a new transaction.</summary>
    public void Reset()
    {
        _operation = -1;
        _steps = 0;
        _pending = null;
        _queue.Clear();
        Results.Clear();
        State = "open";
        Reason = null;
    }

    protected override void OnStart() => _timer = CreateTimer("repeat");

    /// <summary>Resends the pending request in case it was lost.</summary>
    protected override void OnTimer(ProcessTimer timer)
    {
        if (_pending is not null)
        {
            Send(Coordinator, _pending);
            timer.Set(1.Seconds);
        }
    }

    protected override void OnMessage(ProcessRef source, object message)
    {
        var reply = (TransactionReply)message;
        ReplyCount++;
        if (_pending is null || reply.Operation != _operation || reply.FirstStep != _pending.FirstStep)
        {
            return;
        }

        TransactionEnd end = _pending.End;
        _pending = null;
        switch (reply.Status)
        {
            case TransactionStatus.Done:
                Results.AddRange(reply.Results);
                State = end switch
                {
                    TransactionEnd.Commit => "committed",
                    TransactionEnd.Abort => "aborted",
                    _ => "open",
                };
                break;
            case TransactionStatus.Aborted:
                State = "aborted";
                Reason = reply.Reason;
                _queue.Clear();
                break;
            default:
                State = "unknown";
                break;
        }

        SendNext();
    }

    private void EnqueueStep(TransactionStep step) => EnqueueRequest([step], TransactionEnd.None);

    private void EnqueueRequest(TransactionStep[] steps, TransactionEnd end)
    {
        if (State != "open")
        {
            return;
        }

        if (_operation < 0)
        {
            _operation = nextOperation();
        }

        _queue.Enqueue(new TransactionRequest(_operation, number, _steps, steps, end));
        _steps += steps.Length;
        SendNext();
    }

    private void SendNext()
    {
        if (_pending is null && _queue.TryDequeue(out _pending))
        {
            LastSent = _pending;
            Send(Coordinator, _pending);
            _timer.Set(1.Seconds);
        }
    }
}
