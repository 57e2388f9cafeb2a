using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Delivery;

/// <summary>
/// The steps of a rollout. Blue-green is the special case in which all new pods start at once and their
/// weight goes from 0% to 100%.
/// </summary>
/// <param name="Key">The scenario key that configures the strategy.</param>
/// <param name="Deployment">The deployment's name.</param>
/// <param name="Steps">The steps, in order.</param>
/// <remarks>Source: Argo Rollouts documentation, "BlueGreen Deployment Strategy".</remarks>
internal sealed record RolloutStrategy(string Key, string Deployment, IReadOnlyList<StepOptions> Steps)
{
    /// <summary>
    /// The default time that pods remain after losing their traffic, since clients see a switch late.
    /// </summary>
    public static readonly SimDuration ScaleDownDelay = 30.Seconds;

    private const string BlueGreen = "blue-green";

    /// <summary>Whether traffic is split by weight while the old version keeps all its pods.</summary>
    public bool IsRouted { get; private init; }

    /// <summary>How long pods remain after traffic is routed away from them.</summary>
    public SimDuration OldPodRetention { get; private init; } = ScaleDownDelay;

    /// <summary>Returns the strategy for a canary rollout.</summary>
    public static RolloutStrategy Create(string deployment, CanaryOptions canary)
    {
        StepOptions[] last = canary.Routing
            ? [new() { Weight = Ratio.One }, new() { Pause = ScaleDownDelay }]
            : [];
        return new("canary", deployment, [.. canary.Steps, .. last]) { IsRouted = canary.Routing };
    }

    /// <summary>Returns the strategy for a blue-green rollout.</summary>
    public static RolloutStrategy Create(string deployment, BlueGreenOptions options) =>
        new(
            BlueGreen,
            deployment,
            [
                new() { Weight = default(Ratio) },
                new() { Pause = options.PromoteAfter },
                new() { Weight = Ratio.One },
                new() { Analysis = options.Analysis },
                new() { Pause = options.KeepOld },
            ]
        )
        {
            IsRouted = true,
            OldPodRetention = options.KeepOld,
        };

    /// <summary>Returns the new version's weight during a step. It is 100% after the last step.</summary>
    public Ratio WeightAt(int step) =>
        step >= Steps.Count
            ? Ratio.One
            : Steps.Take(step + 1).Select(one => one.Weight).OfType<Ratio>().LastOrDefault();

    /// <summary>Returns the number of new pods during a step of a routed rollout, rounded up.</summary>
    public int RoutedReplicasAt(int step, int replicas) =>
        Key == BlueGreen ? replicas : new Portion(null, WeightAt(step)).OfUp(replicas);
}
