using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Writes the message for a Docker Compose file, which names the closest model of each database.</summary>
internal static class ComposeAdvice
{
    public static string For(IEnumerable<YamlValue> documents)
    {
        (string Name, YamlValue Keys)[] services =
        [
            .. from document in documents
            from service in document["services"].Entries
            where !ServerRecognizer.IsTool(service.Value)
            select (service.Key.Text ?? "", service.Value),
        ];
        string settings = string.Join(' ', services.SelectMany(one => SettingsOf(one.Keys).Append(one.Name)));
        string[] commands =
        [
            .. services
                .Select(one => ClosestModel(one.Keys["image"].Text ?? one.Name, settings))
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .Select(model => $"'simlab explain {model}'"),
        ];
        return "a Docker Compose file has no times, rates or endpoints, so it is not imported. "
            + (commands is [] ? "" : $"To model its stores, start from {string.Join(" and ", commands)}. ")
            + "To model an application, run it with OpenTelemetry, export its traces as OTLP JSON, and import those.";
    }

    private static IEnumerable<string?> SettingsOf(YamlValue service) =>
        from value in new[]
        {
            service["image"],
            service["command"],
            service["entrypoint"],
            service["environment"],
        }
        from word in value.Items.Concat(value.Entries.Select(entry => entry.Key)).Append(value)
        select word.Text;

    /// <summary>Returns a product or component kind, or null if the image is no known store.</summary>
    /// <param name="image">The image, or the name of a service that builds its own.</param>
    /// <param name="settings">The settings of all services, because another one may form the cluster.</param>
    private static string? ClosestModel(string image, string settings)
    {
        bool Mentions(params string[] words) =>
            words.Any(word => settings.Contains(word, StringComparison.OrdinalIgnoreCase));
        return ServerRecognizer.NamedIn(image) switch
        {
            _ when image.Contains("vitess", StringComparison.OrdinalIgnoreCase) => StoreProduct.Vitess.Name,
            { Kind: StoreKind.MessageBroker } => "message-broker",
            { Replication: Replication.Group } => "primary-backup",
            { System: "postgresql" } => Mentions("citus") ? StoreProduct.Citus.Name : "patroni",
            { System: "mysql" } => "mysql-orchestrator",
            { System: "redis" } => Mentions("redis-cluster", "valkey-cluster", "--cluster")
                ? StoreProduct.RedisCluster.Name
                : StoreProduct.Sentinel.Name,
            var product => product?.Name,
        };
    }
}
