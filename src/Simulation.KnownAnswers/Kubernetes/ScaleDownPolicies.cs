using System.Globalization;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;
using Simulation.Services.Scaling;

namespace Simulation.KnownAnswers.Kubernetes;

/// <summary>Checks how the horizontal pod autoscaler combines two scale-down policies.</summary>
internal static class ScaleDownPolicies
{
    private static readonly int[] PublishedReplicas =
    [
        72,
        64,
        57,
        51,
        45,
        40,
        36,
        32,
        28,
        24,
        20,
        16,
        12,
        10,
    ];

    private static readonly NegativeControl SlowPolicy = new("The percentage policy allows 5%.");

    public static ControlledRow Row { get; } =
        new(
            "HPA-DOWN",
            "A deployment scales down from 80 pods to 10, by 4 pods or 10% per minute, whichever is more: "
                + "the pod count after each minute.",
            "Kubernetes, \"Horizontal Pod Autoscaling\", configurable scaling behavior: 10% above 40 pods, "
                + "then 4",
            Measure,
            SlowPolicy
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        var pace = new ShrinkingPace
        {
            Window = SimDuration.Zero,
            Policies =
            [
                new ScalingPolicy { Replicas = 4, Within = 1.Minutes },
                new ScalingPolicy
                {
                    Share = new Ratio(experiment.Applies(SlowPolicy) ? 50_000 : 100_000),
                    Within = 1.Minutes,
                },
            ],
        };
        var scaler = new HorizontalScaler(
            new ScalingGoal(new Ratio(500_000), Min: 10, Max: 80) { Down = pace }
        );
        int count = 80;
        for (int minute = 0; minute < PublishedReplicas.Length; minute++)
        {
            for (int sync = 0; sync < 4; sync++)
            {
                SimTime now = SimTime.Zero + (minute * 60 + sync * 15).Seconds;
                int next = scaler.Stabilize(now, count, recommended: 10);
                if (next != count)
                {
                    scaler.RecordScaleEvent(now, count, next);
                    count = next;
                }
            }

            yield return new KnownAnswer(
                string.Create(CultureInfo.InvariantCulture, $"pods after minute {minute + 1}"),
                PublishedReplicas[minute],
                Estimate.Certain(count),
                Tolerance.Exactly
            );
        }
    }
}
