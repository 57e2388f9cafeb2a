using Simulation.Import.Model;
using Simulation.Import.Writing;
using static Simulation.Import.Tests.TestSpan;

namespace Simulation.Import.Tests;

/// <summary>Tests the inference of held connections and cache misses, and the facts that state them.</summary>
public sealed class ConnectionTests : ImportTestBase
{
    private const string OptionalCache = "calls: {web -> redis: {optional: true}}";

    [Theory]
    [InlineData("BEGIN pay COMMIT", "hold mysql (mysql, pay, mysql)")]
    [InlineData("SELECT BEGIN pay ROLLBACK mail", "mysql, hold mysql (mysql, pay, mysql), mail")]
    [InlineData("UPDATE pay COMMIT", "hold mysql (mysql, pay, mysql)")]
    [InlineData(
        "BEGIN COMMIT pay BEGIN mail COMMIT",
        "hold mysql (mysql, mysql), pay, hold mysql (mysql, mail, mysql)"
    )]
    [InlineData("pool.connect SELECT pay SELECT", "hold mysql (mysql, pay, mysql)")]
    [InlineData("HikariDataSource.getConnection pay INSERT", "hold mysql (pay, mysql)")]
    [InlineData("pool.connect SELECT pay pool.connect SELECT", "mysql, pay, mysql")]
    [InlineData("UPDATE pay INSERT", "mysql, pay, mysql")]
    [InlineData("pool.connect", "mysql")]
    public void A_connection_is_held_for_a_transaction_and_from_its_acquire_span(
        string calls,
        string steps
    ) => Assert.Equal(steps, StepsOf(Web(ImportCalls(calls))));

    [Theory]
    [InlineData("GET SELECT? SET?", "redis hits 75% else (mysql, redis)")]
    [InlineData("GET SELECT?", "redis hits 75% else (mysql)")]
    [InlineData("GET pay? SET? mail", "redis hits 75% else (pay, redis), mail")]
    [InlineData("GET SELECT? pay SET?", "redis hits 75% else (mysql, redis), pay")]
    [InlineData("GET SELECT? SET? SELECT", "redis hits 75% else (mysql, redis), mysql")]
    [InlineData("GET GET SELECT? SET?", "redis, redis hits 75% else (mysql, redis)")]
    [InlineData("GET BEGIN? COMMIT? SET?", "redis hits 75% else (hold mysql (mysql, mysql), redis)")]
    [InlineData("GET SELECT SET", "redis, mysql, redis")]
    [InlineData("GET INSERT?", "redis, 25% mysql")]
    public void The_calls_that_follow_only_a_miss_are_found(string calls, string steps) =>
        Assert.Equal(steps, StepsOf(Web(ImportCalls(calls))));

    [Theory]
    [InlineData("UPDATE pay mail", "mysql: {hold-during: pay}", "hold mysql (mysql, pay), mail")]
    [InlineData("BEGIN pay COMMIT", "mysql: {hold-during: none}", "mysql, pay, mysql")]
    [InlineData("GET pay?", "redis: {on-miss: [pay]}", "redis hits 75% else (pay)")]
    [InlineData("GET SELECT", "redis: {on-miss: mysql}", "redis hits 0% else (mysql)")]
    [InlineData("GET SELECT?", "redis: {on-miss: none}", "redis, 25% mysql")]
    public void A_fact_overrides_the_inferred_steps(string calls, string fact, string steps) =>
        Assert.Equal(steps, StepsOf(Web(ImportCalls(calls, $"calls: {{web -> {fact}}}"))));

    [Theory]
    [InlineData("GET SELECT? SET?", null, false)]
    [InlineData("SET GET SELECT?", null, true)]
    [InlineData("SET GET SELECT?", "services: {redis: {kind: cache}}", false)]
    public void A_cache_that_may_hold_data_of_its_own_gets_a_warning(
        string calls,
        string? facts,
        bool warns
    ) =>
        Assert.Equal(
            warns,
            ImportCalls(calls, facts)
                .Log.Warnings.Any(one => one.Contains("to be a cache", StringComparison.Ordinal))
        );

    [Fact]
    public void Facts_can_add_a_fallback_that_no_trace_shows()
    {
        ImportedSystem system = Import(
            Repeat(40, index =>
                index < 30 ? Request("GET", 0) : Server("job", "run", 0, 9, Sql("SELECT", 1, 5))
            ),
            "calls: {web -> redis: {on-miss: mysql}, web -> mysql: {probability: 0%}}"
        );

        Assert.Equal("redis hits 100% else (mysql)", StepsOf(Web(system)));
    }

    [Theory]
    [InlineData("web -> mysql: {pool: 3}", "1:30: expected a map, such as {size: 10")]
    [InlineData("web -> mysql: {pool: {size: 0}}", "'size' must be an integer of at least 1")]
    [InlineData("web/buy -> mysql: {pool: {size: 3}}", "state it for 'web -> mysql'")]
    [InlineData("web -> mysql: {hold-during: pays}", "did you mean 'pay'?")]
    [InlineData("web -> redis: {on-miss: {call: pay}}", "must be a service, a list of services, or none")]
    [InlineData("web -> redis: {on-miss: mysql}", "no call to 'mysql' follows a miss of redis")]
    public void An_invalid_or_ineffective_fact_is_refused(string fact, string message) =>
        Assert.Contains(
            message,
            ErrorOf(() => ImportCalls("SELECT GET pay", $"calls: {{{fact}}}")),
            StringComparison.Ordinal
        );

