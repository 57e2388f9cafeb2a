using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Platform.Monitoring;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>label-explosion</c> fault.</summary>
internal sealed record LabelExplosionOptions : IComponentTarget
{
    [Option("The monitoring component whose targets expose the label.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The number of label values. Each adds one series per target.", Min = "1", Max = "100000")]
    public int Values { get; init; } = 1_000;
}

/// <summary>Makes scrape targets expose a high-cardinality label, such as a user id.</summary>
internal sealed class LabelExplosion(LabelExplosionOptions options) : Fault
{
    /// <summary>The catalogue entry for the <c>label-explosion</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<LabelExplosionOptions>(
            "label-explosion",
            "Makes scrape targets expose a high-cardinality label, which fills the monitoring server's "
                + "memory.",
            options => new LabelExplosion(options)
        ) with
        {
            Class = FaultClass.Store,
            ComponentKind = Monitoring.Monitoring.Kind.Name,
            Swarm = new(draw => draw.Number("values", 10, 500).AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        FindLabel(context)?.AddValues(options.Values);
        context.Effect.Of("extra series per target", "extra series per target").Add(options.Values);
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => FindLabel(context)?.AddValues(-options.Values);

    private HighCardinalityLabel? FindLabel(FaultContext context) =>
        context.World.Installed<HighCardinalityLabel>(HighCardinalityLabel.KeyOf(options.Component));
}
