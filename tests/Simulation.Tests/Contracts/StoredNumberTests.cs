using Simulation.Kernel.Quantities;

namespace Simulation.Tests.Contracts;

/// <summary>Requires the numbers that releases stored. The expected values are those of the cast on .NET 10.</summary>
public sealed class StoredNumberTests
{
    [Theory]
    [InlineData(2, 3, 0.6666666666666667)]
    [InlineData(-6, 7, -0.8571428571428572)]
    [InlineData(17, 18, 0.9444444444444445)]
    [InlineData(999, 1000, 0.999)]
    public void A_fraction_has_the_same_last_bit_as_in_a_stored_baseline(
        int part,
        int whole,
        double stored
    ) => Assert.Equal(stored, ((decimal)part / whole).ToStoredDouble());

    [Fact]
    public void A_tie_stays_a_tie() => Assert.Equal(0.00625m, (50.0 / 8000).ToShortDecimal());
}
