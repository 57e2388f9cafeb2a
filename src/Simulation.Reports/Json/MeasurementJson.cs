using System.Globalization;
using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Reports.Json.EvidenceJson;

namespace Simulation.Reports.Json;

/// <summary>Writes and reads the measurements of a run with the evidence that a gate needs.</summary>
internal static class MeasurementJson
{
    public const string Key = "measurements";

    /// <summary>Returns the value of <see cref="Key"/>, which has one line for each measurement.</summary>
    public static IEnumerable<object?> Of(RunResult run) =>
        run.Measurements.Select(one => new RawJson(JsonText.Line(Of(one.Key, one.Value)).TrimEnd()));

    /// <summary>Returns the measurements of an element of <c>runs</c>. Earlier releases stored none.</summary>
    public static Dictionary<MetricRequest, MetricValue> Read(JsonElement run)
    {
        Dictionary<MetricRequest, MetricValue> values = [];
        foreach (JsonElement one in Find(run, Key)?.EnumerateArray().ToArray() ?? [])
        {
            string? Text(string key) => Find(one, key)?.GetString();
            MetricRequest request = new(Text("metric") ?? "", Text("during"), Text("after"))
            {
                Workload = Text("workload"),
            };
            values[request] = new(Find(one, "value")?.GetDouble(), Text("why_missing") ?? "")
            {
                AtLeast = Find(one, "is_endless") is null
                    ? Find(one, "at_least")?.GetDouble()
                    : double.PositiveInfinity,
                InRestart = Find(one, "in_restart")?.GetDouble(),
                Evidence = Find(one, "evidence") is { } evidence ? ReadEvidence(evidence) : null,
            };
        }

        return values;
    }

    private static JsonMap Of(MetricRequest request, MetricValue value) =>
        new JsonMap()
            .With("metric", request.Expression)
            .WithKnown("workload", request.Workload)
            .WithKnown("during", request.During)
            .WithKnown("after", request.After)
            .With("value", Exactly(value.Value))
            .WithOnly(value.WhyMissing.Length > 0, "why_missing", value.WhyMissing)
            .WithKnown("at_least", Exactly(value.AtLeast))
            .WithOnly(value.AtLeast is double.PositiveInfinity, "is_endless", true)
            .WithKnown("in_restart", Exactly(value.InRestart))
            .WithKnown("evidence", value.Evidence is { } evidence ? Of(evidence) : null);

    private static JsonMap Of(Evidence evidence) =>
        new JsonMap()
            .With("start_ns", evidence.Start.Nanoseconds)
            .With("end_ns", evidence.End.Nanoseconds)
            .WithKnown("workload", evidence.Workload)
            .WithKnown("count", evidence.Count)
            .WithKnown("reads", evidence.Reads)
            .WithKnown("why_none", evidence.WhyNone)
            .WithKnown("why_fault_unseen", evidence.WhyFaultUnseen)
            .WithKnown("why_cut_short", evidence.WhyCutShort)
            .WithKnown("why_unfinished", evidence.WhyUnfinished)
            .WithKnown("calls", evidence.Latencies?.Requests)
            .WithKnown("calls_succeeded", evidence.Latencies?.Succeeded)
            .WithKnown("runs", evidence.Requests is { } runs ? ScriptJson.Counts(runs) : null)
            .WithKnown("value_of_runs", Exactly(evidence.ValueOfRequests));

    private static Evidence ReadEvidence(JsonElement stored)
    {
        long Number(string key) => stored.GetProperty(key).GetInt64();
        string? Text(string key) => Find(stored, key)?.GetString();
        return new(new SimTime(Number("start_ns")), new SimTime(Number("end_ns")))
        {
            Workload = Text("workload"),
            Count = Find(stored, "count")?.GetInt64(),
            Reads = Find(stored, "reads")?.GetInt32(),
            WhyNone = Text("why_none"),
            WhyFaultUnseen = Text("why_fault_unseen"),
            WhyCutShort = Text("why_cut_short"),
            WhyUnfinished = Text("why_unfinished"),
            Latencies = Find(stored, "calls") is null
                ? null
                : new(Number("calls_succeeded"), Number("calls")),
            Requests = ScriptJson.ReadCounts(Find(stored, "runs")),
            ValueOfRequests = Find(stored, "value_of_runs")?.GetDouble(),
        };
    }

    private static JsonMap WithKnown(this JsonMap map, string key, object? value) =>
        map.WithOnly(value is not null, key, value);

    /// <summary>A rounded baseline would differ from a repeat of the same run.</summary>
    private static RawJson? Exactly(double? value) =>
        value is { } number && double.IsFinite(number)
            ? new(number.ToString("R", CultureInfo.InvariantCulture))
            : null;
}
