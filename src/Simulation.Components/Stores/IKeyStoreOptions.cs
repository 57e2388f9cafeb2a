using Simulation.Components.Products;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;

namespace Simulation.Components.Stores;

/// <summary>The options of a <c>kv-store</c> or <c>database</c>.</summary>
internal interface IKeyStoreOptions
{
    /// <summary>How the store runs operations on single keys.</summary>
    KeyRules KeyRules { get; }

    /// <summary>The product, or null for a generic store.</summary>
    ChosenProduct? Product { get; }

    /// <summary>Describes the setting that starts the leaders in a region, or returns null if none does.</summary>
    string? LeaderSetting(string region);

    /// <summary>The value of <c>isolation</c>, or null if the store runs no transactions.</summary>
    string? Isolation => null;

    /// <summary>The maximum rate at which a shard's replica starts requests, or null for no limit.</summary>
    Rate? Capacity => null;

    /// <summary>The time that a request takes, or null if that is not set.</summary>
    Distribution? ServiceTime => null;

    /// <summary>Which replicas can serve a script's scan.</summary>
    ScanSupport Scans { get; }

    /// <summary>Whether replicas count separately, so a counter has no ttl and an increment no result.</summary>
    bool MergesCounters { get; }

    /// <summary>
    /// Whether consumers write each message's value even if the store could count messages. The choice of their
    /// operation is part of what a scenario means, so it must not follow from what the store supports.
    /// </summary>
    bool TakesMessageValues { get; }
}
