using Simulation.Experiments.Availability;
using Simulation.Reports.Surveys;

namespace Simulation.Tests.Availability;

/// <summary>Compares the model with the closed forms of reliability theory.</summary>
public sealed class YearlyModelTests
{
    private const double Year = 365 * 86_400;
    private const double Hour = 3_600;

    private static readonly Impact Total = new(1, 0);

    [Fact]
    public void A_series_system_is_up_for_the_product_of_its_parts()
    {
        YearlyModel model = new(
            [Part(0.1, Total), Part(0.02, Total), Part(0.3, Total)],
            Impact.None,
            (_, _) => null
        );

        AssertExactly(Year * (1 - (0.9 * 0.98 * 0.7)), model.Downtime);
    }

    [Fact]
    public void A_parallel_system_is_down_for_the_product_of_its_parts()
    {
        FailureSource slow = new("slow", "node", 0.2 * Year / (9 * Hour), 9 * Hour, Impact.None);
        YearlyModel model = new([Part(0.1, Impact.None), slow], Impact.None, (_, _) => Total);

        AssertExactly(Year * 0.1 * 0.2, model.Downtime);
    }

    [Theory]
    [InlineData(2, 3, 0.1, 1.04)]
    [InlineData(2, 3, 0.001, 1.001)]
    [InlineData(4, 5, 0.01, 1.02)]
    [InlineData(3, 5, 0.01, double.PositiveInfinity)]
    [InlineData(1, 3, 0.1, double.PositiveInfinity)]
    public void The_bounds_of_k_of_n_contain_the_binomial_tail(int k, int n, double down, double widthMax)
    {
        YearlyModel model = new([.. Enumerable.Repeat(Part(down, Impact.None), n)], Impact.None, (_, _) =>
            n - 2 < k ? Total : Impact.None
        );
        double Tail(int from) =>
            Year
            * Enumerable
                .Range(from, n - from + 1)
                .Sum(failed => Choose(n, failed) * Math.Pow(down, failed) * Math.Pow(1 - down, n - failed));

        double exact = Tail(n - k + 1);
        Assert.InRange(model.Downtime.Least, exact / widthMax, exact);

        // A failure while two others are down counts until its own repair, and not only while they overlap.
        double twoOthers = 1 - Math.Pow(1 - down, n - 1) - ((n - 1) * down * Math.Pow(1 - down, n - 2));
        double most = Tail(Math.Min(3, n - k + 1)) - Tail(3) + (Year * n * down * twoOthers);
        Assert.Equal(1, model.Downtime.Most!.Value / most, 9);
        Assert.True(most >= exact);
    }

    [Fact]
    public void A_pair_without_a_run_may_be_harmless_or_a_total_outage_until_the_later_repair()
    {
        YearlyModel model = new([Part(0.1, Impact.None), Part(0.2, Impact.None)], Impact.None, (_, _) =>
            null
        );

        Assert.Equal(0, model.Downtime.Least);
        Assert.Equal(2 * Year * 0.1 * 0.2, model.Downtime.Most!.Value, 3);
    }

    [Fact]
    public void Planned_restarts_never_overlap_each_other()
    {
        FailureSource restart = Part(0.1, Impact.None) with { IsPlanned = true };

        AssertExactly(0, new YearlyModel([restart, restart, restart], Impact.None, (_, _) => Total).Downtime);
    }

    [Fact]
    public void The_outages_of_planned_restarts_add_up()
    {
        FailureSource restart = Part(0.2, Total) with { IsPlanned = true };

        AssertExactly(
            Year * 0.6,
            new YearlyModel([restart, restart, restart], Impact.None, (_, _) => null).Downtime
        );
    }

    [Fact]
    public void A_failure_overlaps_one_planned_restart_at_a_time()
    {
        FailureSource restart = Part(0.2, Impact.None) with { IsPlanned = true };
        YearlyModel model = new([restart, restart, Part(0.1, Impact.None)], Impact.None, (_, _) => Total);

        AssertExactly(Year * 0.4 * 0.1, model.Downtime);
    }

