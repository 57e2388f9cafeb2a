namespace Simulation.Services.Dissemination;

/// <summary>Computes the neighbours of a node in an overlay network.</summary>
internal static class Overlay
{
    /// <summary>
    /// Returns the indexes of a node's neighbours in ascending order. The relation is symmetric.
    /// </summary>
    /// <param name="shape">The overlay topology.</param>
    /// <param name="count">The number of nodes.</param>
    /// <param name="place">The node's zero-based index.</param>
    /// <param name="treeDegree">The number of children per node in a tree, at least 1.</param>
    public static IReadOnlyList<int> Neighbours(OverlayShape shape, int count, int place, int treeDegree)
    {
        IEnumerable<int> neighbours = shape switch
        {
            OverlayShape.Full => Enumerable.Range(0, count),
            OverlayShape.Line => [place - 1, place + 1],
            OverlayShape.Ring => [(place + count - 1) % count, (place + 1) % count],
            OverlayShape.Grid => GridNeighbours(count, place),
            OverlayShape.Tree =>
            [
                place == 0 ? -1 : (place - 1) / treeDegree,
                .. Enumerable.Range(place * treeDegree + 1, treeDegree),
            ],
        };
        return
        [
            .. neighbours.Where(other => other >= 0 && other < count && other != place).Distinct().Order(),
        ];
    }

    /// <summary>Returns the neighbours in a near-square grid whose last row may be shorter.</summary>
    private static IEnumerable<int> GridNeighbours(int count, int place)
    {
        int columns = (int)Math.Ceiling(Math.Sqrt(count));
        yield return place - columns;
        yield return place + columns;
        if (place % columns != 0)
        {
            yield return place - 1;
        }

        if ((place + 1) % columns != 0)
        {
            yield return place + 1;
        }
    }
}
