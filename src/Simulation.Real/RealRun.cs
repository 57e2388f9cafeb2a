using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Language.Problems;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Real.Loads;
using Simulation.Real.Targets;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Real;

/// <summary>A real-time run of a scenario against the systems in its <c>real:</c> section.</summary>
internal sealed class RealRun
{
    /// <summary>The value of <c>world</c> in the results of a real run.</summary>
    public const string World = "real";

    /// <summary>
    /// The number of reads before the load, which keep first-use costs out of the measurements.
    /// </summary>
    private const int WarmUpCount = 50;

    private static readonly TimeSpan StartDelay = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(100);

    private readonly ScenarioCell _cell;
    private readonly IReadOnlyList<PlannedFault> _skippedFaults;
    private readonly RealWishes _options;
    private readonly Consent _consent;
    private FaultScript? _script;
    private Problem? _failedFault;

    /// <summary>Validates the scenario without starting or contacting any system.</summary>
    public RealRun(ScenarioCell cell, RealWishes wishes)
    {
        _cell = wishes.SkipsImpossible
            ? cell with
            {
                Faults =
                [
                    .. cell.Faults.Where(fault =>
                        RealFaults.IsSupported(fault.Kind)
                        && (OperatingSystem.IsLinux() || !RealFaults.NeedsLinux(fault, cell))
                    ),
                ],
            }
            : cell;
        _skippedFaults = [.. cell.Faults.Except(_cell.Faults)];
        _options = wishes;
        _consent = new Consent(wishes.AllowedHosts);
        Problems = RealValidator.Check(_cell, _consent);
    }

    /// <summary>The problems that prevent the run.</summary>
    public IReadOnlyList<Problem> Problems { get; }

    /// <summary>
    /// Simulates the faults to determine their targets and times. Call this before <see cref="Run"/>.
    /// </summary>
    public void Rehearse() => _script = FaultScript.Of(_cell);

    /// <summary>Starts the servers, applies load and faults, checks the history and cleans up.</summary>
    public async Task<RealOutcome> Run()
    {
        FaultScript script = _script ?? throw new InvariantViolation("Rehearse must be called before Run");

        IReadOnlyList<WorkloadPlan> plans = [.. PlannedLoad.Of(_cell).Select(load => load.Plan)];
        await using RealEnvironment environment = await RealEnvironment.Open(
            _cell,
            _options,
            _consent,
            [.. _cell.Workloads.Zip(plans, (options, plan) => (options.Target, plan))]
        );
        return environment.Problems.Count > 0 || _options.CalledOff.IsCancellationRequested
            ? new RealOutcome(null, environment.Problems)
            : new RealOutcome(
                await RunLoad(environment, script, plans),
                _failedFault is null ? [] : [_failedFault]
            );
    }

    private static FaultOutcome SkippedOutcome(PlannedFault fault) =>
        new FaultOutcome(
            fault.Id,
            fault.Kind.Name,
            fault.At,
            null,
            "",
            "skipped: not supported on real systems",
            true
        ).WithStatus(new("it is not supported on real systems", "run the scenario in the simulation"));

    /// <summary>
    /// Injects the faults of a system and its consumers. A fault that fails is reported as a problem.
    /// </summary>
    private async Task InjectFaults(
        RealSystem system,
        RealConsumers consumers,
        FaultScript script,
        RealClock clock
    )
    {
        FaultInjector injector = new(
            system
                .Members.Select(member => ((system.Component, member.Node), (IFaultTarget)member))
                .Concat(consumers.NodesOf(system))
                .ToDictionary(),
            (system.Component, system.Members[0].Node),
            async () => (await system.FindLeader()).Node,
            clock
        );
        Task injecting = injector.Run(script.Changes, _cell.End, _options.CalledOff);
        try
        {
            await Task.WhenAll(injecting, system.Supervise(injecting));
        }
        catch (RealSystemException failure)
        {
            _failedFault = RealValidator.ToProblem(_cell, system.Component, system.Members[0].Node, failure);
        }
    }

    /// <summary>Sends reads that are not recorded in the history.</summary>
    private static async Task WarmUp(RealEnvironment environment, WorkloadPlan plan)
    {
        KvFunction[] reads = [.. RealValidator.FunctionsOf(plan).Where(KvFunctions.IsRead)];
        RealSystem system = environment.Systems.First(one => one.Plans.Contains(plan));
        foreach (Place place in plan.Clients.Select(group => group.Place).Distinct())
        {
            Adapter adapter = system.AdapterOf(plan, place, client: 0);
            for (int index = 0; index < WarmUpCount && reads.Length > 0; index++)
            {
                await adapter.Execute(new Demand(reads[0], "k0", default, default));
            }
        }
    }

    /// <summary>
    /// Runs the load and checks it. Returns null if a fault failed or the run ended during the warm-up.
    /// </summary>
    private async Task<RunResult?> RunLoad(
        RealEnvironment environment,
        FaultScript script,
        IReadOnlyList<WorkloadPlan> plans
    )
    {
        foreach (WorkloadPlan plan in plans)
        {
            await WarmUp(environment, plan);
        }

        RealClock clock = new(StartDelay);
        using var consumers = RealConsumers.Start(_cell, environment, script, clock);
        var faults = _cell.Faults.Zip(script.Outcomes).ToList();
        List<RealWorkload> workloads =
        [
            .. _cell.Workloads.Zip(plans, (options, plan) =>
                RealWorkload.Of(options, plan, environment, _cell.Seed, clock, [.. faults])
            ),
        ];
        Task faultsDone = Task.WhenAll(
            environment.Systems.Select(system => InjectFaults(system, consumers, script, clock))
        );
        Task<IReadOnlyList<RealOperation>[]> running = Task.WhenAll(
            workloads.Select(one => one.Load.Run(_options.CalledOff))
        );
        while (!await running.EndsWithin(ProgressInterval))
        {
            _options.Progress?.Invoke(Math.Min(1, clock.Now.Nanoseconds / (double)_cell.End.Nanoseconds));
        }

        await faultsDone;
        await consumers.Stop();
        ScenarioCell done = _options.CalledOff.IsCancellationRequested ? CellEndingAt(clock.Now) : _cell;
        if (_failedFault is not null || done.Options.Duration <= done.Options.Warmup)
        {
            return null;
        }

        await consumers.CountDeadLetters(clock, _cell.End);
        RealVerdict verdict = new(environment, clock, workloads)
        {
            Faults = FaultsUntil(done.End, script),
            Consumers = consumers.Recorders,
            Notes = [.. UnappliedOptions.Notes(_cell, environment.ProductOf)],
        };
        return verdict.Check(
            done,
            await RealRecords.Of(done, [.. workloads.Zip(await running)], consumers.Recorders),
            isComplete: done == _cell
        );
    }

    /// <summary>Returns the scenario with its duration shortened to the part that was run.</summary>
    private ScenarioCell CellEndingAt(SimTime end) =>
        end < _cell.End
            ? _cell with
            {
                Options = _cell.Options with { Duration = end - SimTime.Zero },
            }
            : _cell;

    private IReadOnlyList<FaultOutcome> FaultsUntil(SimTime end, FaultScript script) =>
        [.. script.Outcomes.Where(fault => fault.Start < end), .. _skippedFaults.Select(SkippedOutcome)];
}

/// <summary>The outcome of a real run.</summary>
/// <param name="Result">The checked result, or null if nothing was measured.</param>
/// <param name="Problems">The problems that prevented or ended the run.</param>
internal sealed record RealOutcome(RunResult? Result, IReadOnlyList<Problem> Problems);
