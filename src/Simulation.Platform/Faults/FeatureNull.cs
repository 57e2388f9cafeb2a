using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Platform.ModelRegistry;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>feature-null</c> fault.</summary>
internal sealed record FeatureNullOptions : IComponentTarget
{
    [Option("The model registry whose model receives null inputs.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The fraction of inputs that are null.", Min = "0.1%", Max = "100%")]
    public Ratio Share { get; init; } = new(200_000);
}

/// <summary>Makes some of a model's inputs null, as when an upstream pipeline breaks.</summary>
internal sealed class FeatureNull(FeatureNullOptions options)
    : InputFault(
        options.Component,
        new InputChange(Shift: 0, Missing: options.Share.Millionths),
        ("feature emptied", "features emptied")
    )
{
    /// <summary>The catalogue entry for the <c>feature-null</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<FeatureNullOptions>(
            "feature-null",
            "Makes some of a model's inputs null. Each costs as much accuracy as a shift of three "
                + "standard deviations.",
            options => new FeatureNull(options)
        ) with
        {
            Class = FaultClass.Client,
            ComponentKind = Registry.Kind.Name,
            Swarm = new(draw => draw.Percent("share", 1, 100).AtAComponent()),
        };
}
