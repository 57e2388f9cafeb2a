using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Testing;

/// <summary>
/// Three nodes that every 10 ms send a message to each other and sync a record to disk. The first node has the
/// leader role, and a client sends it a request at the same rate.
/// </summary>
public sealed class ChatterWorld : IDisposable
{
    private readonly List<(SimTime Time, string Pair)> _received = [];
    private readonly List<ProcessRef> _all = [];

    public ChatterWorld()
    {
        Add("a", new Place("sky", "lab", "z1"));
        Add("b", new Place("sky", "lab", "z2"));
        Add("c", new Place("sky", "far", "z3"));
        Node user = Test.World.Topology.AddNode("u", new Place("", "lab", ""), isClient: true);
        Test.World.Deploy(user, "p@u", () => new ScriptedProcess(Test, SendRequest, null));
    }

    public TestWorld Test { get; } = new();

    public int InFlight => 7;

    /// <summary>Plans a fault that starts at 1 s and lasts for one second.</summary>
    public static PlannedFault Plan(FaultKind kind, object options, string id = "fault") =>
        new(id, kind, options, SimTime.Zero + 1.Seconds, 1.Seconds, null, SimDuration.Zero);

    internal ScheduledFault Schedule(
        FaultKind kind,
        object options,
        string id = "fault",
        SimDuration? at = null
    ) =>
        ScheduledFault.Schedule(
            Test.World,
            Plan(kind, options, id) with
            {
                At = SimTime.Zero + (at ?? 1.Seconds),
            }
        );

    public IReadOnlyList<string> ReceivedDuring(int fromSecond, int toSecond) =>
        [
            .. _received
                .Where(received =>
                    received.Time >= SimTime.Zero + fromSecond.Seconds + 2.Milliseconds
                    && received.Time < SimTime.Zero + toSecond.Seconds
                )
                .Select(received => received.Pair),
        ];

    public void Dispose() => Test.Dispose();

    private void Add(string name, Place place) =>
        _all.Add(
            Test.Add(
                name,
                self =>
                {
                    self.AssumeRole(name == "a" ? "leader" : "replica");
                    Start(self);
                },
                (self, source, _) =>
                    _received.Add((Test.World.Loop.Now, $"{source.Node.Name}>{self.NodeName}")),
                place
            )
        );

    private void SendRequest(ScriptedProcess self)
    {
        self.SendMessage(_all[0], "please");
        self.RunAfter(10.Milliseconds, () => SendRequest(self));
    }

    private void Start(ScriptedProcess self)
    {
        foreach (ProcessRef other in _all.Where(other => other.Node.Name != self.NodeName))
        {
            self.SendMessage(other, "hello");
        }

        self.Synced = _ => { };
        self.Disk.OpenLog<int>("beats").Append(1);
        self.Disk.Sync();
        self.RunAfter(10.Milliseconds, () => Start(self));
    }
}
