using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Tests;

public sealed class VotingRulesTests
{
    [Theory]
    [InlineData(4, 3, 10, true)]
    [InlineData(4, 3, 9, false)]
    [InlineData(4, 2, 99, false)]
    [InlineData(4, 4, 1, true)]
    [InlineData(2, 3, 10, false)]
    public void Vote_requires_a_newer_epoch_and_an_up_to_date_log(
        long epoch,
        long lastEpoch,
        long end,
        bool expected
    )
    {
        var canvass = new VoteRequest(epoch, Candidate: 1, lastEpoch, end, IsPreVote: false);

        bool isGranted = VotingRules.ShouldGrantVote(
            canvass,
            new Vote(3, 0),
            ownLastEpoch: 3,
            ownEnd: 10,
            hasPrimary: false
        );

        Assert.Equal(expected, isGranted);
    }

    [Fact]
    public void Vote_is_granted_to_one_candidate_per_epoch()
    {
        var first = new VoteRequest(5, Candidate: 1, 3, 10, IsPreVote: false);
        var second = new VoteRequest(5, Candidate: 2, 3, 10, IsPreVote: false);
        var vote = new Vote(5, VotedFor: 1);

        Assert.True(VotingRules.ShouldGrantVote(first, vote, 3, 10, hasPrimary: false));
        Assert.False(VotingRules.ShouldGrantVote(second, vote, 3, 10, hasPrimary: false));
    }

    [Fact]
    public void Replica_with_a_live_primary_denies_votes()
    {
        var canvass = new VoteRequest(9, Candidate: 1, 9, 99, IsPreVote: true);

        Assert.False(VotingRules.ShouldGrantVote(canvass, new Vote(3, -1), 3, 10, hasPrimary: true));
    }
}
