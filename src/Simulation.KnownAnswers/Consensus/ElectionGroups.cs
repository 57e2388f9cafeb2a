using System.Globalization;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.KnownAnswers.Consensus;

/// <summary>
/// Runs one election in each of many five-server Raft groups. Some servers are down from the start, and the
/// others start their election timers at the same instant. As in the published models, disks take no time and
/// there is no pre-vote.
/// </summary>
internal sealed record ElectionGroups
{
    private const int GroupSize = 5;
    private const int GroupsPerWorld = 1_000;

    /// <summary>The number of servers per group that are up.</summary>
    public required int AvailableServers { get; init; }

    /// <summary>The one-way latency in nanoseconds.</summary>
    public required Distribution Latency { get; init; }

    /// <summary>The minimum election timeout.</summary>
    public required SimDuration TimeoutMin { get; init; }

    /// <summary>The maximum election timeout.</summary>
    public required SimDuration TimeoutMax { get; init; }

    /// <summary>How long each group is observed.</summary>
    public required SimDuration ObservedFor { get; init; }

    /// <summary>The number of groups, a multiple of 1,000.</summary>
    public required int ElectionCount { get; init; }

    /// <summary>
    /// Returns the first successful election of each group. Groups that elect no leader are omitted.
    /// </summary>
    public IEnumerable<FirstElection> Run()
    {
        for (int world = 0; world < ElectionCount / GroupsPerWorld; world++)
        {
            foreach (FirstElection election in RunWorld((ulong)world + 1))
            {
                yield return election;
            }
        }
    }

    private List<FirstElection> RunWorld(ulong seed)
    {
        using World world = Simulator.Current.CreateWorld(seed);
        world.Topology.SetLinks((_, _) => true, new LinkProfile { Latency = Latency });
        var options = new RaftOptions
        {
            ElectionTimeoutMin = TimeoutMin,
            ElectionTimeoutMax = TimeoutMax,
            HeartbeatInterval = TimeoutMin / 2,
            PreVote = false,
        };
        var groupOf = new Dictionary<string, int>(StringComparer.Ordinal);
        for (int group = 0; group < GroupsPerWorld; group++)
        {
            Deploy(world, group, options, groupOf);
        }

        world.RunUntil(SimTime.Zero);
        foreach (Node node in world.Topology.Nodes.Where((_, index) => index % GroupSize >= AvailableServers))
        {
            node.Crash();
        }

        world.RunUntil(SimTime.Zero + ObservedFor);
        return FindFirstElections(world, groupOf);
    }

    private static void Deploy(World world, int group, RaftOptions options, Dictionary<string, int> groupOf)
    {
        var nodes = new List<Node>(GroupSize);
        for (int server = 0; server < GroupSize; server++)
        {
            string name = string.Create(CultureInfo.InvariantCulture, $"g{group}-{server}");
            nodes.Add(world.Topology.AddNode(name, new Place("", "lab", "")));
            nodes[^1].Device.SyncLatency = Distribution.Constant(0);
            groupOf.Add(name, group);
        }

        string store = string.Create(CultureInfo.InvariantCulture, $"raft{group}");
        RaftStore.Deploy(new StoreDeployment(world, store, nodes, new GroundTruth()), options);
    }

    private static List<FirstElection> FindFirstElections(World world, Dictionary<string, int> groupOf)
    {
        var hasLeader = new bool[GroupsPerWorld];
        var found = new List<FirstElection>();
        foreach (Happening happening in world.Happenings.All)
        {
            bool isElection = string.Equals(
                happening.Name,
                RaftStore.LeaderElected,
                StringComparison.Ordinal
            );
            if (isElection && !hasLeader[groupOf[happening.Node]])
            {
                hasLeader[groupOf[happening.Node]] = true;
                found.Add(new FirstElection(happening.Time - SimTime.Zero, IsFirstTerm(happening.Detail)));
            }
        }

        return found;
    }

    private static bool IsFirstTerm(string detail) =>
        string.Equals(detail.Split(' ')[^1], "1", StringComparison.Ordinal);
}

/// <summary>A group's first successful election.</summary>
/// <param name="After">The time since the election timers started.</param>
/// <param name="IsFirstTerm">Whether the leader was elected without a split vote.</param>
internal readonly record struct FirstElection(SimDuration After, bool IsFirstTerm);
