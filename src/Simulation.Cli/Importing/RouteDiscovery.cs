using Simulation.Applications.Processes;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Import.Aspire;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Importing;

/// <summary>Starts an imported application in the simulation, without load, to read the routes that it maps.</summary>
/// <param name="path">The scenario's path.</param>
internal sealed class RouteDiscovery(Shell shell, ILaboratory laboratory, AspireOptions options, string path)
{
    public void ListRoutes(AspireApplication application)
    {
        List<Resource> sites = [.. application.Components.Where(PageSelection.ServesPages)];
        if (sites.Count == 0)
        {
            return;
        }

        application.Selection.Pages.Clear();
        sites.ForEach(site => site.Variables[RouteLister.Variable] = "true");
        string text = new AspireWriter(application, options).Write().Text.ToString();
        sites.ForEach(site => site.Variables.Remove(RouteLister.Variable));

        shell.Say("starting the projects in the simulation to list their routes");
        IReadOnlyList<ListedRoutes> listed = [];
        try
        {
            listed = Run(text)?.Applications?.Routes ?? [];
        }
        catch (CommandFailure failure) when (!shell.IsInterrupted)
        {
            application.Log.Warnings.Add(failure.Message);
        }

        if (shell.IsInterrupted)
        {
            throw new CommandFailure(ExitCode.Interrupted, "interrupted; nothing was written");
        }

        foreach (Resource site in sites)
        {
            site.ListedRoutes = listed
                .LastOrDefault(one => one.Component == site.Name)
                ?.Routes.Select(one => new Route(one.Method, one.Template, one.NeedsInput))
                .ToList();
            if (site.ListedRoutes is null)
            {
                application.Log.Warnings.Add(
                    $"{site.Label} did not start, so its routes were read from its build"
                );
            }
        }
    }

    private RunResult? Run(string text) =>
        laboratory
            .Load(
                new()
                {
                    Path = path,
                    Text = text,
                    Seed = 2,
                    ExtensionsRefused = null,
                }
            )
            .Runs
            is [var run, ..]
            ? run.Run(new RunWishes { SkipsRepeat = true, IsCancelled = () => shell.IsInterrupted })
            : null;
}
