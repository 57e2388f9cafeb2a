using Simulation.Kernel;
using Simulation.Kernel.Topologies;

namespace Simulation.Components;

/// <summary>The notes that components add to a run's report. It is not part of the trace.</summary>
internal sealed class RunNotes
{
    private const string PartName = "run notes";

    private readonly OrderedDictionary<string, bool> _notes = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<(string Id, string Reason), ModelAssumption> _assumptions = [];

    /// <summary>The distinct notes in order. A source whose notes vary without limit must bound them itself.</summary>
    public IReadOnlyList<string> All => _notes.Keys;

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

    /// <summary>Removes a note that no longer applies.</summary>
    public void Remove(string note) => _notes.Remove(note);

    public void Add(string note) => _notes.TryAdd(note, true);
}
