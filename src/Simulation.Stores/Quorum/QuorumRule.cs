using Simulation.Components.Stores.Levels;

namespace Simulation.Stores.Quorum;

/// <summary>The replies that a level needs from each scope. A scope is a region, or the whole store.</summary>
/// <param name="needed">The number of replies, by scope.</param>
/// <param name="regionOf">The region number of each replica, or null if the whole store is the only scope.</param>
internal sealed class QuorumRule(int[] needed, IReadOnlyList<int>? regionOf = null)
{
    /// <summary>The total number of replies.</summary>
    public int Size { get; } = needed.Sum();

    /// <summary>Returns whether a level counts replies by region.</summary>
    public static bool IsByRegion(OperationLevel level) =>
        level.Kind is LevelKind.LocalOne or LevelKind.LocalMajority or LevelKind.EachMajority;

    /// <summary>Returns the number of replies that a level needs from a scope with some copies.</summary>
    public static int RepliesFor(OperationLevel level, int copies) =>
        level.Kind switch
        {
            LevelKind.Count => level.Count,
            LevelKind.LocalOne => 1,
            LevelKind.All => copies,
            _ => copies / 2 + 1,
        };

    /// <summary>Returns a coordinator's rule for a level.</summary>
    /// <param name="owners">The replicas of a key.</param>
    /// <param name="regionOf">The region number of each replica.</param>
    /// <param name="coordinator">The coordinator's index.</param>
    public static QuorumRule Of(
        OperationLevel level,
        int[] owners,
        IReadOnlyList<int> regionOf,
        int coordinator
    )
    {
        int RepliesFrom(int region) =>
            level.Kind == LevelKind.EachMajority || region == regionOf[coordinator]
                ? RepliesFor(level, owners.Count(owner => regionOf[owner] == region))
                : 0;

        return IsByRegion(level)
            ? new QuorumRule([.. Enumerable.Range(0, regionOf.Max() + 1).Select(RepliesFrom)], regionOf)
            : new QuorumRule([RepliesFor(level, owners.Length)]);
    }

    /// <summary>Returns the rule with one more reply for each pending owner in a scope that counts.</summary>
    public QuorumRule WithPending(int[] pending) => pending.Length == 0 ? this : RaisedBy(pending);

    /// <summary>Returns whether a replica's reply counts.</summary>
    public bool Counts(int replica) => needed[ScopeOf(replica)] > 0;

    /// <summary>Returns whether some replicas form a quorum after one is subtracted for each lost message.</summary>
    public bool IsMetBy(IEnumerable<int> replicas, params ReadOnlySpan<int> lost)
    {
        Span<int> missing = stackalloc int[needed.Length];
        needed.CopyTo(missing);
        foreach (int replica in replicas)
        {
            missing[ScopeOf(replica)]--;
        }

        foreach (int replica in lost)
        {
            missing[ScopeOf(replica)]++;
        }

        return !missing.ContainsAnyInRange(1, int.MaxValue);
    }

    /// <summary>Returns the first candidates that form a quorum, or as much of one as they can.</summary>
    public List<int> Choose(IEnumerable<int> candidates)
    {
        int[] missing = [.. needed];
        return [.. candidates.Where(replica => missing[ScopeOf(replica)]-- > 0)];
    }

    /// <summary>Returns whether some replicas contain two disjoint quorums, one for each of two rules.</summary>
    public bool CanMiss(QuorumRule other, int[] replicas) =>
        // Only a rule that counts by region cares which replicas it gets, so it chooses first.
        regionOf is null
            ? IsMetBy(replicas.Except(other.Choose(replicas)))
            : other.IsMetBy(replicas.Except(Choose(replicas)));

    private QuorumRule RaisedBy(int[] replicas) =>
        new(
            [
                .. needed.Select(
                    (count, scope) => count == 0 ? 0 : count + replicas.Count(one => ScopeOf(one) == scope)
                ),
            ],
            regionOf
        );

    private int ScopeOf(int replica) => regionOf?[replica] ?? 0;
}
