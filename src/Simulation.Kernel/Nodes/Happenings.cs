using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Nodes;

/// <summary>
/// The run's log of component events, such as elections, failovers and repairs. Scenario expectations can
/// query it.
/// </summary>
public sealed class Happenings
{
    private readonly World _world;
    private readonly List<Happening> _events = [];
    private readonly List<Happening> _synonymEvents = [];

    internal Happenings(World world) => _world = world;

    /// <summary>All events, in order.</summary>
    public IReadOnlyList<Happening> All => _events;

    /// <summary>The occurrences of synonyms, in order. Each refers to an entry of <see cref="All"/>.</summary>
    internal IReadOnlyList<Happening> SynonymEvents => _synonymEvents;

    /// <summary>The synonyms of the design's events, or null if the world has no scenario.</summary>
    internal EventSynonyms? Synonyms { get; set; }

    /// <summary>Raised with the arguments of <see cref="Signal"/>. Fault triggers subscribe to it.</summary>
    internal event Action<string, Node?>? Signalled;

    /// <summary>Raised with the process that has reported an event.</summary>
    internal event Action<ProcessRef>? Reported;

    /// <summary>Records a component event in the log and the trace, and notifies fault triggers.</summary>
    public void Report(string name, ProcessRef process, string detail) =>
        Report(name, process, detail, succession: default);

    /// <summary>Reports an event that may be an election, with the circumstances that decide its synonyms.</summary>
    /// <param name="subject">The process that the event is about, if another process reports it.</param>
    internal void Report(
        string name,
        ProcessRef process,
        string detail,
        Succession succession,
        ProcessRef? subject = null
    )
    {
        var happening = new Happening(_world.Loop.Now, name, process.Node.Name, detail)
        {
            Process = process.Name,
            Owner = (subject ?? process).Owner,
        };
        _events.Add(happening);
        _world.RecordProcessEvent(
            TraceKind.Happened,
            process,
            detail.Length == 0 ? name : name + ": " + detail
        );
        Reported?.Invoke(process);
        Signal(name, process.Node);
        foreach (string synonym in Synonyms?.Translate(name, process, succession) ?? [])
        {
            _synonymEvents.Add(happening with { Name = synonym });
            Signal(synonym, process.Node);
        }

        Signal(Signals.AnyEvent, process.Node);
    }

    /// <summary>Notifies fault triggers without recording an event.</summary>
    /// <param name="signal">The name that triggers wait for.</param>
    /// <param name="node">The node on which it occurred, or null if it has no location.</param>
    internal void Signal(string signal, Node? node) => Signalled?.Invoke(signal, node);
}

/// <summary>A component event that occurred on a node.</summary>
/// <param name="Time">The true simulated time of the event.</param>
/// <param name="Name">The kebab-case event name, such as <c>leader-elected</c>.</param>
/// <param name="Node">The name of the node.</param>
/// <param name="Detail">A short description, or an empty string.</param>
public readonly record struct Happening(SimTime Time, string Name, string Node, string Detail)
{
    /// <summary>The name of the process that emitted the event, such as <c>pg@p1</c>, or an empty string.</summary>
    public string Process
    {
        get => field ?? "";
        init;
    }

    /// <summary>The component that the event is about, or null for an event of a client.</summary>
    internal ProcessOwner? Owner { get; init; }

    /// <summary>Returns whether the event is about a component or one of its parts.</summary>
    internal bool IsFrom(string component) => Owner?.IsIn(component) == true;
}
