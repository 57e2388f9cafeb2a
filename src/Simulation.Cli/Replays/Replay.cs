using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Replays;

/// <summary>A process's state as text. Processes that describe no state are omitted.</summary>
/// <param name="Process">The name in the trace, which has the component and the node, such as <c>pg@p1</c>.</param>
internal readonly record struct NodeSnapshot(string Process, string State)
{
    /// <summary>The name of the process's node, or of the process if that is unknown.</summary>
    public string Node { get; init; } = Process;
}

/// <summary>A range of trace records, with the node states between them.</summary>
/// <param name="Lines">The records, in trace order.</param>
/// <param name="States">The node states after each timestamp that has a record.</param>
internal sealed record ReplayRange(
    IReadOnlyList<TraceLine> Lines,
    SortedDictionary<SimTime, List<NodeSnapshot>> States
);

/// <summary>
/// Re-executes a run to inspect parts of it. Every call starts from time zero, so moving backward works the
/// same way as moving forward.
/// </summary>
internal sealed class Replay(PlannedRun run, Shell shell)
{
    private readonly Dictionary<string, string> _nodeByProcess = new(StringComparer.Ordinal);

    /// <summary>The applications' output in the most recent execution, or null if the run has none.</summary>
    public ApplicationOutput? Applications { get; private set; }

    /// <summary>The mistake in the script that ended an execution, or null.</summary>
    public ScriptMistake? Mistake { get; private set; }

    /// <summary>Runs to the end. Returns null if interrupted.</summary>
    public RunResult? RunToEnd() => Execute(new RunWishes { Recovery = RecoveryChecks.All });

    /// <summary>Returns the node states after all events up to and including a time.</summary>
    /// <param name="until">The time to stop at, or null for the end.</param>
    /// <param name="window">Collects the trace records. May be null.</param>
    /// <param name="census">Receives the values of one key. May be null.</param>
    public List<NodeSnapshot> RunUntil(SimTime? until, TraceWindow? window, KeyCensus? census)
    {
        List<NodeSnapshot> states = [];
        Execute(
            new RunWishes
            {
                Sink = window,
                Until = until,
                KeyCensus = census,
                NodeState = (process, state) => Add(states, process, state),
            }
        );
        return states.ConvertAll(one =>
            one with
            {
                Node = _nodeByProcess.GetValueOrDefault(one.Process, one.Node),
            }
        );
    }

    /// <summary>Runs until the window is full.</summary>
    public void FillWindow(TraceWindow window) =>
        Execute(new RunWishes { Sink = window, IsCancelled = () => window.IsFull });

    /// <summary>Adds the node states to the list of each time. There must be at least one time.</summary>
    public void FillStates(SortedDictionary<SimTime, List<NodeSnapshot>> states) =>
        Execute(
            new RunWishes
            {
                Looks = [.. states.Keys],
                StateAt = (at, process, state) => Add(states[at], process, state),
                Until = states.Keys.Last(),
            }
        );

    private RunResult? Execute(RunWishes options)
    {
        ProgressBar bar = new(shell, shell.HasProgress, 1);
        RunResult? result = RunUntilMistake(
            options with
            {
                NamesProcesses = true,
                SkipsRepeat = true,
                Progress = fraction => bar.Draw(0, fraction, run.Label),
                IsCancelled = () => shell.IsInterrupted || options.IsCancelled?.Invoke() == true,
            }
        );
        bar.Clear();
        foreach (NodeOutcome node in result?.Nodes ?? [])
        {
            node.Processes.ToList().ForEach(process => _nodeByProcess[process] = node.Name);
        }

        Applications = result?.Applications ?? Applications;
        return result;
    }

    private RunResult? RunUntilMistake(RunWishes options)
    {
        try
        {
            return run.Run(options);
        }
        catch (ScriptMistake mistake)
        {
            Mistake = mistake;
            return null;
        }
    }

    private static void Add(List<NodeSnapshot> states, string process, string state)
    {
        if (state.Length > 0)
        {
            states.Add(new NodeSnapshot(process, state));
        }
    }
}
