using CsCheck;
using Simulation.Checkers.Linearizability;
using Simulation.Checkers.Specifications;
using Simulation.Histories;

namespace Simulation.Checkers.Tests.Linearizability;

public sealed class PrefixIndexTests
{
    private static readonly Gen<Value> Values = Gen.Select(
        Gen.Int[0, 40],
        Gen.Char["ab\uFFFF"].Array[0, 4],
        (number, text) => number == 0 ? Value.Of(text.Length) : Value.Of(new string(text))
    );

    [Fact]
    public void The_index_finds_the_last_observation_that_a_state_can_become() =>
        Gen.Select(Values, Values.Array[0, 60], Gen.Int[-1, 30].Array[60])
            .Sample(
                (state, values, events) =>
                {
                    ValueTable table = new();
                    Array.ForEach(values, value => table.Intern(value));
                    int[] observations = events[..table.Count];
                    int expected = observations
                        .Where((_, id) => new TextStore().CanBecome(state, table[id]))
                        .DefaultIfEmpty(-1)
                        .Max();

                    Assert.Equal(expected, new PrefixIndex(table, observations).LastObservationOf(state));
                },
                iter: 2_000
            );
}
