namespace Simulation.Messaging.Groups;

/// <summary>
/// Partition assignment strategies. They are pure functions, so any member computes the same result.
/// </summary>
internal static class Assignments
{
    /// <summary>
    /// Assigns a contiguous range to each member. The first members get one extra partition if there is a
    /// remainder.
    /// </summary>
    /// <remarks>Source: Kafka's <c>RangeAssignor</c>.</remarks>
    public static IReadOnlyList<MemberPartitions> Range(
        IReadOnlyList<MemberPartitions> members,
        int partitions
    )
    {
        long[] sorted = [.. members.Select(member => member.Member).Order()];
        int perMember = partitions / sorted.Length;
        int remainder = partitions % sorted.Length;
        return
        [
            .. sorted.Select(
                (member, place) =>
                    new MemberPartitions(
                        member,
                        [
                            .. Enumerable.Range(
                                place * perMember + Math.Min(place, remainder),
                                perMember + (place < remainder ? 1 : 0)
                            ),
                        ]
                    )
            ),
        ];
    }

    /// <summary>
    /// Returns the <see cref="Sticky"/> assignment without the partitions that another member must first
    /// revoke.
    /// </summary>
    public static IReadOnlyList<MemberPartitions> Cooperative(
        IReadOnlyList<MemberPartitions> members,
        int partitions
    )
    {
        Dictionary<int, long> owners = [];
        foreach (MemberPartitions member in members)
        {
            foreach (int partition in member.Partitions)
            {
                owners.TryAdd(partition, member.Member);
            }
        }

        return
        [
            .. Sticky(members, partitions)
                .Select(member =>
                    member with
                    {
                        Partitions =
                        [
                            .. member.Partitions.Where(partition =>
                                owners.GetValueOrDefault(partition, member.Member) == member.Member
                            ),
                        ],
                    }
                ),
        ];
    }

    /// <summary>
    /// Returns a balanced assignment in which members keep as many of their partitions as possible.
    /// </summary>
    /// <remarks>Source: KIP-54 and KIP-429.</remarks>
    public static IReadOnlyList<MemberPartitions> Sticky(
        IReadOnlyList<MemberPartitions> members,
        int partitions
    )
    {
        MemberPartitions[] sorted =
        [
            .. members.OrderByDescending(member => member.Partitions.Count).ThenBy(member => member.Member),
        ];
        int perMember = partitions / sorted.Length;
        int remainder = partitions % sorted.Length;
        HashSet<int> taken = [];
        List<int>[] kept = new List<int>[sorted.Length];
        for (int place = 0; place < sorted.Length; place++)
        {
            int quota = perMember + (place < remainder ? 1 : 0);
            kept[place] =
            [
                .. sorted[place]
                    .Partitions.Where(partition => partition < partitions)
                    .Where(taken.Add)
                    .Take(quota),
            ];
        }

        taken = [.. kept.SelectMany(own => own)];
        var left = new Queue<int>(
            Enumerable.Range(0, partitions).Where(partition => !taken.Contains(partition))
        );
        for (int place = 0; place < sorted.Length; place++)
        {
            int quota = perMember + (place < remainder ? 1 : 0);
            while (kept[place].Count < quota)
            {
                kept[place].Add(left.Dequeue());
            }
        }

        return
        [
            .. sorted.Select(
                (member, place) => new MemberPartitions(member.Member, [.. kept[place].Order()])
            ),
        ];
    }
}
