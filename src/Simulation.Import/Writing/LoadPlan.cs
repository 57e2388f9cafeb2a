using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>The load of a scenario and how long it runs.</summary>
/// <param name="Rates">The requests per second of each entry that gets load.</param>
/// <param name="WarmupSeconds">The time that is not measured.</param>
/// <param name="Seconds">The time after the warm-up.</param>
internal sealed record LoadPlan(
    IReadOnlyList<(Entry Entry, double Rate)> Rates,
    long WarmupSeconds,
    long Seconds
)
{
    private const double RequestsWanted = 3000;

    /// <summary>The number of simulated calls that takes a few seconds.</summary>
    private const double CallsAffordable = 150_000;

    /// <summary>The calls per second that cost as much to simulate as a topic's polls and heartbeats.</summary>
    private const double IdleCallsPerTopic = 200;

    private const int SecondsMax = 3600;

    /// <summary>The time in which new stores and brokers choose their leaders.</summary>
    private const int ElectionSeconds = 5;

    /// <summary>Plans a run that gives each entry a few thousand requests, if that is affordable.</summary>
    public static LoadPlan For(IReadOnlyList<(Entry Entry, double Rate)> rates)
    {
        Dictionary<EndpointModel, double> known = [];
        double callsPerSecond = rates.Sum(one => one.Rate * RequestsOf(one.Entry.Endpoint, known));
        callsPerSecond +=
            IdleCallsPerTopic * known.Keys.Count(one => one.Service.Store?.Kind == StoreKind.MessageBroker);
        double seconds = Math.Min(
            RequestsWanted / rates.Min(one => one.Rate),
            CallsAffordable / callsPerSecond
        );
        long slowest = (rates.Max(one => one.Entry.Traced?.P99 ?? 0) / 1_000_000_000) + 1;
        bool hasElections = known.Keys.Any(one =>
            one.Service is { Store.Kind: StoreKind.MessageBroker } or { Store: not null, Replicas.Value: > 1 }
        );
        return new(
            rates,
            Math.Max(slowest, hasElections ? ElectionSeconds : 0),
            rates[0].Entry.Traced is null
                ? 60
                : (long)
                    Numbers.Round(
                        (decimal)Math.Clamp(Math.Ceiling(seconds), slowest, Math.Max(SecondsMax, slowest)),
                        2
                    )
        );
    }

    /// <summary>Returns the mean number of requests that one request causes, including itself.</summary>
    private static double RequestsOf(EndpointModel endpoint, Dictionary<EndpointModel, double> known)
    {
        double Of(Step step) =>
            step.Probability
            * (
                step is CallStep call
                    ? call.Repeats.Sum(bin => (double)bin.Calls * bin.Requests)
                        / call.Repeats.Sum(bin => bin.Requests)
                        * RequestsOf(call.Dependency.Target, known)
                    : ((GroupStep)step).Steps.Sum(Of)
            );

        return known.TryGetValue(endpoint, out double count)
            ? count
            : known[endpoint] = 1 + endpoint.Steps.Sum(Of);
    }
}