    // Each of 2 * 10 * 10 * 10h / 8760h overlaps a year lasts for 10 h, instead of 5 h on average.
    [Fact]
    public void An_outage_that_remains_after_the_first_repair_lasts_until_the_second()
    {
        FailureSource node = new("n", "node", 10, 10 * Hour, Impact.None);
        YearlyModel model = new([node, node], Impact.None, (_, _) => Total with { Remainder = Total });

        AssertExactly(2_000.0 / 8_760 * 10 * Hour, model.Downtime);
        Assert.Equal(1 - Math.Exp(-2_000.0 / 8_760), model.MissProbabilityFor(9 * Hour).Least, 6);
    }

    [Fact]
    public void A_run_that_shows_nothing_is_not_averaged_as_harmless()
    {
        OutageMeasurement missing = OutageMeasurement.Missing("did not run");

        OutageMeasurement mean = OutageMeasurement.MeanOf([missing, new(Total)]);

        Assert.True(OutageMeasurement.MeanOf([missing]).IsMissing);
        Assert.Equal((Total, "did not run"), (mean.Impact, mean.Gap));
    }

    [Fact]
    public void A_failure_costs_its_failover_and_its_share_until_the_repair()
    {
        Impact impact = new(0.25, 30) { Writes = 7, WritesPerSecond = 0.5 };
        YearlyModel model = new([new("a", "node", 4, Hour, impact)], Impact.None, (_, _) => null);

        AssertExactly(4 * (30 + 900), model.Downtime);
        Assert.Equal(4 * (7 + 1_800), model.Contributors.Single().DestroyedWrites, 6);
    }

    // The year is missed with more than budget / downtime outages, whose number has a Poisson distribution.
    [Theory]
    [InlineData(0.5, 7_200, 0)]
    [InlineData(2, 1_000, 3)]
    [InlineData(100, 30, 105)]
    [InlineData(1_000, 3.1, 1_017)]
    public void The_chance_of_a_miss_is_the_Poisson_tail(double perYear, double seconds, int allowed)
    {
        double within = Enumerable
            .Range(0, allowed + 1)
            .Sum(count =>
                Math.Exp(
                    (count * Math.Log(perYear))
                        - perYear
                        - Enumerable.Range(1, count).Sum(one => Math.Log(one))
                )
            );

        Assert.Equal(1 - within, MissProbability.Of([(perYear, seconds)], seconds * (allowed + 0.5)), 0.002);
    }

    // Twelve restarts leave 800 s, so that one outage of 1,000 s misses the target.
    [Fact]
    public void Planned_restarts_use_up_the_budget_with_certainty()
    {
        FailureSource restart = new("r", "planned-restart", 12, 60, new(0, 100)) { IsPlanned = true };
        YearlyModel model = new([restart, new("z", "zone", 0.5, 1_000, Total)], Impact.None, (_, _) => null);

        Assert.Equal(1 - Math.Exp(-0.5), model.MissProbabilityFor(2_000).Least, 6);
    }

    // Either node fails in the first half of the other's repair, 2 * 10 * 10 * 5h / 8760h times a year.
    [Fact]
    public void An_overlap_misses_the_target_only_if_it_is_long_enough()
    {
        FailureSource node = new("n", "node", 10, 10 * Hour, Impact.None);
        YearlyModel model = new([node, node], Impact.None, (_, _) => Total);

        Assert.Equal(1 - Math.Exp(-1_000.0 / 8_760), model.MissProbabilityFor(5 * Hour).Least, 0.004);
    }

    private static FailureSource Part(double down, Impact impact) =>
        new("part", "node", down * Year / Hour, Hour, impact);

    private static double Choose(int n, int k) =>
        Enumerable.Range(0, k).Aggregate(1.0, (product, index) => product * (n - index) / (index + 1));

    private static void AssertExactly(double seconds, Interval bounds)
    {
        Assert.Equal(seconds, bounds.Least, 0.001);
        Assert.Equal(seconds, bounds.Most!.Value, 0.001);
    }
}
