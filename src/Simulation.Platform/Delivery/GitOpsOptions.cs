using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;

namespace Simulation.Platform.Delivery;

/// <summary>The options of a <c>gitops</c> component.</summary>
/// <remarks>
/// Source of names and defaults: Argo CD 3 documentation, "Automated Sync Policy" and "Reconcile
/// Optimization"; Argo Rollouts 1.9 documentation, "Canary" and "Analysis".
/// </remarks>
internal sealed record GitOpsOptions : IValidatedOptions, IVersionSource
{
    [Option("The cluster whose deployments are synced to the repository.", Names = NameKind.Component)]
    public required string Cluster { get; init; }

    [Option("The node that runs the GitOps server.", Default = "a dedicated node", Names = NameKind.Node)]
    public string? RunsOn { get; init; }

    [Option("The node that hosts the Git repository.", Default = "a dedicated node", Names = NameKind.Node)]
    public string? Repository { get; init; }

    [Option("The interval at which the repository is polled for new commits.", Min = "1s")]
    public SimDuration Poll { get; init; } = 120.Seconds;

    [Option("The maximum random delay added to each poll interval.")]
    public SimDuration Jitter { get; init; } = 60.Seconds;

    [Option(
        "Whether to revert changes made outside Git. The first revert after a commit is immediate. The "
            + "minimum time between reverts then starts at 2 s and triples each time, up to 300 s."
    )]
    public bool SelfHeal { get; init; }

    [Option(
        "Whether to delete deployments that a commit removes. Otherwise they keep running and count as "
            + "drift."
    )]
    public bool Prune { get; init; }

    [Option("Whether to sync a commit that removes all deployments. Requires 'prune'.")]
    public bool AllowEmpty { get; init; }

    [Option(
        "The sync wave of each deployment. Lower waves are applied first and pruned last. Each wave "
            + "waits until the previous one is healthy.",
        Default = "wave 0 for every deployment",
        Min = "-2147483648"
    )]
    public IReadOnlyList<KeyValuePair<string, int>> Waves { get; init; } = [];

    [Option("The minimum delay between sync waves.", Min = "0s")]
    public SimDuration WaveDelay { get; init; } = 2.Seconds;

    [Option(
        "The retry policy for a sync whose write was lost or rejected, or whose wave did not become "
            + "healthy."
    )]
    public SyncRetryOptions Retry { get; init; } = new();

    [Option(
        "The commits, in time order. Before the first, the repository matches the cluster's initial "
            + "state. It holds no replica count for a deployment with an 'hpa'."
    )]
    public IReadOnlyList<CommitOptions> Commits { get; init; } = [];

    [Option("How each named version behaves. An unlisted version behaves like the initial one.")]
    public IReadOnlyList<KeyValuePair<string, VersionOptions>> Versions { get; init; } = [];

    [Option(
        "The canary strategy, by deployment. A deployment without a strategy uses the cluster's rolling "
            + "update."
    )]
    public IReadOnlyList<KeyValuePair<string, CanaryOptions>> Canary { get; init; } = [];

    [Option(
        "The blue-green strategy, by deployment. It starts a full set of new pods and then switches all "
            + "traffic at once."
    )]
    public IReadOnlyList<KeyValuePair<string, BlueGreenOptions>> BlueGreen { get; init; } = [];

    [Option("The named analyses that rollouts can run to check a new version.")]
    public IReadOnlyList<KeyValuePair<string, AnalysisOptions>> Analyses { get; init; } = [];

    /// <summary>The canary and blue-green strategies.</summary>
    internal IEnumerable<RolloutStrategy> Strategies =>
        Canary
            .Select(one => RolloutStrategy.Create(one.Key, one.Value))
            .Concat(BlueGreen.Select(one => RolloutStrategy.Create(one.Key, one.Value)));

    /// <summary>The deployments that commits set or remove.</summary>
    internal IEnumerable<string> CommittedDeployments =>
        Commits.SelectMany(commit => DesiredState.Resolve(commit.Set).Keys.Concat(commit.Remove));

    /// <summary>The deployments that a commit, a strategy or a wave names.</summary>
    internal IEnumerable<string> NamedDeployments =>
        CommittedDeployments
            .Concat(Strategies.Select(one => one.Deployment))
            .Concat(Waves.Select(one => one.Key));

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        foreach (KeyValuePair<string, string> setting in Commits.SelectMany(commit => commit.Set))
        {
            if (DesiredState.Validate(setting) is { } misfit)
            {
                yield return ("commits", misfit);
            }
        }

        if (!Commits.Select(commit => commit.At).SequenceEqual(Commits.Select(commit => commit.At).Order()))
        {
            yield return ("commits", "'commits' must be listed in time order");
        }

