using System.Text.Json;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

/// <summary>Imports a system in two zones with two databases, a cache and two topics, and surveys it.</summary>
public sealed class ImportedSystemTests : IDisposable
{
    private const int Buy = 0;
    private const int View = 1;

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-imported-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_loss_of_a_zone_fails_the_endpoint_whose_service_runs_only_there()
    {
        JsonElement row = Row(
            "zone:eu-west-1a:lost",
            "services: {redis: {zones: none}, kafka: {zones: none}}"
        );

        Assert.Equal(1, row.Result(Buy, "error_ratio"));
        Assert.All(Results(row, View, "error_ratio"), ratio => Assert.Equal(0, ratio));
    }

    [SlowFact]
    public void A_store_in_an_unknown_zone_gives_a_range()
    {
        double[] errors = Results(
            Row("zone:eu-west-1a:lost", "calls: {web -> redis: {optional: false}}"),
            View,
            "error_ratio"
        );

        Assert.Equal((0, 1), (errors.Min(), errors.Max()));
    }

    // An asynchronous standby misses 5 writes for each second of lag, within 2.5 standard deviations.
    [SlowTheory]
    [InlineData("postgresql", "lag: 3s", 6, 25)]
    [InlineData("postgresql", "lag: 5s", 13, 37)]
    [InlineData("postgresql", "lag: 10s", 33, 67)]
    [InlineData("mysql", "lag: 3s", 6, 25)]
    [InlineData("postgresql", "lag: 3s, workers: 8", 6, 25)]
    [InlineData("postgresql", "replication: sync", 0, 0)]
    public void A_failover_loses_the_writes_that_no_standby_has(
        string store,
        string facts,
        int least,
        int most
    )
    {
        JsonElement row = Row(
            $"{store}*:primary-down",
            $"services: {{{store}: {{replicas: 3, failover: 2s, {facts}}}}}"
        );

        Assert.InRange(row.Result(Buy, "lost_writes"), least, most);
        Assert.InRange(row.Result(Buy, "error_ratio"), 0.1, 0.6);
    }

    [Fact]
    public void A_load_balancer_may_hide_the_loss_of_an_entry_replica_but_not_of_a_required_service()
    {
        JsonElement row = Row(
            "zone:eu-west-1a:lost",
            "services: {web: {zones: [eu-west-1a, eu-west-1b]}}\ncalls: {web -> orders: {optional: false}}"
        );

        Assert.InRange(row.Result(View, "error_ratio"), 0.3, 0.7);
        Assert.Equal(0, Results(row, View, "error_ratio").Min());
        Assert.All(Results(row, Buy, "error_ratio"), ratio => Assert.Equal(1, ratio));
    }

