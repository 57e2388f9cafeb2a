using System.Text;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Http.Resilience;
using OpenTelemetry.Metrics;
using Polly;
using Yarp.ReverseProxy.Configuration;

namespace Corpus;

/// <summary>Polly, the resilience handler, gRPC and YARP.</summary>
public static class ServicePrograms
{
    public static async Task PollyRetriesTimeouts()
    {
        var retries = 0;
        var pipeline = new ResiliencePipelineBuilder()
            .AddRetry(
                new()
                {
                    MaxRetryAttempts = 2,
                    Delay = TimeSpan.FromMilliseconds(20),
                    UseJitter = true,
                    OnRetry = _ =>
                    {
                        retries++;
                        return default;
                    },
                }
            )
            .AddTimeout(TimeSpan.FromMilliseconds(30))
            .Build();
        WriteLine(
            await OutcomeAsync(async () =>
                await pipeline.ExecuteAsync(async token => await Task.Delay(Limit, token))
            )
        );
        WriteLine($"retries: {retries}");
    }

    public static async Task PollyCircuitBreaker()
    {
        var opened = 0;
        var pipeline = new ResiliencePipelineBuilder()
            .AddCircuitBreaker(
                new()
                {
                    MinimumThroughput = 2,
                    BreakDuration = TimeSpan.FromMilliseconds(500),
                    OnOpened = _ =>
                    {
                        opened++;
                        return default;
                    },
                }
            )
            .Build();
        for (var i = 0; i < 2; i++)
        {
            WriteLine(Outcome(() => pipeline.Execute(() => throw new IOException())));
        }
        WriteLine(
            $"opened: {opened}; closed: {await Eventually(() => Outcome(() => pipeline.Execute(() => { })) == "ok")}"
        );
    }

    public static async Task StandardResilienceHandler()
    {
        var calls = 0;
        await using var app = await Serve(app =>
            app.MapGet("/", () => ++calls < 3 ? Results.StatusCode(503) : Results.Text("up"))
        );
        var services = new ServiceCollection();
        services.AddHttpClient("stock").AddStandardResilienceHandler(RetrySoon);
        var client = services
            .BuildServiceProvider()
            .GetRequiredService<IHttpClientFactory>()
            .CreateClient("stock");
        WriteLine($"{await client.GetStringAsync(app.Address())} after {calls} calls");
    }

    public static async Task TypicalService()
    {
        var (calls, exporter, metrics) = (0, new SpanExporter(), new List<Metric>());
        await using var catalogue = await Serve(app =>
            app.MapGet("/name", () => ++calls < 2 ? Results.StatusCode(503) : Results.Text("tea"))
        );
        await using var service = await Serve(
            app => app.MapPost("/products", async (Shop shop, IHttpClientFactory clients) =>
                {
                    await shop.Database.EnsureCreatedAsync();
                    shop.Add(
                        new Product { Name = await clients.CreateClient("catalogue").GetStringAsync("/name") }
                    );
                    await shop.SaveChangesAsync();
                    return await shop.Products.AsNoTracking().ToListAsync();
                }),
            builder =>
            {
                builder.Services.AddDbContext<Shop>(options => options.UseSqlite("Data Source=service.db"));
                builder
                    .Services.AddHttpClient("catalogue", client => client.BaseAddress = catalogue.Address())
                    .AddStandardResilienceHandler(RetrySoon);
                builder
                    .Services.AddOpenTelemetry()
                    .WithTracing(exporter.TraceHttp)
                    .WithMetrics(meters =>
                        meters
                            .AddAspNetCoreInstrumentation()
                            .AddHttpClientInstrumentation()
                            .AddRuntimeInstrumentation()
                            .AddInMemoryExporter(metrics)
                    );
            }
        );
        var response = await service.Client().PostAsync("/products", null);
        WriteLine($"{response.StatusCode} {await response.Content.ReadAsStringAsync()}");
        await exporter.Report(6);
        service.Services.GetRequiredService<MeterProvider>().ForceFlush();
        WriteLine(
            Join(
                metrics
                    .Select(metric => metric.Name)
                    .Where(name => name.EndsWith(".request.duration"))
                    .Distinct()
                    .Order()
            )
        );
    }

    public static async Task GrpcStream()
    {
        await using var app = await ServeGrpc();
        using var channel = GrpcChannel.ForAddress(app.Address());
        using var call = channel
            .CreateCallInvoker()
            .AsyncServerStreamingCall(Words.Split, null, default, "one two three");
        WriteLine(
            $"{Join(await call.ResponseStream.ReadAllAsync().ToListAsync())}; {call.GetStatus().StatusCode}"
        );
    }

    public static async Task GrpcDeadline()
    {
        await using var app = await ServeGrpc();
        using var channel = GrpcChannel.ForAddress(app.Address());
        var invoker = channel.CreateCallInvoker();
        WriteLine(await invoker.AsyncUnaryCall(Words.Shout, null, default, "hello"));
        try
        {
            await invoker.AsyncUnaryCall(
                Words.Shout,
                null,
                new(deadline: DateTime.UtcNow.AddMilliseconds(100)),
                "hang"
            );
        }
        catch (RpcException error)
        {
            WriteLine(error.StatusCode);
        }
    }

    public static async Task YarpRoundRobin()
    {
        await using var first = await ServeText("first");
        await using var second = await ServeText("second");
        var route = new RouteConfig
        {
            RouteId = "all",
            ClusterId = "shop",
            Match = new() { Path = "{**rest}" },
        };
        var cluster = new ClusterConfig
        {
            ClusterId = "shop",
            LoadBalancingPolicy = "RoundRobin",
            Destinations = new[] { first, second }.ToDictionary(
                app => app.Urls.Single(),
                app => new DestinationConfig { Address = app.Urls.Single() }
            ),
        };
        await using var proxy = await Serve(
            app => app.MapReverseProxy(),
            builder => builder.Services.AddReverseProxy().LoadFromMemory([route], [cluster])
        );
        WriteLine(
            Join(
                (
                    await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => proxy.Client().GetStringAsync("/")))
                ).Order()
            )
        );
    }

    private static void RetrySoon(HttpStandardResilienceOptions options) =>
        options.Retry.Delay = TimeSpan.FromMilliseconds(20);

    private static Task<WebApplication> ServeGrpc() =>
        Serve(
            app => app.MapGrpcService<Words>(),
            builder => builder.Services.AddSingleton<IServiceMethodProvider<Words>, Words>().AddGrpc(),
            options => options.Protocols = HttpProtocols.Http2
        );

    private sealed class Words : IServiceMethodProvider<Words>
    {
        private static readonly Marshaller<string> Text = new(
            Encoding.UTF8.GetBytes,
            Encoding.UTF8.GetString
        );
        public static readonly Method<string, string> Shout = new(
            MethodType.Unary,
            "Words",
            "Shout",
            Text,
            Text
        );
        public static readonly Method<string, string> Split = new(
            MethodType.ServerStreaming,
            "Words",
            "Split",
            Text,
            Text
        );

        public void OnServiceMethodDiscovery(ServiceMethodProviderContext<Words> context)
        {
            context.AddUnaryMethod(Shout, [], async (_, text, call) =>
            {
                await Task.Delay(text == "hang" ? Timeout.Infinite : 0, call.CancellationToken);
                return text.ToUpperInvariant();
            });
            context.AddServerStreamingMethod(Split, [], async (_, text, stream, _) =>
            {
                foreach (var word in text.Split(' '))
                {
                    await stream.WriteAsync(word);
                }
            });
        }
    }
}
