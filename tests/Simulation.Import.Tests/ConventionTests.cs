using Simulation.Import.Input;
using Simulation.Import.Model;
using static Simulation.Import.Tests.TestSpan;

namespace Simulation.Import.Tests;

/// <summary>Covers the ways in which common SDKs, proxies and Helm charts write traces and manifests.</summary>
public sealed class ConventionTests : ImportTestBase
{
    [Theory]
    [InlineData("rpc.response.status_code", "UNAVAILABLE", false, 1)]
    [InlineData("rpc.status_code", "NOT_FOUND", true, 0)]
    [InlineData("rpc.grpc.status_code", "12", false, 1)]
    [InlineData("status", "503", false, 1)]
    [InlineData("status", "active", false, 0)]
    [InlineData("http.status_code", "499", false, 1)]
    [InlineData("response_flags", "DC", false, 1)]
    [InlineData("response_flags", "-", false, 0)]
    public void A_status_attribute_decides_the_outcome(string key, string value, bool isMarked, double errors)
    {
        TestSpan span = Server("web", "GET /", 0, 10).With(key, value) with { Fails = isMarked };

        Assert.Equal(errors, Import(Repeat(30, _ => span)).Model.Entries[0].Traced!.ErrorRatio);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_failure_that_only_the_load_generator_saw_counts_against_the_endpoint(bool reachesServer)
    {
        TestSpan request = Call("web", "GET /", 0, 10) with { Service = "locust" };
        TestSpan failed = request.Failing() with { Children = reachesServer ? request.Children : [] };

        Entry entry = Assert.Single(
            Import(Repeat(60, index => index is >= 10 and < 40 ? failed : request)).Model.Entries
        );

        Assert.Equal((60, 0.5), (entry.Traced!.Count, entry.Traced.ErrorRatio));
    }

    [Fact]
    public void Connection_errors_before_the_system_has_started_are_left_out()
    {
        TestSpan request = Call("web", "GET /", 0, 10) with { Service = "locust" };
        TestSpan refused = request.Failing() with { Children = [] };

        ImportedSystem system = Import(Repeat(60, index => index < 20 ? refused : request));

        Assert.Equal(0, system.Model.Entries[0].Traced!.ErrorRatio);
        Assert.Equal(20, system.Log.Counts[Irregularity.UnansweredClientRequests]);
    }

    [Fact]
    public void A_heartbeat_of_a_server_is_not_an_entry_endpoint()
    {
        TestSpan heartbeat = Client("PUT", 0, 2).With("server.address", "eureka") with { Service = "web" };

        ImportedSystem system = Import(
            Repeat(40, index => index < 5 ? heartbeat : Server("web", "GET /", 0, 10))
        );

        Assert.Equal("GET /", Assert.Single(system.Model.Entries).Endpoint.Route);
        Assert.Equal(5, system.Log.Counts[Irregularity.BackgroundSpans]);
    }

    [Fact]
    public void Late_annotations_of_a_Zipkin_span_do_not_separate_its_client_and_server()
    {
        string path = Write(
            "z.json",
            """
            [{"traceId": "1", "id": "1", "kind": "SERVER", "name": "get /", "timestamp": 1000, "duration": 900,
              "localEndpoint": {"serviceName": "web"}},
             {"traceId": "1", "id": "2", "parentId": "1", "kind": "CLIENT", "timestamp": 1100, "duration": 500,
              "localEndpoint": {"serviceName": "web"}, "remoteEndpoint": {"serviceName": "vip"}},
             {"traceId": "1", "id": "2", "parentId": "1", "kind": "SERVER", "timestamp": 1200, "duration": 300,
              "localEndpoint": {"serviceName": "api"}},
             {"traceId": "1", "id": "2", "parentId": "1", "timestamp": 1150, "tags": {"thread": "7"}}]
            """
        );

        Assert.Equal(["web>api"], EdgesOf(Import(new() { Paths = [path], Rate = 1 })));
    }

    [Theory]
    [InlineData("")]
    [InlineData("http:")]
    public void A_span_that_is_named_after_its_path_gets_its_method_and_loses_parameters(string prefix)
    {
        TestSpan Request(string path) =>
            Server("web", prefix + path, 0, 10).With("http.method", "GET").With("http.path", path);

        ImportedSystem system = Import(Repeat(52, index => Request($"/users/{(char)('a' + (index % 26))}")));

        Assert.Equal("GET /users/{id}", Assert.Single(system.Model.Entries).Endpoint.Route);
    }

    [Fact]
    public void The_methods_of_a_large_gRPC_service_behind_a_sidecar_stay_separate()
    {
        TestSpan Request(int index) =>
            Server("cart", "cart.shop.svc.cluster.local:80/*", 0, 10)
                .With("http.method", "POST")
                .With("http.url", $"http://cart/shop.Cart/Get{(char)('A' + (index % 26))}");

        Assert.Equal(26, Import(Repeat(52, Request)).Model.Entries.Count);
    }

    [Fact]
    public void An_embedded_database_is_not_a_service() =>
        Assert.Empty(
            EdgesOf(
                Import(
                    Repeat(30, _ =>
                        Server("web", "GET /", 0, 10, Client("SELECT", 1, 5).With("db.system", "h2"))
                    )
                )
            )
        );

    [Fact]
    public void The_credentials_in_a_data_source_name_never_reach_the_output()
    {
        TestSpan query = Client("query", 1, 5).With("peer.service", "ann:canary@tcp(db:3306)/shop");

        Assert.DoesNotContain(
            "canary",
            OutputOf(Import(Repeat(30, _ => Server("web", "GET /", 0, 10, query)))),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(false, 3)]
    [InlineData(true, 1)]
    public void Retries_are_raised_only_if_no_call_used_them_up(bool oneFails, int retries)
    {
        TestSpan Get(double start, bool fails) =>
            Client("GET", start, start + 3).With("db.system", "redis") with
            {
                Fails = fails,
            };

        ImportedSystem system = Import(
            Repeat(40, index => Server("web", "GET /", 0, 10, Get(1, true), Get(5, oneFails && index == 0)))
        );

        Assert.Equal(retries, CallTo(system, "redis").Retry.Value!.Max);
    }

    [Theory]
    [InlineData("{optional: false}", true)]
    [InlineData("{optional: false, retry: none}", false)]
    public void A_survey_also_tries_a_retry_of_a_required_call_unless_the_facts_exclude_it(
        string facts,
        bool isTried
    )
    {
        ImportedSystem system = Import(
            Repeat(30, _ => Server("web", "GET /", 0, 10, Call("api", "GET /", 1, 5))),
            "calls: {web -> api: " + facts + "}"
        );

        Assert.Equal(
            isTried,
            OutputOf(system)
                .Contains(
                    "retry.max, value: 0, alternative: 1, alternative-is: better",
                    StringComparison.Ordinal
                )
        );
    }

    [Fact]
    public void The_second_capture_cannot_be_part_of_the_input()
    {
        string peak = Write("peak/t.json", Otlp(Repeat(30, _ => Server("web", "GET /", 0, 10))));

        Assert.Contains(
            "is also imported",
            ErrorOf(() => Import(new() { Paths = [Folder], AgainstPaths = [peak] })),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(
        "labels: {part: web}",
        """{name: OTEL_SERVICE_NAME, valueFrom: {fieldRef: {fieldPath: "metadata.labels['part']"}}}"""
    )]
    [InlineData("", """{name: OTEL_RESOURCE_ATTRIBUTES, value: "team=a, service.name=web"}""")]
    [InlineData("", "{name: JAEGER_SERVICE_NAME, value: web}")]
    [InlineData("annotations: {resource.opentelemetry.io/service.name: web}", "")]
    [InlineData("labels: {app.kubernetes.io/name: web}", "")]
    public void A_workload_with_a_release_prefix_is_matched_to_its_traces(string metadata, string variable) =>
        Assert.Equal(4, ReplicasOfWeb(Deployment("demo-frontend", metadata, variable)));

    [Fact]
    public void A_label_that_different_workloads_share_matches_none() =>
        Assert.Equal(
            1,
            ReplicasOfWeb(
                Deployment("demo-frontend", "labels: {app: web}", "")
                    + Deployment("demo-worker", "labels: {app: web}", "")
            )
        );

    [Theory]
    [InlineData(
        "apiVersion: v1\nkind: Service\napiVersion: v1\nkind: Service\n",
        "k.yaml:4:1: 'kind' is given twice"
    )]
    [InlineData("```yaml\nkind: Service\n```\n", "k.yaml:1:1: malformed YAML: remove the Markdown")]
    [InlineData("spec:\n  a:\u00A01\n  b: 2\n", "k.yaml:2:1: malformed YAML: replace the no-break")]
    public void A_manifest_that_was_pasted_or_concatenated_gets_advice(string text, string error) =>
        Assert.StartsWith(error, ErrorOf(() => Import("k.yaml", text)), StringComparison.Ordinal);

    private static string Deployment(string name, string metadata, string variable) =>
        $$"""
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: {{name}}}
            spec:
              replicas: 4
              strategy: {rollingUpdate: {maxSurge: 200%} }
              template:
                metadata: { {{metadata}} }
                spec: {containers: [{env: [{{variable}}]}]}

            """;

    private int ReplicasOfWeb(string manifests) =>
        Service(
            Import(Repeat(30, _ => Server("web", "GET /", 0, 10)), manifests: manifests),
            "web"
        ).Replicas.Value;
}
