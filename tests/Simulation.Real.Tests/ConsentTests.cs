using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Real.Targets;

namespace Simulation.Real.Tests;

/// <summary>
/// Tests the three safeguards against loading a system by accident: consent in the scenario,
/// <c>--allow-remote</c>, and a marker on the server.
/// </summary>
public sealed class ConsentTests
{
    private const string Scenario = """
        scenario: v1
        name: guarded
        duration: 1s
        topology: {regions: {here: {nodes: [p1]}}}
        components: {db: {kind: kv-store, protocol: primary-backup, runs-on: [p1]}}
        workload: [{name: users, target: db, clients: {here: 2}, rate: 50/s}]
        real: {db: {speaks: SPEAKS, CONSENT nodes: {p1: {at: "HOST:PORT"}}}}
        """;

    /// <summary>
    /// The host names resolve to loopback, so a broken safeguard would reach only the test's listener.
    /// </summary>
    [SlowTheory]
    [InlineData("db.localhost", "", "--no-report")]
    [InlineData("db.localhost", "consent: db.localhost may lose its data,", "--no-report")]
    [InlineData("db.localhost", "", "--allow-remote=db.localhost")]
    [InlineData("db.localhost", "consent: other.localhost may lose its data,", "--allow-remote=db.localhost")]
    [InlineData("db.localhost", "consent: db.localhost may lose its data,", "--allow-remote=other.localhost")]
    public void Remote_host_is_not_contacted_without_both_consent_and_allow_remote(
        string host,
        string consent,
        string flag
    )
    {
        using CountingListener listener = new();

        RealReport report = RealRunProcess.Run(Text("postgres", host, consent, listener.Port), flag);

        Assert.Equal(65, report.Exit);
        Assert.Contains("may be a remote host", report.Stderr);
        Assert.Contains("scenario.yaml:7:", report.Stderr);
        Assert.Equal(0, listener.Count);
    }

    [SlowFact]
    public void Scenario_without_a_real_section_makes_no_connections()
    {
        using CountingListener listener = new();
        string text = Text("postgres", "localhost", "", listener.Port);

        RealReport report = RealRunProcess.Run(text[..text.IndexOf("real:", StringComparison.Ordinal)]);

        Assert.Equal(65, report.Exit);
        Assert.Contains("has no 'real' section", report.Stderr);
        Assert.Equal(0, listener.Count);
    }

    [SlowTheory]
    [InlineData("redis")]
    [InlineData("etcd")]
    [InlineData("http")]
    public void Unmarked_server_gets_only_the_marker_check_and_is_refused(string speaks)
    {
        using ScriptedServer server = ScriptedServer.For(speaks);

        RealReport report = RealRunProcess.Run(
            Text(speaks, "localhost", speaks == "http" ? "read: {get: /}, write: {put: /}," : "", server.Port)
        );

        Assert.Equal(65, report.Exit);
        Assert.Contains("is not marked as safe for test load", report.Stderr);
        Assert.Single(server.Requests, server.IsMarkerCheck);
        Assert.Single(server.Requests);
    }

    [SlowFact]
    public async Task PostgreSQL_marker_check_is_read_only()
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(RealLanguage.Postgres, folder, "log_statement=all");

        RealReport report = RealRunProcess.Run(Text("postgres", "localhost", "", server.Port));

        Assert.Equal(65, report.Exit);
        Assert.Contains("create schema simlab_allowed", report.Stderr);
        string[] statements =
        [
            .. server.Log.Split('\n').Where(line => line.Contains("statement:") || line.Contains("execute")),
        ];
        Assert.NotEmpty(statements);
        Assert.All(statements, statement =>
            Assert.Contains(": select ", statement, StringComparison.OrdinalIgnoreCase)
        );
    }

    [Fact]
    public void Only_loopback_addresses_count_as_local()
    {
        Consent consent = new([]);

        RealSystemException? refusal = consent.RefusalOf("10.0.0.1:5432", Options());

        Assert.NotNull(refusal);
        Assert.Null(consent.RefusalOf("127.0.0.1:5432", Options()));
        Assert.Null(consent.RefusalOf("[::1]:5432", Options()));
        Assert.Null(consent.RefusalOf("LocalHost:5432", Options()));
        Assert.NotNull(consent.RefusalOf("localhost.example:5432", Options()));
    }

    private static RealOptions Options() => new() { Speaks = RealLanguage.Postgres, Nodes = [] };

    private static string Text(string speaks, string host, string consent, int port) =>
        Scenario
            .Replace("SPEAKS", speaks)
            .Replace("HOST", host)
            .Replace("CONSENT", consent)
            .Replace("PORT", $"{port}");
}
