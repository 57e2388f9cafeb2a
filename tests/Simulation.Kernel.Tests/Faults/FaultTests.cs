using System.Reflection;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Faults;

public sealed class FaultTests
{
    /// <summary>
    /// The kernel's fault kinds. Component faults are excluded because they need a component to target.
    /// </summary>
    private static readonly SortedDictionary<string, FaultKind> Kinds = new(
        typeof(Fault)
            .Assembly.GetTypes()
            .SelectMany(type => type.GetProperties(BindingFlags.Public | BindingFlags.Static))
            .Where(property => property.PropertyType == typeof(FaultKind))
            .Select(property => (FaultKind)property.GetValue(null)!)
            .ToDictionary(kind => kind.Name),
        StringComparer.Ordinal
    );

    /// <summary>The faults that need no component. ComponentFaultTests covers slow-service.</summary>
    public static TheoryData<string> AllFaults =>
        [.. Kinds.Keys.Where(name => name != SlowService.Kind.Name)];

    [Fact]
    public void Partition_drops_only_messages_between_groups()
    {
        using ChatterWorld chatter = new();
        ScheduledFault fault = chatter.Schedule(
            Partition.Kind,
            new PartitionOptions
            {
                Groups =
                [
                    ["a"],
                    ["b", "c"],
                ],
            }
        );

        chatter.Test.RunTo(2500.Milliseconds);

        Assert.DoesNotContain(chatter.ReceivedDuring(1, 2), pair => pair is "a>b" or "b>a" or "a>c" or "c>a");
        Assert.Contains("b>c", chatter.ReceivedDuring(1, 2));
        Assert.Contains("a>b", chatter.ReceivedDuring(2, 3));
        Assert.Equal("a | b c", fault.Target);
        Assert.Matches("^1 node cut off, [1-9][0-9]* messages dropped$", fault.Effect.Line);
    }

    [Fact]
    public void One_way_partition_allows_the_reverse_direction()
    {
        using ChatterWorld chatter = new();
        chatter.Schedule(
            Partition.Kind,
            new PartitionOptions
            {
                Groups =
                [
                    ["a"],
                    ["b", "c"],
                ],
                Direction = Direction.From,
            }
        );

        chatter.Test.RunTo(2.Seconds);

        Assert.DoesNotContain("a>b", chatter.ReceivedDuring(1, 2));
        Assert.Contains("b>a", chatter.ReceivedDuring(1, 2));
    }

    [Fact]
    public void Clog_holds_messages_without_dropping_them()
    {
        using ChatterWorld chatter = new();
        ScheduledFault fault = chatter.Schedule(Clog.Kind, new ClogOptions { Nodes = ["a"] });

        chatter.Test.RunTo(4.Seconds);

        Assert.DoesNotContain(chatter.ReceivedDuring(1, 2), pair =>
            pair.Contains('a', StringComparison.Ordinal)
        );
        Assert.Equal(
            chatter.Test.World.Metrics.Counter("network.sent").Value - chatter.InFlight,
            chatter.Test.World.Metrics.Counter("network.delivered").Value
        );
        Assert.Matches("messages held$", fault.Effect.Line);
    }

    [Fact]
    public void Intermittent_clog_does_not_drop_messages()
    {
        using ChatterWorld chatter = new();
        ScheduledFault fault = chatter.Schedule(
            Clog.Kind,
            new ClogOptions { Nodes = ["a"], Mean = 50.Milliseconds }
        );

        chatter.Test.RunTo(4.Seconds);

        long sent = chatter.Test.World.Metrics.Counter("network.sent").Value - chatter.InFlight;
        Assert.Equal(sent, chatter.Test.World.Metrics.Counter("network.delivered").Value);
        Assert.Contains("a>b", chatter.ReceivedDuring(1, 2));
        Assert.Matches("messages held$", fault.Effect.Line);
    }

    [Fact]
    public void Overlapping_latency_faults_add_their_delays()
    {
        using var test = new TestWorld();
        ProcessRef target = test.Add("b", message: (process, _, said) => process.Log(said.ToString()!));
        test.Add("a", process => process.RunAfter(1.Seconds, () => process.SendMessage(target, "hello")));
        foreach (string id in (string[])["one", "two"])
        {
            ScheduledFault.Schedule(
                test.World,
                ChatterWorld.Plan(
                    AddedLatency.Kind,
                    new AddedLatencyOptions { Add = Distribution.Constant(10_000_000) },
                    id
                )
            );
        }

        test.RunTo(3.Seconds);

        Assert.Equal(["1.021s b hello"], test.Lines);
    }

