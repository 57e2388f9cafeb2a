using Simulation.Experiments.Capacity;
using Simulation.Kernel.Time;
using Simulation.Reports.Capacity;
using Simulation.Results.Running;

namespace Simulation.Tests.Cli;

public sealed class LoadBracketTests
{
    [Theory]
    [InlineData(100, 3.3, 1.0)]
    [InlineData(100, 777, 1.0)]
    [InlineData(0.5, 150_000, 1.0)]
    [InlineData(100, 777, 1.4)]
    [InlineData(100, 777, 0.6)]
    public void The_search_brackets_the_limit_even_if_short_runs_misjudge_it(
        double written,
        double limit,
        double bias
    )
    {
        LoadBracket bracket = new(written);

        for (int step = 0; step < 60 && bracket.Next() is { } probe; step++)
        {
            ResourceLoad pool = new("api", "workers", "n1", "workers", 1)
            {
                Utilization = Math.Min(probe.Rate / limit, 1),
                OwnUtilization = Math.Min(probe.Rate / limit, 1),
            };
            bool isSustained = probe.Rate <= limit * (probe.IsPrecise ? 1 : bias);
            bracket.Add(
                new LoadPoint(probe.Rate, Outcome([pool], []), isSustained ? null : "overload")
                {
                    Seeds = probe.IsPrecise ? 2 : 1,
                }
            );
        }

        Assert.Null(bracket.Next());
        Assert.InRange(bracket.Low!.Rate, limit / 1.05, limit);
        Assert.Equal(bracket.Points.OrderBy(point => !point.IsSustained), bracket.Points);
    }

    [Theory]
    [InlineData(100, 300, 500, true)]
    [InlineData(500, 500, 500, false)]
    [InlineData(10, 40, 70, false)]
    [InlineData(100, 900, 500, false)]
    public void Only_steady_growth_beyond_the_noise_is_a_backlog(
        double first,
        double middle,
        double last,
        bool grows
    ) =>
        Assert.Equal(
            grows,
            QueueGrowth
                .Describe(Outcome([], [new BacklogLoad("app", "lag", new(first, middle, last), 10_000)]))
                .Any()
        );

    private static LoadOutcome Outcome(ResourceLoad[] resources, BacklogLoad[] backlogs) =>
        new(10.Seconds, [], [], resources, backlogs);
}
