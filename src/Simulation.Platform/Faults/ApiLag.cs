using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>api-lag</c> fault.</summary>
internal sealed record ApiLagOptions : ClusterFaultOptions
{
    [Option("How far the API server's watch cache lags behind the store.", Min = "1ms")]
    public SimDuration By { get; init; } = 30.Seconds;

    [Option(
        "The number of the affected API server, starting from 1.",
        Default = "all API servers",
        Min = "1"
    )]
    public int? Server { get; init; }
}

/// <summary>Makes API servers return stale lists and delayed watch events. Writes are not affected.</summary>
internal sealed class ApiLag(ApiLagOptions options) : Fault
{
    /// <summary>The catalogue entry for the <c>api-lag</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ApiLagOptions>(
            "api-lag",
            "Makes API servers return stale lists and delayed watch events. Writes are not affected.",
            options => new ApiLag(options)
        ) with
        {
            Class = FaultClass.Store,
            ComponentKind = Cluster.Kind.Name,
            Swarm = new(draw => draw.Milliseconds("by", 100, 30_000).AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new($"'{options.Component}' has no API server {options.Server}", "correct or remove 'server'");

    /// <inheritdoc/>
    public override void Inject(FaultContext context) =>
        context.Effect.Of("API server behind", "API servers behind").Add(AdjustLag(context, options.By));

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => AdjustLag(context, SimDuration.Zero - options.By);

    private int AdjustLag(FaultContext context, SimDuration by)
    {
        SimDuration[] lag = ClusterControl.Find(context.World, options.Component)?.Api.WatchLagByServer ?? [];
        int count = 0;
        for (int index = 0; index < lag.Length; index++)
        {
            if (options.Server is null || options.Server == index + 1)
            {
                lag[index] += by;
                count++;
            }
        }

        return count;
    }
}
