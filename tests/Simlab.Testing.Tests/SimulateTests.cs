using System.Net;
using System.Net.Sockets;
using Microsoft.Data.Sqlite;

namespace Simlab.Testing.Tests;

public sealed class SimulateTests
{
    private const int Port = 7000;

    private static int _connectionCount;

    [SlowFact]
    public Task Node_has_fresh_static_fields_after_a_crash() =>
        Simulate.Run(3, (Before: 2, After: 1), async (lab, expected) =>
        {
            lab.Node("server", CountConnections);
            lab.Faults.Crash("server", TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1));

            await ReadCount();
            Assert.Equal(expected.Before, await ReadCount());
            await Task.Delay(TimeSpan.FromSeconds(10));
            Assert.Equal(expected.After, await ReadCount());
        });

    [SlowFact]
    public async Task Failure_has_the_seeds_assertion_smallest_schedule_logs_and_report()
    {
        string message = await Failure.Of(Simulate.Run(3, async lab =>
            {
                lab.Node("server", CountConnections);
                lab.Faults.Pause("server", TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(1));
                lab.Faults.Crash("server", TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1));

                await ReadCount();
                await Task.Delay(TimeSpan.FromSeconds(10));
                Assert.Equal(2, await ReadCount());
            }));

        Assert.StartsWith("3 of 3 seeds failed", message);
        Assert.Matches(@"failed: the test body at SimulateTests\.cs:\d+ \(EqualException\)", message);
        Assert.Matches(@"\(1 of 2 faults\):\n  crash .*5s to 6s\n", message);
        Assert.Contains("server@server  connection 1", message);
        Assert.Contains("SIMLAB_SEED=1", message);
        string report = message.Split("Report: ")[1].Split('\n')[0];
        Assert.True(File.Exists(new Uri(report).LocalPath));
    }

    [SlowFact]
    public async Task Histories_are_checked_and_an_unknown_verdict_does_not_pass()
    {
        string message = await Failure.Of(Simulate.Run(1, lab =>
            {
                History stale = lab.History("stale");
                stale.Invoke(0, "write", "x", 1).Ok();
                stale.Invoke(1, "read", "x").Ok(null);

                // The first increment is indeterminate, so a read may include it.
                History correct = lab.History("correct", "counter");
                correct.Invoke(0, "add", value: 1);
                correct.Invoke(0, "add", value: 1).Ok();
                correct.Invoke(0, "read").Ok(2);

                History forgetful = lab.History("forgetful", "read-your-writes");
                forgetful.Invoke(0, "write", "x", 1).Ok();
                forgetful.Invoke(0, "read", "x");
                forgetful.Invoke(0, "read", "x").Ok(null);

                lab.History("empty").Invoke(0, "read").Fail();
                return Task.CompletedTask;
            }));

        Assert.Contains("failed: history(stale) is linearizable (actual: stale-read)", message);
        Assert.Contains("failed: history(forgetful) is read-your-writes", message);
        Assert.Contains("not a pass: history(empty)", message);
        Assert.DoesNotContain("history(correct)", message);
    }

    [SlowFact]
    public async Task Run_that_depends_on_a_file_is_reported_as_not_deterministic()
    {
        string file = Path.GetTempFileName();
        try
        {
            Task simulation = Simulate.Run(1, file, (_, path) =>
            {
                File.AppendAllText(path, "x");
                return Task.Delay(TimeSpan.FromSeconds(4 * new FileInfo(path).Length));
            });

            Assert.Contains("not deterministic", await Failure.Of(simulation));
        }
        finally
        {
            File.Delete(file);
        }
    }

    [SlowFact]
    public async Task Scenario_file_fails_with_its_failed_expectation()
    {
        string message = await Failure.Of(Simulate.Scenario("../../scenarios/hello-partition.yaml"));

        Assert.Matches(@"failed: .*hello-partition\.yaml:\d+", message);
        Assert.Contains("Smallest fault schedule", message);
    }

    [SlowFact]
    public async Task Partition_reaches_a_database_on_its_own_node()
    {
        string message = await Failure.Of(Simulate.Run(1, lab =>
            {
                lab.Node("client", QueryForever).Env("Database", lab.Sqlite("data", node: "db"));
                lab.Faults.Partition(["client"], ["db"], TimeSpan.FromSeconds(5), TimeSpan.FromMinutes(1));
                return Task.Delay(TimeSpan.FromMinutes(2));
            }));

        Assert.Contains("failed: client does not crash", message);
        Assert.Contains(nameof(SqliteException), message);
        Assert.Contains("(1 of 1 faults)", message);
    }

    private static async Task QueryForever()
    {
        while (true)
        {
            await using var connection = new SqliteConnection(Environment.GetEnvironmentVariable("Database"));
            await connection.OpenAsync();
            await using var command = new SqliteCommand("SELECT 1", connection);
            await command.ExecuteScalarAsync();
            await Task.Delay(1000);
        }
    }

    private static async Task CountConnections()
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        while (true)
        {
            using TcpClient client = await listener.AcceptTcpClientAsync();
            Console.WriteLine($"connection {++_connectionCount}");
            client.GetStream().WriteByte((byte)_connectionCount);
        }
    }

    private static async Task<int> ReadCount()
    {
        using var client = new TcpClient();
        await client.ConnectAsync("server", Port);
        return client.GetStream().ReadByte();
    }
}
