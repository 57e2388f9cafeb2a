using Simulation.Histories;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>The data of one store at the end of a run.</summary>
/// <param name="Truth">The store's ground truth.</param>
/// <param name="Replicas">The node numbers of its replicas.</param>
/// <param name="Outages">The outages of all nodes during the run.</param>
internal sealed record ReplicatedData(
    GroundTruth Truth,
    IReadOnlyList<int> Replicas,
    IReadOnlyList<NodeOutage> Outages
)
{
    /// <summary>Returns whether the surviving replicas of any key show different writes.</summary>
    public bool IsDiverged() => DivergedKeys().Any();

    /// <summary>Returns the keys whose surviving replicas show different writes. A key may repeat.</summary>
    public IEnumerable<string> DivergedKeys()
    {
        AppliedLog log = Truth.Contents.Log;
        HashSet<int> survivors =
        [
            .. Replicas.Except(Outages.Where(outage => outage.IsPermanent).Select(outage => outage.Node)),
        ];
        foreach (
            IGrouping<string, Shown> copies in log.ShownAfter(log.Count)
                .GroupBy(shown => shown.Key, StringComparer.Ordinal)
        )
        {
            IEnumerable<int> replicas = Truth
                .HomesOf?.Invoke(Truth.StoreKeyOf(copies.Key))
                .Where(survivors.Contains)
                ?? survivors;
            if (Differ(replicas, [.. copies]))
            {
                yield return Truth.StoreKeyOf(copies.Key);
            }
        }
    }

    private static bool Differ(IEnumerable<int> replicas, ReadOnlySpan<Shown> copies)
    {
        int? first = null;
        foreach (int replica in replicas)
        {
            int write = VisibleWriteOn(replica, copies);
            if (write != (first ??= write))
            {
                return true;
            }
        }

        return false;
    }

    private static int VisibleWriteOn(int replica, ReadOnlySpan<Shown> copies)
    {
        foreach (Shown copy in copies)
        {
            if (copy.Replica == replica)
            {
                return copy.Write;
            }
        }

        return Applied.Nothing;
    }
}
