using CsCheck;
using Simulation.Histories;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Tests;

public sealed class MerkleTreeTests
{
    [Fact]
    public void Trees_differ_only_on_the_path_to_the_changed_key() =>
        Gen.Int[0, 199]
            .Sample(changed =>
            {
                var one = new MerkleTree(Entries(-1));
                var other = new MerkleTree(Entries(changed));
                int leaf = MerkleTree.LeafOf($"k{changed}");

                for (int level = 0; level <= MerkleTree.LeafLevel; level++)
                {
                    for (int index = 0; index < 1 << level; index++)
                    {
                        bool isOnPath = index == leaf >> (MerkleTree.LeafLevel - level);
                        Assert.Equal(isOnPath, one.HashOf(level, index) != other.HashOf(level, index));
                    }
                }
            });

    private static IEnumerable<(string Key, KeyVersion[] Versions)> Entries(int changed) =>
        Enumerable
            .Range(0, 200)
            .Select(key =>
                (
                    $"k{key}",
                    new[] { new KeyVersion(Value.Of(key), key, VectorClock.Empty, key == changed ? 1 : 0, 0) }
                )
            );
}