    [Fact]
    public void Crash_with_restart_after_restarts_the_node_before_the_fault_ends()
    {
        using var test = new TestWorld();
        ProcessRef process = test.Add("a", start: self => self.Log("starts"));
        ScheduledFault.Schedule(
            test.World,
            ChatterWorld.Plan(Crash.Kind, new CrashOptions { RestartAfter = 300.Milliseconds })
        );

        test.RunTo(4.Seconds);

        Assert.Equal(["0s a starts", "1.3s a starts"], test.Lines);
        Assert.Equal(NodeState.Up, process.Node.State);
    }

    [Fact]
    public void Healing_a_clock_skew_restores_the_clock()
    {
        using var test = new TestWorld();
        ProcessRef process = test.Add("a");
        ScheduledFault.Schedule(
            test.World,
            ChatterWorld.Plan(ClockSkew.Kind, new ClockSkewOptions { Offset = 7.Seconds })
        );

        test.RunTo(1500.Milliseconds);
        SimDuration during = process.Node.Clock.Offset;
        test.RunTo(3.Seconds);

        Assert.Equal(7.Seconds, during);
        Assert.Equal(SimDuration.Zero, process.Node.Clock.Offset);
    }

    [Theory]
    [InlineData(0, "1s 0s 0s")]
    [InlineData(500_000, "1s 745ms 0s")]
    public void Clock_jump_persists_until_corrected(int slewPpm, string offsets)
    {
        using var test = new TestWorld();
        ProcessRef process = test.Add("a");
        ScheduledFault fault = ScheduledFault.Schedule(
            test.World,
            ChatterWorld.Plan(
                ClockJump.Kind,
                new ClockJumpOptions
                {
                    By = 1.Seconds,
                    CorrectedAfter = 2.Seconds,
                    SlewPpm = slewPpm,
                }
            ) with
            {
                Length = null,
            }
        );

        List<string> seen = [];
        foreach (SimDuration time in (SimDuration[])[2.Seconds, 3505.Milliseconds, 10.Seconds])
        {
            test.RunTo(time);
            seen.Add(process.Node.Clock.Offset.ToString());
        }

        Assert.Equal(offsets, string.Join(' ', seen));
        Assert.Equal("1 clock jumped, 1 clock corrected", fault.Effect.Line);
    }

    [Fact]
    public void Healing_a_partly_corrected_clock_jump_does_not_overcorrect()
    {
        using var test = new TestWorld();
        ProcessRef process = test.Add("a");
        ScheduledFault.Schedule(
            test.World,
            ChatterWorld.Plan(
                ClockJump.Kind,
                new ClockJumpOptions
                {
                    By = 1.Seconds,
                    CorrectedAfter = 500.Milliseconds,
                    SlewPpm = 100_000,
                }
            )
        );

        test.RunTo(1900.Milliseconds);
        SimDuration meanwhile = process.Node.Clock.Offset;
        test.RunTo(5.Seconds);

        Assert.InRange(meanwhile.TotalSeconds, 0.95, 0.97);
        Assert.Equal(SimDuration.Zero, process.Node.Clock.Offset);
    }

    [Fact]
    public void Connection_exhaustion_refuses_connections_over_the_limit()
    {
        using ChatterWorld chatter = new();
        ScheduledFault fault = chatter.Schedule(
            ConnectionExhaustion.Kind,
            new ConnectionExhaustionOptions { Nodes = ["a"], Limit = 1 }
        );

        chatter.Test.RunTo(2.Seconds);
        string[] partners =
        [
            .. chatter
                .ReceivedDuring(1, 2)
                .Where(pair => pair.Contains('a', StringComparison.Ordinal))
                .Select(pair => pair.Replace("a", "", StringComparison.Ordinal).Trim('>'))
                .Distinct(),
        ];

        Assert.Single(partners);
        Assert.Matches("^[1-9][0-9]* connections refused$", fault.Effect.Line);
    }

    [Fact]
    public void Connection_exhaustion_in_wait_mode_delays_messages_without_loss()
    {
        using ChatterWorld chatter = new();
        ScheduledFault fault = chatter.Schedule(
            ConnectionExhaustion.Kind,
            new ConnectionExhaustionOptions
            {
                Nodes = ["a"],
                Limit = 1,
                WhenFull = WhenFull.Wait,
            }
        );

        chatter.Test.RunTo(4.Seconds);

        Assert.Equal(
            chatter.Test.World.Metrics.Counter("network.sent").Value - chatter.InFlight,
            chatter.Test.World.Metrics.Counter("network.delivered").Value
        );
        Assert.Matches("^[1-9][0-9]* messages kept waiting$", fault.Effect.Line);
    }

