// Accepts orders and pays for them in the background. The standard resilience handler retries a payment whose
// response is lost or late, although the bank may already have made it.
using System.Threading.Channels;

var builder = WebApplication.CreateBuilder(args);
var bank = new Uri(builder.Configuration["Bank"] ?? "http://localhost:5001");
builder.Services.AddHttpClient("bank", client => client.BaseAddress = bank).AddStandardResilienceHandler();
builder.Services.AddSingleton(Channel.CreateUnbounded<long>());
builder.Services.AddHostedService<Cashier>();

var app = builder.Build();
app.MapPost("/orders/{order:long}", async (long order, Channel<long> unpaid) =>
{
    await unpaid.Writer.WriteAsync(order);
    return Results.Accepted();
});
app.Run();

/// <summary>Pays for the accepted orders, several at a time.</summary>
internal sealed class Cashier(Channel<long> unpaid, IHttpClientFactory clients, ILogger<Cashier> log)
    : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Parallel.ForEachAsync(
            unpaid.Reader.ReadAllAsync(stoppingToken),
            new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = stoppingToken },
            Pay
        );

    private async ValueTask Pay(long order, CancellationToken stopping)
    {
        try
        {
            HttpClient bank = clients.CreateClient("bank");
            using HttpResponseMessage response = await bank.PostAsync($"/payments/{order}", null, stopping);
            response.EnsureSuccessStatusCode();
        }
        catch (Exception failure) when (!stopping.IsCancellationRequested)
        {
            log.LogWarning("The payment for order {Order} failed: {Reason}", order, failure.Message);
        }
    }
}
