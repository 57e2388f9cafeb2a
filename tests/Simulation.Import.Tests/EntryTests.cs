using Simulation.Import.Checking;
using Simulation.Import.Model;
using Simulation.Import.Writing;
using static Simulation.Import.Tests.TestSpan;

namespace Simulation.Import.Tests;

public sealed class EntryTests : ImportTestBase
{
    private static readonly TestSpan Request = Server("web", "GET /", 0, 20, Call("api", "GET /item", 1, 10));

    [Fact]
    public void A_span_that_only_links_to_its_parent_is_not_counted_as_load()
    {
        ImportedSystem system = Import(
            Repeat(40, _ => Server("web", "GET /", 0, 30, Request with { IsLinked = true }))
        );

        Assert.Equal((80, 40), (system.Input.Traces, Assert.Single(system.Model.Entries).Traced!.Count));
        Assert.Equal(["web>api"], EdgesOf(system));
    }

    [Fact]
    public void A_traced_load_generator_is_a_client_and_a_proxy_takes_the_routes_of_its_upstream()
    {
        ImportedSystem system = Import(
            Repeat(40, index =>
                new(
                    "driver",
                    "GET",
                    "client",
                    0,
                    30,
                    Server(
                        "envoy",
                        "ingress",
                        1,
                        29,
                        Call("web", $"GET /{(index % 4 == 0 ? "cart" : "home")}", 2, 28)
                    )
                )
            )
        );

        Assert.Equal(["driver"], system.Model.Clients);
        Assert.Null(system.Model.FindService("driver"));
        Assert.Equal(["envoy GET /home", "envoy GET /cart"], Routes(system));
    }

    [Fact]
    public void Streams_and_health_checks_are_left_out_and_listed()
    {
        ImportedSystem system = Import([
            Server("api", "Watch", 0, 30_000),
            Server("api", "GET /healthz", 0, 1),
            .. Repeat(40, _ => Request),
        ]);

        Assert.Equal(["web GET /"], Routes(system));
        Assert.Equal(
            ["api GET /healthz", "api Watch"],
            system.Log.NotModelled.Select(line => line.Split(':')[0])
        );
    }

    [Theory]
    [InlineData(null, null, null, 10.1)]
    [InlineData("0.25", null, null, 40.4)]
    [InlineData("0.25", 0.1, null, 101)]
    [InlineData("0.25", null, 7.0, 7)]
    public void The_rate_is_divided_by_the_sampling_probability(
        string? recorded,
        double? sampled,
        double? rate,
        double expected
    )
    {
        string path = Write(
            "t.json",
            Jaeger(Repeat(100, _ => recorded is null ? Request : Request.With("sampler.param", recorded)))
        );

        ImportedSystem system = Import(
            new()
            {
                Paths = [path],
                Sampling = sampled,
                Rate = rate,
            }
        );

        Assert.Equal(expected, system.Model.Entries[0].Rate.Value, 0.05);
        Assert.Equal(recorded is null, Service(system, "api").PeakConcurrency is not null);
        Assert.Equal(sampled is null ? 0 : 1, system.Log.Conflicts.Count);
    }

    [Fact]
    public void A_recorded_sampling_probability_keeps_its_decimal_value()
    {
        string path = Write("t.json", Jaeger(Repeat(100, _ => Request.With("sampler.param", "0.1"))));

        double RateAt(double? sampling) =>
            Import(new() { Paths = [path], Sampling = sampling }).Model.Entries[0].Rate.Value;

        Assert.Equal(RateAt(0.1), RateAt(null), tolerance: 1e-9);
    }

    [Fact]
    public void A_pause_between_captures_does_not_lower_the_rate() =>
        Assert.Equal(
            10,
            Import(Repeat(200, index => index < 100 ? Request : Server("web", "GET /", 3_600_000, 3_600_020)))
                .Model.Entries[0]
                .Rate.Value,
            0.2
        );

