using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.SpaceTime;

/// <summary>The content of a space-time diagram, with nodes as columns and time running downwards.</summary>
/// <param name="Columns">The nodes, grouped by region.</param>
/// <param name="Marks">The elements, ordered by start time.</param>
/// <param name="Start">The time at the top edge.</param>
/// <param name="End">The time at the bottom edge.</param>
/// <param name="MessagesLeftOut">The number of messages in that interval that are not drawn.</param>
/// <param name="ProcessesLeftOut">The number of participating processes without a column.</param>
internal sealed record SpaceTimeDiagram(
    RunResult Run,
    Scene Scene,
    IReadOnlyList<Column> Columns,
    IReadOnlyList<Mark> Marks,
    SimTime Start,
    SimTime End,
    int MessagesLeftOut,
    int ProcessesLeftOut
)
{
    /// <summary>The messages that are drawn.</summary>
    public IEnumerable<Arrow> Arrows => Marks.OfType<Arrow>();

    /// <summary>The bars of the scene's operations, ordered by number.</summary>
    public IEnumerable<Bar> Numbered =>
        Marks.OfType<Bar>().Where(bar => bar.Number > 0).OrderBy(bar => bar.Number);
}
