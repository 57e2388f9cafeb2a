using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Simulation.Reports;
using Simulation.Server.Answers;
using Simulation.Server.Lab;
using Simulation.Server.Runs;

namespace Simulation.Server.Starting;

/// <summary>The routes that start runs and tables, and that show and stop any work.</summary>
internal sealed class WorkRoutes(IWorkbench workbench, WorkList list)
{
    private const string Root = SecurityMiddleware.WorkbenchRoot;
    private const int NameLengthMax = 80;

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapPost(Root + "/run", context => StartAsync(context, "run", workbench.RunAsync));
        routes.MapPost(Root + "/table", context => StartAsync(context, "table", workbench.TabulateAsync));
        routes.MapRead(Root + "/run/{id}", (HttpContext context, string id) => SendAsync(context, Find(id)));
        routes.MapRead(Root + "/run/{id}/table", SendTableAsync);
        routes.MapPost(Root + "/run/{id}/stop", StopAsync);
    }

    /// <summary>Queues an order, and sends its state.</summary>
    public Task StartAsync(HttpContext context, WorkOrder order) =>
        list.Start(order) is { } work
            ? SendAsync(context, work)
            : JsonResponse.SendProblemAsync(
                context,
                StatusCodes.Status429TooManyRequests,
                $"{WorkList.UnfinishedMax} runs are unfinished. Wait for one, or stop it."
            );

    private Work? Find(string id) => Array.Find(list.All, one => one.Id == id);

    private async Task StartAsync(
        HttpContext context,
        string noun,
        Func<string, Action<RunProgress>, CancellationToken, Task<FinishedRun>> run
    )
    {
        WorkOrder? order = await JsonRequest
            .ReadAsync(context, "the scenario in its 'text' field", body =>
            {
                string name = (body.TryGetProperty("name", out var given) ? given.GetString() : null)
                    ?? "a scenario";
                return body.GetProperty("text").GetString() is { } text
                    ? new WorkOrder(
                        $"the {noun} of {name[..Math.Min(name.Length, NameLengthMax)]}",
                        $"{noun} {text}",
                        (report, cancel) => run(text, report, cancel)
                    )
                    : null;
            })
            .ConfigureAwait(false);
        if (order is not null)
        {
            await StartAsync(context, order).ConfigureAwait(false);
        }
    }

    private Task StopAsync(HttpContext context, string id)
    {
        Work? work = Find(id);
        work?.Stop();
        return SendAsync(context, work);
    }

    private Task SendAsync(HttpContext context, Work? work) =>
        work is null
            ? JsonResponse.SendProblemAsync(
                context,
                StatusCodes.Status404NotFound,
                "The server no longer has this work, because it was restarted or did much more since. Start it again."
            )
            : JsonResponse.SendAsync(
                context,
                list.Describe(work)
                    .With("context", work.Order.Context is { } json ? new RawJson(json) : null)
                    .With("said", work.Result?.Said ?? "")
                    .With("search", work.Result?.Search is { } search ? new RawJson(search) : null)
            );

    private Task SendTableAsync(HttpContext context, string id)
    {
        if (Find(id)?.Result?.Table is not { } page)
        {
            return ErrorPage.WriteAsync(
                context,
                StatusCodes.Status404NotFound,
                "Table not kept",
                "The server keeps a table only while it runs. Start it again in the editor."
            );
        }

        SecurityMiddleware.Sandbox(context.Response);
        return Layout.SendAsync(context, page + ViewLinks.Floating($"<a href=\"{Root}\">Editor</a>"));
    }
}
