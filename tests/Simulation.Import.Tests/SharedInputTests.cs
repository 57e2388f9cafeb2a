using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Testing;

namespace Simulation.Import.Tests;

/// <summary>Checks known facts about the traces and manifests of public applications.</summary>
public sealed class SharedInputTests : ImportTestBase
{
    [Fact]
    public void Online_Boutique_has_its_candidate_edges_and_a_load_generator()
    {
        ImportedSystem system = Read("online-boutique");

        Assert.Equal(35, Read("online-boutique/kubernetes-manifests.yaml").Input.Objects);
        Assert.Equal((11, 15), (system.Model.Services.Count, system.Model.CandidateEdges.Count));
        Assert.Equal([new Edge("loadgenerator", "frontend")], system.Model.ClientEdges);
        Assert.Equal(
            [1, 6, 7, 1],
            system
                .Model.CandidateEdges.GroupBy(edge => edge.From, StringComparer.Ordinal)
                .Select(edges => edges.Count())
        );
        Assert.Equal("frontend", Assert.Single(system.Model.Entries).Name);
        Assert.Equal("redis-cart", Assert.Single(system.Model.Services, one => one.Store is not null).Name);
        Assert.All(system.Model.Services.Where(one => one.Store is null), service =>
            Assert.True(service.Replicas.Value == 1 && service.Deployment!.Settings["probe"].Value != "off")
        );
        Assert.All(system.Model.Dependencies, call =>
            Assert.True(call.Timeout.IsAssumed && call.Retry.IsAssumed)
        );
        Assert.Contains(
            "shoppingassistantservice",
            Assert.Single(system.Log.Warnings),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Bookinfo_merges_versions_and_lists_its_routing_as_not_modelled()
    {
        ImportedSystem system = Read("bookinfo");

        Assert.Equal(
            ["details 1", "productpage 1", "ratings 1", "reviews 3"],
            system.Model.Services.Select(one => $"{one.Name} {one.Replicas.Value}")
        );
        Assert.StartsWith("no calls", Assert.Single(system.Log.Warnings), StringComparison.Ordinal);
        Assert.Contains("VirtualService reviews: weights; subsets", system.Log.NotModelled);
        Assert.Contains(
            "VirtualService ratings: routes that match headers, paths or callers; fault injection; subsets",
            system.Log.NotModelled
        );
        Assert.DoesNotContain("7s", OutputOf(system), StringComparison.Ordinal);
    }

    [Fact]
    public void Podinfo_takes_its_replicas_from_its_autoscalers()
    {
        ImportedSystem system = Read("podinfo");

        Assert.Equal([new Edge("frontend", "backend")], system.Model.CandidateEdges);
        Assert.Equal(
            [new(1, 2, 99), new Autoscaler(1, 4, 99)],
            system.Model.Services.Select(one => one.Deployment!.Autoscaler!.Value)
        );
        Assert.Contains("scaleTargetRef", Assert.Single(system.Log.Conflicts), StringComparison.Ordinal);
    }

    [Fact]
    public void The_hotel_has_sequential_calls_and_a_sampled_rate()
    {
        ImportedSystem system = Import(
            new()
            {
                Paths = [SharedImports.Require("hotel-reservation/jaeger-load25.json")],
                AgainstPaths = [SharedImports.Require("hotel-reservation/jaeger-load100.json")],
            }
        );

        Entry entry = Assert.Single(system.Model.Entries);
        Assert.Equal(
            (200, 2200, 6, "GET /hotels"),
            (system.Input.Traces, system.Input.Spans, system.Model.Services.Count, entry.Endpoint.Route)
        );
        Assert.Equal(
            ("search, reservation, profile", "geo, rate"),
            (StepsOf(entry.Endpoint), StepsOf(Service(system, "search").Endpoints[0]))
        );
        Assert.Equal((24, 114), (Math.Round(entry.Rate.Value), Math.Round(system.Against[0].Rate)));
        Assert.Equal(22.4, entry.Traced!.P50!.Value / 1e6, 0.15);
        Assert.Equal(71.8, entry.Traced.P99!.Value / 1e6, 0.1);
        Assert.Equal(99.6, system.Against[0].Traced.P99!.Value / 1e6, 0.1);
    }

    [Fact]
    public void The_OpenTelemetry_demo_needs_all_five_trace_repairs()
    {
        ImportedSystem system = Read("otel-demo");
        Entry EntryOf(string route) => system.Model.Entries.Single(entry => entry.Endpoint.Route == route);

        Assert.Equal(
            (141, 547, 1, 53),
            (
                system.Input.Traces,
                system.Input.Spans,
                system.Log.Counts[Irregularity.OrphanSpans],
                system.Log.Counts[Irregularity.JoinedLinks]
            )
        );
        Assert.Equal([new Edge("loadgenerator", "frontend-proxy")], system.Model.ClientEdges);
        Assert.Equal(
            "adservice>flagd checkoutservice>cartservice "
                + "frontend-proxy>frontend frontend>adservice frontend>cartservice "
                + "frontend>checkoutservice frontend>productcatalogservice frontend>recommendationservice "
                + "recommendationservice>flagd recommendationservice>productcatalogservice",
            string.Join(' ', EdgesOf(system))
        );
        Assert.Equal(
            "recommendationservice, productcatalogservice*4 4 at once",
            StepsOf(EntryOf("GET /api/recommendations").Endpoint.Dependencies[0].Target)
        );
        Assert.Equal(
            (1, 1),
            (EntryOf("POST /api/checkout").Traced!.ErrorRatio, EntryOf("POST /api/cart").Traced!.ErrorRatio)
        );
        Assert.All(system.Log.NotModelled, line =>
            Assert.Contains("EventStream", line, StringComparison.Ordinal)
        );
        Assert.False(Service(system, "cartservice").IsTraced);
    }

    [Fact]
    public void Yelp_has_shared_span_ids_and_too_few_traces_for_a_rate()
    {
        ImportedSystem system = Read("yelp", rate: 1);

        Assert.Contains("--rate", ErrorOf(() => Read("yelp")), StringComparison.Ordinal);
        Assert.Equal((16, 9), (system.Input.Spans, system.Model.Services.Count));
        Assert.Equal(
            ["blt", "memcache", "mysql"],
            system.Model.Services.Where(one => !one.IsTraced).Select(one => one.Name)
        );
        Assert.Empty(
            (
                "yelp-main>memcache yelp-main>mobile_api yelp-main>mysql "
                + "mobile_api>blt mobile_api>memcache mobile_api>spectre"
            )
                .Split(' ')
                .Except(EdgesOf(system), StringComparer.Ordinal)
        );
    }

    [Fact]
    public void Kafka_messages_are_asynchronous_calls_through_the_broker()
    {
        ImportedSystem system = Read("kafka-messaging", rate: 1);

        Assert.Equal(["kafka>servicea", "kafka>serviceb", "servicea>kafka"], EdgesOf(system));
        Assert.All(system.Model.Dependencies, call =>
            Assert.True(call.IsAsync.Value && !call.Target.Reaches(call.Caller))
        );
    }

    [Theory]
    [InlineData("aspire-shop", "Aspire")]
    [InlineData("hotel-reservation/docker-compose.yml", "Docker Compose")]
    public void Compose_and_Aspire_files_are_refused_with_advice(string path, string format)
    {
        string input = SharedImports.Require(path);

        Assert.Matches(format + ".*OTLP", ErrorOf(() => Import(new() { Paths = [input] })));
    }

    private static ImportedSystem Read(string path, double? rate = null) =>
        Import(new() { Paths = [SharedImports.Require(path)], Rate = rate });
}
