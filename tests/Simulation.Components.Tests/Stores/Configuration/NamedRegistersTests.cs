using Simulation.Components.Stores;
using Simulation.Components.Stores.Configuration;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Tests.Stores.Configuration;

public sealed class NamedRegistersTests
{
    [Fact]
    public void Registers_with_different_names_are_independent()
    {
        Value[] found = RunRequests(
            link => link.CompareAndSet("a", Value.Nil, Value.Of("x")),
            link => link.Read("b")
        );

        Assert.Equal([Value.Of("x"), Value.Nil], found);
    }

    [Fact]
    public void Failed_compare_and_set_returns_the_current_value()
    {
        Value[] found = RunRequests(
            link => link.CompareAndSet("a", Value.Nil, Value.Of(1)),
            link => link.CompareAndSet("a", Value.Nil, Value.Of(2)),
            link => link.CompareAndSet("a", Value.Of(1), Value.Of(Value.Of(3), Value.Of("any")))
        );

        Assert.Equal([Value.Of(1), Value.Of(1), Value.Of(Value.Of(3), Value.Of("any"))], found);
    }

    /// <summary>Runs each request from its own client, one after another, and returns the results.</summary>
    private static Value[] RunRequests(params Action<RegisterClient>[] requests)
    {
        using World world = Simulator.Current.CreateWorld(1);
        world.Topology.SetLinks((_, _) => true, new LinkProfile { Latency = Distribution.Constant(500_000) });
        Node[] nodes = [.. Enumerable.Range(0, 3).Select(index => AddNode(world, "k" + index))];
        var registers = NamedRegisters.Deploy(world, "registers", nodes, new RaftOptions(), requests.Length);
        var answers = new List<Value>();
        for (int client = 0; client < requests.Length; client++)
        {
            int number = client;
            world.Deploy(AddNode(world, "c" + client), "asker" + client, () =>
                new Asker(registers, number, requests[number], answers)
            );
        }

        world.Boot();
        world.Loop.RunUntil(() =>
            answers.Count == requests.Length || world.Loop.Now > SimTime.Zero + 9.Seconds
        );
        return [.. answers];
    }

    private static Node AddNode(World world, string name) =>
        world.Topology.AddNode(name, new Place("", "lab", ""));

    private sealed class Asker(
        NamedRegisters registers,
        int client,
        Action<RegisterClient> sendRequest,
        List<Value> answers
    ) : Process
    {
        private RegisterClient _link = null!;

        protected override void OnStart()
        {
            _link = registers.Connect(client, Address, (target, message) => Send(target, message));
            CreateTimer("turn").Set((2 * (client + 1)).Seconds);
        }

        protected override void OnTimer(ProcessTimer timer)
        {
            Assert.Equal(client, answers.Count);
            sendRequest(_link);
        }

        protected override void OnMessage(ProcessRef source, object message)
        {
            if (_link.TryHandle((KvReply)message, out RegisterResult answer))
            {
                answers.Add(answer.Content);
            }
        }
    }
}
