using Simulation.DataTier.Caches;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;

namespace Simulation.DataTier.Faults;

/// <summary>The options of <c>inject: cache-flush</c>.</summary>
internal sealed record CacheFlushOptions : IComponentTarget
{
    [Option("The cache to empty.", Names = NameKind.Component)]
    public required string Component { get; init; }
}

/// <summary>Empties a cache.</summary>
internal sealed class CacheFlush(CacheFlushOptions options) : Fault
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<CacheFlushOptions>(
            "cache-flush",
            "Empties all nodes of a cache at once.",
            options => new CacheFlush(options)
        ) with
        {
            Class = FaultClass.Store,
            IsOneOff = true,
            ComponentKind = Cache.Kind.Name,
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new($"'{options.Component}' was already empty", "start it later, or set 'warm: true'");

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        int gone = context.World.Installed<CacheControl>(options.Component)?.Flush() ?? 0;
        context.Effect.Of("entry dropped", "entries dropped").Add(gone);
    }

    /// <summary>Does nothing, because reads refill the cache.</summary>
    public override void Heal(FaultContext context) { }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) => true;
}
