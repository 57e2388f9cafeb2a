using System.Globalization;
using Simulation.Applications.Kinds;
using Simulation.Applications.Processes;
using Simulation.Applications.Servers;
using Simulation.Applications.Servers.Native;
using Simulation.Applications.Threading;
using Simulation.Components.Scripts;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Blame;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Applications.Workers;

/// <summary>Runs a cell with applications in this process, which must be a worker.</summary>
internal sealed class CellRun(ScenarioCell cell, RunRequest request)
{
    private readonly List<ProcessState> _states = [];
    private readonly ReplicaCensus? _census = request.TakesCensus ? new ReplicaCensus() : null;
    private DeployedApplications? _deployed;
    private IReadOnlyList<string> _waitingThreads = [];
    private IReadOnlyList<FaultChoices> _choices = [];
    private World? _world;
    private bool _isCut;

    public TraceJournal Journal { get; } = new(request.KeepsWholeTrace);

    /// <summary>The number of events at which a repeat is stopped, or null.</summary>
    private long? EventsMax { get; init; }

    /// <summary>Returns the result of a run that could not finish. Its only verdict is unknown.</summary>
    public static RunReply Aborted(ScenarioCell cell, string because)
    {
        var facts = new RunFacts
        {
            LoadFingerprint = 0,
            WorldEnd = SimTime.Zero,
            Faults = [],
            Records =
            [
                .. cell.Workloads.Select(workload => new WorkloadRecord(new History(workload.Name, []), [])
                {
                    Start = SimTime.Zero + cell.Options.Warmup,
                    End = cell.End,
                }),
            ],
        };
        var unfinished = new ExpectationOutcome(
            "the run finishes",
            "",
            0,
            IsWarning: false,
            Judgement.Unknown,
            "",
            because,
            At: null
        );
        RunResult result = new RunJudge(cell, namesObserved: false) { IsCut = true }.Judge(facts);
        return new RunReply(result with { Expectations = [unfinished] }, []) { IsAborted = true };
    }

    /// <summary>Runs the cell, and adds the applications' verdicts and logs to its result.</summary>
    public RunReply Execute(Action<double> progress)
    {
        RunReply reply;
        try
        {
            RunResult result = ScenarioRunner.Run(cell, CreateOptions(progress));
            if (_deployed is { Applications.Count: 0, Servers.Count: 0, Test: null })
            {
                // The run has no application host, and one cannot be created after its end.
                return new RunReply(result, _states) { Census = _census?.ToSnapshot() };
            }

            reply = _deployed!.Host.IsolationProblem is { } problem
                ? Aborted(cell, problem)
                : new RunReply(
                    EvidenceRule.WithholdPasses(new MissingEvidence(cell).ApplyTo(WithVerdicts(result))),
                    _states
                );
        }
        catch (SimulationFailure failure) when (failure.InnerException is ApplicationBlockedException)
        {
            reply = Aborted(cell, failure.Message);
        }
        catch (Exception failure)
            when (failure.GetBaseException() is ScriptException { IsTimeLimit: true } limit)
        {
            return Aborted(cell, $"At {limit.Message}.");
        }
        catch (Exception failure) when (failure.GetBaseException() is ServerException)
        {
            reply = Aborted(cell, failure.Message);
        }

        return reply with
        {
            Result = reply.Result with
            {
                Applications = OutputOf(_deployed!.Host) with
                {
                    Servers = [.. _deployed.Servers.Select(one => $"{one.Name}: {one.Version}")],
                    Transfers = [.. Transfers()],
                },
            },
            TestFiles = _deployed.Test?.Files,
            Census = _census?.ToSnapshot(),
        };
    }

    /// <summary>Repeats this run without faults, and adds the verdicts on them to its reply.</summary>
    public RunReply TestBlame(RunReply reply, BlameScope scope)
    {
        bool isAborted = false;
        RecordedRun? Repeat(ScenarioCell changed, long eventsMax)
        {
            var run = new CellRun(changed, new(request.Scenario, request.CellIndex, changed.Seed))
            {
                EventsMax = eventsMax,
            };
            RunReply repeated = run.Execute(_ => { });

            // A worker cannot continue after an aborted run.
            isAborted = repeated.IsAborted;
            return isAborted ? throw new OperationCanceledException()
                : run._isCut ? null
                : new(repeated.Result, run._choices);
        }

        RunResult result = BlameTester.AddTo(
            new FaultRepeats(cell, new(reply.Result, _choices), scope, Repeat)
        );
        return reply with { Result = result, NeedsRecycling = isAborted };
    }

