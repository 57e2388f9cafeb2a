using Simulation.Services.Dissemination;

namespace Simulation.Services.Tests.Dissemination;

public sealed class OverlayTests
{
    [Theory]
    [InlineData(OverlayShape.Full, 300)]
    [InlineData(OverlayShape.Line, 24)]
    [InlineData(OverlayShape.Ring, 25)]
    [InlineData(OverlayShape.Grid, 40)]
    [InlineData(OverlayShape.Tree, 24)]
    internal void Overlay_of_25_nodes_has_the_link_count_of_its_shape(OverlayShape shape, int links)
    {
        int ends = Enumerable.Range(0, 25).Sum(place => Overlay.Neighbours(shape, 25, place, 4).Count);

        Assert.Equal(links * 2, ends);
    }

    [Fact]
    public void Overlay_is_symmetric_and_connected_for_every_shape_and_size()
    {
        foreach (OverlayShape shape in Enum.GetValues<OverlayShape>())
        {
            for (int count = 1; count <= 30; count++)
            {
                IReadOnlyList<int>[] neighbours =
                [
                    .. Enumerable.Range(0, count).Select(place => Overlay.Neighbours(shape, count, place, 3)),
                ];

                Assert.All(Enumerable.Range(0, count), place =>
                    Assert.All(neighbours[place], other => Assert.Contains(place, neighbours[other]))
                );
                Assert.Equal(count, Reached(neighbours).Count);
            }
        }
    }

    private static HashSet<int> Reached(IReadOnlyList<int>[] neighbours)
    {
        HashSet<int> reached = [0];
        var open = new Queue<int>([0]);
        while (open.TryDequeue(out int place))
        {
            foreach (int other in neighbours[place].Where(reached.Add))
            {
                open.Enqueue(other);
            }
        }

        return reached;
    }
}
