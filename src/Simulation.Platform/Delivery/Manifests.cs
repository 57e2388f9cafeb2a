using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Delivery;

/// <summary>Deployments that a sync applies, or prunes, together.</summary>
internal sealed record SyncWave(IReadOnlyList<string> Deployments, bool IsPruned);

/// <summary>The desired state at one commit, and its differences from the live cluster.</summary>
internal sealed class Manifests
{
    private readonly GitOpsOptions _options;
    private readonly IReadOnlyList<Deployment> _initialDeployments;
    private readonly SortedDictionary<string, DesiredDeployment> _desiredByName;
    private readonly HashSet<string> _removedNames = [];
    private readonly HashSet<string> _rolloutDeployments;

    /// <summary>Renders the given commit, numbered from 1. Commit 0 is the initial state.</summary>
    public Manifests(GitOpsOptions options, InitialManifests initial, int commit)
    {
        (_options, _initialDeployments, Commit) = (options, initial.Deployments, commit);
        _desiredByName = DesiredState.Resolve(
            initial.SettingsOf(options).Concat(options.Commits.Take(commit).SelectMany(one => one.Set))
        );
        _rolloutDeployments = [.. options.Strategies.Select(one => one.Deployment)];
        Names = [.. options.NamedDeployments.Union(_desiredByName.Keys).Order(StringComparer.Ordinal)];
        foreach (CommitOptions one in options.Commits.Take(commit))
        {
            _removedNames.ExceptWith(DesiredState.Resolve(one.Set).Keys);
            _removedNames.UnionWith(one.Remove);
        }
    }

    public int Commit { get; }

    /// <summary>Whether the commit has no deployments left.</summary>
    public bool IsEmpty => _removedNames.Count == _initialDeployments.Count;

    /// <summary>The deployments in this repository. The others belong to another repository.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>
    /// Returns whether a sync manages a deployment. Removed deployments are skipped unless pruning is on.
    /// </summary>
    public bool IsManaged(string name) => _options.Prune || !_removedNames.Contains(name);

    /// <summary>
    /// Returns the sync order: deployments are applied by ascending wave, then pruned by descending wave.
    /// </summary>
    public SyncWave[] WavesOf(IEnumerable<string> names) =>
        [
            .. names
                .Where(IsManaged)
                .GroupBy(name =>
                    (
                        IsPruned: _removedNames.Contains(name),
                        Wave: (long)_options.Waves.FirstOrDefault(one => one.Key == name).Value
                    )
                )
                .OrderBy(wave => wave.Key.IsPruned)
                .ThenBy(wave => wave.Key.IsPruned ? -wave.Key.Wave : wave.Key.Wave)
                .Select(wave => new SyncWave([.. wave], wave.Key.IsPruned)),
        ];

    /// <summary>Returns the write that syncs a deployment, or null if it is already in sync.</summary>
    public ObjectWrite? PlanWrite(string name, ObjectView view)
    {
        var live = (Deployment?)view.Find(new ObjectKey(Deployment.KindName, name));
        if (_removedNames.Contains(name))
        {
            return live is null ? null : new ObjectWrite(WriteVerb.Delete, live);
        }

        if (!_desiredByName.TryGetValue(name, out DesiredDeployment? wanted))
        {
            return null;
        }

        if (live is not null && wanted.IsMetBy(live.Version, live.Replicas))
        {
            return null;
        }

        // The first version of a new deployment skips the rollout steps.
        Deployment next = wanted.ApplyTo(live ?? _initialDeployments.First(one => one.Name == name));
        return new ObjectWrite(
            live is null ? WriteVerb.Create : WriteVerb.Update,
            _rolloutDeployments.Contains(name)
                ? next with
                {
                    StableVersion = live?.StableVersion ?? live?.Version ?? next.Version,
                }
                : next
        );
    }
}
