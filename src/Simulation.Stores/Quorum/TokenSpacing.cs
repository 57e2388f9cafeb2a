namespace Simulation.Stores.Quorum;

/// <summary>
/// Resizes the ranges of a ring until its nodes replicate equal shares, as far as their placement allows. The tokens
/// keep their order around the ring, so each range keeps its replicas.
/// </summary>
internal sealed class TokenSpacing
{
    /// <summary>A round removes about one part in the number of copies from the remaining imbalance.</summary>
    private const int RoundsPerCopy = 6;

    /// <summary>The last token, at which the first range starts.</summary>
    private readonly ulong _origin;

    /// <summary>The start of each range before resizing, counted from the origin, and then the ring's end.</summary>
    private readonly ulong[] _before;

    /// <summary>The same bounds after resizing.</summary>
    private readonly ulong[] _after;

    public TokenSpacing(PreferenceLists ring)
    {
        ulong[] tokens = [.. ring.Ranges().Select(range => range.Token)];
        _origin = tokens[^1];
        _before = [0, .. tokens.SkipLast(1).Select(token => unchecked(token - _origin)), ulong.MaxValue];

        int[][] owners = [.. ring.ReplicaGroups.Select(group => group.ToArray())];
        long[] widths = [.. owners.Select(_ => 1L << 24)];
        for (int round = 0; round < RoundsPerCopy * ring.Copies; round++)
        {
            ShrinkBusyRanges(widths, owners, ring.RegionOf.Count);
        }

        ulong scale = ulong.MaxValue / (ulong)widths.Sum();
        _after = new ulong[_before.Length];
        for (int range = 0; range < widths.Length; range++)
        {
            _after[range + 1] = _after[range] + (ulong)widths[range] * scale;
        }
    }

    /// <summary>Returns the new position of a token, which may belong to a node that joins later.</summary>
    public ulong Move(ulong token)
    {
        ulong offset = unchecked(token - _origin);
        int found = Array.BinarySearch(_before, offset);
        if (found >= 0)
        {
            return _after[found];
        }

        (int start, int end) = (~found - 1, ~found);
        UInt128 scaled = (UInt128)(offset - _before[start]) * (_after[end] - _after[start]);
        return _after[start] + (ulong)(scaled / (_before[end] - _before[start]));
    }

    /// <summary>Scales each range in inverse proportion to the total share of its replicas.</summary>
    private static void ShrinkBusyRanges(long[] widths, int[][] owners, int nodeCount)
    {
        long[] shares = new long[nodeCount];
        for (int range = 0; range < widths.Length; range++)
        {
            foreach (int node in owners[range])
            {
                shares[node] += widths[range];
            }
        }

        long[] loads = Array.ConvertAll(owners, group => group.Sum(node => shares[node]));
        long mean = loads.Sum() / loads.Length;
        for (int range = 0; range < widths.Length; range++)
        {
            widths[range] = Math.Max(1, (long)((Int128)widths[range] * mean / loads[range]));
        }
    }
}
