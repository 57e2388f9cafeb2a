using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports.Charts;

public sealed class ShadedWindowTests
{
    [Fact]
    public void A_fault_window_common_to_all_runs_is_shaded_and_labelled()
    {
        Report report = new(SampleRuns.Matrix(42));

        Assert.Equal([new ShadedWindow("cut: partition eu | us", 20, 40)], ShadedWindow.Of(report));
        Assert.False(ShadedWindow.HasOthers(report));
    }

    [Theory]
    [InlineData(Direction.To, "cut: one-way partition from us to eu")]
    [InlineData(Direction.From, "cut: partition")]
    public void A_label_gives_the_direction_if_all_runs_share_it(Direction second, string label)
    {
        RunResult run = RunWithFault("cut", (20, 40));
        FaultOutcome cut = run.Faults[0] with
        {
            Hits =
            [
                new(
                    [],
                    [
                        ["eu"],
                        ["us"],
                    ],
                    null,
                    null
                ),
            ],
        };
        Report report = new([
            run with
            {
                Faults = [cut with { Direction = Direction.To }],
            },
            run with
            {
                Cell = [new("design", "other")],
                Faults = [cut with { Direction = second }],
            },
        ]);

        Assert.Equal(label, Assert.Single(ShadedWindow.Of(report)).Label);
    }

    [Fact]
    public void Only_the_overlap_of_differing_fault_windows_is_shaded_with_a_note()
    {
        Report report = new([
            RunWithFault("cut", (20, 40)),
            RunWithFault("cut", (25, 50)),
            RunWithFault("cut", (10, 30)),
        ]);
        Report apart = new([RunWithFault("cut", (20, 40)), RunWithFault("crash", (20, 40))]);

        Assert.Equal([new ShadedWindow("cut: partition eu | us", 25, 30)], ShadedWindow.Of(report));
        Assert.Empty(ShadedWindow.Of(apart));
        Assert.True(ShadedWindow.HasOthers(report));
        Assert.True(ShadedWindow.HasOthers(apart));
        Assert.All(ChartCatalog.Draw(apart).Where(chart => chart.File != "comparison.svg"), chart =>
            Assert.Contains(ShadedWindow.Apart, chart.Svg, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_repeating_fault_is_shaded_each_time_and_labelled_once()
    {
        Report report = new([RunWithFault("spike", (10, 15), (30, 35), (36, 40))]);

        IReadOnlyList<ShadedWindow> windows = ShadedWindow.Of(report);

        Assert.Equal([(10.0, 15.0), (30.0, 35.0), (36.0, 40.0)], windows.Select(one => (one.Start, one.End)));
        Assert.Equal(["spike: partition eu | us", "", ""], windows.Select(one => one.Label));
        Assert.Equal(
            [(10.0, 15.0), (30.0, 40.0)],
            ShadedWindow.Joined(windows, 2).Select(one => (one.Start, one.End))
        );
    }

    private static RunResult RunWithFault(string id, params (int Start, int End)[] spans)
    {
        RunResult run = SampleRuns.Run("session", 42);
        return run with
        {
            Cell = [new CellValue("times", $"{id}{spans[0]}")],
            Faults =
            [
                run.Faults[0] with
                {
                    Id = id,
                    Activations =
                    [
                        .. spans.Select(span =>
                            (SimTime.Zero + span.Start.Seconds, (SimTime?)(SimTime.Zero + span.End.Seconds))
                        ),
                    ],
                },
            ],
        };
    }
}