    [Fact]
    public void Repeating_fault_activates_at_every_interval()
    {
        using var test = new TestWorld();
        test.Add("a");
        PlannedFault plan = ChatterWorld.Plan(Pause.Kind, new PauseOptions()) with { Every = 2.Seconds };
        ScheduledFault fault = ScheduledFault.Schedule(test.World, plan);

        test.RunTo(6500.Milliseconds);

        Assert.Equal(
            ["1s-2s", "3s-4s", "5s-6s"],
            fault.Activations.Select(time => $"{time.Start}-{time.End}")
        );
        Assert.Equal("3 nodes paused", fault.Effect.Line);
    }

    [Theory]
    [MemberData(nameof(AllFaults))]
    public void Traffic_after_healing_matches_a_fault_free_run(string name)
    {
        using ChatterWorld faulted = new();
        faulted.Schedule(Kinds[name], SampleFaults.Options(name));
        faulted.Test.RunTo(10.Seconds);
        IReadOnlyList<string> after = faulted.ReceivedDuring(5, 6);
        int rules = faulted.Test.World.Network.Rules.Count;
        faulted.Dispose();
        using ChatterWorld faultFree = new();
        faultFree.Test.RunTo(10.Seconds);

        Assert.Equal(0, rules);
        foreach (IGrouping<string, string> pair in faultFree.ReceivedDuring(5, 6).GroupBy(pair => pair))
        {
            // A restarted node sends at a different phase, so the count per second can differ by one.
            Assert.InRange(after.Count(other => other == pair.Key), pair.Count() - 1, pair.Count() + 1);
        }
    }

    [Theory]
    [MemberData(nameof(AllFaults))]
    public void Fault_changes_the_fingerprint_and_reports_its_effect(string name)
    {
        using ChatterWorld faulted = new();
        ScheduledFault fault = faulted.Schedule(Kinds[name], SampleFaults.Options(name));
        if (name == "torn-write")
        {
            // A torn write takes effect only on a crash.
            faulted.Schedule(Crash.Kind, new CrashOptions(), "crash", at: 1500.Milliseconds);
        }

        faulted.Test.RunTo(3.Seconds);
        ulong fingerprint = faulted.Test.World.Trace.Fingerprint;
        faulted.Dispose();
        using ChatterWorld faultFree = new();
        faultFree.Test.RunTo(3.Seconds);

        Assert.NotEqual(faultFree.Test.World.Trace.Fingerprint, fingerprint);
        Assert.False(fault.Effect.IsEmpty);
        Assert.NotEmpty(fault.Target);
    }

    [Theory]
    [MemberData(nameof(AllFaults))]
    public void Overlapping_faults_heal_completely(string name)
    {
        string[] names = [.. AllFaults.Select(row => row.Data)];
        string other = names[(Array.IndexOf(names, name) + 7) % names.Length];
        using ChatterWorld faulted = new();
        faulted.Schedule(Kinds[name], SampleFaults.Options(name));
        faulted.Schedule(Kinds[other], SampleFaults.Options(other), "other", 1400.Milliseconds);
        faulted.Test.RunTo(10.Seconds);
        IReadOnlyList<string> after = faulted.ReceivedDuring(5, 6);
        IReadOnlyList<Node> nodes = faulted.Test.World.Topology.Nodes;

        Assert.Empty(faulted.Test.World.Network.Rules);
        Assert.All(nodes, node => Assert.Equal(NodeState.Up, node.State));
        Assert.All(nodes, node => Assert.Equal(SimDuration.Zero, node.Clock.Offset));
        Assert.All(nodes, node => Assert.Equal(1, node.Slowness));
        Assert.All(nodes, node => Assert.True(node.Device.MayCompact));
        Assert.All(
            after.GroupBy(pair => pair).Where(pair => !pair.Key.Contains('u', StringComparison.Ordinal)),
            pair => Assert.InRange(pair.Count(), 98, 101)
        );
        Assert.Equal(7, after.Distinct().Count());
    }

    [Theory]
    [InlineData("torn-write")]
    [InlineData("disk-error")]
    [InlineData("lying-fsync")]
    [InlineData("misdirected-write")]
    [InlineData("bit-rot")]
    public void Disk_fault_on_an_unused_disk_reports_no_effect(string name)
    {
        using var test = new TestWorld();
        test.Add("a");
        ScheduledFault fault = ScheduledFault.Schedule(
            test.World,
            ChatterWorld.Plan(Kinds[name], SampleFaults.Options(name))
        );

        test.RunTo(3.Seconds);

        Assert.True(fault.Effect.IsEmpty);
        Assert.Equal("touched nothing", fault.DescribeEffect(SimTime.Zero, _ => true));
    }
}
