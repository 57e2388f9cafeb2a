using Simulation.Components.Placement;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;

namespace Simulation.Components.Products;

/// <summary>
/// A value of a component's <c>product:</c> key. A product is data that selects general mechanisms, so no engine
/// tests its name.
/// </summary>
/// <param name="Name">The value of <c>product:</c>.</param>
/// <param name="Title">The name that the vendor uses.</param>
/// <param name="Summary">A short description of the product's replication and failover.</param>
internal sealed record ProductModel(string Name, string Title, string Summary)
{
    /// <summary>The version whose rules and defaults are modelled.</summary>
    public required string Version { get; init; }

    /// <summary>The documents and source code that the rules come from.</summary>
    public required string Source { get; init; }

    /// <summary>The only company that runs the product, or null if users run it on their own nodes.</summary>
    public CloudProvider? Provider { get; init; }

    /// <summary>Whether the product's <c>database</c> is one group on the same nodes as its kv-store.</summary>
    public bool IsOneGroup { get; init; }

    /// <summary>The provider's throughput limit for one partition in words, or null if it has none.</summary>
    public string? PartitionLimit { get; init; }

    /// <summary>The key that <c>primary</c> sets if the product has a cluster in each region, or null.</summary>
    public string? PrimaryRegionKey { get; init; }

    /// <summary>Returns the defaults of the settings that depend on the topology's nodes.</summary>
    public Func<
        ProductValues,
        IEnumerable<NodeSite>,
        KeyValuePair<string, string>[]
    > DefaultSettingsOn { get; init; } = (_, _) => [];

    /// <summary>How the product runs operations on single keys.</summary>
    public KeyRules KeyRules { get; init; } = new();

    /// <summary>What is known about the CPU time of the product's requests.</summary>
    public required ProductCpu Cpu { get; init; }

    /// <summary>The order of a commit's steps, or null if that of the generic protocol is assumed.</summary>
    public CommitOrder? Order { get; init; }

    /// <summary>The optional features that the product has.</summary>
    public ProductFeatures Features { get; init; } = ProductFeatures.All;

    /// <summary>The isolation levels and timeouts with the default settings, or null without transactions.</summary>
    public TransactionRules? Transactions { get; init; }

    /// <summary>How an operator promotes a replica.</summary>
    public ProductPromotion Promotion { get; init; } = new(Command: null);

    /// <summary>Whether a writer keeps committing after a regional failover if its region is cut off.</summary>
    public bool HasBestEffortFencing { get; init; }

    /// <summary>How long the readers in other regions restart when a new writer starts.</summary>
    public SimDuration ReaderRestart { get; init; }

    /// <summary>The name of each <see cref="Product"/> whose settings this product also has.</summary>
    public IReadOnlyList<string> Engines { get; init; } = [];

    /// <summary>The component kinds that can run the product. The first is the default.</summary>
    public required IReadOnlyList<string> Kinds { get; init; }

    /// <summary>The keys that the snippet shows after <c>product</c>, as entries of a YAML flow map, or null.</summary>
    public string? Example { get; init; }

    /// <summary>The number of servers that the provider keeps in one region, or null if they may be anywhere.</summary>
    public int? RegionalSize { get; init; }

    /// <summary>Whether the vendor counts a primary among the replicas.</summary>
    public bool HasReplicaSets { get; init; }

    /// <summary>The vendor's settings that are modelled.</summary>
    public IReadOnlyList<ModelSetting> Settings { get; init; } = [];

    /// <summary>The names of the few <see cref="Settings"/> that a menu shows and a search tries first.</summary>
    public IReadOnlyList<string> MainSettings { get; init; } = [];

    /// <summary>The vendor's settings that change replication or failover and are not modelled.</summary>
    public IReadOnlyList<RefusedSetting> Refused { get; init; } = [];

    /// <summary>The rules and times that the sources do not confirm, one sentence per entry.</summary>
    public IReadOnlyList<ModelGap> Assumptions { get; init; } = [];

    /// <summary>The behaviour that the model leaves out, one sentence per entry.</summary>
    public IReadOnlyList<ModelGap> LeftOut { get; init; } = [];

