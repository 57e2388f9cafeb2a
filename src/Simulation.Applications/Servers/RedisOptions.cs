using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Servers;

/// <summary>The options of a real Redis or Valkey server.</summary>
internal sealed record RedisOptions : ServerOptions, IConditionalOptions
{
    [Option(
        "How long the primary may be unresponsive before a Sentinel finds it down. A replica is promoted when a "
            + "majority of the Sentinels have.",
        Min = "100ms",
        SuggestedFor = "down-after-milliseconds"
    )]
    public SimDuration DownAfter { get; init; } = 30.Seconds;

    /// <inheritdoc/>
    public override ServerEngine Engine => RedisEngine.Instance;

    /// <inheritdoc/>
    public override bool ConfiguresFailover => DownAfter != new RedisOptions().DownAfter;

    /// <inheritdoc/>
    public IEnumerable<OptionCondition> Conditions =>
        [OptionCondition.Requires("'replicas: 2' or more", IsReplicated, "down-after")];
}
