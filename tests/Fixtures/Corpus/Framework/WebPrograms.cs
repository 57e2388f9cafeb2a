using System.ComponentModel.DataAnnotations;
using System.Net.WebSockets;
using System.Text;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.RateLimiting;
using Microsoft.Extensions.Caching.Memory;

namespace Corpus;

/// <summary>ASP.NET Core and the generic host.</summary>
public static class WebPrograms
{
    public static async Task MinimalApi()
    {
        await using var app = await Serve(app =>
            app.MapPost("/{times:int}", (int times, Order order) =>
                order with
                {
                    Count = order.Count * times,
                }
            )
        );
        var response = await app.Client().PostAsJsonAsync("/3", new Order("tea", 2));
        WriteLine(await response.Content.ReadAsStringAsync());
        WriteLine((await app.Client().GetAsync("/3")).StatusCode);
    }

    public static async Task Controller()
    {
        await using var app = await Serve(
            app => app.MapControllers(),
            builder => builder.Services.AddControllers()
        );
        foreach (var count in new[] { 2, 99 })
        {
            WriteLine((await app.Client().PostAsJsonAsync("/orders", new Order("tea", count))).StatusCode);
        }
    }

    public static async Task WebSockets()
    {
        await using var app = await Serve(app =>
            app.UseWebSockets()
                .Run(async http =>
                {
                    using var socket = await http.WebSockets.AcceptWebSocketAsync();
                    await socket.SendAsync("hello"u8.ToArray(), WebSocketMessageType.Text, true, default);
                    await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, "bye", default);
                })
        );
        using var client = new ClientWebSocket();
        await client.ConnectAsync(new UriBuilder(app.Address()) { Scheme = "ws" }.Uri, default);
        var buffer = new byte[16];
        WriteLine(Encoding.UTF8.GetString(buffer, 0, (await client.ReceiveAsync(buffer, default)).Count));
        WriteLine((await client.ReceiveAsync(buffer, default)).CloseStatusDescription);
        await client.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, "", default);
    }

    public static async Task RateLimiter()
    {
        await using var app = await Serve(
            app =>
            {
                app.UseRateLimiter();
                app.MapGet("/", () => "ok").RequireRateLimiting("hourly");
            },
            builder =>
                builder.Services.AddRateLimiter(limiter =>
                    limiter.AddFixedWindowLimiter("hourly", options =>
                        (options.PermitLimit, options.Window) = (2, TimeSpan.FromHours(1))
                    )
                )
        );
        for (var i = 0; i < 3; i++)
        {
            WriteLine((await app.Client().GetAsync("/")).StatusCode);
        }
    }

    public static async Task CacheExpiry()
    {
        var cache = new MemoryCache(new MemoryCacheOptions());
        cache.Set("short", 1, TimeSpan.FromMilliseconds(50));
        cache.Set("long", 2, TimeSpan.FromHours(1));
        WriteLine(
            $"expired: {await Eventually(() => cache.Get("short") is null)}; kept: {cache.Get("long")}"
        );
    }

    public static async Task PeriodicService()
    {
        var builder = Host.CreateApplicationBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddHostedService<Ticker>();
        await builder.Build().RunAsync();
        WriteLine("stopped");
    }

    public static async Task ClientFactory()
    {
        await using var app = await ServeText("stock");
        var services = new ServiceCollection();
        services.AddHttpClient("stock", client => client.BaseAddress = app.Address());
        var factory = services.BuildServiceProvider().GetRequiredService<IHttpClientFactory>();
        WriteLine(
            Join(
                await Task.WhenAll(
                    Enumerable.Range(0, 3).Select(_ => factory.CreateClient("stock").GetStringAsync("/"))
                )
            )
        );
    }

    public static async Task GracefulStop()
    {
        var (entered, release) = (new SemaphoreSlim(0), new SemaphoreSlim(0));
        await using var app = await Serve(app => app.MapGet("/", async () =>
            {
                entered.Release();
                await release.WaitAsync();
                return "finished";
            }));
        var response = app.Client().GetStringAsync("/");
        await entered.WaitAsync(Limit);
        var stop = app.StopAsync();
        Pause();
        WriteLine($"stopped early: {stop.IsCompleted}");
        release.Release();
        WriteLine(await response);
        await stop;
    }

    private sealed class Ticker(IHostApplicationLifetime lifetime) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stopping)
        {
            using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
            for (var tick = 1; tick <= 3 && await timer.WaitForNextTickAsync(stopping); tick++)
            {
                WriteLine($"tick {tick}");
            }
            await Eventually(() => lifetime.ApplicationStarted.IsCancellationRequested);
            lifetime.StopApplication();
        }
    }
}

public sealed record Order(string Item, [Range(1, 10)] int Count);

[ApiController]
public sealed class OrdersController : ControllerBase
{
    [HttpPost("/orders")]
    public IActionResult Post(Order order) => Accepted(order);
}
