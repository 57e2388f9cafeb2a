using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Simulation.Campaigns.Storage;
using Simulation.Reports;
using Simulation.Server.Answers;
using Simulation.Server.Lab;
using Simulation.Server.Runs;
using Simulation.Server.Starting;

namespace Simulation.Server.Sweeps;

/// <summary>The routes that list the failure causes of a sweep, and that run one of its trials.</summary>
/// <param name="work">Starts a trial, or is null on a read-only server.</param>
internal sealed class SweepRoutes(
    ServerOptions options,
    RunCatalogue runs,
    SweepList sweeps,
    WorkRoutes? work
)
{
    private const int CacheEntriesMax = 64;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, SweptTrials?> _trialsBySpecification = new(StringComparer.Ordinal);

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapRead("/sweeps/{id}/causes", SendCausesAsync);
        routes.MapRead("/sweeps/{id}/resume", SendResumeAsync);
        if (work is not null)
        {
            routes.MapPost(SecurityMiddleware.WorkbenchRoot + "/sweeps/{id}/{trial}", RunTrialAsync);
        }
    }

    private CampaignStanding? Find(string id) => sweeps.Statuses().FirstOrDefault(one => one.Id == id);

    private Task SendCausesAsync(HttpContext context, string id) =>
        Find(id) is { } sweep
            ? Layout.SendAsync(
                context,
                SweepCauses.Write(sweep, GetOrReadTrials(sweep), runs, canRun: work is not null).ToString()
            )
            : ErrorPage.WriteNotFoundAsync(context);

    private Task SendResumeAsync(HttpContext context, string id) =>
        JsonResponse.SendAsync(
            context,
            new JsonMap().With(
                "command",
                Find(id) is { } sweep ? GetOrReadTrials(sweep)?.ResumeCommand(sweep.Trials) : null
            )
        );

    private Task RunTrialAsync(HttpContext context, string id, int trial) =>
        Find(id) is { } sweep && GetOrReadTrials(sweep)?.Of(trial) is { } found
            ? work!.StartAsync(
                context,
                new(
                    $"the run of {sweep.Name} with seed {found.Seed}",
                    $"trial {id} {trial}",
                    (onProgress, cancel) =>
                        options.OpenWorkbench!.RunTrialAsync(sweep.Brief, trial, onProgress, cancel)
                )
            )
            : JsonResponse.SendProblemAsync(
                context,
                StatusCodes.Status404NotFound,
                "This trial is no longer in the results folder."
            );

    /// <summary>
    /// Caches the trials of each sweep, because reading them loads a scenario and the page polls.
    /// </summary>
    private SweptTrials? GetOrReadTrials(CampaignStanding sweep)
    {
        lock (_lock)
        {
            if (!_trialsBySpecification.TryGetValue(sweep.Brief, out SweptTrials? trials))
            {
                if (_trialsBySpecification.Count >= CacheEntriesMax)
                {
                    _trialsBySpecification.Clear();
                }

                trials = options.Sweeps?.Read(sweep.Brief);
                _trialsBySpecification[sweep.Brief] = trials;
            }

            return trials;
        }
    }
}
