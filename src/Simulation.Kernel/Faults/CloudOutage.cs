using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>cloud-outage</c> fault.</summary>
internal sealed record CloudOutageOptions : OutageTarget
{
    [Option("The cloud that goes down.", Names = NameKind.Cloud)]
    public required string Cloud { get; init; }
}

/// <summary>A fault that takes down a whole cloud.</summary>
internal static class CloudOutage
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<CloudOutageOptions>(
            "cloud-outage",
            "Takes down all or a percentage of the nodes in a cloud until the fault ends.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Place,
        };

    private static Crash Create(CloudOutageOptions options) =>
        (options with { Clouds = [options.Cloud] }).CreateCrash();
}
