using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Corpus;

/// <summary>Steps that many programs share.</summary>
internal static class Steps
{
    /// <summary>A time limit that a correct run does not reach.</summary>
    public static TimeSpan Limit => TimeSpan.FromSeconds(20);

    public static string Unique() => Guid.NewGuid().ToString("N");

    /// <summary>Gives another process time to interfere.</summary>
    public static void Pause() => Thread.Sleep(50);

    public static string Join<T>(IEnumerable<T> items) => string.Join(", ", items);

    public static async Task<bool> Eventually(Func<bool> condition)
    {
        var clock = Stopwatch.StartNew();
        while (!condition())
        {
            if (clock.Elapsed > Limit)
            {
                return false;
            }
            await Task.Delay(10);
        }
        return true;
    }

    public static string Outcome(Action action)
    {
        try
        {
            action();
            return "ok";
        }
        catch (Exception error)
        {
            return error.GetType().Name;
        }
    }

    public static async Task<string> OutcomeAsync(Func<Task> action)
    {
        try
        {
            await action();
            return "ok";
        }
        catch (Exception error)
        {
            return error.GetType().Name;
        }
    }

    /// <summary>Starts a web server without logging on a free loopback port.</summary>
    public static async Task<WebApplication> Serve(
        Action<WebApplication> map,
        Action<WebApplicationBuilder> configure = null,
        Action<ListenOptions> listen = null
    )
    {
        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(IPAddress.Loopback, 0, options => listen?.Invoke(options))
        );
        configure?.Invoke(builder);
        var app = builder.Build();
        map(app);
        await app.StartAsync();
        return app;
    }

    public static Task<WebApplication> ServeText(string text) => Serve(app => app.MapGet("/", () => text));

    public static Uri Address(this WebApplication app) => new(app.Urls.Single());

    public static HttpClient Client(this WebApplication app) => new() { BaseAddress = app.Address() };
}
