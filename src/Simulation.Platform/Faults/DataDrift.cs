using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Platform.ModelRegistry;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>data-drift</c> fault.</summary>
internal sealed record DataDriftOptions : IComponentTarget
{
    [Option("The model registry whose model receives the shifted inputs.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The increase of the input mean, as a percentage of one standard deviation.", Min = "1%")]
    public Ratio By { get; init; } = new(500_000);
}

/// <summary>Shifts a model's inputs away from its training data.</summary>
internal sealed class DataDrift(DataDriftOptions options)
    : InputFault(
        options.Component,
        new InputChange(Shift: options.By.Millionths, Missing: 0),
        ("distribution moved", "distributions moved")
    )
{
    /// <summary>The catalogue entry for the <c>data-drift</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<DataDriftOptions>(
            "data-drift",
            "Shifts a model's inputs away from its training data.",
            options => new DataDrift(options)
        ) with
        {
            Class = FaultClass.Client,
            ComponentKind = Registry.Kind.Name,
            Swarm = new(draw => draw.Percent("by", 10, 200).AtAComponent()),
        };
}
