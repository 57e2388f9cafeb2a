using Simulation.Components;
using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Causes;

/// <summary>Records why the requests of a run failed or were slow, without affecting the run.</summary>
internal sealed class CauseRecorder
{
    /// <summary>The run's duration divided by the break that ends an episode of a mechanism.</summary>
    private const int EpisodeGapsPerRun = 20;

    private readonly ScenarioCell _cell;
    private readonly World _world;
    private readonly ProcessGroups _groups;
    private readonly RunHistory _history;
    private readonly ResourceHistory _resources;
    private readonly OverloadFinder _overloads;
    private readonly MechanismLog _mechanisms;
    private readonly LatencyLimit[] _limits;
    private readonly List<WorkloadCauses> _workloads = [];

    /// <summary>Starts to observe a run that has been built and has not started.</summary>
    /// <param name="cell">The cell that runs.</param>
    /// <param name="components">The deployed components.</param>
    /// <param name="workloads">The deployed workloads, in the order of the file.</param>
    /// <param name="faults">The scheduled faults.</param>
    public CauseRecorder(
        ScenarioCell cell,
        World world,
        IReadOnlyList<Component> components,
        IEnumerable<Workload> workloads,
        IReadOnlyList<ScheduledFault> faults
    )
    {
        (_cell, _world) = (cell, world);
        _groups = new ProcessGroups(world, cell.Components, name =>
            components.Any(component => component.Name == name && component.IsSharded)
        );
        _history = new RunHistory(world);
        _mechanisms = new MechanismLog(
            world,
            SimTime.Zero + cell.Options.Warmup,
            cell.Options.Duration / EpisodeGapsPerRun
        );
        var footprints = new FaultFootprints(world, faults, _groups, cell.Workloads);
        _resources = new ResourceHistory(world, footprints, cell.End);
        _overloads = new(_groups, _resources, _workloads, new LoadSources(world, _groups, components));
        _limits = LatencyLimit.Of(cell);
        var diagnoser = new Diagnoser(_groups, _history, footprints);
        foreach ((WorkloadOptions options, Workload workload) in cell.Workloads.Zip(workloads))
        {
            _workloads.Add(
                new WorkloadCauses(cell, options, workload, world.Loop, diagnoser, footprints)
                {
                    Resources = _resources,
                    Limits = _limits,
                    Attempts = new(_groups, cell.End),
                }
            );
        }
    }

    /// <summary>The samples of the resources.</summary>
    public ResourceHistory Resources => _resources;

    /// <summary>Stops recording and returns the causes, those with the most failures first.</summary>
    /// <param name="end">The time at which the load ended.</param>
    public IReadOnlyList<CauseOutcome> Finish(SimTime end)
    {
        _history.CatchUp();
        return
        [
            .. _workloads
                .SelectMany(workload => workload.Finish(end, _groups, _overloads.Explain))
                .OrderByDescending(cause => (cause.Failed, cause.Slow)),
        ];
    }

    /// <summary>Returns a verdict with the cause of the slow requests, if it is a failed limit on latency.</summary>
    public ExpectationOutcome Explain(ExpectationOutcome check) =>
        check is { Judgement: Judgement.Failed, WindowStart: { } start, WindowEnd: { } end }
        && Array.Find(_limits, one => one.Expectation.Id == check.Id) is { } limit
            ? check with
            {
                Delay = limit.Explain(new(start, end), _groups, _overloads),
            }
            : check;

    /// <summary>Returns what the components began to do before a time that can explain a result.</summary>
    public IReadOnlyList<MechanismOutcome> MechanismsBefore(SimTime end) =>
        MechanismFinder.Of(_mechanisms, _groups, end);

    /// <summary>Returns the periods in which controllers did not act, of those that started before a time.</summary>
    public IReadOnlyList<InactionOutcome> InactionsBefore(SimTime end) =>
        [
            .. from inaction in Inactions.Of(_world).All
            where inaction.First < end
            let subject = _groups.Find(inaction.Subject)
            select new InactionOutcome(
                subject?.Component ?? inaction.Subject,
                $"{subject?.Place ?? inaction.Subject} {inaction.Action}",
                inaction.Reason,
                inaction.IsBlocked,
                inaction.First,
                inaction.Last < end ? inaction.Last : end
            ),
        ];

    /// <summary>Returns the decisions of autoscalers to add replicas before a time.</summary>
    public IReadOnlyList<ScaleUpOutcome> ScaleUpsBefore(SimTime end) =>
        [
            .. from step in Inactions.Of(_world).ScaleUps
            where step.Time < end
            select new ScaleUpOutcome(step.Subject, step.Time, step.From, step.To),
        ];
}
