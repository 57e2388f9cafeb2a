using Simulation.Components;
using Simulation.DataTier.Caches;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;

namespace Simulation.DataTier.Faults;

/// <summary>The options of <c>inject: cache-expire</c>.</summary>
internal sealed record CacheExpireOptions : IComponentTarget
{
    [Option(
        "The cache whose entries expire. May be omitted if the scenario has exactly one cache.",
        Names = NameKind.Component,
        Evident = ComponentPart.Cache
    )]
    public required string Component { get; init; }

    [Option("The keys to expire. 'hot' selects the cached key with the most hits.")]
    public IReadOnlyList<string> Keys { get; init; } = [CacheControl.HottestKeyAlias];
}

/// <summary>Expires cache entries early.</summary>
internal sealed class CacheExpire(CacheExpireOptions options) : Fault
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<CacheExpireOptions>(
            "cache-expire",
            "Immediately expires selected cache entries, such as the hottest key.",
            options => new CacheExpire(options)
        ) with
        {
            Class = FaultClass.Store,
            IsOneOff = true,
            ComponentKind = Cache.Kind.Name,
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => $"{options.Component}: {string.Join(" ", options.Keys)}";

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new($"'{options.Component}' held none of the keys", "start it later, or change 'keys'");

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        int gone = context.World.Installed<CacheControl>(options.Component)?.Expire(options.Keys) ?? 0;
        context.Effect.Of("key expired", "keys expired").Add(gone);
    }

    /// <summary>Does nothing, because reads refill the cache.</summary>
    public override void Heal(FaultContext context) { }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) => true;
}
