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
            Repeat(
                30,
                _ => Web(Query(first), Query(second)) with { Resource = [("k8s.namespace.name", "a")] }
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

        ImportedSystem system = Import(
            "t.json",
            traces.Replace("links\":[]", events, StringComparison.Ordinal)
        );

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

        ImportedSystem system = Import(
            Repeat(
                100,
                index =>
                    In(
                        index % 2 == 0 || index is > 40 and < 60 ? "a"
                        : index < 50 ? "b"
                        : "c"
                    )
            )
        );

        Assert.Equal(["a", "c"], Service(system, "web").Locations.Value.Select(location => location.Zone));
    }

    private static TestSpan Web(params TestSpan[] calls) => Server("web", "buy", 0, 60, calls);
}
