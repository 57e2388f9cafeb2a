using Akka.Actor;
using Akka.Cluster;

namespace Corpus;

/// <summary>Akka.NET.</summary>
public static class AkkaPrograms
{
    public static async Task ActorsAndSupervision()
    {
        var system = Start("local");
        var counter = system.ActorOf(Props.Create(() => new Counter()));
        WriteLine(
            $"{counter.Path.Name}: {await counter.Ask<int>("add", Limit)}, {await counter.Ask<int>("add", Limit)}"
        );
        counter.Tell("fail");
        WriteLine($"after the restart: {await counter.Ask<int>("add", Limit)}");
        await system.Terminate();
    }

    public static async Task Scheduler()
    {
        var (system, ticks) = (Start("local"), 0);
        system.Scheduler.Advanced.ScheduleRepeatedly(20, 20, () => Interlocked.Increment(ref ticks));
        WriteLine($"ticks: {await Eventually(() => Volatile.Read(ref ticks) >= 3)}");
        var counter = system.ActorOf(Props.Create(() => new Counter()));
        WriteLine(await OutcomeAsync(() => counter.Ask<int>("ignore", TimeSpan.FromMilliseconds(50))));
    }

    public static async Task Remoting()
    {
        var (server, client) = (Start("remote"), Start("remote"));
        server.ActorOf(Props.Create(() => new Counter()), "counter");
        var counter = client.ActorSelection(
            $"{((ExtendedActorSystem)server).Provider.DefaultAddress}/user/counter"
        );
        WriteLine($"{await counter.Ask<int>("add", Limit)}, {await counter.Ask<int>("add", Limit)}");
    }

    public static async Task ClusterForms()
    {
        Cluster[] nodes = [Cluster.Get(Start("cluster")), Cluster.Get(Start("cluster"))];
        foreach (var node in nodes)
        {
            await node.JoinAsync(nodes[0].SelfAddress).WaitAsync(Limit);
        }
        static bool SeesBoth(Cluster node) =>
            node.State.Members.Count(member => member.Status == MemberStatus.Up) == 2;
        WriteLine($"up: {await Eventually(() => nodes.All(SeesBoth))}");
    }

    private static ActorSystem Start(string provider) =>
        ActorSystem.Create(
            "shop",
            $$"""
            akka {
              loglevel = OFF
              stdout-loglevel = OFF
              actor.provider = {{provider}}
              coordinated-shutdown.run-by-clr-shutdown-hook = off
              remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
              cluster { gossip-interval = 100ms, leader-actions-interval = 100ms, periodic-tasks-initial-delay = 100ms }
            }
            """
        );

    public sealed class Counter : ReceiveActor
    {
        private int _count;

        public Counter()
        {
            Receive<string>(text => text == "add", _ => Sender.Tell(++_count));
            Receive<string>(text => text == "fail", text => throw new InvalidOperationException(text));
        }
    }
}
