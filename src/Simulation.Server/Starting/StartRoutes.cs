using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Simulation.Reports;
using Simulation.Server.Answers;
using Simulation.Server.Lab;
using Simulation.Server.Runs;

namespace Simulation.Server.Starting;

/// <summary>The routes of the scenario editor.</summary>
internal sealed class StartRoutes(IWorkbench workbench, RunCatalogue runs) : IDisposable
{
    /// <summary>Allows one validation at a time, because a large scenario occupies a core.</summary>
    private readonly SemaphoreSlim _validationLock = new(1);

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapRead(SecurityMiddleware.WorkbenchRoot, SendPageAsync);
        routes.MapRead(SecurityMiddleware.WorkbenchRoot + "/text", SendScenarioAsync);
        routes.MapRead(SecurityMiddleware.WorkbenchRoot + "/schema", SendSchemaAsync);
        routes.MapPost(SecurityMiddleware.WorkbenchRoot + "/check", CheckAsync);
        routes.MapPost(SecurityMiddleware.WorkbenchRoot + "/topology", DrawAsync);
        routes.MapRead(SecurityMiddleware.WorkbenchRoot + "/usage", SendUsageAsync);
    }

    /// <inheritdoc/>
    public void Dispose() => _validationLock.Dispose();

    /// <summary>Sends the editor, which opens the scenario of a stored run or an example if one is named.</summary>
    private Task SendPageAsync(HttpContext context, string? name, string? run) =>
        Layout.SendAsync(context, StartPage.Write(workbench, name ?? "", runs.FindRun(name ?? "", run)));

    private Task SendScenarioAsync(HttpContext context, string name = "") =>
        (workbench.Text(name) ?? ScenarioOf(runs.FindRun(name)?.Run)) is { } text
            ? JsonResponse.SendAsync(context, new JsonMap().With("text", text))
            : JsonResponse.SendProblemAsync(
                context,
                StatusCodes.Status404NotFound,
                "This scenario no longer exists."
            );

    private static string? ScenarioOf(StoredRun? run) =>
        run?.ReadWrittenScenario()
        ?? (run?.ReadScenario() is { } resolved ? StoredRun.ResolvedNote + resolved : null);

    private Task SendSchemaAsync(HttpContext context)
    {
        context.Response.ContentType = "application/schema+json";
        return context.Response.WriteAsync(workbench.Schema, context.RequestAborted);
    }

    private Task SendUsageAsync(HttpContext context) =>
        JsonResponse.SendAsync(context, new JsonMap().With("keys", workbench.KeysByUse));

    private async Task CheckAsync(HttpContext context)
    {
        if (await ReadScenarioAsync(context).ConfigureAwait(false) is not { } text)
        {
            return;
        }

        IReadOnlyList<ScenarioProblem> problems = await ValidateAsync(
                cancel => workbench.CheckAsync(text, cancel),
                context.RequestAborted
            )
            .ConfigureAwait(false);
        await JsonResponse
            .SendAsync(context, new JsonMap().With("problems", problems.Select(ToJson)))
            .ConfigureAwait(false);
    }

    private async Task DrawAsync(HttpContext context, int? design)
    {
        if (await ReadScenarioAsync(context).ConfigureAwait(false) is not { } text)
        {
            return;
        }

        ScenarioDiagram? diagram = await ValidateAsync(
                cancel => workbench.DrawAsync(text, design ?? 0, cancel),
                context.RequestAborted
            )
            .ConfigureAwait(false);
        JsonMap json = new JsonMap()
            .With("design", diagram?.Design)
            .With("designs", diagram?.Designs)
            .With("html", diagram?.Html);
        await JsonResponse.SendAsync(context, json).ConfigureAwait(false);
    }

    private async Task<T> ValidateAsync<T>(Func<CancellationToken, Task<T>> load, CancellationToken cancel)
    {
        await _validationLock.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            return await load(cancel).ConfigureAwait(false);
        }
        finally
        {
            _validationLock.Release();
        }
    }

    /// <summary>
    /// Returns the scenario text of a request. If the request is invalid, sends an error and returns null.
    /// </summary>
    private static Task<string?> ReadScenarioAsync(HttpContext context) =>
        JsonRequest.ReadAsync(context, "the scenario in its 'text' field", body =>
            body.GetProperty("text").GetString()
        );

    private static JsonMap ToJson(ScenarioProblem problem) =>
        new JsonMap()
            .With("column", problem.Column)
            .With("length", problem.Length)
            .With("line", problem.Line)
            .With("message", problem.Message)
            .With("warning", problem.IsWarning);
}
