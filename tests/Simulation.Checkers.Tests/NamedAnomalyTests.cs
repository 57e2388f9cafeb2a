using Simulation.Checkers.Sessions;

namespace Simulation.Checkers.Tests;

public sealed class NamedAnomalyTests
{
    [Fact]
    public void Every_session_guarantee_violation_has_an_explanation() =>
        Assert.All(Enum.GetValues<Guarantee>(), guarantee =>
            Assert.NotNull(NamedAnomaly.Find(SessionViolationKind.Of(guarantee).Anomaly))
        );

    [Fact]
    public void Anomaly_names_are_unique() =>
        Assert.Equal(
            NamedAnomaly.All.Count,
            NamedAnomaly.All.Select(anomaly => anomaly.Name).Distinct().Count()
        );
}
