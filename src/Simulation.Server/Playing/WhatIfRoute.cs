using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Simulation.Reports;
using Simulation.Server.Answers;
using Simulation.Server.Gallery;
using Simulation.Server.Lab;
using Simulation.Server.Runs;
using Simulation.Server.Starting;

namespace Simulation.Server.Playing;

/// <summary>
/// Repeats a stored run or an example with changes and more faults. The response has one JSON object per line: the
/// progress, and then the result. A client cancels the run by closing its request. A search can instead become
/// part of the server's work, which outlives the page.
/// </summary>
internal sealed class WhatIfRoute(
    IWorkbench workbench,
    RunCatalogue runs,
    IReadOnlyList<OfferedExercise> exercises,
    WorkRoutes work
)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(150);

    private readonly Lock _lock = new();

    /// <summary>Completes with all reruns that were requested so far. They take turns.</summary>
    private Task _requested = Task.CompletedTask;

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapPost(SecurityMiddleware.WorkbenchRoot + "/what-if", context =>
            AnswerAsync(context, StreamAsync)
        );
        routes.MapPost(SecurityMiddleware.WorkbenchRoot + "/search", context =>
            AnswerAsync(context, SearchAsync)
        );
    }

    private async Task AnswerAsync(HttpContext context, Func<HttpContext, Request, Task> answer)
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

        await answer(context, request with { WhatIf = whatIf }).ConfigureAwait(false);
    }

    private Task SearchAsync(HttpContext context, Request request)
    {
        async Task<FinishedRun> RunAsync(Action<RunProgress> onProgress, CancellationToken cancel)
        {
            Rerun found = await workbench
                .RerunAsync(
                    request.WhatIf with
                    {
                        Action = RerunAction.Vary,
                    },
                    percent => onProgress(new(percent, "trying other settings")),
                    cancel
                )
                .ConfigureAwait(false);
            ExitCode exit = found.Search is null ? ExitCode.WrongInput : ExitCode.Held;
            return new((int)exit, null, string.Join('\n', found.Problems)) { Search = found.Search };
        }

        string steps = string.Concat(request.WhatIf.Faults) + string.Concat(request.WhatIf.Changes);
        var stored = runs.FindRun(request.Run);
        Example? example = Example.All.FirstOrDefault(one => one.Runs.Any(run => run.Key == request.Run));
        return work.StartAsync(
            context,
            new(
                $"the search for settings of {stored?.Report.Scenario ?? example?.Scenario}",
                $"search {request.Run} {steps}",
                RunAsync
            )
            {
                IsSearch = true,
                Page = example?.Address ?? $"/runs/{stored?.Run.Key}/play",
                Context = request.Context,
            }
        );
    }

    private async Task StreamAsync(HttpContext context, Request request)
    {
        context.Response.ContentType = "application/x-ndjson";
        int percent = 0;
        Task<Rerun> rerun = workbench.RerunAsync(
            request.WhatIf,
            done => percent = done,
            context.RequestAborted
        );
        Task earlier;
        lock (_lock)
        {
            earlier = _requested.IsCompleted ? Task.CompletedTask : _requested;
            _requested = Task.WhenAll(earlier, rerun);
        }

        while (
            await Task.WhenAny(rerun, Task.Delay(ProgressInterval, context.RequestAborted))
                .ConfigureAwait(false) != rerun
        )
        {
            context.RequestAborted.ThrowIfCancellationRequested();
            await SendLineAsync(
                    context,
                    new JsonObject { ["percent"] = percent, ["waits"] = !earlier.IsCompleted }
                )
                .ConfigureAwait(false);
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
        rerun is { Playback: null, Scenario: null }
            ? new() { ["problem"] = string.Join('\n', rerun.Problems), ["path"] = rerun.RefusedPath }
            : new()
            {
                ["playback"] = JsonNode.Parse(rerun.Playback ?? "null"),
                ["resolved"] = rerun.Resolved,
                ["scenario"] = rerun.Scenario ?? rerun.Resolved,
                ["settings"] = JsonNode.Parse(rerun.Settings ?? "null"),
                ["warnings"] = new JsonArray([
                    .. rerun.Problems.Select(warning => JsonValue.Create(warning)),
                ]),
            };

    private static Task SendLineAsync(HttpContext context, JsonObject line) =>
        context.Response.WriteAsync(line.ToJsonString() + "\n", context.RequestAborted);

    private sealed record Request(string Run, RerunRequest WhatIf)
    {
        public const string Fields =
            "a run's key in 'run', a list of strings in 'faults', and optionally a map of strings in 'changes' "
            + "and run or describe in 'action'";

        /// <inheritdoc cref="WorkOrder.Context"/>
        public string? Context { get; init; }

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
                OmitsSettings = Optional("settings")?.GetBoolean() == false,
            };
            string run = body.GetProperty("run").GetString() ?? "";
            return Optional("action")?.GetString() switch
            {
                null or "run" => new(run, whatIf) { Context = Optional("context")?.GetRawText() },
                "describe" => new(run, whatIf with { Action = RerunAction.Describe }),
                _ => null,
            };
        }
    }
}