    private static ApplicationOutput OutputOf(ApplicationHost host) =>
        new(
            [
                .. host.Log.Select(line => new ApplicationLogLine(line.Time, line.Process, line.Text)
                {
                    Component = line.Component,
                }),
            ],
            host.DroppedLogLines,
            host.UnsupportedApis,
            host.UnknownHosts
        )
        {
            StartDate = host.StartDate.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture),
            PortConflicts = host.Network.PortConflicts,
            SwitchedPlaces = [.. host.SwitchedPlaces],
            Routes = [.. host.Routes],
        };

    private IEnumerable<(string Component, int Second, int Count)> Transfers() =>
        from link in _world!.Processes.SelectMany(ObservedLinks.Of(_world).From)
        from end in new[] { link.Caller, link.Target }
        from second in link.Transfers
        group second.Value by (end.GroupName, Second: second.Key) into counts
        select (counts.Key.GroupName, counts.Key.Second, counts.Sum());

    private RunOptions CreateOptions(Action<double> progress) =>
        new()
        {
            Progress = progress,
            Sink = Journal,
            IsCancelled = EventsMax is null ? null : () => _isCut = _world?.Loop.EventCount > EventsMax,
            OnFaultsScheduled = choices => _choices = choices,
            NamesObserved = request.NamesObserved,
            IsStored = request.IsStored,
            Until = request.Until,
            Census = _census,
            Looks = request.Looks,
            AtLook = (at, processes) => Describe(at, processes),
            AtEnd = processes =>
            {
                Describe(at: null, processes);
                _waitingThreads = _deployed!.DescribeThreads();
                _deployed.Test?.OnRunStopped();
            },
            StopAt = time =>
                _deployed!.Test?.IsOver == true && time < cell.End ? new("the test ended", time) : null,
            OnWorldCreated = world =>
            {
                (Journal.Trace, _deployed) = (world.Trace, DeployedApplications.Of(world));
                _world = world;
                _deployed.StartDate = cell.Options.StartInstant;

                // A server would create the host without the start date.
                _ = cell.Components.Any(one => one.Options is ServerOptions) ? _deployed.Host : null;
            },
        };

    private void Describe(SimTime? at, IReadOnlyList<ProcessRef> processes) =>
        _states.AddRange(
            processes
                .Where(process => !_deployed!.Applications.Any(application => application.IsHelper(process)))
                .Select(process => new ProcessState(at, process.Node.Name, process.Name, StateOf(process)))
        );

    private string StateOf(ProcessRef process) =>
        _deployed!
            .Applications.SelectMany(application => application.Instances)
            .FirstOrDefault(instance => instance.Address == process)
            ?.Describe()
        ?? process.Describe();

    private RunResult WithVerdicts(RunResult result)
    {
        // The gateways are simlab's own code, so an exception there says nothing about the application.
        if (
            _deployed!.Host.Exits.FirstOrDefault(exit =>
                exit.Process != _deployed.Test?.ProcessName
                && !_deployed.Applications.Any(one => one.Exits.Contains(exit))
            ) is
            { } lost
        )
        {
            throw new InvariantViolation($"{lost.Process} keeps running: {lost.UnhandledException}");
        }

        return request.Until is not null
            ? result
            : result with
            {
                Expectations =
                [
                    .. _deployed.Host.Scheduler.Locks.Deadlocks.Take(1).Select(ApplicationVerdicts.Of),
                    .. _deployed.Applications.SelectMany(one =>
                        new ApplicationVerdicts(one, cell, _waitingThreads).All(result)
                    ),
                    .. _deployed.Servers.SelectMany(one => ServerVerdicts.Of(one, cell, result)),
                    .. _deployed.Brokers.SelectMany(one => one.Warnings(cell)),
                    .. (_deployed.Test?.Check() ?? []).Select(one =>
                        ClaimJudge.Apply(one, result, Claim.OfProgram)
                    ),
                    .. result.Expectations,
                ],
            };
    }
}
