using Simulation.Cli.Runs;

namespace Simulation.Tests.Cli;

/// <summary>Each line of the lab beside real software fails when either world stops doing what it says.</summary>
public sealed class SoftwareRowTests
{
    /// <summary>The scenario, the figure's place in it, what the lab and real software gave, and whether all is
    /// well.</summary>
    [Theory]
    [InlineData("real-postgres", 0, 1.17, 1.23, true)]
    [InlineData("real-postgres", 0, 1.17, 0.4, false)]
    [InlineData("real-postgres", 0, 1.17, 2.5, false)]
    [InlineData("real-postgres", 0, 2.5, 1.23, false)]
    [InlineData("real-postgres", 1, 0, 1, false)]
    [InlineData("real-postgres-forgets", 0, 0, 14, true)]
    [InlineData("real-postgres-forgets", 0, 0, 0, false)]
    [InlineData("real-postgres-forgets", 0, 3, 14, false)]
    [InlineData("real-rabbitmq-leader", 1, 7.86, 8.46, true)]
    [InlineData("real-rabbitmq-leader", 1, 7.86, 12.9, false)]
    [InlineData("real-rabbitmq-leader", 1, 7.86, 0.3, false)]
    [InlineData("real-http-service", 0, 0, 1, true)]
    [InlineData("real-http-service", 0, 0, 0, false)]
    [InlineData("real-http-service", 0, 1, 1, false)]
    public void Either_world_can_fail(string scenario, int place, double lab, double real, bool isMet)
    {
        SoftwareFigure figure = SoftwareFigures.All.Where(one => one.Scenario == scenario).ElementAt(place);

        SoftwareRow row = new(figure, "", Spread.Of([lab]), Spread.Of([real]));

        Assert.True(row.IsMet == isMet, row.Verdict);
    }

    /// <summary>PostgreSQL was away for 4.4 s where the lab asked 21 ms late.</summary>
    [Fact]
    public void A_busy_machine_excuses_the_real_number_and_not_the_lab()
    {
        SoftwareFigure figure = SoftwareFigures.All[0];

        Assert.True(Row(lab: 1.2, real: 4.4).IsMet);
        Assert.False(Row(lab: 1.2, real: 20).IsMet);
        Assert.False(Row(lab: 9, real: 20).IsMet);
        Assert.True((Row(lab: 1.2, real: 20) with { IsBusy = true }).IsMet);
        Assert.False((Row(lab: 9, real: 20) with { IsBusy = true }).IsMet);

        SoftwareRow Row(double lab, double real) =>
            new(figure, "", Spread.Of([lab]), Spread.Of([real])) { Waited = 0.021 * figure.WaitCount };
    }
}
