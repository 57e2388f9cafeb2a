using Simulation.Components.Sharding;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Components;

/// <summary>The context in which a component is deployed.</summary>
/// <param name="Name">The component's name in the scenario.</param>
/// <param name="Truth">The ground truth, to which replicas report state that clients cannot observe.</param>
/// <param name="Others">The components that are already deployed, in order.</param>
public sealed record ComponentDeployment(
    World World,
    string Name,
    GroundTruth Truth,
    IReadOnlyList<Component> Others
)
{
    /// <summary>Returns whether the component with a given name supports an operation on every key.</summary>
    public Func<string, KvFunction, bool> Serves { get; init; } = (_, _) => true;

    /// <summary>Returns whether consumers may choose an operation for the component with a given name.</summary>
    internal Func<string, KvFunction, bool> ServesConsumers
    {
        get => field ?? Serves;
        init;
    }

    /// <summary>The names of the component's endpoints that forward client operations to a store.</summary>
    internal IReadOnlyList<string> EndpointsWithStore { get; init; } = [];

    /// <summary>The changes of its shards that faults may request, in order. New nodes must exist beforehand.</summary>
    internal IReadOnlyList<ShardCommand> PlannedChanges { get; init; } = [];

    /// <summary>The workloads that reach the component. Empty unless it models its storage engine.</summary>
    internal IReadOnlyList<TableLoad> TableLoads { get; init; } = [];

    /// <summary>The time at which the load ends. The run continues for at least one more second.</summary>
    public SimTime LoadEnd { get; init; }

    /// <summary>
    /// Returns a deployed component by name. Those in
    /// <see cref="ComponentDefinition{TOptions}.Dependencies(TOptions)"/> are always deployed.
    /// </summary>
    public Component Find(string name)
    {
        Component? found = Others.FirstOrDefault(other =>
            string.Equals(other.Name, name, StringComparison.Ordinal)
        );
        Invariant.That(found is not null);
        return found;
    }
}
