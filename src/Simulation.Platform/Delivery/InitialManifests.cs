using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Platform.Clusters;

namespace Simulation.Platform.Delivery;

/// <summary>Divides a cluster's initial deployments among the repositories that sync to it.</summary>
internal sealed class InitialManifests(ClusterControl cluster)
{
    private readonly List<GitOpsOptions> _repositories = [];

    /// <summary>The initial deployments, ordered by name.</summary>
    public IReadOnlyList<Deployment> Deployments { get; } = [.. cluster.InitialObjects.OfType<Deployment>()];

    /// <summary>Adds a repository, and returns the instance that all repositories of the cluster share.</summary>
    public static InitialManifests Register(World world, ClusterControl cluster, GitOpsOptions repository)
    {
        string key = "initial-manifests/" + cluster.Name;
        if (world.Installed<InitialManifests>(key) is not { } shared)
        {
            world.Install(key, shared = new InitialManifests(cluster));
        }

        shared._repositories.Add(repository);
        return shared;
    }

    /// <summary>
    /// Returns the settings that a repository holds before its first commit. It holds each deployment that it alone
    /// names, and the first repository also holds those that none names. As Argo CD recommends, the manifest of an
    /// autoscaled deployment has no replica count.
    /// </summary>
    public IEnumerable<KeyValuePair<string, string>> SettingsOf(GitOpsOptions repository)
    {
        foreach (Deployment one in Deployments)
        {
            List<GitOpsOptions> naming = _repositories.FindAll(other =>
                other.NamedDeployments.Contains(one.Name)
            );
            if (naming.Count > 1 || !ReferenceEquals(naming.FirstOrDefault(_repositories[0]), repository))
            {
                continue;
            }

            yield return new($"{one.Name}.version", one.Version);
            if (!cluster.HasHpa(one.Name))
            {
                yield return new($"{one.Name}.replicas", FormattableString.Invariant($"{one.Replicas}"));
            }
        }
    }
}
