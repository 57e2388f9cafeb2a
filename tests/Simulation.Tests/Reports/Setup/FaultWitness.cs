using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports.Setup;

/// <summary>Watches the messages and processes around a fault, without any of the code that describes it.</summary>
internal sealed class FaultWitness : ITraceSink
{
    public static readonly SimTime Start = SimTime.Zero + 6.Seconds;

    private static readonly SimTime Before = Start - 1.Milliseconds;
    private static readonly SimTime After = Start + 1.Milliseconds;

    /// <summary>The time by which the messages that were in flight at the start have arrived.</summary>
    private static readonly SimTime Settled = Start + 200.Milliseconds;

    private readonly HashSet<(string Source, string Target)> _sentBefore = [];
    private readonly HashSet<(string Source, string Target)> _delivered = [];
    private readonly HashSet<(string Source, string Target)> _dropped = [];
    private readonly Dictionary<string, ProcessRef> _byName = new(StringComparer.Ordinal);

    public FaultWitness(string scenario) =>
        Run = ScenarioRunner.Run(
            TestScenario.Load(scenario).Single(),
            new RunOptions
            {
                Sink = this,
                Looks = [Before, After],
                AtLook = Look,
                IsStored = true,
            }
        );

    public RunResult Run { get; }

    /// <summary>The processes that ran just before the fault.</summary>
    public ProcessRef[] Running { get; private set; } = [];

    /// <summary>Those of <see cref="Running"/> that no longer ran just after it.</summary>
    public ProcessRef[] Stopped { get; private set; } = [];

    /// <summary>The pairs that sent a message before the fault.</summary>
    public IEnumerable<(ProcessRef Source, ProcessRef Target)> SentBefore => Resolve(_sentBefore);

    /// <summary>The pairs between which a message arrived during the fault.</summary>
    public IEnumerable<(ProcessRef Source, ProcessRef Target)> Delivered => Resolve(_delivered);

    /// <summary>The pairs between which a message was dropped during the fault.</summary>
    public IEnumerable<(ProcessRef Source, ProcessRef Target)> Dropped => Resolve(_dropped);

    /// <summary>Returns the terms of a component that included the instant before the fault.</summary>
    public LeaderTerm[] LeadersOf(string component) =>
        [.. Run.LeaderTerms.Where(term => term.Component == component && term.Includes(Before))];

    /// <summary>Returns whether the fault stopped the process that held a term.</summary>
    public bool HasStopped(LeaderTerm term) =>
        Stopped.Any(one => one.GroupName == term.Group && one.Node.Index == term.Node);

    public bool Accepts(SimTime time, TraceKind kind) =>
        kind is TraceKind.Sent or TraceKind.Delivered or TraceKind.Dropped;

    public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail)
    {
        HashSet<(string, string)>? pairs = kind switch
        {
            TraceKind.Sent when time < Start => _sentBefore,
            TraceKind.Delivered when time > Settled => _delivered,
            TraceKind.Dropped when time > Settled => _dropped,
            _ => null,
        };
        pairs?.Add((source!, target!));
    }

    public void WriteMessage(
        SimTime time,
        TraceKind kind,
        string source,
        string target,
        object message,
        string? reason
    ) => Write(time, kind, source, target, "");

    private void Look(SimTime time, IReadOnlyList<ProcessRef> processes)
    {
        foreach (ProcessRef process in processes)
        {
            _byName[process.Name] = process;
        }

        Running =
            time < Start ? [.. processes.Where(one => one is { IsUp: true, IsOccupied: true })] : Running;
        Stopped = Array.FindAll(Running, one => !one.IsUp);
    }

    private IEnumerable<(ProcessRef, ProcessRef)> Resolve(
        IEnumerable<(string Source, string Target)> pairs
    ) =>
        from pair in pairs
        where _byName.ContainsKey(pair.Source) && _byName.ContainsKey(pair.Target)
        select (_byName[pair.Source], _byName[pair.Target]);
}
