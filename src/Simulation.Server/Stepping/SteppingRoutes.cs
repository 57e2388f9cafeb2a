using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Server.Answers;
using Simulation.Server.Lab;
using Simulation.Server.Runs;

namespace Simulation.Server.Stepping;

/// <summary>The routes for stepping through a run.</summary>
internal sealed class SteppingRoutes(ServerOptions options, RunCatalogue runs) : IDisposable
{
    private const int DefaultCount = 100;

    /// <summary>Allows one replay at a time, because a replay occupies a core.</summary>
    private readonly SemaphoreSlim _replayLock = new(1);

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapRead("/runs/{key}/step", SendStepPageAsync);
        routes.MapRead("/runs/{key}/trace", SendTraceAsync);
        routes.MapRead("/runs/{key}/nodes", SendNodeStatesAsync);
    }

    /// <inheritdoc/>
    public void Dispose() => _replayLock.Dispose();

    private Task SendStepPageAsync(HttpContext context, string key, string? run) =>
        runs.FindRun(key, run) is { } found
            ? Layout.SendAsync(
                context,
                StepPage.Write(found.Report, found.Run, options.OpenWorkbench is not null)
            )
        : runs.FindReport(key)?.Problem is { } problem
            ? ErrorPage.WriteAsync(context, StatusCodes.Status404NotFound, "Unreadable result", problem)
        : ErrorPage.WriteNotFoundAsync(context);

    private Task SendTraceAsync(
        HttpContext context,
        string key,
        string? way,
        long from = 0,
        int count = DefaultCount,
        string? about = null
    ) =>
        runs.FindRun(key) is not { } found
            ? JsonResponse.SendProblemAsync(
                context,
                StatusCodes.Status404NotFound,
                runs.FindReport(key)?.Problem ?? "There is no such run."
            )
        : TraceQuery.Of(way, from, count, about) is not { } query
            ? JsonResponse.SendProblemAsync(
                context,
                StatusCodes.Status400BadRequest,
                "The trace query is invalid. Use ?way=since&from=NANOSECONDS&count=100, for example."
            )
        : SendRecordsAsync(context, found.Run.Folder, query);

    private async Task SendRecordsAsync(HttpContext context, string folder, TraceQuery query)
    {
        Task response;
        try
        {
            StoredEvents? events = await OpenEventsAsync(folder, context.RequestAborted)
                .ConfigureAwait(false);
            response = events is null
                ? JsonResponse.SendProblemAsync(
                    context,
                    StatusCodes.Status404NotFound,
                    "The events of this run were not saved. To step through it in a terminal, run "
                        + $"'simlab replay {Path.GetFileName(folder).Split('-')[0]} --step'."
                )
                : JsonResponse.SendAsync(
                    context,
                    events.AddGapsTo(
                        new JsonMap().With(
                            "records",
                            TraceReader.Read(events, query, context.RequestAborted).Select(ToJson)
                        )
                    )
                );
        }
        catch (Exception failure)
            when (failure is InvalidDataException or IOException
                && !context.RequestAborted.IsCancellationRequested
            )
        {
            response = JsonResponse.SendProblemAsync(
                context,
                StatusCodes.Status422UnprocessableEntity,
                failure is InvalidDataException ? $"Cannot read {failure.Message}." : failure.Message
            );
        }

        await response.ConfigureAwait(false);
    }

    /// <summary>Opens the complete log, or else a recreated one, or else its stored parts, if any.</summary>
    private async Task<StoredEvents?> OpenEventsAsync(string folder, CancellationToken cancel)
    {
        var stored = StoredEvents.In(folder, followsLinks: false);
        if (
            stored is { IsComplete: true }
            || options.RecreateEvents is not { } recreate
            || SafeFolder.FileIn(folder, StoredRun.ScenarioFile) is null
        )
        {
            return stored;
        }

        await _replayLock.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            return StoredEvents.Of(await recreate(folder, cancel).ConfigureAwait(false));
        }
        catch (IOException) when (stored is not null)
        {
            return stored;
        }
        finally
        {
            _replayLock.Release();
        }
    }

    private async Task SendNodeStatesAsync(HttpContext context, string key, long at = 0)
    {
        if (
            options.States is not { } states
            || runs.FindRun(key) is not { } found
            || !CanReplay(found.Run.Folder)
            || at < 0
        )
        {
            await JsonResponse
                .SendProblemAsync(
                    context,
                    StatusCodes.Status404NotFound,
                    runs.FindReport(key)?.Problem
                        ?? "Node states are not available. They need a known run with its scenario.resolved.yaml."
                )
                .ConfigureAwait(false);
            return;
        }

        await _replayLock.WaitAsync(context.RequestAborted).ConfigureAwait(false);
        try
        {
            (IReadOnlyList<NodeState> nodes, string? warning) = await states
                .ReplayAsync(found.Run.Folder, at, context.RequestAborted)
                .ConfigureAwait(false);
            await JsonResponse
                .SendAsync(
                    context,
                    new JsonMap()
                        .With(
                            "nodes",
                            nodes.Select(node =>
                                new JsonMap().With("name", node.Name).With("state", node.State)
                            )
                        )
                        .WithOnly(warning is not null, "warning", warning)
                )
                .ConfigureAwait(false);
        }
        catch (IOException failure) when (!context.RequestAborted.IsCancellationRequested)
        {
            await JsonResponse
                .SendProblemAsync(context, StatusCodes.Status422UnprocessableEntity, failure.Message)
                .ConfigureAwait(false);
        }
        finally
        {
            _replayLock.Release();
        }
    }

    /// <summary>Tests whether a run has a scenario that is safe to read, or stored states and no scenario.</summary>
    private static bool CanReplay(string folder) =>
        SafeFolder.FileIn(folder, StoredRun.ScenarioFile) is not null
        || (
            !Path.Exists(Path.Combine(folder, StoredRun.ScenarioFile))
            && SafeFolder.FileIn(folder, "nodes-at-failure.json") is not null
        );

    private static JsonMap ToJson(TraceRecord record) =>
        new JsonMap()
            .With("detail", record.Detail)
            .With("index", record.Index)
            .With("kind", record.Kind)
            .With("operation", record.Operation)
            .With("source", record.Source)
            .With("target", record.Target)
            .With("time", record.Time);
}
