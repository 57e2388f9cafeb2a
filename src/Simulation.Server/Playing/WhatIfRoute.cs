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
/// Repeats a stored run or an example with changes and more faults. The response has one JSON object per line: the
/// progress, and then the result. A client cancels the run by closing its request.
/// </summary>
internal sealed class WhatIfRoute(
    IWorkbench workbench,
    RunCatalogue runs,
    IReadOnlyList<OfferedExercise> exercises
)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(150);

    public void Map(IEndpointRouteBuilder routes) =>
        routes.MapPost(SecurityMiddleware.WorkbenchRoot + "/what-if", RerunAsync);

    private async Task RerunAsync(HttpContext context)
    {
        Request? request = await JsonRequest
            .ReadAsync(context, Request.Fields, Request.Read)
            .ConfigureAwait(false);
        if (request is null)
        {
            return;
        }

        if (WithScenario(request) is not { } whatIf)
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
        Task<Rerun> rerun = workbench.RerunAsync(whatIf, done => percent = done, context.RequestAborted);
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

    /// <summary>Returns a what-if with the scenario of its run, or null if that cannot be read.</summary>
    private RerunRequest? WithScenario(Request request)
    {
        if (exercises.FirstOrDefault(one => one.Start().KeyOf(0) == request.Run) is { } exercise)
        {
            return request.WhatIf with
            {
                Scenario = exercise.Start().Runs[0].Written,
                Exercise = exercise.Name,
            };
        }

        ExampleRun? example = Example.FindRun(request.Run);
        StoredRun? stored = example is null ? runs.FindRun(request.Run)?.Run : null;
        string? written = example?.Written ?? stored?.ReadWrittenScenario();
        return (written ?? stored?.ReadScenario()) is { } text
            ? request.WhatIf with
            {
                Scenario = text,
                IsResolved = written is null,
                IsExample = example is not null,
            }
            : null;
    }

    private static JsonObject ToJson(Rerun rerun) =>
        rerun.Search is not null ? new() { ["search"] = JsonNode.Parse(rerun.Search) }
        : rerun is { Playback: null, Scenario: null }
            ? new() { ["problem"] = string.Join('\n', rerun.Problems), ["path"] = rerun.RefusedPath }
        : new()
        {
            ["playback"] = JsonNode.Parse(rerun.Playback ?? "null"),
            ["resolved"] = rerun.Resolved,
            ["scenario"] = rerun.Scenario ?? rerun.Resolved,
            ["settings"] = JsonNode.Parse(rerun.Settings ?? "null"),
            ["warnings"] = new JsonArray([.. rerun.Problems.Select(warning => JsonValue.Create(warning))]),
        };

    private static Task SendLineAsync(HttpContext context, JsonObject line) =>
        context.Response.WriteAsync(line.ToJsonString() + "\n", context.RequestAborted);

    private sealed record Request(string Run, RerunRequest WhatIf)
    {
        public const string Fields =
            "a run's key in 'run', a list of strings in 'faults', and optionally a map of strings in 'changes' "
            + "and run, describe or vary in 'action'";

        public static Request? Read(JsonElement body)
        {
            JsonElement? Optional(string name) =>
                body.TryGetProperty(name, out JsonElement value) ? value : null;
            string[] faults =
            [
                .. body.GetProperty("faults").EnumerateArray().Select(fault => fault.GetString() ?? ""),
            ];
            RerunRequest whatIf = new("", faults)
            {
                Changes = Optional("changes") is { } changes
                    ?
                    [
                        .. changes
                            .EnumerateObject()
                            .Select(one => KeyValuePair.Create(one.Name, one.Value.GetString())),
                    ]
                    : [],
                Title = Optional("title")?.GetString(),
            };
            string run = body.GetProperty("run").GetString() ?? "";
            return Optional("action")?.GetString() switch
            {
                null or "run" => new(run, whatIf),
                "describe" => new(run, whatIf with { Action = RerunAction.Describe }),
                "vary" => new(run, whatIf with { Action = RerunAction.Vary }),
                _ => null,
            };
        }
    }
}