    /// <summary>Returns the consistency that callers may request. The product's protocol must offer it too.</summary>
    public Func<ProductValues, ConsistencyOffer> Offer { get; init; } = _ => ConsistencyOffer.None;

    /// <summary>Returns each setting or key that the product rejects, with the product's reason.</summary>
    public Func<ProductValues, IEnumerable<(string Key, string Message)>> Validate { get; init; } = _ => [];

    /// <summary>
    /// Returns the generic keys for valid settings. A stored scenario already contains the result, so the function
    /// must return the same protocol when its own keys are written.
    /// </summary>
    public required Func<ProductValues, ProductExpansion> Expand { get; init; }

    /// <summary>The components and workload of a scenario that runs the product, as YAML.</summary>
    public string Snippet =>
        $"components:\n  db: {{product: {Name}{(Example is null ? "" : ", " + Example)}}}\n"
        + "workload:\n  - {name: users, target: db, rate: 100/s}";
}

/// <summary>A setting of the vendor that a scenario may not change.</summary>
/// <param name="Name">The vendor's name for the setting.</param>
/// <param name="Reason">What the model does instead, or what to write instead.</param>
internal sealed record RefusedSetting(string Name, string Reason)
{
    /// <summary>The value that describes the model and is therefore accepted, or null.</summary>
    public string? Default { get; init; }

    /// <summary>Whether the accepted value stays in the resolved scenario, for a gap's condition to read.</summary>
    public bool IsKept { get; init; }

    public bool Accepts(string value) => Default is not null && ModelSetting.IsSameWord(value, Default);
}

/// <summary>The generic keys that a product expands to. The keys in the scenario take precedence.</summary>
/// <param name="Protocol">The replication protocol, which is also the key of <paramref name="Options"/>.</param>
/// <param name="Options">The protocol's options record. Only its scenario keys take effect.</param>
internal sealed record ProductExpansion(string Protocol, object Options)
{
    /// <summary>The number of nodes in the smallest deployment, which a scenario without a topology gets.</summary>
    public int Nodes { get; init; } = 3;

    /// <summary>A record with the protocol's settings that have no generic key, or null.</summary>
    public object? ProtocolRules { get; init; }

    /// <summary>Whether the scenario sets <c>queue</c> for a product that would otherwise throttle at once.</summary>
    public bool HasWrittenQueue { get; init; }

    /// <summary>Whether a client uses another region when its own does not serve it.</summary>
    public bool ClientsFailOver { get; init; }

    /// <summary>The commit order if the settings change that of the model, and otherwise null.</summary>
    public CommitOrder? Order { get; init; }

    /// <summary>The transaction rules if the settings change those of the model, and otherwise null.</summary>
    public TransactionRules? Transactions { get; init; }

    /// <summary>Other keys of the component, each as a dotted path and a value.</summary>
    public IReadOnlyList<(string Path, string Value)> Keys { get; init; } = [];
}

/// <summary>The product that a component names.</summary>
/// <param name="Model">The product's rules.</param>
/// <param name="Protocol">The replication protocol that it selects.</param>
internal sealed record ChosenProduct(ProductModel Model, string Protocol)
{
    public string Name => Model.Name;

    /// <inheritdoc cref="ProductExpansion.HasWrittenQueue"/>
    public bool HasWrittenQueue { get; init; }

    /// <inheritdoc cref="ProductExpansion.ClientsFailOver"/>
    public bool ClientsFailOver { get; init; }

    /// <inheritdoc cref="ProductExpansion.ProtocolRules"/>
    public object? ProtocolRules { get; init; }

    /// <summary>The isolation levels and timeouts with the component's settings.</summary>
    public TransactionRules? Transactions { get; init; }

    /// <summary>Returns the key and value in quotes, for messages.</summary>
    public override string ToString() => $"'product: {Name}'";
}

/// <summary>The options of a component kind that can run products.</summary>
internal interface IProductOptions
{
    /// <summary>Returns a copy whose keys are known to contain the expansion of a product.</summary>
    object WithProduct(ChosenProduct product);
}
