using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Real.Calibration;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Real.Tests;

public sealed class CalibrationTests
{
    [SlowFact]
    public async Task Calibration_writes_its_measurements_into_a_valid_scenario()
    {
        Server.Program(RealLanguage.Postgres);
        ScenarioCell cell = TestScenario.Load(
            """
            scenario: v1
            name: measured
            duration: 4s
            topology: {regions: {here: {nodes: [n1]}, there: {nodes: [n2]}}}
            components: {store: {kind: kv-store, protocol: primary-backup, runs-on: [n1]}}
            workload: [{name: users, target: store, clients: {here: 1, there: 1}, rate: 50/s, mix: {write: 100%}}]
            real: {store: {speaks: postgres, nodes: {n1: {start: postgres}}}}
            """
        )[0];

        Calibrated calibrated = await Calibrator.Run(
            cell,
            new RealWishes { Guard = Server.GuardProcess, ServerFolder = Targets.MemoryFolder.Find() },
            findsLimit: false,
            measuresCpu: false
        );

        Assert.Empty(calibrated.Problems);
        Assert.Contains("# - PostgreSQL ", calibrated.Text);
        ScenarioCell copy = TestScenario.Load(calibrated.Text!)[0];
        Assert.Equal(["here"], copy.Options.Topology.Links[0].Within);
        Assert.Equal(["here", "there"], copy.Options.Topology.Links[1].Between);
        Assert.Contains("resumes-after:", calibrated.Text);
        Assert.Single(copy.Options.Real);
    }

    /// <summary>PostgreSQL works only in child processes, so its first process alone would show no CPU time.</summary>
    [SlowFact]
    public async Task Cpu_time_includes_child_processes()
    {
        Server.Program(RealLanguage.Postgres);
        ScenarioCell cell = TestScenario.LoadFile("real/real-postgres.yaml")[0];
        RealWishes options = new() { Guard = Server.GuardProcess };

        Calibrated calibrated = await Calibrator.Run(cell, options, findsLimit: false, measuresCpu: true);

        var store = (Simulation.Stores.KvStoreOptions)
            TestScenario.Load(calibrated.Text!)[0].Components[0].Options;
        Assert.True(store.Cpu!.Read > 3.Microseconds && store.Cpu.Write > store.Cpu.Read, calibrated.Text);
        Assert.Equal(Environment.ProcessorCount, store.Cpu.Threads);
    }

    [Fact]
    public void Calibration_copies_real_server_timeouts_into_the_scenario()
    {
        string text = File.ReadAllText(Repository.PathOf("scenarios", "real", "real-etcd-leader.yaml"));
        ScenarioCell cell = TestScenario.Load(text + "    settings: [election-timeout=700]")[0];
        Measurements measured = new("store", "e1", "here", "etcd", [], [], null)
        {
            Timer = ServerTimers.FromOptions(cell.Options.Real[0].Value),
        };

        ScenarioCell copy = TestScenario.Load(CalibratedScenario.Write(cell, [measured]))[0];

        var store = (Simulation.Stores.KvStoreOptions)copy.Components[0].Options;
        Assert.Equal(1_400.Milliseconds, store.Raft.ElectionTimeoutMax);
    }

    [Fact]
    public void Calibrated_copy_of_every_real_scenario_is_valid()
    {
        SimDuration[] times = [.. Enumerable.Repeat(1.Milliseconds, 10)];
        foreach (string file in Directory.GetFiles(Repository.PathOf("scenarios", "real")))
        {
            ScenarioCell cell = TestScenario.Load(File.ReadAllText(file))[0];
            (string component, RealOptions real) = cell.Options.Real[0];
            string region = cell.Options.Topology.Regions[0].Key;
            SimDuration? restart = real.Nodes.Count == 1 ? 1.Seconds : null;
            Measurements measured = new(component, real.Nodes[0].Key, region, "", times, times, restart)
            {
                Timer = ServerTimers.FromOptions(real),
            };

            Assert.Empty(TestScenario.Problems(CalibratedScenario.Write(cell, [measured])));
        }
    }

    /// <summary>
    /// A simulated store calibrated to the real throughput limit must reach about that limit and not exceed
    /// it.
    /// </summary>
    [SlowFact]
    public async Task Throughput_limit_is_measured_on_request_and_reproduced_in_simulation()
    {
        Server.Program(RealLanguage.Redis);
        const string Text = """
            scenario: v1
            name: measured
            duration: 4s
            topology: {regions: {here: {nodes: [n1]}}}
            components: {store: {kind: kv-store, protocol: primary-backup, runs-on: [n1]}}
            workload: [{name: users, target: store, clients: {here: 64}, think: 1us, keys: {count: 100}}]
            real: {store: {speaks: redis, nodes: {n1: {start: redis-server}}}}
            """;
        RealWishes options = new() { Guard = Server.GuardProcess };

        Calibrated calibrated = await Calibrator.Run(
            TestScenario.Load(Text)[0],
            options,
            findsLimit: true,
            measuresCpu: false
        );

        ScenarioCell copy = TestScenario.Load(calibrated.Text!)[0];
        double limit = 1 / copy.Options.Topology.MessageCost.TotalSeconds;
        Assert.InRange(limit, 500, 200_000);
        Assert.Contains("operations per second, with", calibrated.Text);
        int done = TestScenario.Run(copy).Workloads[0].Windows[0].Succeeded;
        Assert.InRange(done / copy.Options.Duration.TotalSeconds, 0.5 * limit, 1.05 * limit);
    }
}