        if (AllowEmpty && !Prune)
        {
            yield return (
                "allow-empty",
                "'allow-empty' has no effect without 'prune': add 'prune: true', or remove it"
            );
        }

        foreach (string both in BlueGreen.Select(one => one.Key).Intersect(Canary.Select(one => one.Key)))
        {
            yield return ("blue-green", $"'{both}' is also under 'canary': remove one of the two strategies");
        }

        string[] known = [.. Analyses.Select(one => one.Key)];
        foreach (RolloutStrategy strategy in Strategies)
        {
            foreach (
                string analysis in strategy.Steps.Select(step => step.Analysis).OfType<string>().Except(known)
            )
            {
                yield return (
                    strategy.Key,
                    $"'{strategy.Deployment}' uses the analysis '{analysis}', which is not under 'analyses'"
                        + (known.Length == 0 ? "" : $": {Spelling.Instead(analysis, known)}")
                );
            }
        }
    }

    /// <inheritdoc/>
    IEnumerable<(string Deployment, string Version)> IVersionSource.VersionsIn(ScenarioOutline scenario) =>
        DesiredState
            .VersionsIn(Cluster, Commits.SelectMany(commit => commit.Set))
            // A declared version counts even if no commit sets it, as in the control cell of a matrix.
            .Concat(
                CommittedDeployments.SelectMany(name =>
                    Versions.Select(one => ($"{Cluster}.{name}", one.Key))
                )
            );
}

/// <summary>The options of an entry in <c>commits</c>.</summary>
internal sealed record CommitOptions : IValidatedOptions
{
    [Option("The time of the commit.")]
    public required SimDuration At { get; init; }

    [Option("The fields that the commit sets, such as 'web.version: v2' or 'web.replicas: 8'.")]
    public IReadOnlyList<KeyValuePair<string, string>> Set { get; init; } = [];

    [Option("The deployments that the commit removes from the repository. A later 'set' restores one.")]
    public IReadOnlyList<string> Remove { get; init; } = [];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate() =>
        Remove
            .Intersect(DesiredState.Resolve(Set).Keys)
            .Select(both =>
                ("remove", $"'{both}' is both set and removed by this commit: keep only one of the two")
            );

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts() =>
        Set.Count + Remove.Count == 0 ? [("at", "this commit changes nothing: add 'set' or 'remove'")] : [];
}

/// <summary>The options of an entry in <c>blue-green</c>.</summary>
internal sealed record BlueGreenOptions
{
    [Option("The delay from when all new pods are available until traffic switches to them.", Min = "0s")]
    public SimDuration PromoteAfter { get; init; }

    [Option(
        "The analysis to run after the switch. If it fails, traffic switches back. If off, no analysis "
            + "runs."
    )]
    public string? Analysis { get; init; }

    [Option(
        "How long the pods that no longer get traffic are kept after a promotion or an abort.",
        Min = "0s"
    )]
    public SimDuration KeepOld { get; init; } = RolloutStrategy.ScaleDownDelay;
}

/// <summary>The options of an entry in <c>canary</c>.</summary>
internal sealed record CanaryOptions : IValidatedOptions
{
    [Option("The canary steps, in order. The new version is promoted after the last one.")]
    public required IReadOnlyList<StepOptions> Steps { get; init; }

    [Option(
        "Whether weights split traffic directly, independently of pod counts. All stable pods then "
            + "remain until promotion. Otherwise pods are replaced within the limits of the deployment's "
            + "'rollout'."
    )]
    public bool Routing { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        Ratio[] weights = [.. Steps.Select(step => step.Weight).OfType<Ratio>()];
        if (!weights.SequenceEqual(weights.Order()))
        {
            yield return ("steps", "canary weights must not decrease from one step to the next");
        }
    }
}

/// <summary>A canary step, which sets a weight, pauses or runs an analysis.</summary>
internal sealed record StepOptions : IValidatedOptions
{
    [Option(
        "The percentage of pods that run the new version from this step on. With 'routing', it is the "
            + "percentage of traffic.",
        Max = "100%"
    )]
    public Ratio? Weight { get; init; }

    [Option("How long to pause the rollout.")]
    public SimDuration? Pause { get; init; }

    [Option("The analysis that decides whether to continue or abort the rollout.")]
    public string? Analysis { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        int count = (Weight is null ? 0 : 1) + (Pause is null ? 0 : 1) + (Analysis is null ? 0 : 1);
        if (count != 1)
        {
            yield return ("weight", "a step must have exactly one of 'weight', 'pause' and 'analysis'");
        }
    }
}
