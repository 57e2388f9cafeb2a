using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;

namespace Simulation.Stores.Causal;

/// <summary>
/// Finds out how many writes a wiped replica had accepted. Its peers would ignore a new write with an old number, so it
/// accepts none until it has the earlier ones back.
/// </summary>
/// <param name="replica">The replica, whose node has been wiped.</param>
/// <param name="peerCount">The number of other replicas.</param>
internal sealed class EarlierWrites(ProcessRef replica, int peerCount)
{
    private const long Unknown = -1;

    private static readonly GapCondition Gap = GapCondition.Reported(
        "A wiped replica resumed its numbering of writes before all peers had "
            + "answered. Earlier writes that only a silent peer has then conflict with new ones, and some "
            + "never spread. A real replacement would take a new replica id, and lose none.",
        "Let the replica reach all of its peers when it returns",
        GapClaims.LowerBounds
    ) with
    {
        Names = ["lost_writes", "destroyed_writes", "concurrent_overwrites", "convergence"],
    };

    private readonly DiskCell<long> _count = replica.Disk.OpenCell("earlier-writes", Unknown);
    private readonly HashSet<int> _reporters = [];
    private long _highestReport;
    private int _intervals;

    /// <summary>Returns whether all earlier writes are among the replica's visible ones.</summary>
    public bool AreAmong(long visibleCount) => _count.Value != Unknown && visibleCount >= _count.Value;

    /// <summary>Records how many of the replica's writes a peer has.</summary>
    public void Report(ProcessRef peer, long count)
    {
        _highestReport = Math.Max(_highestReport, count);
        if (_count.Value == Unknown && _reporters.Add(peer.Index) && _reporters.Count == peerCount)
        {
            Save();
        }
    }

    /// <summary>Counts an anti-entropy interval. After two rounds, the replica gives up on silent peers.</summary>
    public void OnInterval()
    {
        if (_count.Value != Unknown || ++_intervals < 2 * peerCount)
        {
            return;
        }

        Save();
        RunNotes.Of(replica.World).Meet(replica.Owner!.Component, Gap, replica.World.Loop.Now);
    }

    private void Save()
    {
        _count.Value = _highestReport;
        replica.Disk.Sync();
    }
}
