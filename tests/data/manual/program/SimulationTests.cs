using System.Net.Http.Json;
using Simlab.Testing;

namespace Manual;

/// <summary>The test bodies of simulation-tests.md and real-servers.md, without their assertions.</summary>
public static class SimulationTests
{
    public static Task An_order_is_paid_once() => Simulate.Run(seeds: 200, static async lab =>
    {
        lab.App("bank", "Bank.dll").Env("ConnectionStrings__Ledger", lab.Sqlite("ledger"));
        lab.App("shop", "Shop.dll").Env("Bank", "http://bank:8080");
        lab.Faults.Swarm(until: TimeSpan.FromSeconds(40), version: 4);

        using var http = new HttpClient();
        for (int order = 1; lab.Now < TimeSpan.FromSeconds(40); order++)
        {
            await http.PostAsync($"http://shop:8080/orders/{order}", null);
        }

        History history = lab.History("stock", "linearizable");

        Operation write = history.Invoke(client: 0, "write", key: "apples", value: 5);
        (await http.PutAsync("http://shop:8080/stock/apples/5", null)).EnsureSuccessStatusCode();
        write.Ok();

        Operation read = history.Invoke(client: 0, "read", key: "apples");
        read.Ok(await http.GetFromJsonAsync<long?>("http://shop:8080/stock/apples"));
    });

    public static Task Servers() => Simulate.Run(seeds: 20, argument: "bus", static (lab, argument) =>
    {
        string database = lab.Postgres("db", replicas: 2, "synchronous_mode: true");
        lab.App("shop", "Shop.dll").Env("ConnectionStrings__Shop", database).Env("Redis", lab.Redis("cache"));
        lab.Faults.Crash("db-1", at: TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(40));
        lab.Faults.Swarm(until: TimeSpan.FromSeconds(40), "crash", "pause");
        lab.RabbitMq(argument);
        return Task.CompletedTask;
    });

    public static Task Payments() => Simulate.Scenario("payments.yaml", seeds: 20, set: ["deduplicate=true"]);
}
