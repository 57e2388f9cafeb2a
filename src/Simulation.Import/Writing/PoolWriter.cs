using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>Writes the connection pools of a service and records what they assume.</summary>
/// <param name="noTimeout">A timeout that is longer than any client waits.</param>
internal sealed class PoolWriter(ScenarioDraft draft, long noTimeout)
{
    private const int Unlimited = 1_000_000;

    /// <summary>
    /// The size that a survey also tries if the traces show no peak. HikariCP's and node-postgres's default.
    /// </summary>
    private const int CommonSize = 10;

    public void Write(ServiceModel service, int indent, string path)
    {
        if (service.Pools.Count > 0)
        {
            draft.Text.Line(indent, "pools:");
        }

        foreach (PoolModel pool in service.Pools.OrderBy(pool => pool.Target.Name, StringComparer.Ordinal))
        {
            string address = ScenarioDraft.AddressOf(pool.Target);
            AssumedValue size = new(
                Assumption.Connections,
                new Edge(service.Name, pool.Target.Name).ToString()
            )
            {
                Path = $"{path}.pools.{address}.size",
                Value = $"{pool.Size.Value ?? Unlimited}",
                Alternative = $"{pool.Peak ?? CommonSize}",
            };

            // A pool that sheds load keeps its other requests within the client's timeout.
            AssumedValue timeout = new(Assumption.NoPoolTimeout, size.Subject)
            {
                Path = $"{path}.pools.{address}.timeout",
                Value = Numbers.Timeout(pool.Timeout.Value ?? noTimeout),
                Alternative = "1s",
            };
            draft
                .Text.Line(indent + 2, $"{address}:")
                .Line(indent + 4, $"size: {size.Value}", Record(pool.Size, size));
            draft.Text.Line(
                indent + 4,
                $"timeout: {timeout.Value}",
                pool.Size.Value is null ? null : Record(pool.Timeout, timeout)
            );
        }
    }

    /// <summary>Records the assumption if the value is assumed, and returns the value's comment.</summary>
    private string Record<T>(Sourced<T> value, AssumedValue assumed)
    {
        if (!value.IsAssumed)
        {
            return value.Origin;
        }

        draft.Assumed.Add(assumed);
        return $"assumed: {assumed.Assumption.Id}";
    }
}
