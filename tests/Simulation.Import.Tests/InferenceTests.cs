using Simulation.Import.Input;
using Simulation.Import.Model;
using static Simulation.Import.Tests.TestSpan;

namespace Simulation.Import.Tests;

public sealed class InferenceTests : ImportTestBase
{
    [Fact]
    public void Own_time_excludes_the_union_of_calls_and_delay_cancels_clock_skew()
    {
        TestSpan skewed = Client("GET", 10, 30, Server("b", "GET /", 5011, 5027));

        ImportedSystem system = Import(Repeat(40, _ => Web(Call("a", "GET /", 5, 25), skewed)));

        Assert.Equal("(a | b)", Steps(system));
        Assert.All(Service(system, "web").Endpoints[0].ServiceTime.Value, time =>
            Assert.Equal(65 * Millisecond, time)
        );
        Assert.Equal(4 * Millisecond, CallTo(system, "b").Delay[0]);
        Assert.Equal(40, system.Log.Counts[Irregularity.SkewedCalls]);
    }

    [Fact]
    public void A_chain_of_calls_can_run_beside_a_long_call() =>
        Assert.Equal(
            "(slow | (a, b)), c",
            Steps(_ => [To("slow", 1, 50), To("a", 2, 20), To("b", 21, 40), To("c", 51, 60)])
        );

    [Fact]
    public void Interleaved_loops_are_repeats_and_not_parallel() =>
        Assert.Equal(
            "a*2/3, b*2/3",
            Steps(index =>
                [
                    .. Enumerable
                        .Range(0, 4 + (index % 2 * 2))
                        .Select(call => To(call % 2 == 0 ? "a" : "b", call * 5, (call * 5) + 5.5)),
                ]
            )
        );

    [Fact]
    public void A_fixed_number_of_interleaved_calls_keeps_its_order() =>
        Assert.Equal(
            "a, b, a, b",
            Steps(_ => [To("a", 0, 10), To("b", 9.5, 20), To("a", 20, 30), To("b", 30, 40)])
        );

    [Fact]
    public void A_fan_out_has_a_histogram_and_a_concurrency() =>
        Assert.Equal(
            "a*2/3/4 4 at once",
            Steps(index => [.. Enumerable.Repeat(To("a", 1, 20), 2 + (index % 3))])
        );

    [Fact]
    public void A_call_that_some_requests_make_has_a_probability() =>
        Assert.Equal(
            "a, 25% b",
            Steps(index => index % 4 == 0 ? [To("a", 1, 9), To("b", 10, 20)] : [To("a", 1, 9)])
        );

    [Fact]
    public void Calls_that_occur_together_share_one_probability() =>
        Assert.Equal(
            "a, 25% (b, c)",
            Steps(index =>
                index % 4 == 0 ? [To("a", 1, 9), To("b", 10, 20), To("c", 21, 30)] : [To("a", 1, 9)]
            )
        );

    [Fact]
    public void Calls_that_exclude_each_other_are_alternatives() =>
        Assert.Equal("(75% b / 25% a)", Steps(index => [To(index % 4 == 0 ? "a" : "b", 1, 9)]));

    [Fact]
    public void A_call_that_outlives_its_request_is_asynchronous() =>
        Assert.Equal("mail async", Steps(_ => [To("mail", 80, 140)]));

    [Fact]
    public void An_endpoint_that_behaves_differently_for_each_caller_is_split()
    {
        ImportedSystem system = Import(
            Repeat(80, index =>
                index % 2 == 0
                    ? Server("web", "GET /a", 0, 50, Call("api", "GET /x", 1, 40, To("db", 5, 10)))
                    : Server("web", "GET /b", 0, 50, Call("api", "GET /x", 1, 40))
            )
        );

        Assert.Equal(
            ["db", ""],
            system.Model.Entries.Select(entry => StepsOf(entry.Endpoint.Dependencies[0].Target))
        );
    }

    [Fact]
    public void A_cycle_between_endpoints_is_unrolled()
    {
        ImportedSystem system = Import(
            Repeat(40, index =>
                index % 2 == 0
                    ? Server("a", "GET /", 0, 9, To("b", 1, 8))
                    : Server("b", "GET /", 0, 9, To("a", 1, 8))
            )
        );

        Assert.Equal(["a>b", "b>a"], EdgesOf(system));
        Assert.DoesNotContain(system.Model.Dependencies, call => call.Target.Reaches(call.Caller));
    }

    [Fact]
    public void A_timed_out_call_under_a_successful_request_is_optional_with_that_timeout()
    {
        TestSpan timedOut = Client("GET", 1, 51.3)
            .With("server.address", "recs")
            .With("error.type", "timeout");

        ImportedSystem system = Import(
            Repeat(40, index => Web(index == 7 ? timedOut : To("recs", 1, 20), To("db", 60, 70)))
        );

        Assert.Equal(
            (true, Source.Inferred),
            (CallTo(system, "recs").IsOptional.Value, CallTo(system, "recs").IsOptional.Source)
        );
        Assert.Equal(50 * Millisecond, CallTo(system, "recs").Timeout.Value);
        Assert.True(CallTo(system, "db") is { IsOptional.IsAssumed: true, Timeout.IsAssumed: true });
    }

    [Fact]
    public void A_rejected_request_does_not_make_a_call_optional()
    {
        ImportedSystem system = Import(
            Repeat(40, _ => Web(To("a", 1, 9).Failing().With("http.response.status_code", "404")))
        );

        Assert.True(CallTo(system, "a").IsOptional.IsAssumed);
        Assert.Equal(0, Service(system, "a").Endpoints[0].ErrorRatio);
    }

