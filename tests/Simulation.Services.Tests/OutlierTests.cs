using Simulation.Components.Services.Balancing;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Services.Tests;

public sealed class OutlierTests : IDisposable
{
    private static readonly Place Here = new("", "eu", "a");

    private readonly World _world = Simulator.Current.CreateWorld(1);
    private readonly List<int> _ejected = [];
    private readonly Node _callerNode;

    public OutlierTests() => _callerNode = _world.Topology.AddNode("home", Here);

    public void Dispose() => _world.Dispose();

    [Fact]
    public void Only_consecutive_failures_eject_a_replica()
    {
        OutlierDetector ledger = Ledger(count: 10, new OutlierOptions { Failures = 3 });

        Fail(ledger, 4, 2);
        ledger.RecordSuccess(4);
        Fail(ledger, 4, 2);
        Assert.Empty(_ejected);

        Fail(ledger, 4, 1);
        Assert.Equal([4], _ejected);
        Assert.True(ledger.IsEjected(4));
        Assert.False(ledger.IsEjected(3));
    }

    [Fact]
    public void Ejection_time_grows_with_each_ejection_and_resets_after_a_healthy_period()
    {
        OutlierDetector ledger = Ledger(
            count: 10,
            new OutlierOptions
            {
                Failures = 1,
                For = 10.Seconds,
                MaxFor = 25.Seconds,
                ForgetAfter = 60.Seconds,
            }
        );

        Assert.Equal(10, MeasureEjectionSeconds(ledger));
        Assert.Equal(20, MeasureEjectionSeconds(ledger));
        Assert.Equal(25, MeasureEjectionSeconds(ledger));
        Wait(180);
        Assert.Equal(10, MeasureEjectionSeconds(ledger));
    }

    [Fact]
    public void Default_maximum_does_not_shorten_the_base_ejection_time() =>
        Assert.Equal(
            600,
            MeasureEjectionSeconds(Ledger(count: 10, new OutlierOptions { Failures = 1, For = 10.Minutes }))
        );

    [Theory]
    [InlineData(10, 10, false, 1)]
    [InlineData(9, 10, false, 0)]
    [InlineData(9, 10, true, 1)]
    [InlineData(19, 10, false, 1)]
    [InlineData(10, 50, false, 5)]
    [InlineData(3, 1, false, 0)]
    [InlineData(3, 1, true, 1)]
    [InlineData(3, 100, false, 3)]
    [InlineData(1, 10, true, 1)]
    public void Ejections_respect_the_maximum_percentage(int count, int percent, bool isOneAlways, int most)
    {
        var options = new OutlierOptions
        {
            Failures = 1,
            Max = new Ratio(percent * 10_000),
            AlwaysOne = isOneAlways,
        };
        OutlierDetector ledger = Ledger(count, options);
        for (int index = 0; index < count; index++)
        {
            Fail(ledger, index, 1);
        }

        Assert.Equal(most, _ejected.Count);
    }

    [Theory]
    [InlineData(BalancerStrategy.Nearest)]
    [InlineData(BalancerStrategy.RoundRobin)]
    [InlineData(BalancerStrategy.Random)]
    [InlineData(BalancerStrategy.LeastRequests)]
    [InlineData(BalancerStrategy.Choices)]
    [InlineData(BalancerStrategy.ZoneAware)]
    [InlineData(BalancerStrategy.ConsistentHash)]
    internal void Every_balancer_skips_an_ejected_replica_until_the_ejection_ends(BalancerStrategy strategy)
    {
        ProcessRef[] replicas =
        [
            .. Enumerable
                .Range(0, 4)
                .Select(index => _world.Topology.AddNode($"n{index}", Here))
                .Select(node => _world.Deploy(node, $"r@{node.Name}", () => new IdleProcess())),
        ];
        OutlierDetector ledger = Ledger(
            4,
            new OutlierOptions
            {
                Failures = 1,
                For = 5.Seconds,
                AlwaysOne = true,
            }
        );
        var balancer = new LoadBalancer(
            new BalancerOptions { By = strategy },
            replicas,
            Here,
            _world.Random.Split("balance"),
            ledger
        );
        int first = balancer.Pick("k0");

        balancer.RecordFailure(first);

        Assert.DoesNotContain(first, Picks(balancer));
        Wait(5);
        Assert.Contains(first, Picks(balancer));
    }

    private static IEnumerable<int> Picks(LoadBalancer balancer) =>
        [.. Enumerable.Range(0, 100).Select(number => balancer.Pick($"k{number}"))];

    private OutlierDetector Ledger(int count, OutlierOptions options) =>
        new(options, count, _callerNode.Clock, _ejected.Add);

    private static void Fail(OutlierDetector ledger, int index, int times)
    {
        for (int time = 0; time < times; time++)
        {
            ledger.RecordFailure(index);
        }
    }

    private int MeasureEjectionSeconds(OutlierDetector ledger)
    {
        int seconds = 0;
        Fail(ledger, 0, 1);
        while (ledger.IsEjected(0))
        {
            Wait(1);
            seconds++;
        }

        return seconds;
    }

    private void Wait(int seconds) => _world.RunUntil(_world.Loop.Now + seconds.Seconds);

    private sealed class IdleProcess : Process
    {
        protected override void OnStart() { }

        protected override void OnMessage(ProcessRef source, object message) { }
    }
}
