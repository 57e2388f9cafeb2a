using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;
using Simulation.Reports.Comparisons;
using Simulation.Server.Answers;
using Simulation.Server.Lab;

namespace Simulation.Server.Runs;

/// <summary>The routes that list, compare, show and download stored runs.</summary>
internal sealed class RunRoutes(ServerOptions options, RunCatalogue runs)
{
    private const int ComparedRunsMax = 32;

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapRead("/", SendHomeAsync);
        routes.MapRead("/table", SendTableAsync);
        routes.MapRead("/compare", CompareAsync);
        routes.MapRead("/runs/{key}/report", SendReportAsync);
        routes.MapRead("/runs/{key}/zip", SendZipAsync);
    }

    private Task SendHomeAsync(HttpContext context, string? name, string? tag, string? verdict) =>
        Layout.SendAsync(context, HomePage.Write(options, runs.Reports(), CreateFilter(name, tag, verdict)));

    private Task SendTableAsync(HttpContext context, string? name, string? tag, string? verdict) =>
        Layout.SendAsync(
            context,
            RunTable.Write(runs.Reports(), CreateFilter(name, tag, verdict)).ToString()
        );

    /// <summary>Creates a filter. It also accepts <c>held</c>, which is the stored name of a pass.</summary>
    private static RunFilter CreateFilter(string? name, string? tag, string? verdict) =>
        new(name ?? "", tag ?? "", verdict == "held" ? "passed" : verdict ?? "");

    private async Task CompareAsync(HttpContext context, string[] run, int baseline = 0)
    {
        List<string> keys = [.. run.Distinct()];

        // The first is the baseline.
        List<StoredReport> reports =
        [
            .. keys.Select(runs.FindReport).OfType<StoredReport>().OrderBy(report => report.WrittenAt),
        ];
        if (reports.Count < keys.Count || keys.Count is 0 or > ComparedRunsMax)
        {
            await RefuseAsync(context, $"Select between 2 and {ComparedRunsMax} existing runs.")
                .ConfigureAwait(false);
            return;
        }

        List<ComparedDesign> designs;
        try
        {
            designs = StoredDesigns.Of(reports.Select(ReadMeasuredRuns));
        }
        catch (FormatException)
        {
            await RefuseAsync(
                    context,
                    reports.Find(report => report.Problem is not null)?.Problem
                        ?? "The result.json of one of these runs was written by another version of simlab."
                )
                .ConfigureAwait(false);
            return;
        }

        if (designs.Count < 2)
        {
            await RefuseAsync(
                    context,
                    "The selection has only one design. Select another run to compare it with."
                )
                .ConfigureAwait(false);
            return;
        }

        Comparison comparison = new(
            StoredDesigns.Title(designs),
            designs,
            Math.Clamp(baseline, 0, designs.Count - 1)
        );
        await Layout.SendAsync(context, ComparePage.Write(comparison, keys)).ConfigureAwait(false);
    }

    private IReadOnlyList<MeasuredRun> ReadMeasuredRuns(StoredReport report) =>
        SafeFolder.FileIn(report.Folder, "result.json") is { } file
            ?
            [
                .. from run in StoredDesigns.Runs(File.ReadAllText(file))
                let stored = report.Runs.FirstOrDefault(one => one.Id == run.Id)
                select options.AddSettings(run, name => stored?.ReadScenarioFile(name)),
            ]
            : throw new FormatException("result.json is missing");

    private static Task RefuseAsync(HttpContext context, string why) =>
        ErrorPage.WriteAsync(context, StatusCodes.Status400BadRequest, "Nothing to compare", why);

    private async Task SendReportAsync(HttpContext context, string key)
    {
        if (
            runs.FindReport(key) is not { } report
            || SafeFolder.FileIn(report.Folder, "report.html") is not { } file
        )
        {
            await ErrorPage.WriteNotFoundAsync(context).ConfigureAwait(false);
            return;
        }

        SecurityMiddleware.Sandbox(context.Response);
        context.Response.ContentType = "text/html; charset=utf-8";
        await context.Response.SendFileAsync(file, context.RequestAborted).ConfigureAwait(false);

        // Only a browser's page gets the links. A download is exactly the stored file.
        if (context.Request.Headers["Sec-Fetch-Dest"] == "document" && runs.FindRun(key) is { } found)
        {
            string links = ViewLinks.ForStoredReport(report, found.Run, options.OpenWorkbench is not null);
            await context.Response.WriteAsync(links, context.RequestAborted).ConfigureAwait(false);
        }
    }

    private async Task SendZipAsync(HttpContext context, string key)
    {
        if (runs.FindReport(key) is not { } report)
        {
            await ErrorPage.WriteNotFoundAsync(context).ConfigureAwait(false);
            return;
        }

        context.Response.ContentType = "application/zip";
        context.Response.Headers.ContentDisposition =
            $"attachment; filename=\"{RunArchive.ArchiveName(report)}.zip\"";
        if (HttpMethods.IsGet(context.Request.Method))
        {
            // ZipArchive writes its headers synchronously, even through its async methods.
            context.Features.Get<IHttpBodyControlFeature>()!.AllowSynchronousIO = true;
            await RunArchive
                .WriteAsync(report, context.Response.Body, context.RequestAborted)
                .ConfigureAwait(false);
        }
    }
}
