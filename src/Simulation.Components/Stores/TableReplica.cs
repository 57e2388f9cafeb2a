namespace Simulation.Components.Stores;

/// <summary>A replica that reports its own row accesses, because it does not replay a leader's log.</summary>
internal abstract class TableReplica : ComposedProcess, IExecutesOperations
{
    /// <summary>The deployment's <see cref="StoreDeployment.OpenTable"/>.</summary>
    public Func<IProcessContext, IReplicaTable>? OpenTable { get; set; }

    /// <summary>The replica's table, or null if the store has no <c>storage</c> and accesses take no time.</summary>
    protected IReplicaTable? Table => field ??= OpenTable?.Invoke(this);
}
