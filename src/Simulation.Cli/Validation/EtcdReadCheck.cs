using Simulation.Cli.Invocation;
using Simulation.Cli.Levels;
using Simulation.Experiments.Lab;
using Simulation.Real;
using Simulation.Real.Reads;

namespace Simulation.Cli.Validation;

/// <summary>Compares the relative capacity for linearizable reads in <c>bench models</c> with real etcd's.</summary>
internal sealed class EtcdReadCheck(ILaboratory laboratory, Shell shell) : ISoftwareCheck
{
    /// <inheritdoc/>
    public string Name => "real-etcd-reads";

    /// <inheritdoc/>
    public string Question =>
        "etcd under many concurrent reads: how much capacity does linearizability cost?";

    /// <inheritdoc/>
    public IEnumerable<SoftwareRow> SimulatedRows { get; private set; } = [];

    /// <inheritdoc/>
    public string? FindMissingSoftware() =>
        EtcdReadCost.Executable is null
            ? "'etcd' is not installed. On Debian: apt-get install etcd-server"
            : null;

    /// <inheritdoc/>
    public void Simulate(int runCount, Func<bool> isCancelled)
    {
        LevelTopology oneRegion = new TopologyFile(laboratory, shell).BuiltIn()[0];
        double[] CapacitiesOf(string level)
        {
            LevelSetup setup = new(oneRegion, Level.All.First(one => one.Name == level))
            {
                ReadPercent = 100,
            };
            return
            [
                .. from seed in Enumerable.Range(1, runCount).TakeWhile(_ => !isCancelled())
                let runner = new LevelRunner(laboratory, setup.Level, (ulong)seed, new RunWishes())
                select (double)
                    new ThroughputSearch(setup, runner).Measure(estimate: 2_500, addsFaults: false).Rate,
            ];
        }

        double[] local = CapacitiesOf("consistent-prefix");
        Spread RatioOf(string level) =>
            Spread.Of(CapacitiesOf(level).Zip(local, (own, other) => own / other));
        SoftwareMeasurement measurement = new(
            Name,
            "capacity ratio of linearizable to serializable reads",
            "only the leader serves linearizable reads"
        )
        {
            Tolerance = (0.35, 0.25),
        };
        SimulatedRows =
        [
            new(measurement, "", RatioOf("linearizable"), Spread.Of([]), RatioOf("leader-reads")),
        ];
    }

    /// <inheritdoc/>
    public async Task<(IReadOnlyList<SoftwareRow> Rows, string Software)> Compare(
        int runCount,
        RealWishes options
    )
    {
        (double[] ratios, string software) = await EtcdReadCost.Measure(runCount, options);
        return ([SimulatedRows.Single() with { Real = Spread.Of(ratios) }], software);
    }
}
