using CsCheck;
using Simulation.Messaging.Groups;

namespace Simulation.Messaging.Tests.Groups;

public sealed class AssignmentsTests
{
    /// <summary>
    /// Generates members with arbitrary partitions, including partitions claimed by several members.
    /// </summary>
    private static readonly Gen<(MemberPartitions[] Members, int Partitions)> Groups = Gen.Select(
            Gen.Int[0, 19].Array[0, 8].Array[1, 7],
            Gen.Int[1, 20]
        )
        .Select(
            (owned, partitions) =>
                (
                    owned
                        .Select((own, member) => new MemberPartitions(member, [.. own.Distinct()]))
                        .ToArray(),
                    partitions
                )
        );

    [Fact]
    public void Assignment_is_balanced_and_gives_each_partition_one_owner() =>
        Groups.Sample(group =>
            IsBalanced(Assignments.Range(group.Members, group.Partitions), group.Partitions)
            && IsBalanced(Assignments.Sticky(group.Members, group.Partitions), group.Partitions)
        );

    [Fact]
    public void Cooperative_assignor_does_not_assign_a_partition_that_is_still_owned() =>
        Groups.Sample(group =>
            Assignments
                .Cooperative(group.Members, group.Partitions)
                .All(given =>
                    given.Partitions.All(partition =>
                        group.Members[given.Member].Partitions.Contains(partition)
                        || group.Members.All(other => !other.Partitions.Contains(partition))
                    )
                )
        );

    [Fact]
    public void Sticky_assignor_keeps_a_balanced_assignment() =>
        Groups.Sample(group =>
        {
            IReadOnlyList<MemberPartitions> even = Assignments.Sticky(group.Members, group.Partitions);
            return Text(Assignments.Sticky(even, group.Partitions)) == Text(even);
        });

    [Fact]
    public void Fourth_member_takes_one_partition_from_each_existing_member()
    {
        MemberPartitions[] members =
        [
            new(1, [0, 1, 2, 3]),
            new(2, [4, 5, 6, 7]),
            new(3, [8, 9, 10, 11]),
            new(4, []),
        ];

        Assert.Equal("1:0,1,2 2:4,5,6 3:8,9,10 4:3,7,11", Text(Assignments.Sticky(members, 12)));
        Assert.Equal("1:0,1,2 2:4,5,6 3:8,9,10 4:", Text(Assignments.Cooperative(members, 12)));
    }

    private static bool IsBalanced(IReadOnlyList<MemberPartitions> all, int partitions) =>
        all.SelectMany(member => member.Partitions).Order().SequenceEqual(Enumerable.Range(0, partitions))
        && all.Max(member => member.Partitions.Count) - all.Min(member => member.Partitions.Count) <= 1;

    private static string Text(IEnumerable<MemberPartitions> all) =>
        string.Join(
            ' ',
            all.OrderBy(member => member.Member)
                .Select(member => $"{member.Member}:{string.Join(',', member.Partitions)}")
        );
}
