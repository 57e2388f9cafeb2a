using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Measurement.Recovery;

namespace Simulation.Tests.Scenarios.Recovery;

public sealed class TakeoverTests
{
    private static readonly RecoveryMarks Marks = new() { Decided = ["elected"], Moved = ["promoted"] };

    [Theory]
    [InlineData("1 elected, 12 elected, 13 promoted, 20 elected", "13 promoted, 20 elected")]
    [InlineData("11 promoted, 12 promoted", "11 promoted, 12 promoted")]
    [InlineData("11 suspected, 12 elected, 13 copied", "12 elected")]
    [InlineData("9 promoted", "")]
    [InlineData("11 elected a, 12 elected b, 13 promoted a", "12 elected, 13 promoted")]
    [InlineData("11 elected a, 12 promoted b", "11 elected, 12 promoted")]
    public void A_takeover_is_counted_once_when_it_becomes_visible_to_clients(
        string happened,
        string expected
    ) =>
        Assert.Equal(
            expected,
            string.Join(
                ", ",
                Takeovers
                    .Of([.. happened.Split(", ").Select(Parse)], Marks, SimTime.Zero + 10.Seconds)
                    .Select(one => $"{one.Time.Nanoseconds / 1_000_000_000} {one.Name}")
            )
        );

    private static Happening Parse(string text)
    {
        string[] words = text.Split(' ');
        return new Happening(SimTime.Zero + int.Parse(words[0]).Seconds, words[1], "n1", "")
        {
            Process = words.ElementAtOrDefault(2) ?? "",
        };
    }
}
