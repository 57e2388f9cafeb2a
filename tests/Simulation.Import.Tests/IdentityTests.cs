using Simulation.Import.Model;
using static Simulation.Import.Tests.TestSpan;

namespace Simulation.Import.Tests;

/// <summary>Tests what identifies a service, a peer, an operation and a timeout.</summary>
public sealed class IdentityTests : ImportTestBase
{
    [Theory]
    [InlineData("db.a.svc.cluster.local", "db.b.svc", "web>mysql-db.a web>mysql-db.b")]
    [InlineData("db:3306", "db:3307", "web>mysql-db:3306 web>mysql-db:3307")]
    [InlineData("db.a.svc.cluster.local:3306", "db.a", "web>mysql")]
    [InlineData("db.a.svc", "db", "web>mysql")]
    [InlineData("db.b.svc", "db", "web>mysql-db.a web>mysql-db.b")]
    public void A_database_is_identified_by_host_namespace_and_port(string first, string second, string edges)
    {
        TestSpan Query(string host) =>
            Client("SELECT", 1, 5).With("db.system", "mysql").With("server.address", host);

        ImportedSystem system = Import(
            Repeat(30, _ =>
                Web(Query(first), Query(second)) with
                {
                    Resource = [("k8s.namespace.name", "a")],
                }
            )
        );

        Assert.Equal(edges.Split(' '), EdgesOf(system));
    }

    [Theory]
    [InlineData("rpc.service", "pay.Payments")]
    [InlineData("rpc.method", "pay.Payments/Charge")]
    public void An_RPC_without_an_address_calls_its_interface(string key, string value) =>
        Assert.Equal(
            ["web>pay.Payments"],
            EdgesOf(Import(Repeat(30, _ => Web(Client("Charge", 1, 5).With(key, value)))))
        );

    [Theory]
    [InlineData("service.namespace", null, "web.n0 web.n1")]
    [InlineData("k8s.namespace.name", null, "web.n0 web.n1")]
    [InlineData("service.namespace", "aliases: {web.n0: web, web.n1: web}", "web")]
    public void A_service_name_is_unique_only_in_its_namespace(string key, string? facts, string services) =>
        Assert.Equal(
            services.Split(' '),
            Import(Repeat(30, index => Web() with { Resource = [(key, $"n{index % 2}")] }), facts)
                .Model.Services.Select(service => service.Label)
        );

    [Fact]
    public void Merged_environments_and_addresses_are_reported()
    {
        TestSpan Trace(int side) =>
            Web(Client("GET", 1, 5).With("peer.service", "pay").With("server.address", $"h{side}")) with
            {
                Resource = [("deployment.environment.name", $"e{side}")],
            };

        string output = OutputOf(Import(Repeat(30, index => Trace(index % 2))));

        Assert.Contains("pay: the addresses h0, h1 are merged", output, StringComparison.Ordinal);
        Assert.Contains("web: the replicas of 2 deployment environments", output, StringComparison.Ordinal);
    }

    [Fact]
    public void Services_and_calls_that_only_discarded_requests_have_are_reported()
    {
        ImportedSystem system = Import([
            .. Repeat(30, _ => Web()),
            Server("web", "GET /healthz", 0, 9, Call("audit", "ping", 1, 5)),
        ]);

        Assert.Contains("audit: a traced service that no imported request reaches", system.Log.NotModelled);
        Assert.Contains("web -> audit: called only outside the imported requests", system.Log.NotModelled);
    }

    [Fact]
    public void The_consumer_of_a_load_generators_messages_is_an_entry()
    {
        TestSpan publish = new(
            "",
            "send",
            "producer",
            6,
            7,
            new TestSpan("mail", "process", "consumer", 8, 9)
        );

        ImportedSystem system = Import(
            Repeat(30, _ => new("k6", "run", "internal", 0, 9, Call("web", "buy", 1, 5), publish))
        );

        Assert.Equal(["mail", "web"], system.Model.Entries.Select(entry => entry.Endpoint.Service.Name));
    }

    [Theory]
    [InlineData("pg.query:SELECT shop", "db.name", "shop", "SELECT", false)]
    [InlineData("shop", "db.operation.name", "findAndModify", "findAndModify", true)]
    [InlineData("shop", "db.query.text", "-- tag\n/* app */ insert into t", "INSERT", true)]
    [InlineData("shop", "db.statement", "WITH a AS (DELETE FROM t) SELECT 1", "DELETE", true)]
    [InlineData("ROLLBACK", "db.statement", "ROLLBACK TO SAVEPOINT a", "SAVEPOINT", false)]
    [InlineData("shop", "db.statement", "SET search_path = a", "SET", false)]
    public void A_database_operation_is_named_by_its_verb(
        string name,
        string key,
        string value,
        string route,
        bool writes
    )
    {
        TestSpan query = Client(name, 1, 5).With("db.system", "mysql").With(key, value);

        EndpointModel endpoint = CallTo(Import(Repeat(30, _ => Web(query))), "mysql").Target;

        Assert.Equal((route, writes), (endpoint.Route, endpoint.Writes));
    }

