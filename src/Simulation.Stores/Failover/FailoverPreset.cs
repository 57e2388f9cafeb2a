using Simulation.Components.Products;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Products;

namespace Simulation.Stores.Failover;

/// <summary>
/// The failover settings and published failover time of a real system. A preset supplies only the timing. The
/// steps are those of simlab's own protocol.
/// </summary>
/// <param name="Name">The value of <c>failover:</c>.</param>
/// <param name="Summary">A short description of the system's failover.</param>
/// <param name="Source">The source of the published times.</param>
/// <param name="Protocol">The protocol that models the system.</param>
/// <param name="TakesMin">The shortest published outage seen by clients.</param>
/// <param name="TakesMax">The longest published outage seen by clients.</param>
internal sealed record FailoverPreset(
    string Name,
    string Summary,
    string Source,
    string Protocol,
    SimDuration TakesMin,
    SimDuration TakesMax
)
{
    /// <summary>All presets, in display order.</summary>
    public static IReadOnlyList<FailoverPreset> All { get; } =
    [.. ManagedDatabases.All, .. SelfHostedSystems.All];

    /// <summary>The primary-backup settings, or null if the system is modelled with Raft.</summary>
    public PrimaryBackupOptions? PrimaryBackup
    {
        get;
        init => field = value is null ? null : value with { Preset = Name };
    }

    /// <summary>The Raft settings, or null if the system is modelled with primary-backup.</summary>
    public RaftOptions? Raft
    {
        get;
        init => field = value is null ? null : value with { Preset = Name };
    }

    /// <summary>
    /// The settings of a Raft-based system when writes do not wait for consensus, or null if they always do.
    /// </summary>
    public PrimaryBackupOptions? Shipped
    {
        get;
        init => field = value is null ? null : value with { Preset = Name };
    }

    /// <summary>The time within which half of the failovers complete, or null if none is published.</summary>
    public SimDuration? OftenWithin { get; init; }

    /// <summary>How long clients cache the primary's DNS name, or null if they know all replicas.</summary>
    public SimDuration? DnsTtl { get; init; }

    /// <summary>
    /// How the system's settings map to simlab options, or null if its users cannot change any.
    /// </summary>
    public string? Settings { get; init; }

    /// <summary>
    /// A comparison with measurements of the real system, or a reference to one. Null if only the vendor's
    /// figures are available.
    /// </summary>
    public string? Measured { get; init; }

    /// <summary>Returns the preset with the given name, or null if there is none.</summary>
    public static FailoverPreset? Find(string name) =>
        All.FirstOrDefault(preset => string.Equals(preset.Name, name, StringComparison.Ordinal));

    /// <summary>Returns the public view of a product with its default settings.</summary>
    internal static FailoverPreset ViewOf(ProductModel model, SimDuration takesMin, SimDuration takesMax)
    {
        ProductExpansion Expand(string? mode) =>
            model.Expand(
                new ProductValues(model, path =>
                    path == "replication.mode" && mode is not null ? [mode] : null
                )
            );

        ProductExpansion expansion = Expand(null);
        return new(model.Name, model.Summary, model.Source, expansion.Protocol, takesMin, takesMax)
        {
            PrimaryBackup = expansion.Options as PrimaryBackupOptions,
            Raft = expansion.Options as RaftOptions,
            Shipped =
                expansion.Options is RaftOptions ? Expand("async").Options as PrimaryBackupOptions : null,
            Settings =
                model.Settings.Count == 0 ? null : string.Join(", ", model.Settings.Select(one => one.Name)),
            Measured = model.Measured,
        };
    }

    /// <summary>Returns the preset that is still to be applied to a component's options, or null.</summary>
    /// <param name="name">The value of <c>failover:</c>, or null.</param>
    /// <param name="expanded">The product whose keys the options already contain, or null.</param>
    internal static FailoverPreset? Pending(string? name, ChosenProduct? expanded) =>
        name is null || expanded is not null ? null : Find(name);

    /// <summary>Returns the settings that conflict with the product or the named preset, if there is one.</summary>
    internal static IEnumerable<(string Key, string Message)> Validate(
        string? name,
        ChosenProduct? product,
        string? protocol,
        string? consistency,
        ReplicationOptions replication,
        PrimaryBackupOptions primaryBackup,
        RaftOptions raft
    )
    {
        if (Pending(name, product) is { } preset)
        {
            product = new ChosenProduct("failover", preset.Name, preset.ProtocolFor(replication));
            primaryBackup = preset.ApplyTo(primaryBackup, replication);
        }

        if (product is null)
        {
            return name is null ? [] : [("failover", $"unknown failover preset '{name}': {Suggest(name)}")];
        }

        IEnumerable<(string, string)> overrides = ValidateOverrides(
            product,
            replication,
            primaryBackup,
            raft
        );
        return protocol is null || protocol == product.Protocol
            ? overrides
            : overrides.Prepend((product.Key, DescribeConflict(product, protocol, consistency)));
    }

    private static string Suggest(string name) =>
        StoreModels.All().Any(model => model.Name == name)
            ? $"write 'product: {name}'"
            : Spelling.Instead(name, All.Select(preset => preset.Name));

    private static IEnumerable<(string Key, string Message)> ValidateOverrides(
        ChosenProduct product,
        ReplicationOptions replication,
        PrimaryBackupOptions primaryBackup,
        RaftOptions raft
    )
    {
        bool shipsLog = product.Protocol == PrimaryBackupStore.Name;
        if (replication.UsesLogShipping && !shipsLog)
        {
            string rule = product.Protocol == "raft" ? "commits every write by consensus" : "has no primary";
            yield return ("replication", $"{product} {rule}: remove 'mode'");
        }

        if (
            replication is { Lag: not null, UsesLogShipping: false }
            && !(shipsLog && primaryBackup.Mode == ReplicationMode.Async)
        )
        {
            yield return (
                "replication",
                $"{product} waits for standbys on every write: set 'mode: async' to use 'lag'"
            );
        }

        string advice =
            $"{product} uses the {product.Protocol} protocol: put its settings under '{product.Protocol}'";
        if (product.Protocol != "raft" && raft != new RaftOptions())
        {
            yield return ("raft", advice);
        }

        if (!shipsLog && primaryBackup != WithPresetTiming(primaryBackup, new PrimaryBackupOptions()))
        {
            yield return ("primary-backup", advice);
        }
    }

    /// <summary>Describes a conflict with the protocol, which a non-null consistency level has selected.</summary>
    private static string DescribeConflict(ChosenProduct product, string protocol, string? consistency) =>
        consistency is null
            ? $"'{product.Name}' is a {product.Key} of protocol '{product.Protocol}', not '{protocol}': "
                + $"remove 'protocol' or '{product.Key}'"
            : $"'consistency: {consistency}' selects a protocol that {product} does not use: "
                + $"remove 'consistency' or '{product.Key}'";

    /// <summary>Returns the protocol that models the system with the given replication options.</summary>
    internal string ProtocolFor(ReplicationOptions replication) =>
        Shipped is not null && replication.UsesLogShipping ? "primary-backup" : Protocol;

    /// <summary>
    /// Returns the preset's protocol settings, which the scenario may override, or null to use the protocol's
    /// defaults.
    /// </summary>
    /// <param name="name">The preset's name. A null or unknown name selects no preset.</param>
    /// <param name="key">The scenario key of the protocol settings.</param>
    /// <param name="replication">The replication options.</param>
    internal static object? PresetDefaultsFor(string? name, string key, ReplicationOptions replication)
    {
        FailoverPreset? preset = name is null ? null : Find(name);
        return key switch
        {
            "primary-backup" when preset?.PrimaryBackupFor(replication) is { } shipping => shipping with { },
            "raft" when preset?.Raft is { } raft && !replication.UsesLogShipping => raft with { },
            _ => null,
        };
    }

    /// <summary>
    /// Applies the preset's timing to a store's settings, unless they were already derived from this preset.
    /// </summary>
    internal PrimaryBackupOptions ApplyTo(PrimaryBackupOptions own, ReplicationOptions replication) =>
        own.Preset != Name && PrimaryBackupFor(replication) is { } shipping
            ? WithPresetTiming(own, shipping)
            : own;

    /// <inheritdoc cref="ApplyTo(PrimaryBackupOptions, ReplicationOptions)"/>
    internal RaftOptions ApplyTo(RaftOptions own) => own.Preset == Name ? own : Raft ?? own;

    private PrimaryBackupOptions? PrimaryBackupFor(ReplicationOptions replication) =>
        PrimaryBackup ?? (replication.UsesLogShipping ? Shipped : null);

    private static PrimaryBackupOptions WithPresetTiming(
        PrimaryBackupOptions own,
        PrimaryBackupOptions times
    ) =>
        times with
        {
            Witnesses = own.Witnesses,
            Members = own.Members,
            Regions = own.Regions,
            MinReplicas = own.MinReplicas,
            Primary = own.Primary,
            FailBack = own.FailBack,
            Reads = own.Reads,
            LogKept = own.LogKept,
            ChosenPersistence = own.ChosenPersistence
                ?? (own.SyncInterval is null ? times.ChosenPersistence : null),
            SyncInterval = own.SyncInterval,
            SavePoints =
                own.SavePoints.Count == 0 && times.SavePoints.Count > 0 ? times.SavePoints : own.SavePoints,
            PromotedWaits = own.PromotedWaits,
            StepDownAfter = own.StepDownAfter ?? times.StepDownAfter,
            Planted = own.Planted,
        };
}
