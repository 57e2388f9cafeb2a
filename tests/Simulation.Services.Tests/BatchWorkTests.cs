using System.Globalization;
using Simulation.Components.Services;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Options;
using Simulation.Services.Workers;

namespace Simulation.Services.Tests;

public sealed class BatchWorkTests
{
    private static readonly BatchTime DefaultBatchTime = new()
    {
        Base = 10.Milliseconds,
        Each = 1.Milliseconds,
    };

    [Fact]
    public void Idle_instance_starts_immediately_and_requests_batch_up_while_it_is_busy() =>
        AssertBatches(
            new BatchOptions { Max = 3, Time = DefaultBatchTime },
            [0, 1, 2, 3, 4],
            "11: 0",
            "24: 1 2 3",
            "35: 4"
        );

    [Fact]
    public void Idle_instance_waits_for_a_full_batch_up_to_the_maximum_delay()
    {
        var options = new BatchOptions
        {
            Max = 2,
            Delay = 5.Milliseconds,
            Time = DefaultBatchTime,
        };

        AssertBatches(options, [0, 3, 20, 40, 44], "15: 0 1", "36: 2", "56: 3 4");
    }

    [Fact]
    public void Batch_of_a_preferred_size_starts_without_delay()
    {
        var options = new BatchOptions
        {
            Delay = 30.Milliseconds,
            Preferred = [2, 4],
            Time = DefaultBatchTime,
        };

        AssertBatches(options, [0, 1, 2, 3, 4, 5, 6], "13: 0 1", "27: 2 3 4 5", "47: 6");
    }

    [Fact]
    public void Each_instance_runs_its_own_batch() =>
        AssertBatches(
            new BatchOptions { Instances = 2, Time = DefaultBatchTime },
            [0, 1, 2, 3],
            "11: 0",
            "12: 1",
            "23: 2 3"
        );

    [Fact]
    public void A_slow_node_takes_longer_for_the_same_batch() =>
        AssertBatches(
            new BatchOptions { Time = DefaultBatchTime },
            [0, 1, 2],
            slowness: 2,
            "22: 0",
            "46: 1 2"
        );

    [Fact]
    public void Withdrawn_request_is_not_batched()
    {
        using World world = Simulator.Current.CreateWorld(1);
        Node node = world.Topology.AddNode("n1", StoreWorld.Here);
        BatchHost host = null!;
        world.Deploy(node, "model@n1", () =>
            host = new BatchHost(new BatchOptions { Time = DefaultBatchTime }, [0, 1, 2, 3], withdrawn: 2)
        );

        world.RunUntil(SimTime.Zero + 1.Seconds);

        Assert.Equal(["11: 0", "23: 1 3"], host.Batches);
        Assert.Equal((0, 0), (host.Work.QueuedCount, host.Work.BusyCount));
    }

    private static void AssertBatches(BatchOptions options, int[] arrivals, params string[] expected) =>
        AssertBatches(options, arrivals, slowness: 1, expected);

    private static void AssertBatches(
        BatchOptions options,
        int[] arrivals,
        int slowness,
        params string[] expected
    )
    {
        using World world = Simulator.Current.CreateWorld(1);
        Node node = world.Topology.AddNode("n1", StoreWorld.Here);
        node.SlowDown(slowness);
        BatchHost host = null!;
        world.Deploy(node, "model@n1", () => host = new BatchHost(options, arrivals));

        world.RunUntil(SimTime.Zero + 1.Seconds);

        Assert.Equal(expected, host.Batches);
        Assert.Equal(expected.Length, world.Metrics.Samples("model", "batch-size").Count);
    }

    /// <summary>Submits a request at each given millisecond and records when each batch completes.</summary>
    private sealed class BatchHost(BatchOptions options, int[] arrivals, int? withdrawn = null) : Process
    {
        private readonly List<(int Millisecond, int Request)> _done = [];
        private readonly Dictionary<ProcessTimer, int> _arrivals = [];

        public BatchWork Work { get; private set; } = null!;

        public IEnumerable<string> Batches =>
            _done
                .GroupBy(done => done.Millisecond, done => done.Request)
                .Select(batch =>
                    string.Create(CultureInfo.InvariantCulture, $"{batch.Key}: {string.Join(' ', batch)}")
                );

        protected override void OnStart()
        {
            Work = new BatchWork(
                Address,
                CreateTimer,
                options,
                new QueueOptions(),
                new StationMeters(World.Metrics, "model"),
                World.Metrics.Samples("model", "batch-size"),
                model: null,
                _ => { },
                job => _done.Add(((int)(Now.Nanoseconds / 1_000_000), job.Request.Operation))
            );
            for (int number = 0; number < arrivals.Length; number++)
            {
                ProcessTimer timer = CreateTimer("arrival");
                _arrivals.Add(timer, number);
                timer.Set(arrivals[number].Milliseconds);
            }
        }

        protected override void OnMessage(ProcessRef source, object message) { }

        protected override void OnTimer(ProcessTimer timer)
        {
            if (!_arrivals.TryGetValue(timer, out int number))
            {
                base.OnTimer(timer);
                return;
            }

            var request = new KvRequest(number, 0, number + 1, KvFunction.Read, "k", Value.Nil, Value.Nil);
            var job = new Job(Address, request, Now);
            Assert.True(Work.TryEnter(job, out _, out _));
            if (number == withdrawn)
            {
                Assert.True(Work.Withdraw(job));
            }
        }
    }
}
