using System.Globalization;
using Simulation.Kernel;

namespace Simulation.Components.Sharding.Partitioning;

/// <summary>
/// An immutable consistent hash ring with virtual nodes. A hash belongs to the owner of the next point on the ring.
/// Adding or removing an owner moves only the hashes that it gains or loses.
/// </summary>
/// <remarks>
/// Source: Karger et al., "Consistent Hashing and Random Trees", STOC 1997; virtual nodes: DeCandia et al.,
/// "Dynamo", SOSP 2007, section 4.2.
/// </remarks>
internal sealed class ConsistentHashRing
{
    private readonly ulong[] _points;
    private readonly int[] _ownerOfPoint;

    /// <summary>Creates a ring.</summary>
    /// <param name="owners">The distinct names of the owners; at least one.</param>
    /// <param name="virtualNodes">The number of points per owner; at least 1.</param>
    public ConsistentHashRing(IReadOnlyList<string> owners, int virtualNodes)
    {
        Invariant.That(owners.Count > 0);
        Invariant.That(virtualNodes > 0);
        Owners = owners;
        VirtualNodes = virtualNodes;
        var points = new List<(ulong Point, int Place)>(owners.Count * virtualNodes);
        for (int place = 0; place < owners.Count; place++)
        {
            for (int point = 0; point < virtualNodes; point++)
            {
                string name = string.Create(CultureInfo.InvariantCulture, $"{owners[place]}/{point}");
                points.Add((KeyHash.Of(name), place));
            }
        }

        points.Sort();
        _points = [.. points.Select(point => point.Point)];
        _ownerOfPoint = [.. points.Select(point => point.Place)];
    }

    /// <summary>The owners, in the order given to the constructor.</summary>
    public IReadOnlyList<string> Owners { get; }

    /// <summary>The number of points per owner.</summary>
    public int VirtualNodes { get; }

    /// <summary>Returns the index in <see cref="Owners"/> of a hash's owner.</summary>
    public int PlaceOf(ulong hash) => _ownerOfPoint[FindPointIndex(hash)];

    /// <summary>
    /// Returns the preference list of a hash, as indexes into <see cref="Owners"/>. It holds the hash's owner and
    /// then the next distinct owners on the ring.
    /// </summary>
    /// <param name="count">The maximum number of owners to return.</param>
    public IReadOnlyList<int> PlacesOf(ulong hash, int count) => OwnersFrom(FindPointIndex(hash), count);

    /// <summary>Returns the first different owners from the point with index <paramref name="first"/> on.</summary>
    internal IReadOnlyList<int> OwnersFrom(int first, int count)
    {
        int wanted = Math.Min(count, Owners.Count);
        var places = new List<int>(wanted);
        var seen = new HashSet<int>(wanted);
        for (int point = first; places.Count < wanted; point = (point + 1) % _points.Length)
        {
            if (seen.Add(_ownerOfPoint[point]))
            {
                places.Add(_ownerOfPoint[point]);
            }
        }

        return places;
    }

    /// <summary>Returns the number of hash values, out of 2^64, that belong to the owner at an index.</summary>
    public UInt128 ArcOf(int place)
    {
        UInt128 sum = 0;
        for (int point = 0; point < _points.Length; point++)
        {
            if (_ownerOfPoint[point] == place)
            {
                ulong before = _points[(point + _points.Length - 1) % _points.Length];
                ulong arc = unchecked(_points[point] - before);
                sum += _points.Length == 1 ? UInt128.One << 64 : arc;
            }
        }

        return sum;
    }

    /// <summary>Returns the index of the first point at or after a hash, wrapping around.</summary>
    internal int FindPointIndex(ulong hash)
    {
        int found = Array.BinarySearch(_points, hash);
        int point = found >= 0 ? found : ~found;
        return point == _points.Length ? 0 : point;
    }
}
