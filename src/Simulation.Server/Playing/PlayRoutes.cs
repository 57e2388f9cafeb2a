using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using Simulation.Reports.Html.Parts;
using Simulation.Server.Answers;
using Simulation.Server.Gallery;
using Simulation.Server.Lab;
using Simulation.Server.Runs;

namespace Simulation.Server.Playing;

/// <summary>
/// The player's page for a stored run, an example or an exercise. Unlike a stored report, it may send requests, so it
/// takes its script from this server and only data from the results folder.
/// </summary>
internal sealed class PlayRoutes(ServerOptions options, RunCatalogue runs)
{
    private const int DesignsMax = 32;

    private bool CanRun => options.OpenWorkbench is not null;

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapRead("/runs/{key}/play", SendStoredAsync);
        routes.MapRead("/examples/{name}/play", SendExampleAsync);
    }

    /// <summary>Plays the designs that have the seed of a run. Without a playback, the report opens instead.</summary>
    private Task SendStoredAsync(HttpContext context, string key, [FromQuery(Name = "run")] string? id)
    {
        if (runs.FindRun(key, id) is not var (report, run))
        {
            return ErrorPage.WriteNotFoundAsync(context);
        }

        if (!run.HasPlayback)
        {
            context.Response.Redirect($"/runs/{report.Key}/report");
            return Task.CompletedTask;
        }

        HtmlText body = WriteBody(
            $"data-run=\"{run.Key}\"",
            CanRun,
            report
                .Runs.Where(one => one.Seed == run.Seed)
                .Take(DesignsMax)
                .Union([run])
                .Select(one => (one.Key, one.ReadPlayback() ?? ""))
        );
        string title = report.Title.Length > 0 ? report.Title : report.Scenario;
        string seeds =
            report.Seeds.Count > 1 ? $"; showing seed {run.Seed}, one of {report.Seeds.Count}" : "";
        string views = ViewLinks.Of(report, run, RunView.Player, CanRun);
        return Layout.SendAsync(
            context,
            Layout.Write(
                $"{report.Scenario} {report.Id}: {report.Verdict}{seeds}",
                title,
                body,
                "play.js",
                views
            )
        );
    }

    private Task SendExampleAsync(HttpContext context, string name)
    {
        if (Example.Find(name) is not { } example)
        {
            return SendExerciseAsync(context, name);
        }

        HtmlText player = WriteBody(
            $"data-example=\"{example.Scenario}\"",
            CanRun,
            example.Runs.Select(run => (run.Key, example.Explain(run)))
        );
        HtmlText body = AnswerSection.Write(example).Raw(player.ToString());
        string views = CanRun ? ViewLinks.Of(example, RunView.Player) : "";
        return Layout.SendAsync(
            context,
            Layout.Write(example.Scenario, example.Question, body, "play.js", views)
        );
    }

    private Task SendExerciseAsync(HttpContext context, string name)
    {
        IReadOnlyList<OfferedExercise> all = options.Exercises;
        int index = all.TakeWhile(one => one.Name != name).Count();
        if (all.ElementAtOrDefault(index) is not { } exercise)
        {
            return ErrorPage.WriteNotFoundAsync(context);
        }

        bool canSolve = CanRun && exercise.IsPlayable;
        HtmlText player = WriteBody(
            $"data-exercise=\"{name}\"",
            canSolve,
            exercise.Start().Runs.Select(run => (run.Key, run.Playback))
        );
        HtmlText body = exercise
            .WriteBrief(canSolve, all.ElementAtOrDefault(index + 1))
            .Raw(player.ToString());
        string eyebrow = $"Exercise {index + 1} of {all.Count}: {exercise.Topic}";
        return Layout.SendAsync(context, Layout.Write(eyebrow, exercise.Title, body, "play.js"));
    }

    private HtmlText WriteBody(
        string sourceAttribute,
        bool canRun,
        IEnumerable<(string Key, string Playback)> designs
    )
    {
        HtmlText body = new();
        body.Raw($"<section id=\"play\" {sourceAttribute}{(canRun ? " data-can-run" : "")}")
            .Raw(
                options.OpenWorkbench is { } bench
                    ? $" data-folder=\"{SafeFolder.KeyOf(bench.Folder)}\">\n"
                    : ">\n"
            )
            .Raw("<h2>Player</h2>\n<noscript><p>This page requires JavaScript.</p></noscript>\n");
        foreach ((string key, string playback) in designs)
        {
            body.Raw($"<data data-key=\"{key}\" data-playback=\"").Text(playback).Raw("\"></data>\n");
        }

        return body.Raw("</section>\n");
    }
}
