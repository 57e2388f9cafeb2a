using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Components.Sharding;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;

namespace Simulation.Components;

/// <summary>
/// Defines a kind of component. Override the members that apply, and publish the result of <see cref="ToKind"/> in a
/// public static property. All runs share one definition, so it must not have mutable state.
/// </summary>
/// <typeparam name="TOptions">The record that the scenario's keys are read into.</typeparam>
public abstract class ComponentDefinition<TOptions> : ComponentKind
    where TOptions : class
{
    internal sealed override Type OptionsType => typeof(TOptions);

    /// <summary>Deploys the component's processes. The options have been validated.</summary>
    public abstract Component Deploy(ComponentDeployment deployment, TOptions options);

    /// <summary>Returns the kind of request that the component accepts.</summary>
    public virtual ClientLanguage ExposedApi(TOptions options) => ClientLanguage.Keys;

    /// <summary>
    /// Returns the calls that other components can make through <see cref="Component.CreateClient"/>. By default,
    /// a key-value component accepts reads and writes, and any other component accepts no calls.
    /// </summary>
    public virtual CallKinds AcceptedCalls(TOptions options) =>
        ExposedApi(options) == ClientLanguage.Keys ? CallKinds.ReadsAndWrites : CallKinds.None;

    /// <summary>
    /// Returns whether the component supports an operation. <paramref name="dependencySupports"/> answers the same
    /// question for the dependency with a given name.
    /// </summary>
    public virtual bool Supports(
        TOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => true;

    /// <summary>Returns whether the component supports queries and scans.</summary>
    public virtual bool SupportsQueries(TOptions options) => false;

    /// <summary>Returns the consistency or isolation level that the options select, or an empty string.</summary>
    public virtual string Guarantee(TOptions options) => "";

    /// <summary>Returns the names of the components that the options refer to. Those are deployed first.</summary>
    public virtual IReadOnlyList<string> Dependencies(TOptions options) => [];

    /// <summary>Returns the dependencies that are called for each request. The last one takes the writes.</summary>
    public virtual IReadOnlyList<string> CallsPerRequest(TOptions options) => [];

    /// <summary>Returns the kind of request that the component sends to a dependency.</summary>
    public virtual ClientLanguage RequiredApi(TOptions options, string dependency) => ClientLanguage.Keys;

    /// <summary>Returns the kinds of request that can replace <see cref="RequiredApi(TOptions, string)"/>.</summary>
    public virtual IReadOnlyList<ClientLanguage> AlternativeApis(TOptions options, string dependency) => [];

    /// <summary>
    /// Returns whether the component calls a dependency through <see cref="Component.CreateClient"/>. That dependency
    /// can be any component that accepts calls.
    /// </summary>
    public virtual bool UsesClient(TOptions options, string dependency) => false;

    /// <summary>
    /// Returns the writes that the component with a given name causes in its dependencies, which the write audit
    /// then requires. Without a forwarding flow, it forwards to the dependency whose
    /// <see cref="Component.Truth"/> it shares.
    /// </summary>
    public virtual IReadOnlyList<WriteFlow> WriteFlows(TOptions options, string name) => [];

    /// <summary>
    /// Returns the events that the options define, in addition to <see cref="ComponentKind.Events"/>.
    /// </summary>
    public virtual IEnumerable<string> CustomEvents(TOptions options) => [];

    /// <summary>
    /// Returns the subcomponents that the option <see cref="ComponentKind.SubcomponentsKey"/> defines.
    /// </summary>
    public virtual IReadOnlyList<ComponentPiece> Subcomponents(TOptions options) => [];

    /// <summary>Returns the part that a fault with <c>service</c> affects, or null for the whole component.</summary>
    public virtual string? FaultScope(TOptions options) => null;

    /// <summary>Returns the process isolation that a run with this component needs.</summary>
    public virtual Isolation RequiredIsolation(TOptions options) => Isolation.None;

    /// <summary>
    /// Returns the locations and the number of replicas. An empty list means any location, and a null count means
    /// one replica on each node.
    /// </summary>
    public virtual (IReadOnlyList<string> Places, int? Count) Replicas(TOptions options) => ([], 1);

    /// <summary>Returns the nodes that the options require, or null if any number is enough.</summary>
    public virtual NodeNeed? MinimumNodes(TOptions options) => null;

    /// <summary>Returns what each <c>placement</c> key applies to.</summary>
    public virtual IReadOnlyList<PlacementNeed> Placements(TOptions options) => [];

    /// <summary>
    /// Returns the component's contributions to the scenario's limited totals, given the number of nodes in its
    /// <c>runs-on</c>. The replicas in <see cref="Placements(TOptions)"/> are already counted.
    /// </summary>
    public virtual IReadOnlyList<ComponentCount> ResourceCounts(TOptions options, int nodes) => [];

    /// <summary>Returns an error message if the options of a dependency are incompatible, or null.</summary>
    public virtual string? CheckDependency(TOptions options, string dependency, object dependencyOptions) =>
        null;

    /// <summary>Checks the options against the operations that a dependency supports. Null if they fit.</summary>
    public virtual ConnectionProblem? CheckConnection(TOptions options, CalledComponent target) => null;

    /// <summary>Returns an error message if a later component of the same kind conflicts, or null.</summary>
    public virtual string? CheckConflict(TOptions options, TOptions other) => null;

    /// <summary>Returns the unsupported producer options. Only keys that the scenario sets are reported.</summary>
    public virtual IReadOnlyList<(string Key, string Message)> CheckProducer(
        TOptions options,
        ProducerOptions producer
    ) => [];

    /// <summary>Checks the options against the servers of the topology. Returns null if they fit.</summary>
    public virtual TopologyProblem? CheckTopology(TOptions options, IReadOnlyList<NodeSite> nodes) => null;

    /// <summary>Checks the queries in the options against the rest of the scenario, and returns the errors.</summary>
    public virtual IEnumerable<TextMistake> CheckQueries(TOptions options, ScenarioOutline outline) => [];

    /// <summary>
    /// Returns the component's endpoints, given its options. The first one serves requests that name none. A
    /// component with endpoints can be deployed before the components that it calls, unless it forwards to a store.
    /// </summary>
    internal virtual IReadOnlyList<EndpointOutline> EndpointOutlines(TOptions options) => [];

    /// <summary>
    /// Returns the <see cref="ComponentKind.Roles"/> and <see cref="ComponentKind.Events"/> that the options rule out.
    /// </summary>
    internal virtual IEnumerable<string> AbsentNames(TOptions options) => [];

    /// <summary>Returns what a component can do with the given options, or null if its kind does not say.</summary>
    internal virtual StoreAbilities? Abilities(TOptions options) => null;

    /// <summary>Returns the initial shards, given the options and all servers. Null if they cannot change.</summary>
    internal virtual ShardRoster? Shards(TOptions options, IReadOnlyList<NodeSite> nodes) => null;

    /// <summary>Returns why the component's product cannot be resharded, or null if no reason is known.</summary>
    internal virtual FaultShortfall? ReshardingRefusal(TOptions options) => null;

    /// <summary>Returns the product's reason for a component whose replicas cannot be promoted, or null.</summary>
    internal virtual FaultShortfall? PromotionRefusal(TOptions options) => null;

    /// <summary>Returns the values that a component accepts but does not honour.</summary>
    internal virtual IEnumerable<IgnoredOption> IgnoredOptions(TOptions options) => [];

    /// <summary>
    /// Returns the consistency that callers may request, given the options and the topology's servers.
    /// </summary>
    internal virtual ConsistencyOffer Offer(TOptions options, IReadOnlyList<NodeSite> nodes) =>
        ConsistencyOffer.None;

    /// <summary>Returns the size, replication and limits that the options select, for the setup of reports.</summary>
    internal virtual IEnumerable<SetupFact> Facts(TOptions options) => [];

    /// <summary>Returns what the options guarantee to a caller that requests a consistency. Null if unknown.</summary>
    internal virtual Assurance? Assures(TOptions options, RequestConsistency? requested) => null;

    /// <summary>
    /// Returns how a search may size a component, or null if <see cref="ComponentKind.HoldsData"/> decides that.
    /// </summary>
    internal virtual ComponentSizing? Sizing(TOptions options) => null;

    /// <summary>Returns the catalogue entry.</summary>
    public ComponentKind ToKind() => this;

    internal sealed override Component Deploy(ComponentDeployment deployment, object options) =>
        Deploy(deployment, (TOptions)options);

    internal sealed override ClientLanguage ExposedApi(object options) => ExposedApi((TOptions)options);

    internal sealed override CallKinds AcceptedCalls(object options) => AcceptedCalls((TOptions)options);

    internal sealed override bool Supports(
        object options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => Supports((TOptions)options, function, dependencySupports);

    internal sealed override bool SupportsQueries(object options) => SupportsQueries((TOptions)options);

    internal sealed override string Guarantee(object options) => Guarantee((TOptions)options);

    internal sealed override IReadOnlyList<string> Dependencies(object options) =>
        Dependencies((TOptions)options);

    internal sealed override IReadOnlyList<string> CallsPerRequest(object options) =>
        CallsPerRequest((TOptions)options);

    internal sealed override ClientLanguage RequiredApi(object options, string dependency) =>
        RequiredApi((TOptions)options, dependency);

    internal sealed override IReadOnlyList<ClientLanguage> AlternativeApis(
        object options,
        string dependency
    ) => AlternativeApis((TOptions)options, dependency);

    internal sealed override bool UsesClient(object options, string dependency) =>
        UsesClient((TOptions)options, dependency);

    internal sealed override IReadOnlyList<WriteFlow> WriteFlows(object options, string name) =>
        WriteFlows((TOptions)options, name);

    internal sealed override IEnumerable<string> CustomEvents(object options) =>
        CustomEvents((TOptions)options);

    internal sealed override IReadOnlyList<ComponentPiece> Subcomponents(object options) =>
        Subcomponents((TOptions)options);

    internal sealed override string? FaultScope(object options) => FaultScope((TOptions)options);

    internal sealed override Isolation RequiredIsolation(object options) =>
        RequiredIsolation((TOptions)options);

    internal sealed override (IReadOnlyList<string> Places, int? Count) Replicas(object options) =>
        Replicas((TOptions)options);

    internal sealed override NodeNeed? MinimumNodes(object options) => MinimumNodes((TOptions)options);

    internal sealed override IReadOnlyList<PlacementNeed> Placements(object options) =>
        Placements((TOptions)options);

    internal sealed override IReadOnlyList<ComponentCount> ResourceCounts(object options, int nodes) =>
        ResourceCounts((TOptions)options, nodes);

    internal sealed override string? CheckDependency(
        object options,
        string dependency,
        object dependencyOptions
    ) => CheckDependency((TOptions)options, dependency, dependencyOptions);

    internal sealed override ConnectionProblem? CheckConnection(object options, CalledComponent target) =>
        CheckConnection((TOptions)options, target);

    internal sealed override string? CheckConflict(object options, object other) =>
        CheckConflict((TOptions)options, (TOptions)other);

    internal sealed override IReadOnlyList<(string Key, string Message)> CheckProducer(
        object options,
        ProducerOptions producer
    ) => CheckProducer((TOptions)options, producer);

    internal sealed override TopologyProblem? CheckTopology(object options, IReadOnlyList<NodeSite> nodes) =>
        CheckTopology((TOptions)options, nodes);

    internal sealed override IEnumerable<TextMistake> CheckQueries(object options, ScenarioOutline outline) =>
        CheckQueries((TOptions)options, outline);

    internal sealed override IReadOnlyList<EndpointOutline> EndpointOutlines(object options) =>
        EndpointOutlines((TOptions)options);

    internal sealed override IEnumerable<string> AbsentNames(object options) =>
        AbsentNames((TOptions)options);

    internal sealed override StoreAbilities? Abilities(object options) => Abilities((TOptions)options);

    internal sealed override ShardRoster? Shards(object options, IReadOnlyList<NodeSite> nodes) =>
        Shards((TOptions)options, nodes);

    internal sealed override FaultShortfall? ReshardingRefusal(object options) =>
        ReshardingRefusal((TOptions)options);

    internal sealed override FaultShortfall? PromotionRefusal(object options) =>
        PromotionRefusal((TOptions)options);

    internal sealed override IEnumerable<IgnoredOption> IgnoredOptions(object options) =>
        IgnoredOptions((TOptions)options);

    internal sealed override ConsistencyOffer Offer(object options, IReadOnlyList<NodeSite> nodes) =>
        Offer((TOptions)options, nodes);

    internal sealed override IEnumerable<SetupFact> Facts(object options) => Facts((TOptions)options);

    internal sealed override Assurance? Assures(object options, RequestConsistency? requested) =>
        Assures((TOptions)options, requested);

    internal sealed override ComponentSizing? Sizing(object options) => Sizing((TOptions)options);
}
