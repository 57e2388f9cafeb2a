using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Simulation.Reports;
using Simulation.Server.Answers;
using Simulation.Server.Lab;
using Simulation.Server.Playing;
using Simulation.Server.Runs;
using Simulation.Server.Starting;
using Simulation.Server.Stepping;
using Simulation.Server.Sweeps;

namespace Simulation.Server;

/// <summary>
/// The web server for a results folder, which shows stored runs, live sweeps and comparisons. It is read-only
/// unless a workbench lets local browsers run scenarios.
/// </summary>
internal sealed class LabServer : IAsyncDisposable
{
    /// <summary>How long responses in flight may take to finish during shutdown.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(2);

    private readonly WebApplication _application;
    private readonly OwnerCheck _owner = new();
    private readonly SteppingRoutes _steppingRoutes;
    private readonly WorkList? _work;
    private readonly StartRoutes? _startRoutes;

    private LabServer(
        WebApplication application,
        SteppingRoutes stepping,
        ServerOptions options,
        RunCatalogue runs
    )
    {
        _application = application;
        _steppingRoutes = stepping;
        if (options.OpenWorkbench is { } workbench)
        {
            _work = new WorkList(options.Complain);
            _startRoutes = new StartRoutes(workbench, runs);
        }
    }

    /// <summary>The URL at which the server listens.</summary>
    public Uri Address =>
        new(
            _application
                .Services.GetRequiredService<IServer>()
                .Features.Get<IServerAddressesFeature>()!
                .Addresses.First()
        );

    /// <summary>The URL that also works where the server cannot tell who connects.</summary>
    public Uri AddressWithToken => _owner.WithToken(Address);

    /// <summary>Starts a server.</summary>
    /// <exception cref="IOException">The port is in use or access to it is denied.</exception>
    public static async Task<LabServer> StartAsync(ServerOptions options)
    {
        // An empty builder ignores environment variables and settings files, which could change the address.
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = JsonRequest.BytesMax;
            kestrel.Listen(options.Address, options.Port);
        });
        builder.Services.AddRoutingCore();
        builder.Services.AddSingleton<IHostLifetime, NoSignalLifetime>();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = ShutdownTimeout);

        WebApplication application = builder.Build();
        RunCatalogue runs = new(options.Root);

        // Scan the results in the background, so that the first page loads quickly.
        _ = Task.Run(runs.Preload);
        SteppingRoutes stepping = new(options, runs);
        LabServer server = new(application, stepping, options, runs);
        server.Map(options, runs);
        try
        {
            await application.StartAsync().ConfigureAwait(false);
        }
        catch (Exception refused) when (refused is IOException or System.Net.Sockets.SocketException)
        {
            await server.DisposeAsync().ConfigureAwait(false);
            throw new IOException(refused.Message, refused);
        }

        return server;
    }

    /// <summary>Stops the server. Responses in flight get two seconds to finish.</summary>
    public async ValueTask DisposeAsync()
    {
        await _application.StopAsync().ConfigureAwait(false);
        await _application.DisposeAsync().ConfigureAwait(false);
        _steppingRoutes.Dispose();
        _startRoutes?.Dispose();
        if (_work is not null)
        {
            await _work.DisposeAsync().ConfigureAwait(false);
        }
    }

    private void Map(ServerOptions options, RunCatalogue runs)
    {
        SecurityMiddleware guard = new(options, _owner);
        _application.Use(next => context => guard.InvokeAsync(context, next));
        _application.UseRouting();
        new RunRoutes(options, runs).Map(_application);
        _steppingRoutes.Map(_application);
        _startRoutes?.Map(_application);
        new PlayRoutes(options, runs).Map(_application);
        WorkRoutes? work = null;
        if (options.OpenWorkbench is { } workbench)
        {
            work = new(workbench, _work!);
            work.Map(_application);
            new WhatIfRoute(workbench, runs, options.Exercises, work).Map(_application);
        }

        SweepList sweeps = new(options.Root);
        new SweepRoutes(options, runs, sweeps, work).Map(_application);

        // Pages poll, because a browser has only six connections to a server, for all its tabs.
        _application.MapRead("/status", (HttpContext context, bool results = false) =>
            JsonResponse.SendAsync(
                context,
                new JsonMap()
                    .With("work", _work?.All.Select(_work.Describe) ?? [])
                    .With("campaigns", results ? sweeps.Statuses().Select(sweeps.ToJson) : [])
                    .With("version", results ? runs.Version : null)
            )
        );
        _application.MapRead("/assets/{name}", SendAssetAsync);
        _application.MapFallback(ErrorPage.WriteNotFoundAsync);
    }

    private static Task SendAssetAsync(HttpContext context, string name)
    {
        if (Assets.Find(name) is not var (type, text))
        {
            return ErrorPage.WriteNotFoundAsync(context);
        }

        context.Response.ContentType = type;
        return context.Response.WriteAsync(text, context.RequestAborted);
    }

    /// <summary>Keeps the host from handling Ctrl+C, which the command does itself.</summary>
    private sealed class NoSignalLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
