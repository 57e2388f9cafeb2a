using System.Globalization;
using Simulation.Components.Clusters.Objects;

namespace Simulation.Platform.Delivery;

/// <summary>The desired version and replica count of a deployment. Null leaves a field unmanaged.</summary>
internal sealed record DesiredDeployment(string? Version, int? Replicas)
{
    /// <summary>Returns whether a deployment with these values is in sync.</summary>
    public bool IsMetBy(string version, int replicas) =>
        (Version ?? version) == version && (Replicas ?? replicas) == replicas;

    /// <summary>Returns the deployment with the managed fields applied.</summary>
    public Deployment ApplyTo(Deployment live) =>
        live with
        {
            Version = Version ?? live.Version,
            Replicas = Replicas ?? live.Replicas,
        };
}

/// <summary>Parses settings such as <c>web.replicas: 8</c>.</summary>
internal static class DesiredState
{
    private const int ReplicasMax = 10_000;

    /// <summary>Returns the error in a setting, or null if it is valid.</summary>
    public static string? Validate(KeyValuePair<string, string> setting)
    {
        (string deployment, string field) = SplitKey(setting.Key);
        return deployment.Length == 0 || field is not ("version" or "replicas")
                ? $"'{setting.Key}' cannot be set: use DEPLOYMENT.version or DEPLOYMENT.replicas, such as "
                    + "'web.version'"
            : field == "replicas" && ParseReplicas(setting.Value) is null
                ? $"'{setting.Value}' is not a replica count from 0 to {ReplicasMax}"
            : null;
    }

    /// <summary>Returns the desired state of each deployment. Later settings override earlier ones.</summary>
    public static SortedDictionary<string, DesiredDeployment> Resolve(
        IEnumerable<KeyValuePair<string, string>> settings
    )
    {
        var state = new SortedDictionary<string, DesiredDeployment>(StringComparer.Ordinal);
        foreach ((string key, string value) in settings)
        {
            (string deployment, string field) = SplitKey(key);
            DesiredDeployment before = state.GetValueOrDefault(deployment)
                ?? new DesiredDeployment(null, null);
            state[deployment] =
                field == "version"
                    ? before with
                    {
                        Version = value,
                    }
                    : before with
                    {
                        Replicas = ParseReplicas(value),
                    };
        }

        return state;
    }

    /// <summary>Returns every version in the settings, with the full name of its deployment.</summary>
    public static IEnumerable<(string Deployment, string Version)> VersionsIn(
        string cluster,
        IEnumerable<KeyValuePair<string, string>> settings
    ) =>
        settings
            .Where(setting => SplitKey(setting.Key).Field == "version")
            .Select(setting => ($"{cluster}.{SplitKey(setting.Key).Deployment}", setting.Value));

    /// <summary>Splits a key into its deployment and field.</summary>
    public static (string Deployment, string Field) SplitKey(string key)
    {
        int dot = key.LastIndexOf('.');
        return dot < 0 ? ("", key) : (key[..dot], key[(dot + 1)..]);
    }

    private static int? ParseReplicas(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int count)
        && count <= ReplicasMax
            ? count
            : null;
}
