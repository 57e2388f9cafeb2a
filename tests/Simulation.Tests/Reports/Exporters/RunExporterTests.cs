using System.Text.Json;
using Simulation.Histories;
using Simulation.Histories.Reading;
using Simulation.Histories.Writing;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Exporters;
using Simulation.Reports.Traces;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports.Exporters;

public sealed class RunExporterTests
{
    private static readonly RunResult Run = SampleRuns.Run("session", 42);

    [Fact]
    public void A_history_round_trips_through_EDN()
    {
        History history = new(
            "shoppers",
            [
                CreateOperation(0, Outcome.Succeeded),
                CreateOperation(1, Outcome.Refused),
                CreateOperation(2, Outcome.Lost),
            ]
        );

        HistoryFile read = HistoryReader.Read("shoppers", JepsenEdn.Write(history));

        Assert.Empty(read.Problems);
        Assert.Equal(HistoryJsonl.ToText(history), HistoryJsonl.ToText(read.Histories[0]));
    }

    [Fact]
    public void A_micro_operation_function_is_an_EDN_keyword()
    {
        Operation transaction = new()
        {
            Index = 0,
            Process = 3,
            Function = Functions.Transaction,
            Argument = Value.Of(Value.Of(Value.Of("append"), Value.Of("k1"), Value.Of(7))),
            InvokedOrder = 0,
            CompletedOrder = int.MaxValue,
        };

        string edn = JepsenEdn.Write(new History("t", [transaction]));

        Assert.Contains(":f :txn", edn, StringComparison.Ordinal);
        Assert.Contains(":value [[:append \"k1\" 7]]", edn, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("otlp-request")]
    [InlineData("chrome-trace")]
    public void Every_operation_is_in_the_document(string name)
    {
        RunExporter exporter = RunExporterCatalog.All.Single(one => one.Name == name);

        using JsonDocument document = JsonDocument.Parse(exporter.Write(Run, []));

        int count =
            name == "otlp-request"
                ? document
                    .RootElement.GetProperty("resourceSpans")[0]
                    .GetProperty("scopeSpans")[0]
                    .GetProperty("spans")
                    .GetArrayLength()
                : document
                    .RootElement.GetProperty("traceEvents")
                    .EnumerateArray()
                    .Count(one =>
                        one.GetProperty("ph").GetString() == "X" && one.GetProperty("pid").GetInt32() > 0
                    );
        Assert.Equal(Run.Workloads[0].History.Operations.Count, count);
    }

    [Fact]
    public void OTLP_lines_stay_within_the_collectors_size_limit()
    {
        string[] lines = OtlpJson.Write(Run).TrimEnd('\n').Split('\n');

        int count = lines.Sum(line =>
        {
            using JsonDocument document = JsonDocument.Parse(line);
            return document
                .RootElement.GetProperty("resourceSpans")[0]
                .GetProperty("scopeSpans")[0]
                .GetProperty("spans")
                .GetArrayLength();
        });
        Assert.True(lines.Length > 1);
        Assert.All(lines, line => Assert.InRange(line.Length, 1, 1 << 20));
        Assert.Equal(Run.Workloads[0].History.Operations.Count, count);
    }

    [Fact]
    public void A_receivers_vector_clock_includes_the_senders()
    {
        TraceLine[] trace =
        [
            new(SimTime.Zero, TraceKind.Happened, "a", null, "wakes"),
            new(SimTime.Zero, TraceKind.Sent, "a", "b", "Hello"),
            new(SimTime.Zero, TraceKind.Happened, "b", null, "wakes"),
            new(SimTime.Zero + 1.Seconds, TraceKind.Delivered, "a", "b", "Hello"),
        ];

        string log = ShiVizLog.Write(trace);

        Assert.Equal(
            """
            a {"a":1}
            0s wakes
            a {"a":2}
            0s sends Hello to b
            b {"b":1}
            0s wakes
            b {"a":2, "b":2}
            1s receives Hello from a

            """.ReplaceLineEndings("\n"),
            log
        );
    }

    [Fact]
    public void Every_exporter_ends_its_output_with_a_newline()
    {
        TraceLine sent = new(SimTime.Zero, TraceKind.Sent, "a", "b", "Hello");

        Assert.All(RunExporterCatalog.All, exporter =>
            Assert.EndsWith("\n", exporter.Write(Run, [sent]), StringComparison.Ordinal)
        );
    }

    private static Operation CreateOperation(int index, Outcome outcome) =>
        new()
        {
            Index = index,
            Process = index,
            Function = Functions.Write,
            Key = "k\"1",
            Argument = Value.Of(index),
            Outcome = outcome,
            Error = outcome == Outcome.Refused ? "no leader" : null,
            Invoked = new SimTime(index * 100),
            Completed = outcome == Outcome.Lost ? null : new SimTime((index * 100) + 50),
            InvokedOrder = index * 2,
            CompletedOrder = outcome == Outcome.Lost ? int.MaxValue : (index * 2) + 1,
        };
}
