using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Simulation.Server.Answers;
using Simulation.Server.Gallery;
using Simulation.Server.Lab;
using Simulation.Server.Runs;

namespace Simulation.Server.Playing;

/// <summary>
/// Repeats a stored run or an example with more faults. The response has one JSON object per line: the progress, and
/// then the result. A client cancels the run by closing its request.
/// </summary>
internal sealed class WhatIfRoute(IWorkbench workbench, RunCatalogue runs)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(150);

    public void Map(IEndpointRouteBuilder routes) =>
        routes.MapPost(SecurityMiddleware.WorkbenchRoot + "/what-if", RerunAsync);

    private async Task RerunAsync(HttpContext context)
    {
        Request? request = await JsonRequest
            .ReadAsync(context, "a run's key in 'run' and a list of strings in 'faults'", Request.Read)
            .ConfigureAwait(false);
        if (request is null)
        {
            return;
        }

        if (
            (Example.FindRun(request.Run)?.Resolved ?? runs.FindRun(request.Run)?.Run.ReadScenario())
            is not { } resolved
        )
        {
            await JsonResponse
                .SendProblemAsync(
                    context,
                    StatusCodes.Status404NotFound,
                    $"The run or its {StoredRun.ScenarioFile} is missing or too large."
                )
                .ConfigureAwait(false);
            return;
        }

        context.Response.ContentType = "application/x-ndjson";
        int percent = 0;
        Task<Rerun> rerun = workbench.RerunAsync(
            resolved,
            request.Faults,
            done => percent = done,
            context.RequestAborted
        );
        while (
            await Task.WhenAny(rerun, Task.Delay(ProgressInterval, context.RequestAborted))
                .ConfigureAwait(false) != rerun
        )
        {
            context.RequestAborted.ThrowIfCancellationRequested();
            await SendLineAsync(context, new JsonObject { ["percent"] = percent }).ConfigureAwait(false);
        }

        await SendLineAsync(context, ToJson(await rerun.ConfigureAwait(false))).ConfigureAwait(false);
    }

    private static JsonObject ToJson(Rerun rerun) =>
        rerun.Playback is null
            ? new() { ["problem"] = string.Join('\n', rerun.Problems) }
            : new()
            {
                ["playback"] = JsonNode.Parse(rerun.Playback),
                ["resolved"] = rerun.Resolved,
                ["warnings"] = new JsonArray([
                    .. rerun.Problems.Select(warning => JsonValue.Create(warning)),
                ]),
            };

    private static Task SendLineAsync(HttpContext context, JsonObject line) =>
        context.Response.WriteAsync(line.ToJsonString() + "\n", context.RequestAborted);

    private sealed record Request(string Run, IReadOnlyList<string> Faults)
    {
        public static Request Read(JsonElement body) =>
            new(
                body.GetProperty("run").GetString() ?? "",
                [.. body.GetProperty("faults").EnumerateArray().Select(fault => fault.GetString() ?? "")]
            );
    }
}
