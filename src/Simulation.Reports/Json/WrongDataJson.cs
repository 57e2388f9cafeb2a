using System.Text.Json;
using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Converts the explanations of lost writes, stale reads and failed checks to JSON.</summary>
internal static class WrongDataJson
{
    public static JsonMap Of(WrongDataOutcome wrong) =>
        new JsonMap()
            .With("component", wrong.Component)
            .With("count", wrong.Count)
            .With("evidence", wrong.Evidence.ToList<object?>())
            .With("examples", wrong.Examples.Select(one => (object?)one.Index).ToList())
            .With("faults", wrong.Faults.ToList<object?>())
            .With("is_estimate", wrong.IsEstimate)
            .With("kind", JsonNamingPolicy.KebabCaseLower.ConvertName(wrong.Kind.ToString()))
            .With("mechanism", wrong.Mechanism)
            .With("summary", wrong.Summary)
            .With("workload", wrong.Workload);
}
