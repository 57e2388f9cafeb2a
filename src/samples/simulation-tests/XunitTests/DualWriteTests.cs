using System.Net.Http.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.Data.Sqlite;

/// <summary>
/// A service stores an order and then publishes an event, so a crash in between loses the event. With a transactional
/// outbox, the stored row records that the event is still due.
/// </summary>
public sealed class DualWriteTests
{
    [Fact, Trait("sample", "bug")]
    public Task Dual_write_loses_an_event() => Simulate.Run(seeds: 20, argument: "direct", PlaceOrders);

    [Fact, Trait("sample", "fix")]
    public Task Outbox_publishes_every_event() => Simulate.Run(seeds: 20, argument: "outbox", PlaceOrders);

    private static async Task PlaceOrders(Lab lab, string publishing)
    {
        lab.Node("broker", Broker).Env("Database", lab.Sqlite("topic"));
        lab.Node("orders", Orders).Env("Database", lab.Sqlite("db")).Env("Publishing", publishing);
        lab.Faults.Swarm(until: TimeSpan.FromSeconds(30));

        using HttpClient http = Web.CreateClient();
        for (int order = 1; lab.Now < TimeSpan.FromSeconds(30); order++)
        {
            await http.TrySend(HttpMethod.Post, $"http://orders:8080/orders/{order}");
            await Task.Delay(500);
        }

        await Task.Delay(TimeSpan.FromSeconds(30));
        using var auditor = new HttpClient();
        long[] stored = (await auditor.GetFromJsonAsync<long[]>("http://orders:8080/orders"))!;
        long[] published = (await auditor.GetFromJsonAsync<long[]>("http://broker:8080/events"))!;
        Assert.NotEmpty(stored);
        Assert.Empty(stored.Except(published));
    }

    private static Task Broker()
    {
        Sql("CREATE TABLE IF NOT EXISTS events (id INTEGER)");
        WebApplication app = Web.CreateServer();
        app.MapPost("/events/{order}", (long order) => Sql($"INSERT INTO events VALUES ({order})"));
        app.MapGet("/events", () => Sql("SELECT id FROM events"));
        return app.RunAsync();
    }

    private static async Task Orders()
    {
        bool hasOutbox = Environment.GetEnvironmentVariable("Publishing") == "outbox";
        using HttpClient http = Web.CreateClient();
        Sql("CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY, published INTEGER DEFAULT 0)");
        WebApplication app = Web.CreateServer();
        app.MapGet("/orders", () => Sql("SELECT id FROM orders"));
        app.MapPost("/orders/{order}", async (long order) =>
        {
            Sql($"INSERT OR IGNORE INTO orders (id) VALUES ({order})");
            Console.WriteLine($"stored order {order}");
            await (hasOutbox ? Task.CompletedTask : Publish(http, order));
        });
        await app.StartAsync();
        while (true)
        {
            foreach (long order in hasOutbox ? Sql("SELECT id FROM orders WHERE NOT published") : [])
            {
                await Publish(http, order);
                Sql($"UPDATE orders SET published = 1 WHERE id = {order}");
            }

            await Task.Delay(TimeSpan.FromSeconds(1));
        }
    }

    private static async Task Publish(HttpClient http, long order)
    {
        // The producer waits for a batch to fill, like linger.ms in Kafka.
        await Task.Delay(200);
        while (!await http.TrySend(HttpMethod.Post, $"http://broker:8080/events/{order}"))
        {
            await Task.Delay(500);
        }

        Console.WriteLine($"published order {order}");
    }

    private static List<long> Sql(string statement)
    {
        using var connection = new SqliteConnection(Environment.GetEnvironmentVariable("Database"));
        connection.Open();
        using var command = new SqliteCommand(statement, connection);
        using SqliteDataReader rows = command.ExecuteReader();
        return [.. rows.Cast<System.Data.IDataRecord>().Select(row => row.GetInt64(0))];
    }
}