    [Fact]
    public void Kafka_loses_unflushed_writes_only_if_its_crash_is_a_power_loss()
    {
        JsonElement row = Row("kafka:down", "calls: {web -> kafka: {async: false, optional: false}}");

        Assert.True(row.Result(View, "lost_writes") > 0);
        Assert.Equal(0, Results(row, View, "lost_writes").Min());
        Assert.Contains("S10", row.Cell(View).GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public void Messages_wait_for_a_consumer_that_is_down()
    {
        JsonElement row = Row("mail:down", "");

        Assert.Equal(0, row.Result(Buy, "error_ratio"));
        Assert.Equal(0, row.GetProperty("lost_work").GetProperty("count").GetInt32());
    }

    [Theory]
    [InlineData("")]
    [InlineData(", pool: {size: 5}")]
    public void A_broker_that_is_down_fails_the_producers_of_all_its_topics(string pool)
    {
        const string Waits = "async: false, optional: false, timeout: 100ms";
        JsonElement row = Row(
            "kafka:down",
            $"calls: {{web -> kafka: {{{Waits}{pool}}}, orders -> kafka: {{{Waits}}}}}"
        );

        Assert.All([Buy, View], page => Assert.InRange(row.Result(page, "error_ratio"), 0.9, 1));
    }

    [Fact]
    public void An_optional_cache_without_a_known_fallback_gives_only_a_lower_bound()
    {
        JsonElement row = Row("redis:down", "calls: {web -> redis: {optional: true}}");

        Assert.Equal(0, row.Result(View, "error_ratio"));
        Assert.Equal("lower-bound", row.Cell(View).Text("certainty"));
    }

    private static double[] Results(JsonElement row, int workload, string key) =>
        [
            row.Result(workload, key),
            .. row.Cell(workload)
                .GetProperty("alternatives")
                .EnumerateArray()
                .Select(one => one.GetProperty(key).GetDouble()),
        ];

    /// <summary>Returns the OTLP lines of one request. Only the service "orders" is in zone a.</summary>
    private static string[] TraceOf(int number)
    {
        static IEnumerable<object> Attributes(params string[] pairs) =>
            pairs
                .Select(pair => pair.Split('='))
                .Select(pair => new { key = pair[0], value = new { stringValue = pair[1] } });

        string Span(
            (int Id, int Parent) link,
            string service,
            string name,
            string kind,
            Range ms,
            params string[] tags
        )
        {
            string Time(Index offset) => $"{1_700_000_000_000 + (number * 100) + offset.Value}000000";
            var span = new
            {
                traceId = $"{number:x32}",
                spanId = $"{link.Id:x16}",
                parentSpanId = link.Parent == 0 ? "" : $"{link.Parent:x16}",
                name,
                kind = $"SPAN_KIND_{kind}",
                startTimeUnixNano = Time(ms.Start),
                endTimeUnixNano = Time(ms.End),
                attributes = Attributes(tags),
            };
            string zone = service == "orders" ? "eu-west-1a" : "eu-west-1b";
            var resource = new
            {
                attributes = Attributes($"service.name={service}", $"cloud.availability_zone={zone}"),
            };
            return JsonSerializer.Serialize(
                new
                {
                    resourceSpans = new[]
                    {
                        new { resource, scopeSpans = new[] { new { spans = new[] { span } } } },
                    },
                }
            );
        }

        return number % 2 == 0
            ?
            [
                Span((1, 0), "web", "GET /view", "SERVER", 0..9),
                Span((2, 1), "web", "GET", "CLIENT", 1..3, "db.system=redis"),
                Span(
                    (3, 1),
                    "web",
                    "send seen",
                    "PRODUCER",
                    4..5,
                    "messaging.system=kafka",
                    "messaging.destination.name=seen"
                ),
            ]
            :
            [
                Span((1, 0), "web", "GET /buy", "SERVER", 0..30),
                Span((2, 1), "web", "POST", "CLIENT", 1..29),
                Span((3, 2), "orders", "POST /order", "SERVER", 2..28),
                Span((4, 3), "orders", "INSERT", "CLIENT", 3..9, "db.system=postgresql"),
                Span((5, 3), "orders", "CALL", "CLIENT", 10..20, "db.system=mysql"),
                Span((6, 3), "orders", "send sold", "PRODUCER", 21..22, "messaging.system=kafka"),
                Span((7, 6), "mail", "process sold", "CONSUMER", 40..50, "messaging.system=kafka"),
            ];
    }

    private JsonElement Row(string fault, string facts)
    {
        string traces = Path.Combine(_folder, "traces.jsonl");
        File.WriteAllLines(traces, Enumerable.Range(1, 200).SelectMany(TraceOf));
        File.WriteAllText(Path.Combine(_folder, "shop.facts.yaml"), facts);
        (int exit, _, string error) = Simlab("", "import", traces, "--name", "shop", "--out", _folder);
        Assert.True(exit == 0, error);

        string[] options =
        [
            "--fault",
            fault,
            "--fault-for",
            "10s",
            "--no-report",
            "--jobs",
            "1",
            "-o",
            "json",
        ];
        string output = Simlab("", ["survey", Path.Combine(_folder, "shop.yaml"), .. options]).Output;
        return JsonElement.Parse(output).GetProperty("variants")[0].GetProperty("rows")[1];
    }
}
