using Simulation.Histories;
using Simulation.Stores.Chain;

namespace Simulation.Stores.Tests.Chain;

public sealed class ChainConfigurationTests
{
    [Fact]
    public void Initial_chain_has_all_replicas_in_order()
    {
        ChainConfiguration chain = ChainConfiguration.From(Value.Nil, size: 3);

        Assert.Equal("epoch 0: 0 1 2", chain.ToString());
        Assert.Equal((0, 2), (chain.Head, chain.Tail));
    }

    [Theory]
    [InlineData(0, "epoch 1: 1 2")]
    [InlineData(1, "epoch 1: 0 2")]
    [InlineData(2, "epoch 1: 0 1")]
    public void Failed_replica_is_removed_from_the_chain(int failed, string expected)
    {
        ChainConfiguration chain = ChainConfiguration.Initial(3).Without(failed);

        Assert.Equal(expected, chain.ToString());
        Assert.Equal(1, chain.LastRemoval);
        Assert.Equal((null, null), (chain.PredecessorOf(failed), chain.SuccessorOf(failed)));
    }

    [Fact]
    public void Recovered_replica_rejoins_as_a_new_member_at_the_tail()
    {
        ChainConfiguration chain = ChainConfiguration.Initial(3).Without(0).WithTail(0);

        Assert.Equal("epoch 2: 1 2 0", chain.ToString());
        Assert.Equal((1, 2L), (chain.LastRemoval, chain.Find(0)!.Value.Joined));
        Assert.Equal((2, 0), (chain.PredecessorOf(0), chain.SuccessorOf(2)));
    }

    [Fact]
    public void Configuration_round_trips_through_its_stored_value()
    {
        ChainConfiguration chain = ChainConfiguration.Initial(4).Without(2).WithTail(2).Without(1);

        ChainConfiguration read = ChainConfiguration.From(chain.ToValue(), size: 4);

        Assert.Equal((chain.ToString(), chain.ToValue()), (read.ToString(), read.ToValue()));
    }
}
