using System.Net.Http.Json;

/// <summary>The shop retries a payment after a timeout, although the bank may already have made it.</summary>
public sealed class PaymentTests
{
    [Fact, Trait("sample", "bug")]
    public Task Retry_pays_an_order_twice() => Simulate.Run(seeds: 20, argument: false, PlaceOrders);

    [Fact, Trait("sample", "fix")]
    public Task Idempotency_key_pays_each_order_once() =>
        Simulate.Run(seeds: 20, argument: true, PlaceOrders);

    private static async Task PlaceOrders(Lab lab, bool deduplicates)
    {
        lab.App("bank", "Bank.dll")
            .Env("ConnectionStrings__Ledger", lab.Sqlite("ledger"))
            .Env("Deduplicate", deduplicates.ToString());
        lab.App("shop", "Shop.dll").Env("Bank", "http://bank:8080");
        lab.Faults.Swarm(until: TimeSpan.FromSeconds(40));

        using HttpClient http = Web.CreateClient();
        for (int order = 1; lab.Now < TimeSpan.FromSeconds(40); order++)
        {
            await http.TrySend(HttpMethod.Post, $"http://shop:8080/orders/{order}");
            await Task.Delay(200);
        }

        // Wait for the shop's last retries.
        await Task.Delay(TimeSpan.FromSeconds(35));
        using var auditor = new HttpClient();
        Assert.NotEqual(0, await auditor.GetFromJsonAsync<int>("http://bank:8080/payments/count"));
        Assert.Empty((await auditor.GetFromJsonAsync<long[]>("http://bank:8080/payments/duplicates"))!);
    }
}
