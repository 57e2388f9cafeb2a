using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;

namespace Simulation.Components.Faults;

/// <summary>The options of <c>inject: load-spike</c>.</summary>
internal sealed record LoadSpikeOptions : IWorkloadTarget
{
    [Option("The workload whose rate increases. It must be an open-loop workload, which has a 'rate'.")]
    public required string Workload { get; init; }

    [Option("The factor by which the arrival rate is multiplied.", Min = "2", Max = "1000")]
    public int Factor { get; init; } = 5;
}

/// <summary>A fault that multiplies a workload's arrival rate.</summary>
/// <remarks>
/// The operations and their times depend only on the seed and the spike, so compared designs see the same load.
/// </remarks>
internal sealed class LoadSpike(LoadSpikeOptions options) : Fault
{
    private LoadSource? _source;

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<LoadSpikeOptions>(
            "load-spike",
            "Multiplies the arrival rate of an open-loop workload.",
            options => new LoadSpike(options)
        ) with
        {
            Class = FaultClass.Client,
        };

    /// <inheritdoc/>
    public override string Target => options.Workload;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new($"'{options.Workload}' has no arrival rate to multiply", "select a workload that sets 'rate'");

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        Workload? workload = Workload.Find(context.World, options.Workload);
        _source = workload?.Plan.Arrival is Arrival.Open ? workload.Source : null;
        if (_source is not null)
        {
            _source.MultiplyRate(options.Factor, context.World.Loop.Now);
            context.Effect.Of("workload sped up", "workloads sped up").Add();
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) =>
        _source?.DivideRate(options.Factor, context.World.Loop.Now);
}
