using Simulation.Components.Stores.Levels;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Components.Products;

/// <summary>How a product runs operations on single keys.</summary>
internal sealed record KeyRules
{
    /// <summary>The path of the setup fact that states <see cref="DefaultReadLevel"/>.</summary>
    public const string DefaultReadLevelKey = "readConcern";

    private const string PartPrefix = "key rules of ";

    /// <summary>The rules of a store that names no product.</summary>
    public static KeyRules Generic { get; } = new() { RecognizesRetries = true };

    /// <summary>How rows with a time to live expire.</summary>
    public KeyExpiry Expiry { get; init; }

    /// <summary>The time between two runs of the job that deletes expired rows, or zero if there is no job.</summary>
    public SimDuration ExpiryInterval { get; init; }

    /// <summary>The vendor's document or source code for <see cref="Expiry"/>, or null without expiry.</summary>
    public string? ExpirySource { get; init; }

    /// <summary>A protocol on which the product has no time to live, and the setting that selects it.</summary>
    public (string Protocol, string Setting)? NoExpiryWith { get; init; }

    /// <summary>Whether every update restarts a row's time to live, instead of keeping its expiry.</summary>
    public bool UpdatesRestartTtl { get; init; }

    /// <summary>Whether the store applies a write once although its client retries it.</summary>
    public bool RecognizesRetries { get; init; }

    /// <summary>Whether the real product also has locks that belong to a connection, which are not modelled.</summary>
    public bool HasAdvisoryLocks { get; init; }

    /// <summary>Whether an application's compare-and-set is <c>UPDATE ... WHERE</c>, which can skip its row.</summary>
    public bool ComparesInStatement { get; init; }

    /// <summary>
    /// Whether each read that may miss the client's own write goes to a random replica of the nearest region, which
    /// shows some writes a moment late.
    /// </summary>
    public bool SpreadsWeakReads { get; init; }

    /// <summary>Whether a driver draws a secondary for each read that may use one, unless the workload roams.</summary>
    public bool DrawsSecondaries { get; init; }

    /// <summary>Whether a driver that has found a new primary never sends writes to the replaced one.</summary>
    public bool RemembersPrimary { get; init; }

    /// <summary>Whether an application's driver takes turns among all members that keep their connection.</summary>
    public bool RotatesCalls { get; init; }

    /// <summary>How the product keeps a client in one region, or null if its clients may use any.</summary>
    public RegionalEndpoints? Endpoints { get; init; }

    /// <summary>The level of a primary-backup read that requests none, or null to return the committed state.</summary>
    public LevelKind? DefaultReadLevel { get; init; }

    /// <summary>The writes that lock their row until they commit.</summary>
    public KeyLocking Locking { get; init; }

    /// <summary>The deployed product, as messages name it. Null for a generic store.</summary>
    public string? Product { get; private init; }

    /// <summary>Returns the rules of the product that a component names.</summary>
    public static KeyRules Of(ChosenProduct? product) =>
        OfModel(product) is var rules && product is { ClientsFailOver: true }
            ? rules with
            {
                Endpoints = null,
            }
            : rules;

    /// <summary>Returns the rules of a store with one group. A primary and its standbys remember no requests.</summary>
    public static KeyRules Of(ChosenProduct? product, bool hasPrimary) =>
        product is null && hasPrimary ? Generic with { RecognizesRetries = false } : Of(product);

    private static KeyRules OfModel(ChosenProduct? product) =>
        product?.Model.KeyRules switch
        {
            null => Generic,
            { NoExpiryWith: { } mode } rules when mode.Protocol == product.Protocol => rules with
            {
                Product = $"{product.Name} with '{mode.Setting}'",
                Expiry = KeyExpiry.None,
            },
            { } rules => rules with { Product = product.Name },
        };

    /// <summary>Returns the rules of a deployed component.</summary>
    public static KeyRules Of(World world, string component) =>
        world.Installed<KeyRules>(PartPrefix + component) ?? Generic;

    /// <summary>Registers the rules of a component before it is deployed.</summary>
    public void Install(World world, string component) => world.Install(PartPrefix + component, this);
}

/// <summary>The rule that keeps the real clients of a product in one region.</summary>
/// <param name="Rule">The vendor's rule, as a full sentence.</param>
/// <param name="AreOnlyForReaders">Whether it applies only to the reads that do not need the primary.</param>
internal sealed record RegionalEndpoints(string Rule, bool AreOnlyForReaders = false);

/// <summary>The writes of single keys that lock their row until they commit.</summary>
internal enum KeyLocking
{
    /// <summary>Any number of writes of one row can share a commit.</summary>
    None,

    /// <summary>The writes that read their row first, such as an increment or a compare-and-set.</summary>
    ReadModifyWrites,

    AllWrites,
}
