using Simulation.Components.Products;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Components;

/// <summary>The notes that components add to a run's report. It is not part of the trace.</summary>
internal sealed class RunNotes
{
    private const string PartName = "run notes";

    private readonly OrderedDictionary<RunWarning, bool> _warnings = [];
    private readonly OrderedDictionary<
        (string Component, GapCondition Gap),
        (SimTime First, SimTime? End)
    > _gaps = [];
    private readonly OrderedDictionary<(string Id, string Reason), ModelAssumption> _assumptions = [];

    /// <summary>
    /// The distinct warnings in order. A source whose warnings vary without limit must bound them itself.
    /// </summary>
    public IReadOnlyList<RunWarning> Warnings => _warnings.Keys;

    /// <summary>The known gaps that components have met, each with the component's name.</summary>
    public IEnumerable<(string Component, GapCondition Gap)> Gaps =>
        _gaps.Select(one =>
            (
                one.Key.Component,
                one.Key.Gap with
                {
                    MetAt = _ => one.Value.First,
                    EndsAt = _ => one.Value.End,
                }
            )
        );

    /// <summary>What components assumed because the scenario omits it, in order.</summary>
    public IReadOnlyList<ModelAssumption> Assumptions => _assumptions.Values;

    /// <summary>The nodes that were added because the topology has too few for a majority that the user runs.</summary>
    public List<string> AddedVoters { get; } = [];

    /// <summary>Returns the notes of a world.</summary>
    public static RunNotes Of(World world)
    {
        if (world.Installed<RunNotes>(PartName) is not { } notes)
        {
            world.Install(PartName, notes = new RunNotes());
        }

        return notes;
    }

    /// <summary>Adds an assumption unless the run already has it, and returns it.</summary>
    public ModelAssumption Assume(string id, string reason, string? component = null)
    {
        if (!_assumptions.TryGetValue((id, reason), out ModelAssumption? assumption))
        {
            _assumptions.Add((id, reason), assumption = new(id, reason, component));
        }

        return assumption;
    }

    /// <summary>Adds an assumption that only the user's application could settle, so that it is no warning.</summary>
    /// <param name="id">The name of the assumption.</param>
    /// <param name="phrase">A few words for the description of the system.</param>
    /// <param name="reason">The full explanation.</param>
    public ModelAssumption State(string id, string phrase, string reason)
    {
        ModelAssumption assumption = Assume(id, reason);
        assumption.Phrase = phrase;
        return assumption;
    }

    /// <summary>Records that the real counterpart of a component could differ now.</summary>
    /// <param name="component">The component's name.</param>
    /// <param name="gap">The gap, which lasts from the first of these calls.</param>
    /// <param name="now">The current time.</param>
    /// <param name="lasts">How long the difference outlasts this call, or null for the rest of the run.</param>
    public void Meet(string component, GapCondition gap, SimTime now, SimDuration? lasts = null)
    {
        SimTime first = _gaps.TryGetValue((component, gap), out (SimTime First, SimTime? End) known)
            ? known.First
            : now;
        _gaps[(component, gap)] = (first, now + lasts);
    }

    /// <summary>Removes a warning that no longer applies.</summary>
    public void Remove(RunWarning warning) => _warnings.Remove(warning);

    public void Add(RunWarning warning) => _warnings.TryAdd(warning, true);

    public void Add(string id, string reason, string? remedy = null) => Add(new(id, reason, remedy));
}
