using Simulation.Components.Stores.PrimaryBackup;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Failover;

/// <summary>
/// A published system's failover: what its operators set, and the time it is known to take. The steps are those of
/// the lab's own protocol; only their lengths are the system's.
/// </summary>
/// <param name="Name">What <c>failover:</c> calls it.</param>
/// <param name="Summary">What happens there, in one sentence.</param>
/// <param name="Source">Who published the times.</param>
/// <param name="Protocol">The protocol that stands for it.</param>
/// <param name="TakesMin">The shortest time that clients are known to be without it.</param>
/// <param name="TakesMax">The longest.</param>
public sealed record FailoverPreset(
    string Name,
    string Summary,
    string Source,
    string Protocol,
    SimDuration TakesMin,
    SimDuration TakesMax
)
{
    /// <summary>All of them, in the order in which they are listed.</summary>
    public static IReadOnlyList<FailoverPreset> All { get; } = [.. ManagedDatabases.All, .. SelfRun.All];

    /// <summary>The settings, where a primary ships its log.</summary>
    public PrimaryBackupOptions? PrimaryBackup
    {
        get;
        init => field = value is null ? null : value with { Preset = Name };
    }

    /// <summary>The settings, where a log is agreed on.</summary>
    public RaftOptions? Raft
    {
        get;
        init => field = value is null ? null : value with { Preset = Name };
    }

    /// <summary>
    /// Where a log is agreed on: the settings of the same system when its writes do not wait for that; null where they
    /// always do.
    /// </summary>
    public PrimaryBackupOptions? Shipped
    {
        get;
        init => field = value is null ? null : value with { Preset = Name };
    }

    /// <summary>Within what time half of the failovers are known to end; null where nothing is published.</summary>
    public SimDuration? OftenWithin { get; init; }

    /// <summary>How long clients keep the name of its primary; null where they know all replicas.</summary>
    public SimDuration? DnsTtl { get; init; }

    /// <summary>Which settings here are the system's own; null where its users cannot set any.</summary>
    public string? Settings { get; init; }

    /// <summary>
    /// What it was laid beside, and how far off it was: median, least and greatest. Null where nobody has measured the
    /// system, and its makers' own numbers are all there is.
    /// </summary>
    public string? Measured { get; init; }

    /// <summary>The preset of a name, or null.</summary>
    public static FailoverPreset? Find(string name) =>
        All.FirstOrDefault(preset => string.Equals(preset.Name, name, StringComparison.Ordinal));

    /// <summary>What does not fit beside a preset, if any is named.</summary>
    internal static IEnumerable<(string Key, string Message)> Validate(
        string? name,
        string? protocol,
        string? consistency,
        ReplicationOptions replication,
        PrimaryBackupOptions primaryBackup,
        RaftOptions raft
    )
    {
        if (name is null)
        {
            yield break;
        }

        if (Find(name) is not { } preset)
        {
            string known = Spelling.Instead(name, All.Select(preset => preset.Name));
            yield return ("failover", $"'{name}' is no system whose failover is known: {known}");
            yield break;
        }

        string own = preset.ProtocolFor(replication);
        if (protocol is not null && protocol != own)
        {
            yield return ("failover", ProtocolConflict(name, own, protocol, consistency));
        }

        PrimaryBackupOptions? shipping = preset.ShippingFor(replication);
        if (replication.IsShipped && shipping is null)
        {
            yield return ("replication", $"with '{name}' every write is agreed on: leave out 'mode'");
        }

        if (replication is { Lag: not null, IsShipped: false } && shipping?.Mode != ReplicationMode.Async)
        {
            yield return (
                "replication",
                $"with '{name}' writes wait for standbys: a 'lag' needs 'mode: async'"
            );
        }

        if (raft != new RaftOptions() && raft.Preset != name)
        {
            yield return ("raft", $"'failover: {name}' ships a log: its settings are under 'primary-backup'");
        }

        if (shipping is null && primaryBackup != KeepOf(primaryBackup, new PrimaryBackupOptions()))
        {
            yield return ("primary-backup", $"'failover: {name}' is on raft: its settings are under 'raft'");
        }
    }

    /// <summary>Describes a conflict with the protocol, which a non-null consistency level has selected.</summary>
    private static string ProtocolConflict(string name, string own, string protocol, string? consistency) =>
        consistency is null
            ? $"'{name}' is a failover of protocol '{own}', not '{protocol}': remove 'protocol' or 'failover'"
            : $"'consistency: {consistency}' selects a protocol that 'failover: {name}' does not use: "
                + "remove 'consistency' or 'failover'";

    /// <summary>The protocol that stands for the system when its data is replicated in a way.</summary>
    internal string ProtocolFor(ReplicationOptions replication) =>
        Shipped is not null && replication.IsShipped ? "primary-backup" : Protocol;

    /// <summary>
    /// What the settings of a protocol begin with, for the file to change; null for their own defaults.
    /// </summary>
    /// <param name="name">The preset's name; null or unknown for none.</param>
    /// <param name="key">The key of the settings.</param>
    /// <param name="replication">How the data is replicated.</param>
    internal static object? StartOf(string? name, string key, ReplicationOptions replication)
    {
        FailoverPreset? preset = name is null ? null : Find(name);
        return key switch
        {
            "primary-backup" when preset?.ShippingFor(replication) is { } shipping => shipping with { },
            "raft" when preset?.Raft is { } raft && !replication.IsShipped => raft with { },
            _ => null,
        };
    }

    /// <summary>
    /// The settings of a store that has the preset's times: those that began with them, or else the preset's with
    /// what is the store's own.
    /// </summary>
    internal PrimaryBackupOptions Over(PrimaryBackupOptions own, ReplicationOptions replication) =>
        own.Preset != Name && ShippingFor(replication) is { } shipping ? KeepOf(own, shipping) : own;

    /// <inheritdoc cref="Over(PrimaryBackupOptions, ReplicationOptions)"/>
    internal RaftOptions Over(RaftOptions own) => own.Preset == Name ? own : Raft ?? own;

    private PrimaryBackupOptions? ShippingFor(ReplicationOptions replication) =>
        PrimaryBackup ?? (replication.IsShipped ? Shipped : null);

    private static PrimaryBackupOptions KeepOf(PrimaryBackupOptions own, PrimaryBackupOptions times) =>
        times with
        {
            Witnesses = own.Witnesses,
            Primary = own.Primary,
            FailBack = own.FailBack,
            Reads = own.Reads,
            LogKept = own.LogKept,
            Persistence = own.Persistence,
            PromotedWaits = own.PromotedWaits,
            StepDownAfter = own.StepDownAfter ?? times.StepDownAfter,
            Planted = own.Planted,
        };

    /// <summary>Any length between two.</summary>
    internal static Distribution Between(SimDuration least, SimDuration greatest) =>
        new Uniform(least.Nanoseconds, greatest.Nanoseconds);
}
