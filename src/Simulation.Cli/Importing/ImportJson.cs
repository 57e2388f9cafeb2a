using System.Text.Json;
using Simulation.Import;
using Simulation.Import.Checking;
using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Import.Writing;
using Simulation.Reports;

namespace Simulation.Cli.Importing;

/// <summary>Formats the outcome of an import as JSON.</summary>
internal static class ImportJson
{
    public static JsonMap Of(ImportResult result)
    {
        (SystemModel model, ImportLog log, InputSummary input) = result.System;
        return new JsonMap()
            .With("scenario", result.Files.ScenarioPath)
            .With("facts", result.FactsPath ?? result.Files.FactsPath)
            .With("traces", input.Traces)
            .With("spans", input.Spans)
            .With("seconds", input.Seconds)
            .With("objects", input.Objects)
            .With("sampling", Of(model.Sampling, value => double.IsNaN(value) ? null : value))
            .With("services", model.Services.ConvertAll(Of))
            .With("entries", model.Entries.ConvertAll(Of))
            .With("clients", model.Clients.ToList())
            .With(
                "edges",
                model
                    .Dependencies.Where(call => !call.Exists.IsAssumed)
                    .Select(call => call.Edge)
                    .Distinct()
                    .Order()
                    .Select(Of)
                    .ToList()
            )
            .With("client_edges", model.ClientEdges.Select(Of).ToList())
            .With("candidate_edges", model.CandidateEdges.Select(Of).ToList())
            .With("self_check", result.SelfCheck.Select(Of).ToList())
            .With("against", result.Against.Select(Of).ToList())
            .With("assumptions", result.Scenario.Assumed.GroupBy(one => one.Assumption).Select(Of).ToList())
            .With("conflicts", log.Conflicts.ToList())
            .With("not_modelled", log.NotModelled.ToList())
            .With("warnings", log.Warnings.ToList())
            .With(
                "counts",
                Enum.GetValues<Irregularity>()
                    .Aggregate(new JsonMap(), (counts, one) =>
                        counts.With(NameOf(one), log.Counts.GetValueOrDefault(one))
                    )
            );
    }

    private static string NameOf(Enum value) => JsonNamingPolicy.SnakeCaseLower.ConvertName(value.ToString());

    private static JsonMap Of<T>(Sourced<T> value, Func<T, object?>? convert = null) =>
        new JsonMap()
            .With("value", convert is null ? value.Value : convert(value.Value))
            .With("source", NameOf(value.Source))
            .With("evidence", value.Evidence);

    private static JsonMap Of(Edge edge) => new JsonMap().With("from", edge.From).With("to", edge.To);

    private static JsonMap Of(Location location) =>
        new JsonMap()
            .With("cloud", location.Cloud)
            .With("region", location.Region)
            .With("zone", location.Zone);

    private static JsonMap Of(ServiceModel service) =>
        new JsonMap()
            .With("name", service.Name)
            .With("original_name", service.Label)
            .With("component", ScenarioDraft.AddressOf(service))
            .With("traced", service.IsTraced)
            .With("replicas", Of(service.Replicas))
            .With("product", service.Store?.Product.Value.Name)
            .With("locations", Of(service.Locations, all => all.Select(Of).ToList()))
            .With("workers", Of(service.Workers))
            .With("queue_limit", Of(service.QueueLimit))
            .With("peak_concurrency", service.PeakConcurrency)
            .With("endpoints", service.Endpoints.ConvertAll(Of));

    private static JsonMap Of(EndpointModel endpoint) =>
        new JsonMap()
            .With("name", endpoint.Name)
            .With("route", endpoint.Route)
            .With("median_service_time_ns", Of(endpoint.ServiceTime, times => times[times.Length / 2]))
            .With("error_ratio", endpoint.ErrorRatio)
            .With("calls", endpoint.Dependencies.ConvertAll(Of));

    private static JsonMap Of(Dependency call) =>
        new JsonMap()
            .With("to", call.Target.Service.Name)
            .With("endpoint", call.Target.Name)
            .With("source", NameOf(call.Exists.Source))
            .With("async", Of(call.IsAsync))
            .With("optional", Of(call.IsOptional))
            .With("timeout_ns", Of(call.Timeout))
            .With("retries", Of(call.Retry, retry => retry?.Max ?? 0));

    private static JsonMap Of(Entry entry) =>
        new JsonMap()
            .With("workload", entry.Name)
            .With("target", entry.Endpoint.Service.Name)
            .With("route", entry.Endpoint.Route)
            .With("per_second", Of(entry.Rate));

    private static JsonMap Of(EntryCheck check) =>
        new JsonMap()
            .With("workload", check.Entry.Name)
            .With("per_second", check.Rate)
            .With("traces", Of(check.Traced))
            .With("model", Of(check.Simulated))
            .With("verdict", check.Verdict)
            .With("misses", check.Misses.ToList());

    private static JsonMap Of(EntryStatistics figures) =>
        new JsonMap()
            .With("requests", figures.Count)
            .With("error_ratio", figures.ErrorRatio)
            .With("p50_ns", figures.P50)
            .With("p99_ns", figures.P99);

    private static JsonMap Of(IGrouping<Assumption, AssumedValue> places) =>
        new JsonMap()
            .With("id", places.Key.Id)
            .With("reason", places.Key.Reason)
            .With(
                "subjects",
                places
                    .Select(place => place.Subject ?? place.Workload)
                    .OfType<string>()
                    .Distinct(StringComparer.Ordinal)
                    .ToList()
            );
}