    [Fact]
    public void Own_time_inside_a_transaction_holds_the_connection()
    {
        EndpointModel web = Web(
            Import(Repeat(30, _ => Server("web", "buy", 0, 90, Sql("BEGIN", 1, 3), Sql("COMMIT", 83, 85))))
        );

        Assert.Equal(6 * Millisecond, web.ServiceTime.Value[0]);
        Assert.Equal(80 * Millisecond, ((GroupStep)((GroupStep)web.Steps[0]).Steps[0]).OwnTime[0]);
    }

    [Fact]
    public void Waiting_for_a_connection_gives_the_pool_and_is_not_service_time()
    {
        // Requests arrive 100 ms apart. The second of three waits 50 ms for the first, and the third gives up.
        TestSpan Served(double wait, double end) =>
            Server("web", "buy", 0, end + 2, Sql("pg-pool.connect", 0, wait), Sql("SELECT", wait, end));
        TestSpan timeout = Sql("pg-pool.connect", 0, 70).With("error.type", "timeout");
        TestSpan[] cycle = [Served(0, 150), Served(50, 190), Server("web", "buy", 0, 72, timeout).Failing()];

        EndpointModel web = Web(Import(Repeat(90, index => cycle[index % 3])));

        PoolModel pool = Assert.Single(web.Service.Pools);
        Assert.Equal((1, 70 * Millisecond), (pool.Size.Value, pool.Timeout.Value));
        Assert.Equal((2 * Millisecond, 0), (web.ServiceTime.Value[^1], web.ErrorRatio));
    }

    [Fact]
    public void Repeated_calls_with_different_times_stay_apart()
    {
        ImportedSystem system = Import(
            Repeat(30, _ => Server("web", "buy", 0, 60, Sql("SELECT", 1, 2), Sql("SELECT", 3, 53)))
        );

        Assert.Equal(
            [Millisecond, 50 * Millisecond],
            Step.CallsIn(Web(system).Steps).Select(step => step.Dependency.Target.ServiceTime.Value[0])
        );
    }

    [Theory]
    [InlineData("UPDATE pay INSERT", "", true)]
    [InlineData("UPDATE pay INSERT", ", hold-during: none", false)]
    [InlineData("BEGIN COMMIT pay", "", false)]
    public void A_stated_pool_leaves_a_range_if_a_transaction_may_be_untraced(
        string calls,
        string more,
        bool hasRange
    )
    {
        ImportedSystem system = ImportCalls(calls, $"calls:\n  web -> mysql: {{pool: {{size: 3}}{more}}}");

        Assert.Equal(hasRange, DraftOf(system).Assumed.Exists(one => one.Assumption == Assumption.Released));
    }

    [Fact]
    public void An_optional_cache_leaves_a_range_for_the_unknown_pool_behind_it() =>
        Assert.Contains(DraftOf(ImportCalls("GET SELECT?", OptionalCache)).Assumed, one =>
            one is { Path: "components.web.pools.mysql.size", Alternative: "1" }
        );

    [Theory]
    [InlineData(OptionalCache, true)]
    [InlineData("calls: {web -> redis: {optional: false}}", false)]
    public void Only_an_optional_cache_falls_back_when_it_fails(string facts, bool fallsBack) =>
        Assert.Equal(
            fallsBack,
            DraftOf(ImportCalls("GET SELECT?", facts))
                .Text.ToString()
                .Contains("on-miss:", StringComparison.Ordinal)
        );

    [Fact]
    public void A_stated_fallback_stays_unknown_for_an_endpoint_that_never_missed()
    {
        ImportedSystem system = Import(
            Repeat(80, index =>
                index < 40 ? Request("GET SELECT?", index) : Request("GET", 0) with { Name = "view" }
            ),
            "calls: {web -> redis: {optional: true, on-miss: mysql}}"
        );

        Assert.Contains(DraftOf(system).Assumed, one => one.Assumption == Assumption.CacheFallback);
    }

    private static EndpointModel Web(ImportedSystem system) => Service(system, "web").Endpoints[0];

    private static TestSpan Sql(string name, double start, double end) =>
        Client(name, start, end).With("db.system.name", "mysql");

    /// <summary>Returns a request with consecutive calls. Only every fourth request makes those marked "?".</summary>
    private static TestSpan Request(string calls, int number) =>
        Server(
            "web",
            "buy",
            0,
            90,
            [
                .. calls
                    .Split(' ')
                    .Where(name => number % 4 == 0 || !name.EndsWith('?'))
                    .Select((name, index) => SpanOf(name.TrimEnd('?'), index * 10)),
            ]
        );

    private static TestSpan SpanOf(string name, int start) =>
        name switch
        {
            "pay" or "mail" => Call(name, "send", start, start + 9),
            "GET" or "SET" => Client(name, start, start + 9).With("db.system.name", "redis"),
            "HikariDataSource.getConnection" => new("", name, "internal", start, start + 9),
            _ => Sql(name, start, start + 9),
        };

    private ImportedSystem ImportCalls(string calls, string? facts = null) =>
        Import(Repeat(40, index => Request(calls, index)), facts);
}
