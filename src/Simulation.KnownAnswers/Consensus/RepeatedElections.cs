using System.Globalization;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Consensus;

/// <summary>
/// Checks Raft's leaderless time over repeated failovers. A single election would not show whether servers
/// draw a new timeout each time.
/// </summary>
internal static class RepeatedElections
{
    private const int FailoversPerGroup = 50;
    private const int GroupsMax = 20;
    private static readonly SimDuration TimeoutRange = 1.Seconds;
    private static readonly SimDuration HeartbeatInterval = 100.Milliseconds;
    private static readonly SimDuration HopLatency = 1.Milliseconds;
    private static readonly SimDuration Pause = 10.Seconds;

    private static readonly NegativeControl WideTimeouts = new("Election timeouts range from 1 to 4 s.");

    public static ControlledRow Row { get; } =
        new(
            "RAFT-3",
            "Raft with election timeouts of 1 to 2 s and a 100 ms heartbeat. The leader crashes every 10 s, "
                + "50 times.",
            "Ongaro, \"Consensus: Bridging Theory and Practice\", Stanford 2014, chapter 9",
            experiment => new[] { 5, 7, 9 }.Select(servers => MeasureMeanOutage(servers, experiment)),
            WideTimeouts
        );

    private static KnownAnswer MeasureMeanOutage(int servers, Experiment experiment)
    {
        double[] outages = [.. MeasureOutages(experiment, servers, experiment.Samples(GroupsMax))];
        return new KnownAnswer(
            string.Create(CultureInfo.InvariantCulture, $"mean ms without a leader, {servers} servers"),
            ExpectedOutageMs(servers),
            Estimate.Mean(outages),
            experiment.Widen(Tolerance.Share(0.02))
        );
    }

    /// <summary>
    /// Restarts the expected outage in milliseconds. The first of s timeouts expires 1/(s+1) into the range.
    /// Timers start one hop after the last heartbeat, which is half an interval before the crash on average.
    /// The vote takes two hops.
    /// </summary>
    private static double ExpectedOutageMs(int servers) =>
        (TimeoutRange + TimeoutRange / servers - HeartbeatInterval / 2 + HopLatency * 3).Nanoseconds / 1e6;

    /// <summary>Restarts the milliseconds from each crash to the next leader.</summary>
    private static IEnumerable<double> MeasureOutages(Experiment experiment, int servers, int groups)
    {
        using World world = Simulator.Current.CreateWorld(1);
        world.Topology.SetLinks(
            (_, _) => true,
            new LinkProfile { Latency = Distribution.Constant(HopLatency.Nanoseconds) }
        );
        Node[][] nodes =
        [
            .. Enumerable.Range(0, groups).Select(group => Deploy(experiment, world, group, servers)),
        ];
        var crashes = new LeaderCrashes(world, nodes);
        for (int round = 1; round <= FailoversPerGroup; round++)
        {
            world.Loop.At(SimTime.Zero + Pause * round, crashes);
        }

        world.RunUntil(SimTime.Zero + Pause * (FailoversPerGroup + 1));
        return crashes.Outages();
    }

    private static Node[] Deploy(Experiment experiment, World world, int group, int servers)
    {
        var nodes = new Node[servers];
        for (int server = 0; server < servers; server++)
        {
            string name = string.Create(CultureInfo.InvariantCulture, $"g{group}-{server}");
            nodes[server] = world.Topology.AddNode(name, new Place("", "lab", ""));
            nodes[server].Device.SyncLatency = Distribution.Constant(0);
        }

        var options = new RaftOptions
        {
            ElectionTimeoutMin = TimeoutRange,
            ElectionTimeoutMax = TimeoutRange * (experiment.Applies(WideTimeouts) ? 4 : 2),
            HeartbeatInterval = HeartbeatInterval,
            PreVote = false,
        };
        string store = string.Create(CultureInfo.InvariantCulture, $"raft{group}");
        RaftStore.Deploy(new StoreDeployment(world, store, nodes, new GroundTruth()), options);
        return nodes;
    }

    /// <summary>
    /// Crashes the leader of each group. The previous leader has rejoined as a follower by then.
    /// </summary>
    private sealed class LeaderCrashes(World world, Node[][] groups) : SimEvent
    {
        private readonly List<(int Group, SimTime Time)> _crashes = [];

        public override void Fire(object? message, object? sender, long tag)
        {
            Node[] leading = [.. world.Roles.NodesIn(RaftStore.LeaderRole)];
            for (int group = 0; group < groups.Length; group++)
            {
                foreach (Node leader in groups[group].Where(leading.Contains))
                {
                    _crashes.Add((group, world.Loop.Now));
                    leader.Crash();
                    world.Loop.After(Pause / 2, new Restart(leader));
                }
            }
        }

        public IEnumerable<double> Outages()
        {
            ILookup<string, SimTime> elected = world
                .Happenings.All.Where(what => what.Name == RaftStore.LeaderElected)
                .ToLookup(what => what.Node, what => what.Time, StringComparer.Ordinal);
            return
            [
                .. _crashes.Select(crash =>
                    (
                        groups[crash.Group]
                            .SelectMany(node => elected[node.Name])
                            .Where(time => time > crash.Time)
                            .Min() - crash.Time
                    ).Nanoseconds / 1e6
                ),
            ];
        }
    }

    private sealed class Restart(Node node) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag) => node.Restart();
    }
}