    [Fact]
    public void An_error_belongs_to_the_service_in_which_it_starts()
    {
        TestSpan failing = Client("GET", 1, 9, Server("a", "GET /", 2, 8).Failing()).Failing();

        ImportedSystem system = Import(
            Repeat(40, index => index % 4 == 0 ? Web(failing).Failing() : Web(To("a", 1, 9)))
        );

        Assert.Equal(
            (0, 0.25),
            (Service(system, "web").Endpoints[0].ErrorRatio, Service(system, "a").Endpoints[0].ErrorRatio)
        );
        Assert.Equal(
            (false, Source.Inferred),
            (CallTo(system, "a").IsOptional.Value, CallTo(system, "a").IsOptional.Source)
        );
    }

    [Fact]
    public void A_resent_call_is_a_retry_and_not_a_repeat()
    {
        TestSpan[] attempts =
        [
            To("a", 1, 5).Failing(),
            To("a", 25, 30).Failing().With("http.request.resend_count", "1"),
            To("a", 50, 55),
        ];

        ImportedSystem system = Import(
            Repeat(40, index => index % 10 == 0 ? Web(attempts) : Web(To("a", 1, 5)))
        );

        Assert.Equal("a", Steps(system));
        Assert.Equal(new RetryPolicy(2, "constant(20ms)"), CallTo(system, "a").Retry.Value);
        Assert.True(CallTo(system, "a").IsOptional.IsAssumed);
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, null)]
    public void A_pool_is_inferred_only_if_calls_wait_at_the_peak(bool waits, int? expected)
    {
        TestSpan third = Client("GET", waits ? 5 : 30, 50, Server("db", "GET /", 30.5, 49.5));

        ImportedSystem system = Import(Repeat(40, _ => Web(To("db", 1, 30), To("db", 3, 60), third)));

        Assert.Equal(
            (expected, 2),
            (Service(system, "db").Workers.Value, Service(system, "db").PeakConcurrency)
        );
        Assert.Equal(Millisecond, CallTo(system, "db").Delay[^1]);
    }

    [Fact]
    public void A_stated_pool_removes_waiting_from_the_service_time()
    {
        IEnumerable<TestSpan> traces = Repeat(40, _ => Web(To("db", 1, 22), To("db", 3, 42)));

        ImportedSystem system = Import(traces, "services: {db: {workers: 1}}");

        Assert.Equal(20 * Millisecond, Service(system, "db").Endpoints[0].ServiceTime.Value[^1]);
        Assert.Empty(system.Log.Conflicts);
    }

    [Fact]
    public void Replicas_are_the_instances_that_overlap_in_time()
    {
        Assert.Equal(
            3,
            Service(
                Import(Repeat(90, index => Web() with { Instance = $"{index % 3}" })),
                "web"
            ).Replicas.Value
        );
        Assert.Equal(
            2,
            Service(
                Import(Repeat(90, index => Web() with { Instance = $"{index / 15}" })),
                "web"
            ).Replicas.Value
        );
    }

    [Fact]
    public void Untraced_callees_are_named_by_peer_database_or_host()
    {
        ImportedSystem system = Import(
            Repeat(40, _ =>
                Web(
                    Client("x", 1, 2).With("peer.service", "billing").With("server.address", "lb"),
                    Client("SELECT", 3, 4).With("db.system", "postgresql").With("server.address", "pg"),
                    Client("GET", 5, 6).With("url.full", "http://geo.maps.svc.cluster.local:80/a"),
                    Client("unnamed", 7, 8)
                )
            )
        );

        Assert.Equal("billing, postgresql, geo", Steps(system));
        Assert.Equal(40, system.Log.Counts[Irregularity.CallsWithoutPeer]);
    }

    [Fact]
    public void A_client_span_under_the_name_of_a_database_is_one_request_to_it()
    {
        ImportedSystem system = Import(
            Repeat(40, _ =>
                Web(new TestSpan("mysql", "SQL SELECT", "client", 1, 9).With("peer.service", "mysql"))
            )
        );

        Assert.Equal(["web>mysql"], EdgesOf(system));
    }

    [Fact]
    public void A_message_goes_through_its_broker_to_a_linked_consumer()
    {
        TestSpan consumer = new("mail", "process", "consumer", 200, 230) { IsLinked = true };

        ImportedSystem system = Import(
            Repeat(40, _ =>
                Web(new TestSpan("", "send", "producer", 1, 2, consumer).With("messaging.system", "kafka"))
            )
        );

        Assert.Equal(["kafka>mail", "web>kafka"], EdgesOf(system));
        Assert.Equal("mail async", StepsOf(Service(system, "kafka").Endpoints[0]));
        Assert.True(CallTo(system, "kafka").IsAsync is { Value: true, IsAssumed: true });
        Assert.Single(system.Model.Entries);
    }

    private static TestSpan Web(params TestSpan[] calls) => Server("web", "GET /", 0, 90, calls);

    private static TestSpan To(string service, double start, double end) =>
        Call(service, "GET /", start, end);

    private static string Steps(ImportedSystem system) => StepsOf(system.Model.Entries[0].Endpoint);

    private string Steps(Func<int, TestSpan[]> calls) =>
        Steps(Import(Repeat(60, index => Web(calls(index)))));
}
