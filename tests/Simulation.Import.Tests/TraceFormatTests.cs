using System.IO.Compression;
using System.Text;
using Simulation.Import.Input;
using static Simulation.Import.Tests.TestSpan;

namespace Simulation.Import.Tests;

public sealed class TraceFormatTests : ImportTestBase
{
    private static readonly TestSpan[] Traces =
    [
        .. Repeat(40, index =>
            Server(
                "web",
                "GET /",
                0,
                30 + index,
                Call(
                    "api",
                    "GET /item",
                    1,
                    20,
                    Call("db", "GET /row", 5, 10) with
                    {
                        Fails = index % 10 == 0,
                    }
                )
            )
        ),
    ];

    [Fact]
    public void The_three_formats_give_the_same_output()
    {
        ImportedSystem otlp = Import("a", Otlp(Traces));

        Assert.Equal(["api>db", "web>api"], EdgesOf(otlp));
        Assert.Equal((40, 200), (otlp.Input.Traces, otlp.Input.Spans));
        Assert.Equal(OutputOf(otlp), OutputOf(Import("b", Jaeger(Traces))));
        Assert.Equal(OutputOf(otlp), OutputOf(Import("c", Zipkin(Traces))));
        Assert.Equal(OutputOf(otlp), OutputOf(Import("d", $"[{Zipkin(Traces)}]")));
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public void A_gzipped_file_with_a_byte_order_mark_is_detected_by_its_content(string encoding)
    {
        string path = Path.Combine(Folder, "export.dat");
        using (
            StreamWriter writer = new(
                new GZipStream(File.Create(path), CompressionLevel.Fastest),
                Encoding.GetEncoding(encoding)
            )
        )
        {
            writer.Write(Otlp(Traces).ReplaceLineEndings("\r\n"));
        }

        Assert.Equal(200, Import(new() { Paths = [Folder] }).Input.Spans);
    }

    [Fact]
    public void A_span_kind_may_be_written_as_a_float() =>
        Assert.Equal(
            OutputOf(Import(Traces)),
            OutputOf(Import("t.json", Otlp(Traces).MustReplace("\"kind\":3", "\"kind\":3.0")))
        );

    [Fact]
    public void The_order_of_spans_and_files_does_not_change_the_output()
    {
        string[] lines = [.. OtlpLines(Traces)];
        new Random(1).Shuffle(lines);
        string[] paths =
        [
            Write("z.json", string.Join('\n', lines[..77])),
            Write("sub/a.json", string.Join('\n', lines[77..])),
        ];

        Assert.Equal(OutputOf(Import(Traces)), OutputOf(Import(new() { Paths = paths })));
    }

    [Fact]
    public void Protobuf_json_with_base64_ids_and_the_resource_last_is_read()
    {
        string path = Write(
            "tempo.json",
            """
            {"batches": [
              {"instrumentationLibrarySpans": [{"spans": [
                {"trace_id": "AAAAAAAAAAEAAAAAAAAAAg==", "span_id": "AAAAAAAAAAE=", "name": "a",
                 "kind": "SPAN_KIND_SERVER",
                 "start_time_unix_nano": 1700000000000000000, "end_time_unix_nano": 1.700000000005e18}]}],
               "resource": {"attributes": [{"value": {"string_value": "web"}, "key": "service.name"}]}},
              {"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "api"}}]},
               "scopeSpans": [{"spans": [
                {"traceId": "00000000000000010000000000000002", "spanId": "2",
                 "parentSpanId": "0000000000000001", "name": "b",
                 "startTimeUnixNano": "1700000000001000000", "endTimeUnixNano": "1700000000003000000"}]}]}]}
            """
        );

        ImportedSystem system = Import(new() { Paths = [path], Rate = 1 });

        Assert.Equal(["web>api"], EdgesOf(system));
        Assert.Equal([3 * Millisecond], Service(system, "web").Endpoints[0].ServiceTime.Value);
    }

    [Fact]
    public void A_gzip_file_that_was_cut_between_two_lines_is_reported_as_truncated()
    {
        string[] lines = Otlp(Traces).Split('\n');
        using MemoryStream packed = new();
        using StreamWriter writer = new(new GZipStream(packed, CompressionLevel.Fastest));
        writer.Write(string.Concat(lines[..180].Select(line => line + "\n")));
        writer.Flush();
        File.WriteAllBytes(Path.Combine(Folder, "t.json.gz"), packed.ToArray());

        ImportedSystem system = Import(new() { Paths = [Folder] });

        Assert.Equal((180, 1), (system.Input.Spans, system.Log.Counts[Irregularity.TruncatedFiles]));
    }

    [Theory]
    [InlineData("")]
    [InlineData("\n")]
    public void A_truncated_last_line_is_a_warning(string ending)
    {
        ImportedSystem system = Import("t.json", Otlp(Traces)[..^200] + ending);

        Assert.Equal((199, 1), (system.Input.Spans, system.Log.Counts[Irregularity.TruncatedFiles]));
        Assert.Contains(system.Log.Warnings, warning =>
            warning.Contains("t.json:200: the file is truncated", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Malformed_json_is_reported_with_its_line_and_without_its_content()
    {
        string error = ErrorOf(() => Import("t.json", Otlp(Traces) + "{\"a\": topsecret}\n" + Otlp(Traces)));

        Assert.StartsWith("t.json:201:8: malformed JSON", error, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "t.json",
        "[\n{\"traceId\": \"1\", \"id\": \"2\", \"timestamp\": \"noon\"}]",
        "t.json:2: a span's timestamp"
    )]
    [InlineData("t.json", "{\"resourceMetrics\": []}", "no spans found")]
    [InlineData("t.json", "", "no spans found")]
    [InlineData("t.json", "{\"data\": [{\"spans\": [", "truncated before its first complete span")]
    [InlineData("t.json", "[{\"traceId\": \"1\", \"binaryAnnotations\": []}]", "Zipkin v1")]
    [InlineData("t.json", "{\"resources\": {\"db\": {\"type\": \"container.v0\"}}}", "Aspire")]
    [InlineData("t.pb", "\n\u0001\u0002", "OTLP protobuf")]
    [InlineData("t.zip", "PK\u0003\u0004", "Unpack")]
    [InlineData("c.yml", "services:\n  web: {image: nginx}", "Docker Compose")]
    [InlineData(
        "d.yaml",
        "kind: Deployment\nmetadata:\n  name: {{ .Release.Name }}",
        "d.yaml:3: a Helm chart"
    )]
    [InlineData("d.yaml", "{{- if .Values.enabled }}\nkind: Service\n{{- end }}", "helm template")]
    [InlineData("kustomization.yaml", "resources: [a.yaml]", "kubectl kustomize")]
    [InlineData("d.yaml", "kind: Service\nspec: [a, b\nmetadata: {}", "malformed YAML")]
    [InlineData("notes.txt", "hello", "unknown format")]
    public void An_unsupported_or_malformed_file_gets_advice(string name, string text, string expected) =>
        Assert.Contains(expected, ErrorOf(() => Import(name, text)), StringComparison.Ordinal);

    [Fact]
    public void Other_files_in_a_folder_are_skipped_and_counted()
    {
        Write("t.json", Otlp(Traces));
        Write("README.md", "[link](x)");
        Write("compose.yaml", "services:\n  web: {image: nginx}");

        ImportedSystem system = Import(new() { Paths = [Folder] });

        Assert.Equal(2, system.Log.Counts[Irregularity.SkippedFiles]);
        Assert.Contains(system.Log.Warnings, warning =>
            warning.Contains("Docker Compose", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Irregular_spans_are_counted_and_add_no_load()
    {
        string[] lines =
        [
            .. OtlpLines([.. Traces, Server("web", "GET /", 5, 1), new("web", "GET /", "strange", 0, 1)]),
        ];

        // The fourth line is the client span of the first call to db.
        ImportedSystem system = Import(
            "t.json",
            string.Join('\n', [.. lines[..3], .. lines[4..], .. lines[10..13]])
        );

        Assert.Equal(3, system.Log.Counts[Irregularity.DuplicateSpans]);
        Assert.Equal(1, system.Log.Counts[Irregularity.OrphanSpans]);
        Assert.Equal(1, system.Log.Counts[Irregularity.NegativeDurations]);
        Assert.Equal(1, system.Log.Counts[Irregularity.UnknownSpanKinds]);
        Assert.Equal(41, Assert.Single(system.Model.Entries).Traced!.Count);
    }

    [Fact]
    public void Spans_that_are_their_own_ancestors_or_too_deep_are_left_out()
    {
        TestSpan deep = Enumerable
            .Range(0, 249)
            .Aggregate(new TestSpan("web", "work", "internal", 0, 1), (inner, _) =>
                inner with
                {
                    Children = [inner],
                }
            );
        string cycle = """
            [{"traceId": "f", "id": "a1", "parentId": "a2", "timestamp": 5},
             {"traceId": "f", "id": "a2", "parentId": "a1", "timestamp": 5}]
            """;

        ImportedSystem system = Import(
            "t.json",
            Otlp([.. Traces, Server("web", "GET /", 0, 1, deep)]) + cycle
        );

        Assert.Equal(
            (2, 51),
            (system.Log.Counts[Irregularity.CyclicSpans], system.Log.Counts[Irregularity.TooDeepSpans])
        );
    }

    [Fact]
    public void Past_the_span_limit_whole_traces_are_sampled_and_the_rate_is_kept()
    {
        string path = Write(
            "t.json",
            Otlp(Repeat(1000, _ => Server("web", "GET /", 0, 9, Call("api", "GET /", 1, 5))))
        );

        ImportedSystem system = Import(new() { Paths = [path], SpansMax = 1000 });

        Assert.InRange(system.Input.Spans, 500, 1000);
        Assert.Equal(system.Input.Traces * 3, system.Input.Spans);
        Assert.InRange(system.Model.Entries[0].Rate.Value, 8.5, 11.5);
        Assert.Null(Service(system, "api").PeakConcurrency);
    }
}
