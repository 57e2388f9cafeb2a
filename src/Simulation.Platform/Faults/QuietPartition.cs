using System.Globalization;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Platform.Pipelines;
using Simulation.Platform.Pipelines.Streams;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>quiet-partition</c> fault.</summary>
internal sealed record QuietPartitionOptions : IComponentTarget
{
    [Option("The streaming pipeline. It must use its built-in source.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The zero-based index of the partition that receives no records.", Min = "0")]
    public int Partition { get; init; }
}

/// <summary>Stops new records in one partition of a pipeline's built-in source, making it idle.</summary>
internal sealed class QuietPartition(QuietPartitionOptions options) : Fault
{
    private QuietTimes? _quietTimes;

    /// <summary>The catalogue entry for the <c>quiet-partition</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<QuietPartitionOptions>(
            "quiet-partition",
            "Stops new records in one partition of a pipeline's built-in source.",
            options => new QuietPartition(options)
        ) with
        {
            Class = FaultClass.Client,
            ComponentKind = Pipeline.Kind.Name,
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target =>
        string.Create(CultureInfo.InvariantCulture, $"{options.Component} partition {options.Partition}");

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new(
            $"'{options.Component}' has no built-in source with a partition {options.Partition}",
            "select a partition of a pipeline with 'source'"
        );

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        StreamLayout? stream = Pipeline.FindStreamLayout(context.World, options.Component);
        if (stream is { Broker: null } && options.Partition < stream.PartitionCount)
        {
            _quietTimes = stream.QuietTimesOf(options.Partition);
            _quietTimes.Begin(context.World.Loop.Now);
            context.Effect.Of("partition quiet", "partitions quiet").Add(1);
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => _quietTimes?.End(context.World.Loop.Now);
}
