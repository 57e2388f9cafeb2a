using Simulation.Catalogue;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.DataTier.Caches;
using Simulation.DataTier.Derived;
using Simulation.DataTier.Sharding;
using Simulation.DataTier.Transactions;
using Simulation.DataTier.Transactions.Deployment;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Services;
using Simulation.Services.Options;
using Simulation.Testing;

namespace Simulation.Components.Tests.Calls;

/// <summary>
/// Tests that components stop calling their dependencies once the caller's deadline has passed.
/// </summary>
public sealed class DeadlineTests
{
    private static readonly SimDuration CallerTimeout = 200.Milliseconds;
    private static readonly SimTime RequestTime = SimTime.Zero + 3.Seconds;

    /// <summary>The component kinds that call others, each deployed with unresponsive dependencies.</summary>
    private static readonly Dictionary<string, Func<ComponentDeployment, Component>> Callers = new(
        StringComparer.Ordinal
    )
    {
        ["service"] = deployment =>
            Deploy(
                Service.Kind,
                deployment,
                new ServiceOptions
                {
                    RunsOn = ["n1"],
                    Calls = ["store"],
                    ServiceTime = Distribution.Constant(150_000_000),
                    Deadline = DeadlineRule.Propagate,
                }
            ),
        ["cache, aside"] = deployment =>
            Deploy(Cache.Kind, deployment, CacheOptionsFor(CachePattern.CacheAside)),
        ["cache, through"] = deployment =>
            Deploy(Cache.Kind, deployment, CacheOptionsFor(CachePattern.WriteThrough)),
        ["derived-store"] = deployment =>
            Deploy(
                DerivedStore.Kind,
                deployment,
                new DerivedStoreOptions
                {
                    Source = "store",
                    Sink = "store",
                    By = DerivationRule.DualWrites,
                }
            ),
        ["database, by key"] = deployment =>
            Deploy(
                Database.Kind,
                deployment,
                new DatabaseOptions
                {
                    RunsOn = ["n1", "n2", "n3"],
                    Shards = 3,
                    Replication = new ShardReplicationOptions { Factor = 1 },
                }
            ),
    };

    public static TheoryData<string> Kinds => [.. Callers.Keys];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void No_downstream_call_starts_after_the_deadline(string kind)
    {
        Assert.Empty(RequestsAfterDeadline(kind, CallerTimeout));
        Assert.NotEmpty(RequestsAfterDeadline(kind, timeLeft: null));
    }

    /// <summary>Fails when a new component kind is neither tested here nor listed as exempt.</summary>
    [Fact]
    public void Every_component_kind_is_tested_for_deadlines_or_listed_as_exempt()
    {
        string[] callNoOthers =
        [
            "broadcast",
            "cluster",
            "consumers",
            "event-store",
            "gitops",
            "key-router",
            "kv-store",
            "membership",
            "mesh",
            "message-broker",
            "model-registry",
            "monitoring",
            "operator",
            "pipeline",
            "traffic-router",
        ];

        // HTTP passes no deadline to a gateway, a class gets none, and a saga continues after its client has timed out.
        string[] ignoreDeadlines = ["actors", "gateway", "saga"];

        Assert.Equal(
            LabCatalog.Kinds.Components.Select(kind => kind.Name).Order(StringComparer.Ordinal),
            Callers
                .Keys.Select(name => name.Split(',')[0])
                .Distinct(StringComparer.Ordinal)
                .Concat(callNoOthers)
                .Concat(ignoreDeadlines)
                .Order(StringComparer.Ordinal)
        );
    }

    private static CacheOptions CacheOptionsFor(CachePattern pattern) =>
        new()
        {
            Of = "store",
            RunsOn = ["n1"],
            Pattern = pattern,
        };

    private static Component Deploy(ComponentKind kind, ComponentDeployment deployment, object options) =>
        kind.Deploy(deployment, options);

    /// <summary>
    /// Returns the downstream requests that a component sent after the caller had timed out.
    /// </summary>
    private static List<string> RequestsAfterDeadline(string kind, SimDuration? timeLeft)
    {
        using TestWorld test = new();
        ProcessRef silent = test.Add("n1");
        test.Add("n2");
        test.Add("n3");
        var truth = new GroundTruth();
        var store = new Component("store", "silent", [silent], truth) { IsDataStore = true };
        Component front = Callers[kind](new ComponentDeployment(test.World, "front", truth, [store]));
        ProcessRef client = test.Add("client", self => self.RunAfter(RequestTime - SimTime.Zero, () =>
                {
                    for (int number = 0; number < 4; number++)
                    {
                        self.SendMessage(
                            front.Replicas[0],
                            new KvRequest(
                                number,
                                1,
                                number + 1,
                                KvFunction.Write,
                                $"k{number}",
                                Value.Of(number),
                                Value.Nil
                            )
                            {
                                TimeLeft = timeLeft,
                            }
                        );
                    }
                }), (_, _, _) => { });
        var watch = new LateRequestRecorder(test.World, client, silent);
        test.World.Network.AddRule(watch);

        test.RunTo(10.Seconds);

        return watch.Late;
    }

    /// <summary>
    /// Partitions the nodes once the client has sent its requests, and records requests sent after the
    /// deadline. Requests to the store or a coordinator are lost, so that a caller without a deadline resends them.
    /// </summary>
    private sealed class LateRequestRecorder(World world, ProcessRef client, ProcessRef store) : PacketRule
    {
        public List<string> Late { get; } = [];

        public override PacketFate Decide(in Packet packet)
        {
            SimTime now = world.Loop.Now;
            bool isOfClient =
                ReferenceEquals(packet.Source, client) || ReferenceEquals(packet.Target, client);
            if (now <= RequestTime || isOfClient)
            {
                return PacketFate.Pass;
            }

            bool isRequest = packet.Message is KvRequest { Operation: >= 0 } or TransactionRequest;
            if (isRequest && now > RequestTime + CallerTimeout + 1.Milliseconds)
            {
                Late.Add($"{now} {packet.Source.Name} -> {packet.Target.Name} {packet.Message}");
            }

            // A refused request is sent again until its timeout, whereas TCP would retransmit a dropped one.
            if (ReferenceEquals(packet.Target, store) || packet.Message is TransactionRequest)
            {
                world.Network.Refuse(packet);
                return PacketFate.Held;
            }

            return ReferenceEquals(packet.Source.Node, packet.Target.Node)
                ? PacketFate.Pass
                : PacketFate.Drop("cut");
        }
    }
}
