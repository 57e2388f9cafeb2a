using Simulation.Kernel.Time;
using Simulation.Reports.SpaceTime;

namespace Simulation.Tests.Reports.SpaceTime;

public sealed class TimeAxisTests
{
    [Fact]
    public void Later_times_are_always_placed_lower_on_the_axis()
    {
        TimeAxis axis = new([At(5), At(0), At(1), At(1_000_000_000)], 1.Milliseconds, top: 10);

        Assert.Equal(10, axis.Place(At(0)));
        Assert.True(axis.Place(At(1)) >= axis.Place(At(0)) + TimeAxis.StepMin);
        Assert.True(axis.Place(At(5)) >= axis.Place(At(1)) + TimeAxis.StepMin);
        Assert.Equal(axis.Bottom, axis.Place(At(1_000_000_000)));
    }

    [Fact]
    public void An_idle_period_is_collapsed_and_its_duration_is_recorded()
    {
        TimeAxis axis = new([At(0), At(1_000_000), At(3_000_000_000)], 1.Milliseconds, top: 0);

        TimeCut cut = Assert.Single(axis.Cuts);
        Assert.Equal(2999.Milliseconds, cut.Length);
        Assert.InRange(cut.Place, axis.Place(At(1_000_000)), axis.Bottom);
        Assert.True(axis.Bottom - axis.Place(At(1_000_000)) <= TimeAxis.StepMax);
    }

    [Fact]
    public void Positions_are_interpolated_between_instants_and_clamped_outside_them()
    {
        TimeAxis axis = new([At(100), At(200)], 1.Milliseconds, top: 0);

        Assert.Equal(axis.Bottom / 2, axis.Place(At(150)), precision: 6);
        Assert.Equal((0, axis.Bottom), (axis.Place(At(0)), axis.Place(At(900))));
    }

    [Fact]
    public void Axis_labels_never_overlap()
    {
        TimeAxis axis = new(
            Enumerable.Range(0, 300).Select(index => At(index * index * 40_000L)),
            1.Milliseconds,
            12
        );

        IReadOnlyList<AxisLabel> labels = AxisLabels.Of(
            axis,
            [(At(0), "cut begins"), (At(1_000_000), "cut ends")]
        );

        Assert.True(labels.Count > 10);
        Assert.Contains(labels, label => label.Style == "event");
        Assert.All(labels.Zip(labels.Skip(1)), pair =>
            Assert.True(pair.Second.Place - pair.First.Place >= 15)
        );
    }

    private static SimTime At(long nanoseconds) => new(nanoseconds);
}
