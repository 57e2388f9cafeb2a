using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Services.Balancing;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>Reports the replicas that Envoy would have ejected for their success rate.</summary>
/// <remarks>Source: Envoy, the defaults of <c>success_rate_*</c> in <c>outlier_detection.proto</c>.</remarks>
/// <param name="interval">The time between two evaluations.</param>
internal sealed class SuccessRateWatch(
    World world,
    string caller,
    LoadBalancer balancer,
    SimDuration interval
) : ProxyRuleWatch
{
    private const int HostsMin = 5;
    private const int RequestsMin = 100;
    private const double DeviationsMax = 1.9;

    private static readonly GapCondition Gap = GapCondition.Reported(
        "A replica kept getting calls although it failed far more often than the others. By default, "
            + "Envoy also ejects by success rate, within max_ejection_percent, so fewer calls may fail.",
        "Lower the number of consecutive errors that eject a replica",
        GapClaims.Outage
    );

    private readonly (int Tries, int Failures)[] _counts = new (int, int)[balancer.Count];
    private SimTime _intervalEnd = world.Loop.Now + interval;

    /// <inheritdoc/>
    public override void OnOutcome(int replica, bool hasFailed)
    {
        if (world.Loop.Now >= _intervalEnd)
        {
            Evaluate();
            Array.Clear(_counts);
            _intervalEnd = world.Loop.Now + interval;
        }

        _counts[replica].Tries++;
        _counts[replica].Failures += hasFailed ? 1 : 0;
    }

    private void Evaluate()
    {
        double[] failureRates =
        [
            .. _counts
                .Where((one, replica) => one.Tries >= RequestsMin && balancer.IsAvailable(replica))
                .Select(one => (double)one.Failures / one.Tries),
        ];
        if (failureRates.Length < HostsMin)
        {
            return;
        }

        double mean = failureRates.Average();
        double deviation = Math.Sqrt(failureRates.Average(rate => (rate - mean) * (rate - mean)));
        if (deviation > 0 && failureRates.Max() > mean + (DeviationsMax * deviation))
        {
            RunNotes.Of(world).Meet(caller, Gap, world.Loop.Now);
        }
    }
}
