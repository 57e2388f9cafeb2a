using Simulation.Kernel.Quantities;

namespace Simulation.Kernel.Tests.Quantities;

public sealed class ShortDecimalTests
{
    [Fact]
    public void A_tie_stays_a_tie() => Assert.Equal(0.00625m, (50.0 / 8000).ToShortDecimal());
}