    [Fact]
    public void Too_few_or_rate_limited_traces_need_a_stated_rate()
    {
        Assert.Contains("--rate", ErrorOf(() => Import(Repeat(29, _ => Request))), StringComparison.Ordinal);
        Assert.Contains(
            "--rate",
            ErrorOf(() => Import(Repeat(40, _ => Request.With("sampler.type", "ratelimiting")))),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_entry_service_replaces_its_callers()
    {
        ImportOptions options = new() { Paths = [Write("t.json", Otlp(Repeat(40, _ => Request)))] };

        ImportedSystem system = Import(options with { EntryServices = ["api"] });

        Assert.Equal(["api GET /item"], Routes(system));
        Assert.Single(system.Model.Services);
        Assert.EndsWith(
            "did you mean 'api'?",
            ErrorOf(() => Import(options with { EntryServices = ["apj"] })),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Path_parameters_and_endpoints_past_the_limit_are_merged()
    {
        static string Word(int index) => $"{(char)('a' + (index / 26))}{(char)('a' + (index % 26))}";

        Assert.Equal(
            ["web GET /users/{id}/cart"],
            Routes(Import(Repeat(60, index => Server("web", $"GET /users/{Word(index)}/cart", 0, 1))))
        );
        ImportedSystem many = Import(Repeat(60, index => Server("web", Word(index), 0, 1)));
        Assert.Equal((50, "other"), (many.Model.Entries.Count, many.Model.Entries[0].Name));
    }

    [Fact]
    public void More_than_500_services_are_refused() =>
        Assert.Contains(
            "at most 500",
            ErrorOf(() => Import(Repeat(501, index => Server($"s{index}", "GET /", 0, 1)))),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(0.0, 22, 25, 0.0, "ok", null)]
    [InlineData(0.0, 24, 20, 0.0, "miss", "marks: suspect")]
    [InlineData(0.0, 20, 13, 0.0, "miss", "marks: suspect")]
    [InlineData(0.0, 20, 20, 0.04, "miss", "marks: suspect")]
    [InlineData(0.1, 20, 20, 0.1, "unhealthy", "marks: unknown")]
    public void The_self_check_marks_a_workload_that_it_does_not_confirm(
        double tracedErrors,
        int p50,
        int p99,
        double errors,
        string verdict,
        string? mark
    )
    {
        ImportedSystem system = Import(Repeat(100, _ => Request));
        Entry entry = system.Model.Entries[0];

        EntryCheck check = ModelCheck.Compare(
            entry,
            10,
            entry.Traced! with
            {
                ErrorRatio = tracedErrors,
            },
            new(1000, errors, p50 * Millisecond, p99 * Millisecond)
        );
        string scenario = ScenarioWriter
            .Write("test", system.Model, LoadPlan.For([(entry, 10)]), [check])
            .Text.ToString();

        Assert.Equal(verdict, check.Verdict);
        Assert.Equal(
            mark is not null,
            scenario.Contains($"{mark}, workloads: [get]", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void The_self_check_detects_a_correlation_that_the_model_lacks()
    {
        // Half of the requests reach db through both callees. The model draws the two calls independently.
        TestSpan Through(string service, double start, bool misses) =>
            Call(
                service,
                "GET /",
                start,
                start + 9,
                misses ? [Call("db", "GET /", start + 1, start + 5)] : []
            );
        Entry entry = Import(
            Repeat(100, index =>
                Server(
                    "web",
                    "GET /",
                    0,
                    30,
                    Through("a", 1, index % 2 == 0),
                    Through("b", 11, index % 2 == 0)
                )
            )
        ).Model.Entries[0];

        Assert.Equal(
            ["requests that reach db are 75%, not 50%"],
            ModelCheck.Compare(entry, 10, entry.Traced!, entry.Traced!).Misses
        );
    }

    private static IEnumerable<string> Routes(ImportedSystem system) =>
        system.Model.Entries.Select(entry => $"{entry.Endpoint.Service.Name} {entry.Endpoint.Route}");
}
