using System.Text.Json;
using Simulation.Reports.Exporters;
using Simulation.Reports.Files;
using Simulation.Reports.Traces;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports.Traces;

public sealed class RequestTraceTests
{
    private const string Text = """
        scenario: v1
        name: a-way-through
        duration: 20s
        params:
          traces: 100%
        topology:
          regions:
            eu: {nodes: [n1, n2, n3]}
          links:
            - within: [eu]
              latency: 1ms
        components:
          store: {kind: kv-store, protocol: raft}
          backend: {kind: service, runs-on: [n2, n3], service-time: 20ms, calls: [store]}
          front: {kind: service, runs-on: [n1], workers: 50, calls: [backend], policy: {timeout: 150ms, retry: {max: 3}}}
        workload:
          - {name: people, clients: {eu: 3}, target: front, rate: 60/s, keys: {count: 9, pick: uniform}}
        faults:
          - {id: gone, at: 5s, for: 3s, inject: crash, nodes: [n3]}
        report:
          traces: ${traces}
        """;

    private static Lazy<RunResult> All { get; } = new(() => Run("100%"));

    [SlowFact]
    public void Child_spans_are_consistent_with_their_parent_spans()
    {
        SpanOutcome[] spans = [.. All.Value.Spans];

        Assert.Equal(Enumerable.Range(0, spans.Length), spans.Select(span => span.Number));
        foreach (SpanOutcome part in spans.Where(span => span.Parent is not null))
        {
            SpanOutcome whole = spans[part.Parent!.Value];
            Assert.Equal((whole.Client, whole.Operation), (part.Client, part.Operation));
            Assert.True(whole.Begin <= part.Begin);
            Assert.NotEqual(whole.IsCall, part.IsCall);
            Assert.True(part.IsCall || part.Place == whole.Place);
        }

        Assert.Contains(spans, span => span is { Status: "given up", IsCall: true });
        Assert.Contains(spans, span => span.End is null);
        Assert.Contains(spans, span => span.Queued.Nanoseconds > 0);
    }

    [SlowFact]
    public void Every_request_has_a_span_tree_and_the_slowest_is_the_longest()
    {
        IReadOnlyList<RequestTrace> traces = RequestTrace.Of(All.Value);
        RequestTrace slowest = RequestTrace.Slowest(All.Value)!;

        Assert.InRange(traces.Count, 1_000, All.Value.Workloads[0].History.Operations.Count);
        Assert.All(traces, trace => Assert.Null(trace.Spans[0].Parent));
        Assert.All(traces, trace => Assert.True(trace.Length <= slowest.Length));
        Assert.True(slowest.Length.Nanoseconds > 150_000_000);
    }

    [SlowFact]
    public void A_tree_is_drawn_to_scale()
    {
        IReadOnlyList<string> lines = RequestTrace.Slowest(All.Value)!.ToLines();

        Assert.Single(lines.Select(line => line.IndexOf('|', StringComparison.Ordinal)).Distinct());
        Assert.Single(lines.Select(line => line.LastIndexOf('|')).Distinct());
        Assert.Contains(" of people ", lines[0], StringComparison.Ordinal);
        Assert.StartsWith("  front@n1 ", lines[1], StringComparison.Ordinal);
        Assert.StartsWith("    calls backend@", lines[2], StringComparison.Ordinal);
    }

    [SlowFact]
    public void Tracing_requests_does_not_change_the_run()
    {
        RunResult none = Run("0%");
        RunResult some = Run("10%");

        Assert.Equal(All.Value.Fingerprint, none.Fingerprint);
        Assert.Empty(none.Spans);
        Assert.Empty(TracesJsonl.Write(none));
        int all = RequestTrace.Of(All.Value).Count;
        Assert.InRange(RequestTrace.Of(some).Count, all * 7 / 100, all * 13 / 100);
    }

    [SlowFact]
    public void Trace_exports_contain_every_span()
    {
        string[] lines = TracesJsonl.Write(All.Value).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        using JsonDocument last = JsonDocument.Parse(lines[^1]);
        Assert.Equal(All.Value.Spans.Count, lines.Length);
        Assert.Equal(lines.Length - 1, last.RootElement.GetProperty("span").GetInt32());

        using JsonDocument document = JsonDocument.Parse(OtlpJson.WriteRequest(All.Value));
        JsonElement[] spans =
        [
            .. document
                .RootElement.GetProperty("resourceSpans")[0]
                .GetProperty("scopeSpans")[0]
                .GetProperty("spans")
                .EnumerateArray(),
        ];
        HashSet<string?> ids = [.. spans.Select(span => span.GetProperty("spanId").GetString())];
        JsonElement[] parts = [.. spans.Where(span => span.TryGetProperty("parentSpanId", out _))];
        Assert.Equal(spans.Length, ids.Count);
        Assert.Equal(All.Value.Spans.Count, parts.Length);
        Assert.All(parts, part => Assert.Contains(part.GetProperty("parentSpanId").GetString(), ids));
    }

    private static RunResult Run(string traces) =>
        TestScenario.Run(TestScenario.Load(Text, "traces=" + traces)[0]);
}