    [Theory]
    [InlineData(
        """events":[{"attributes":[{"key":"exception.type","value":{"stringValue":"TimeoutError"}}]}]""",
        true
    )]
    [InlineData(
        """logs":[{"fields":[{"key":"event","value":"error"},{"key":"message","value":"timed out"}]}]""",
        true
    )]
    [InlineData("""annotations":[{"value":"\"exception\":{\"exception.type\":\"ETIMEDOUT\"}"}]""", true)]
    [InlineData("""logs":[{"fields":[{"key":"message","value":"calling with timeout 5s"}]}]""", false)]
    public void An_exception_event_can_show_a_timeout(string events, bool isTimeout)
    {
        TestSpan Pay(double end) => Client("GET", 0, end).With("server.address", "pay");
        string traces = Otlp([.. Repeat(30, _ => Web(Pay(5))), Web(Pay(50).Failing())]);

        ImportedSystem system = Import("t.json", traces.MustReplace("links\":[]", events));

        Assert.Equal(isTimeout ? 50 * Millisecond : null, CallTo(system, "pay").Timeout.Value);
    }

    [Fact]
    public void A_replaced_replica_adds_no_location()
    {
        TestSpan In(string zone) =>
            Web() with
            {
                Instance = zone,
                Resource = [("cloud.availability_zone", zone)],
            };

        ImportedSystem system = Import(Repeat(100, index => In(
                    index % 2 == 0 || index is > 40 and < 60 ? "a"
                    : index < 50 ? "b"
                    : "c"
                )));

        Assert.Equal(["a", "c"], Service(system, "web").Locations.Value.Select(location => location.Zone));
    }

    [Theory]
    [InlineData("calls: {web -> mysql: {timeout: 1s}}", 4)]
    [InlineData("calls: {web/buy -> mysql/shop: {timeout: 1s}}", 4)]
    [InlineData("calls: {web -> mysql-db/insert: {timeout: 1s}}", 2)]
    [InlineData("calls: {web.n0 -> mysql: {timeout: 2s}, web -> mysql: {timeout: 1s}}", 2)]
    [InlineData("{aliases: {mysql: sql, web: app}, calls: {app -> sql: {timeout: 1s}}}", 4)]
    public void A_fact_with_a_short_name_applies_to_every_call_that_shares_it(string facts, int calls) =>
        Assert.Equal(
            calls,
            ImportNamesakes(facts).Dependencies.Count(call => call.Timeout.Value == 1000 * Millisecond)
        );

    [Fact]
    public void A_fact_about_one_service_overrides_one_about_its_namesakes() =>
        Assert.Equal(
            [3, 3, 7, 5],
            ImportNamesakes("services: {web.n0: {workers: 7}, web: {workers: 5}, mysql: {workers: 3}}")
                .Services.Select(service => service.Workers.Value ?? 0)
        );

    [Theory]
    [InlineData("CALL book(1)", true)]
    [InlineData("{? = call book(?)}", true)]
    [InlineData("exec book", true)]
    [InlineData("EXECUTE book", true)]
    [InlineData("SELECT 1", false)]
    public void A_procedure_counts_as_a_write(string statement, bool writes) =>
        Assert.Equal(
            writes,
            OutputOf(Import(Repeat(30, _ => Web(Sql(statement, 1)))))
                .Contains("write: true", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("INSERT", "COMMIT", 0)]
    [InlineData("SELECT", "COMMIT", 1)]
    [InlineData("SELECT", "INSERT", 3)]
    public void The_calls_that_a_commit_needs_are_not_tried_as_optional(string first, string last, int tried)
    {
        TestSpan call = Client("POST", 1, 50, Server("orders", "add", 2, 49, Sql(first, 5), Sql(last, 20)));

        Assert.Equal(
            tried,
            DraftOf(Import(Repeat(30, _ => Web(call)))).Assumed.Count(one => one.Alternative == "true")
        );
    }

    [Fact]
    public void A_call_without_an_address_does_not_take_the_name_of_another_endpoint()
    {
        TestSpan bare = Client("a.Cart/Get", 1, 5).With("rpc.service", "a.Cart");
        TestSpan addressed = Client("grpc.a.Cart/Get", 6, 9)
            .With("rpc.service", "a.Cart")
            .With("server.address", "cart");

        ServiceModel cart = Service(Import(Repeat(30, _ => Web(bare, addressed))), "cart");

        Assert.Equal("grpc.a.Cart/Get", cart.Endpoints.Single(one => one.Name == "get").Route);
    }

    [Fact]
    public void A_fact_may_state_a_call_that_is_traced_without_an_address()
    {
        TestSpan web = Web(Client("Get", 1, 5).With("rpc.service", "cart"));

        Assert.Single(
            Import(Repeat(30, _ => web), "calls: {web -> cart: {probability: 100%}}").Model.Dependencies
        );
    }

    [Fact]
    public void A_fact_that_misses_a_namesake_gives_a_warning()
    {
        TestSpan bare = Client("SELECT", 10, 20).With("db.system", "mysql");
        TestSpan other = Client("SELECT", 30, 40).With("db.system", "mysql").With("server.address", "logs");
        TestSpan web = Web(Sql("SELECT 1", 1), bare, other);

        Assert.Contains(
            "the facts about mysql do not apply to mysql-db; state its facts separately",
            Import(Repeat(30, _ => web), "services: {mysql: {workers: 3}}").Log.Warnings,
            StringComparer.Ordinal
        );
    }

    private SystemModel ImportNamesakes(string facts)
    {
        TestSpan web = Web(Sql("SELECT 1", 1), Sql("INSERT INTO t", 10));
        return Import(
            Repeat(60, index => web with { Resource = [("k8s.namespace.name", $"n{index % 2}")] }),
            facts
        ).Model;
    }

    private static TestSpan Sql(string statement, double start) =>
        Client("shop", start, start + 5)
            .With("db.system", "mysql")
            .With("server.address", "db")
            .With("db.statement", statement);

    private static TestSpan Web(params TestSpan[] calls) => Server("web", "buy", 0, 60, calls);
}
