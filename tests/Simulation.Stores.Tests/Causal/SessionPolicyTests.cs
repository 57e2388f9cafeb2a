using Simulation.Stores.Causal;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Tests.Causal;

/// <summary>
/// Tests whether each session guarantee checks the read set or the write set, and for which operation.
/// </summary>
public sealed class SessionPolicyTests
{
    private static readonly VectorToken Token = new(
        Read: VersionVector.Empty(2).With(0, 3),
        Written: VersionVector.Empty(2).With(1, 5)
    );

    [Theory]
    [InlineData(SessionGuarantee.ReadYourWrites, "[0 5]", "[0 0]")]
    [InlineData(SessionGuarantee.MonotonicReads, "[3 0]", "[0 0]")]
    [InlineData(SessionGuarantee.MonotonicWrites, "[0 0]", "[0 5]")]
    [InlineData(SessionGuarantee.WritesFollowReads, "[0 0]", "[3 0]")]
    internal void Each_guarantee_checks_one_set_before_one_kind_of_operation(
        SessionGuarantee guarantee,
        string beforeRead,
        string beforeWrite
    )
    {
        var policy = new SessionPolicy(2, [guarantee]);

        string read = policy.BeforeRead(Token).ToString();
        string write = policy.BeforeWrite(Token).ToString();

        Assert.Equal((beforeRead, beforeWrite), (read, write));
    }

    [Fact]
    public void All_guarantees_together_check_both_sets_before_reads_and_writes()
    {
        var policy = new SessionPolicy(2, Enum.GetValues<SessionGuarantee>());

        string read = policy.BeforeRead(Token).ToString();
        string write = policy.BeforeWrite(Token).ToString();

        Assert.Equal(("[3 5]", "[3 5]"), (read, write));
    }

    [Fact]
    public void Read_extends_the_read_set_and_write_extends_the_write_set()
    {
        var policy = new SessionPolicy(2, []);

        VectorToken token = policy.AfterWrite(
            policy.AfterRead(Token, VersionVector.Empty(2).With(1, 2), new HybridStamp(7, 0, 1)),
            origin: 0,
            count: 9,
            new HybridStamp(6, 0, 2)
        );

        Assert.Equal(("[3 2]", "[9 5]"), (token.Read.ToString(), token.Written.ToString()));
        Assert.Equal(new HybridStamp(7, 0, 1), token.Latest);
    }

    [Fact]
    public void New_session_has_no_dependencies()
    {
        var policy = new SessionPolicy(2, Enum.GetValues<SessionGuarantee>());

        VersionVector demand = policy.BeforeRead(null).Union(policy.BeforeWrite(null));

        Assert.Equal("[0 0]", demand.ToString());
    }
}
