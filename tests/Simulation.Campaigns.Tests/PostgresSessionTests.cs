using Npgsql;

namespace Simulation.Campaigns.Tests;

/// <summary>The PostgreSQL store must leave no session state, which a pooler would pass on to other clients.</summary>
public sealed class PostgresSessionTests
{
    [SlowFact]
    public void The_idle_timeout_is_set_only_within_transactions()
    {
        using var server = PostgresServer.Create(Cluster.FreePort());
        using Cluster cluster = new();
        using (
            var source = NpgsqlDataSource.Create(
                $"Host=127.0.0.1;Port={new Uri(server.Url).Port};Username=postgres"
            )
        )
        {
            using NpgsqlCommand logAll = source.CreateCommand(
                "ALTER ROLE postgres SET log_statement = 'all'"
            );
            logAll.ExecuteNonQuery();
        }

        string scenario = Path.Combine(cluster.Folder, "small.yaml");
        File.WriteAllText(
            scenario,
            """
            scenario: v1
            name: small
            duration: 1s
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: users, target: db, rate: 10/s}]
            expect: [{that: history(users) is linearizable}]
            """
        );
        SimlabProcess sweep = cluster.Add(
            SimlabProcess.Sweep(scenario, "1..2", Path.Combine(cluster.Folder, "out"), "--store", server.Url)
        );

        Assert.True(sweep.Finish().Exit == 0, sweep.Stderr);
        Assert.Contains("SET LOCAL idle_in_transaction_session_timeout", server.Log);
        Assert.DoesNotMatch(": (SET (?!LOCAL|TRANSACTION)|DISCARD|RESET)", server.Log);
    }
}
