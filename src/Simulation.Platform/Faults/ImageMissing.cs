using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Platform.Clusters;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>image-missing</c> fault.</summary>
internal sealed record ImageMissingOptions : IComponentTarget
{
    [Option("The deployment whose image is missing, such as shop.web.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The version whose image cannot be pulled. Nodes that have cached it are not affected.")]
    public string Version { get; init; } = "v2";
}

/// <summary>Makes an image pull fail, as when the image was never pushed or the registry is down.</summary>
internal sealed class ImageMissing(ImageMissingOptions options) : Fault
{
    private string? _image;

    /// <summary>The catalogue entry for the <c>image-missing</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ImageMissingOptions>(
            "image-missing",
            "Makes image pulls of a version fail on nodes that have not cached it.",
            options => new ImageMissing(options)
        ) with
        {
            Class = FaultClass.Store,
            ComponentKind = Cluster.PodsKind.Name,
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (ClusterControl.FindByDeployment(context.World, options.Component) is var (cluster, deployment))
        {
            _image = $"{deployment}:{options.Version}";
            cluster.MissingImages.Add(_image);
            context.Effect.Of("image missing", "images missing").Add(1);
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        if (_image is not null)
        {
            ClusterControl
                .FindByDeployment(context.World, options.Component)!
                .Value.Cluster.MissingImages.Remove(_image);
        }
    }
}
