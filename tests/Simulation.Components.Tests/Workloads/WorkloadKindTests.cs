using Simulation.Catalogue;
using Simulation.Catalogue.Workloads;
using Simulation.Components.Workloads;
using Simulation.DataTier.Transactions;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Tests.Workloads;

/// <summary>Runs every workload kind against a component that supports it.</summary>
public sealed class WorkloadKindTests
{
    private static readonly SimTime Stop = SimTime.Zero + 3.Seconds;

    /// <summary>
    /// All workload kinds except messaging ones, for which brokers supply their own clients.
    /// </summary>
    public static TheoryData<string> Kinds =>
        [
            .. WorkloadCatalog
                .All.Where(kind => kind.Language != ClientLanguage.Messages)
                .Select(kind => kind.Name),
        ];

    public static TheoryData<string> TransactionKinds =>
        [
            .. WorkloadCatalog
                .All.Where(kind => kind.Language == ClientLanguage.Transactions)
                .Select(kind => kind.Name),
        ];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Workload_kind_succeeds_and_is_deterministic(string kind)
    {
        History first = Run(kind, seed: 1);
        History again = Run(kind, seed: 1);
        History other = Run(kind, seed: 2);

        Assert.True(first.Operations.Count(operation => operation.Outcome == Outcome.Succeeded) > 50);
        Assert.Equal(first.Operations, again.Operations);
        Assert.NotEqual(first.Operations, other.Operations);
    }

    [Theory]
    [MemberData(nameof(TransactionKinds))]
    public void History_records_each_transaction_with_its_read_results(string kind)
    {
        History history = Run(kind, seed: 1);

        IEnumerable<Operation> committed = history.Operations.Where(operation =>
            operation.Outcome == Outcome.Succeeded
        );
        Assert.All(committed, operation =>
        {
            Assert.Equal(Functions.Transaction, operation.Function);
            Assert.NotEmpty(operation.Result.AsList!);
            Assert.All(operation.Result.AsList!, step => Assert.Equal(3, step.AsList!.Count));
        });
    }

    [Fact]
    public void Bank_workload_preserves_the_total_balance()
    {
        History history = Run("bank", seed: 1);

        long[] sums =
        [
            .. history
                .Operations.Where(operation =>
                    operation.Outcome == Outcome.Succeeded && operation.Result.AsList!.Count == 5
                )
                .Select(operation => operation.Result.AsList!.Sum(step => step.AsList![2].AsNumber)),
        ];
        Assert.NotEmpty(sums);
        Assert.All(sums, sum => Assert.Equal(100, sum));
    }

    [Fact]
    public void Write_skew_workload_writes_only_one_key_of_each_pair()
    {
        History history = Run("write-skew", seed: 1);

        IEnumerable<long> pairs = history
            .Operations.Where(operation => operation.Outcome == Outcome.Succeeded)
            .Select(operation => long.Parse(operation.Result.AsList![0].AsList![1].AsText![1..]) / 2);
        Assert.NotEmpty(pairs);
        Assert.Equal(pairs.Distinct().Count(), pairs.Count());
    }

    private static History Run(string name, ulong seed)
    {
        WorkloadKind kind = LabCatalog.Kinds.FindWorkload(name)!;
        using World world = Simulator.Current.CreateWorld(seed);
        var place = new Place("", "eu", "");
        foreach (string node in (string[])["n1", "n2", "n3"])
        {
            world.Topology.AddNode(node, place);
        }

        Component store = Deploy(world, kind.Language);
        var recorder = new HistoryRecorder(name);
        Workload.Deploy(
            world,
            new WorkloadPlan
            {
                Name = "load",
                Kind = kind,
                Mix = kind.Mix,
                Clients = [new ClientGroup(place, 4)],
                Arrival = new Arrival.Open(Distribution.Constant(10_000_000)),
                KeyCount = 5,
                PickKey = KeyPicker.Uniform(5).Pick,
                Stop = Stop,
            },
            recorder,
            store.Replicas
        );
        world.RunUntil(Stop + 2.Seconds);
        return recorder.ToHistory();
    }

    private static Component Deploy(World world, ClientLanguage language)
    {
        (string kind, object options) = language switch
        {
            ClientLanguage.Keys => (
                "kv-store",
                (object)new Simulation.Stores.KvStoreOptions { Protocol = "raft" }
            ),
            _ => ("database", new DatabaseOptions { Isolation = "serializable" }),
        };
        return LabCatalog
            .Kinds.FindComponent(kind)!
            .Deploy(new ComponentDeployment(world, "store", new GroundTruth(), []), options);
    }
}
