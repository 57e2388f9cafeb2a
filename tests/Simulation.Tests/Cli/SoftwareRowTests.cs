using Simulation.Cli.Lab;
using Simulation.Cli.Validation;
using Simulation.Experiments.Lab;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>The verdicts of <c>validate-real</c>, and its negative controls.</summary>
public sealed class SoftwareRowTests
{
    public static TheoryData<string> Scenarios => [.. SoftwareFigures.Scenarios];

    [Theory]
    [InlineData("real-postgres", 1.2, 1.2, 2, "agrees", true)]
    [InlineData("real-postgres", 1.21, 1.1, 2, "simulation is 10% higher", true)]
    [InlineData("real-postgres", 1.2, 0.4, 2, "OFF: simulation is 200% higher", false)]
    [InlineData("real-postgres", 1.2, 2.4, 9, "OFF: simulation is 50% lower", false)]
    [InlineData("real-postgres", 1.2, 1.2, 1.3, "CANNOT FAIL", false)]
    [InlineData("real-postgres-durability", 0, 0, 140, "agrees", true)]
    [InlineData("real-postgres-durability", 0, 1, 140, "OFF", false)]
    [InlineData("real-postgres-durability", 119, 0, 140, "OFF: only the simulation", false)]
    [InlineData("real-postgres-durability", 0, 0, 0, "CANNOT FAIL", false)]
    [InlineData("real-postgres-durability", 0, 0, double.NaN, "CANNOT FAIL", false)]
    [InlineData("real-postgres-durability", 0, double.NaN, 140, "OFF: the runs do not show", false)]
    [InlineData("real-postgres-forgets", 0, 14, 0, "differs by design", true)]
    [InlineData("real-postgres-forgets", 0, 0, 0, "OFF", false)]
    [InlineData("real-postgres-forgets", 3, 14, 0, "OFF", false)]
    [InlineData("real-postgres-forgets", 0, 14, 14, "CANNOT FAIL", false)]
    [InlineData("real-http-service", 0, 1, 0, "differs by design", true)]
    [InlineData("real-http-service", 1, 1, 0, "OFF", false)]
    public void A_row_passes_only_if_the_real_value_matches_and_the_control_does_not(
        string scenario,
        double simulated,
        double real,
        double control,
        string verdict,
        bool isMet
    )
    {
        SoftwareRow row = Row(scenario, simulated, real, control);

        Assert.StartsWith(verdict, row.Verdict, StringComparison.Ordinal);
        Assert.Equal(isMet, row.IsMet);
    }

    [Theory]
    [InlineData(4.4, 0.021, true)]
    [InlineData(20, 0.021, false)]
    [InlineData(20, 0.5, true)]
    public void A_deviation_that_machine_load_explains_is_unknown_and_never_a_match(
        double real,
        double lateness,
        bool isUnknown
    )
    {
        SoftwareRow row = Row("real-postgres", 1.2, real, 2) with { LatenessSeconds = lateness };

        Assert.Equal(isUnknown, row.IsUnknown);
        Assert.False(row.IsMet);
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("real-postgres: longest outage", true)]
    [InlineData("real-etcd", false)]
    public void A_strict_comparison_fails_on_an_unknown_row_unless_it_is_allowed(string? allowed, bool isMet)
    {
        var table = new SoftwareTable([Outage(real: 1.2, lateness: 0.5)], [], [])
        {
            Strictness = allowed is null ? SoftwareStrictness.Lenient : new(["real-"], [allowed]),
        };

        Assert.Equal(isMet, table.IsMet);
        Assert.Equal(!isMet, table.ToText().Contains("Failed:\nreal-postgres: ", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("real-redis", true)]
    [InlineData("real-etcd", false)]
    public void A_strict_comparison_fails_on_missing_software_unless_it_is_allowed(
        string? allowed,
        bool isMet
    )
    {
        var table = new SoftwareTable([], [], [("real-redis-sentinel", "no redis-server")])
        {
            Strictness = allowed is null ? SoftwareStrictness.Lenient : new([allowed], ["real-"]),
        };

        Assert.Equal(isMet, table.IsMet);
        Assert.Contains("real-redis-sentinel: not run here", table.ToText(), StringComparison.Ordinal);
    }

    [Fact]
    public void Allowing_an_unknown_row_does_not_allow_a_wrong_one() =>
        Assert.False(SoftwareStrictness.Lenient.Accepts(Outage(real: 20, lateness: 0)));

    [Theory]
    [InlineData(0, 0, true)]
    [InlineData(1, 1, true)]
    [InlineData(2, 2, true)]
    [InlineData(3, 2, false)]
    public void An_undecided_row_is_measured_up_to_three_times(int busyAttempts, int repeats, bool isMet)
    {
        int repeated = 0;

        List<SoftwareRow> rows = SoftwareRetries.Decide(
            () => [Outage(real: 1.2, lateness: repeated < busyAttempts ? 0.5 : 0)],
            _ => ++repeated > 0
        );

        Assert.Equal((repeats, isMet), (repeated, Assert.Single(rows).IsMet));
    }

    [Fact]
    public void A_retry_does_not_replace_a_failed_row()
    {
        SoftwareRow matching = Outage(real: 1.2, lateness: 0);
        Queue<SoftwareRow[]> attempts = new([
            [Outage(real: 20, lateness: 0), Outage(real: 1.2, lateness: 0.5)],
            [matching, matching],
        ]);

        List<SoftwareRow> rows = SoftwareRetries.Decide(attempts.Dequeue, undecided => undecided.Count == 1);

        Assert.Equal([false, true], rows.Select(row => row.IsMet));
    }

    [Fact]
    public void Every_control_changes_its_scenario() =>
        Assert.All(SoftwareFigures.All, figure =>
            Assert.Contains(
                figure.Control.Old,
                File.ReadAllText(Repository.PathOf("scenarios", "real", figure.Scenario + ".yaml")),
                StringComparison.Ordinal
            )
        );

    [SlowTheory]
    [MemberData(nameof(Scenarios))]
    public void No_real_value_matches_both_the_model_and_its_simulated_control(string scenario)
    {
        var plan = new SoftwarePlan(Laboratory.Create(), scenario, runCount: 1);
        plan.Simulate(() => false);

        SoftwareRow[] rows = [.. plan.Compare(run => run.Run(new RunWishes())!)];

        Assert.Equal(
            SoftwareFigures.All.Where(figure => figure.Scenario == scenario).ToHashSet<SoftwareMeasurement>(),
            rows.Select(row => row.Figure).ToHashSet()
        );
        Assert.DoesNotContain(rows, row => double.IsNaN(row.Simulated.Median + row.Control.Median));
        Assert.All(rows.Where(row => !row.Figure.IsControlReal), row =>
        {
            (double min, double max) = row.Figure.AcceptedRange(row.Simulated);
            (double controlMin, double controlMax) = row.Figure.AcceptedRange(row.Control);
            Assert.True(
                controlMin > max || controlMax < min,
                $"{row.Name}, {row.Figure.Name}: {row.Simulated} and {row.Control}"
            );
        });
    }

    private static SoftwareRow Outage(double real, double lateness) =>
        Row("real-postgres", simulated: 1.2, real, control: 2) with
        {
            LatenessSeconds = lateness,
        };

    private static SoftwareRow Row(string scenario, double simulated, double real, double control) =>
        new(
            SoftwareFigures.All.First(figure => figure.Scenario == scenario),
            "",
            Spread.Of([simulated]),
            Spread.Of([real]),
            Spread.Of([control])
        );
}
