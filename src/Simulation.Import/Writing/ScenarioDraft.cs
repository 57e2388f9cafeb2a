using Simulation.Import.Manifests;
using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>A scenario that is being written: its text, its tables and the assumptions that it makes.</summary>
/// <param name="name">The scenario's name, which is also the folder of its tables.</param>
internal sealed class ScenarioDraft(string name)
{
    private const int InlineValuesMax = 4;

    public string Name => name;

    public YamlText Text { get; } = new();

    /// <summary>The content of each table, by its path relative to the scenario.</summary>
    public SortedDictionary<string, string> Tables { get; } = new(StringComparer.Ordinal);

    public List<AssumedValue> Assumed { get; } = [];

    /// <summary>Returns the name by which other components refer to a service.</summary>
    public static string AddressOf(ServiceModel service) =>
        service.Deployment is null ? service.Name : $"{Slug.ClusterName}.{service.Name}";

    /// <summary>Returns the path of a service's keys in the scenario.</summary>
    public static string PathOf(ServiceModel service) =>
        service.Deployment is null
            ? $"components.{service.Name}"
            : $"components.{Slug.ClusterName}.deployments.{service.Name}";

    /// <summary>Returns the path of the component or deployment that serves an endpoint.</summary>
    public static string PathOf(EndpointModel endpoint) =>
        endpoint.Service.Store is null ? PathOf(endpoint.Service) : $"components.{AddressOf(endpoint)}";

    /// <summary>Returns the component that serves an endpoint. Each topic of a broker is a component.</summary>
    public static string AddressOf(EndpointModel endpoint) =>
        endpoint.Service is { Store.Kind: StoreKind.MessageBroker, Endpoints.Count: > 1 }
            ? $"{endpoint.Service.Name}_{endpoint.Name}"
            : AddressOf(endpoint.Service);

    /// <summary>Writes the last key of an assumed value's path, and records it with its alternatives.</summary>
    public void WriteAssumed(AssumedValue value, string? better = null, string? worse = null)
    {
        string[] keys = value.Path!.Split('.');
        Text.Line(2 * (keys.Length - 1), $"{keys[^1]}: {value.Value}", $"assumed: {value.Assumption.Id}");
        AssumedValue[] cases =
            better == worse
                ? [value with { Alternative = better }]
                :
                [
                    value with
                    {
                        Alternative = better,
                        Effect = "better",
                    },
                    value with
                    {
                        Alternative = worse,
                        Effect = "worse",
                    },
                ];
        Assumed.AddRange(cases.Where(one => one.Alternative is not null).DefaultIfEmpty(value));
    }

    /// <summary>Records that a component's pods have no persistent volume, if that is so.</summary>
    /// <param name="canRestartEmpty">Whether the component has the key <c>primary-backup.persistence</c>.</param>
    public void WriteStorage(ServiceModel store, string component, bool canRestartEmpty)
    {
        if (store.EphemeralStorage is not { } storage)
        {
            return;
        }

        Text.Comment(4, $"no persistent volume for its data, declared: {storage.Evidence}");
        Assumed.Add(
            canRestartEmpty
                ? new(Assumption.KeptStorage, store.Name)
                {
                    Path = $"components.{component}.primary-backup.persistence",
                    Value = store.Store is { Product.Value.System: "redis" } redis
                        ? RedisPersistence.KindOf(redis)
                        : "log",
                    Alternative = "none",
                }
                : new(Assumption.UncountedStorage, store.Name)
                {
                    Path = $"components.{component}",
                    Value = "keeps its data",
                }
        );
    }

    /// <summary>Returns the part of a table's file name that identifies an endpoint.</summary>
    public static string TableOf(EndpointModel endpoint) => $"{endpoint.Service.Name}.{endpoint.Name}";

    /// <summary>Returns a distribution as YAML, and adds a table for it if it has many values.</summary>
    public string Distribution(long[] quantiles, string tableName)
    {
        string[] values = Array.ConvertAll(quantiles, value => Numbers.Duration(value));
        if (values[0] == values[^1] || values.Length <= InlineValuesMax)
        {
            return values[0] == values[^1] ? values[0] : $"{{empirical: [{string.Join(", ", values)}]}}";
        }

        string path = $"{name}/{tableName}.csv";
        Tables[path] = string.Join('\n', values) + "\n";
        return $"{{empirical: {path}}}";
    }
}
