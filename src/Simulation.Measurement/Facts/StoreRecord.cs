using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Measurement.Facts;

/// <summary>The recorded data of a component that stores writes.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Truth">Its ground truth.</param>
/// <param name="Replicas">The node numbers of its replicas.</param>
internal sealed record StoreRecord(string Name, GroundTruth Truth, IReadOnlyList<int> Replicas)
{
    /// <summary>Whether a later write to a key can overwrite an earlier one, which it cannot in a broker.</summary>
    public bool HasRegisters { get; init; } = true;

    /// <summary>The changes of leader in all of its replica groups, in chronological order.</summary>
    public IReadOnlyList<LeaderMove> LeaderMoves { get; init; } = [];

    /// <summary>Every gain and loss of leadership by its processes, in chronological order.</summary>
    public IReadOnlyList<LeaderChange> LeaderChanges { get; init; } = [];
}

/// <summary>Records that the leadership of a replica group went from one node to another, by their numbers.</summary>
internal sealed record LeaderMove(SimTime Time, int From, int To);
