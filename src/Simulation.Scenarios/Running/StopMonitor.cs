using Simulation.Kernel.Time;
using Simulation.Measurement.Expectations;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Describes why and when a run ended early.</summary>
/// <param name="Because">The condition that was met, as written.</param>
/// <param name="End">
/// The end of the last second in which the condition held. The run is evaluated up to this time.
/// </param>
internal sealed record EarlyStop(string Because, SimTime End);

/// <summary>Evaluates the conditions under <c>stop:</c> for each second of a run.</summary>
internal sealed class StopMonitor(IReadOnlyList<PlannedStop> stops)
{
    private readonly long[] _consecutiveSeconds = new long[stops.Count];

    /// <summary>
    /// Evaluates the next second. Returns the first condition that has held long enough, or null. A condition
    /// does not hold in a second without data.
    /// </summary>
    public EarlyStop? Evaluate(Window second, IMeasurements measurements)
    {
        EarlyStop? stopped = null;
        for (int index = 0; index < stops.Count; index++)
        {
            StopCondition condition = stops[index].Condition;
            Evaluation evaluation = ExpectationEvaluator.Evaluate(condition.Claim, measurements, second);
            _consecutiveSeconds[index] =
                evaluation.Judgement == Judgement.Held ? _consecutiveSeconds[index] + 1 : 0;
            if (1.Seconds * _consecutiveSeconds[index] >= condition.For)
            {
                stopped ??= new EarlyStop(stops[index].Text, second.End);
            }
        }

        return stopped;
    }
}
