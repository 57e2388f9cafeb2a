using System.Collections.Immutable;
using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Stores.Chain;

/// <summary>A replica in the chain.</summary>
/// <param name="Place">The replica's zero-based index.</param>
/// <param name="Joined">The epoch in which the replica joined. Any state from before that epoch is
/// discarded.</param>
internal readonly record struct ChainMember(int Place, long Joined);

/// <summary>An immutable list of the replicas in the chain, from head to tail.</summary>
/// <remarks>
/// Source: van Renesse and Schneider, "Chain Replication for Supporting High Throughput and Availability",
/// OSDI 2004, section 3 (the master's part).
/// </remarks>
internal sealed class ChainConfiguration
{
    private readonly ImmutableArray<ChainMember> _members;

    private ChainConfiguration(long epoch, long lastRemoval, ImmutableArray<ChainMember> members)
    {
        Epoch = epoch;
        LastRemoval = lastRemoval;
        _members = members;
    }

    /// <summary>
    /// The configuration number. The initial configuration has epoch 0 and is never stored.
    /// </summary>
    public long Epoch { get; }

    /// <summary>The last epoch in which a replica was removed.</summary>
    public long LastRemoval { get; }

    /// <summary>The replicas from head to tail. Never empty.</summary>
    public IReadOnlyList<ChainMember> Members => _members;

    /// <summary>The index of the head, which accepts updates.</summary>
    public int Head => _members[0].Place;

    /// <summary>The index of the tail, which commits updates.</summary>
    public int Tail => _members[^1].Place;

    /// <summary>Returns the initial chain, which contains all replicas in index order.</summary>
    public static ChainConfiguration Initial(int size) =>
        new(0, 0, [.. Enumerable.Range(0, size).Select(place => new ChainMember(place, 0))]);

    /// <summary>Decodes a configuration from the master's register.</summary>
    /// <param name="value">The register's value, or nil for the initial configuration.</param>
    /// <param name="size">The number of replicas.</param>
    public static ChainConfiguration From(Value value, int size)
    {
        if (value.IsNil)
        {
            return Initial(size);
        }

        IReadOnlyList<Value> numbers = value.AsList!;
        ImmutableArray<ChainMember>.Builder members = ImmutableArray.CreateBuilder<ChainMember>();
        for (int index = 2; index < numbers.Count; index += 2)
        {
            members.Add(new ChainMember((int)numbers[index].AsNumber, numbers[index + 1].AsNumber));
        }

        return new ChainConfiguration(numbers[0].AsNumber, numbers[1].AsNumber, members.ToImmutable());
    }

    /// <summary>Encodes the configuration as a value for the master's register.</summary>
    public Value ToValue()
    {
        if (Epoch == 0)
        {
            return Value.Nil;
        }

        List<Value> numbers = [Value.Of(Epoch), Value.Of(LastRemoval)];
        foreach (ChainMember member in _members)
        {
            numbers.Add(Value.Of(member.Place));
            numbers.Add(Value.Of(member.Joined));
        }

        return Value.Of([.. numbers]);
    }

    /// <summary>Returns a replica's entry, or null if it is not in the chain.</summary>
    public ChainMember? Find(int place)
    {
        int index = IndexOf(place);
        return index < 0 ? null : _members[index];
    }

    /// <summary>Returns the index of a replica's predecessor, or null for the head or a non-member.</summary>
    public int? PredecessorOf(int place) =>
        IndexOf(place) is > 0 and int index ? _members[index - 1].Place : null;

    /// <summary>Returns the index of a replica's successor, or null for the tail or a non-member.</summary>
    public int? SuccessorOf(int place) =>
        IndexOf(place) is >= 0 and int index && index + 1 < _members.Length
            ? _members[index + 1].Place
            : null;

    /// <summary>
    /// Returns the next configuration, with a member removed. At least one other member must remain.
    /// </summary>
    public ChainConfiguration Without(int place)
    {
        Invariant.That(_members.Length > 1);
        return new ChainConfiguration(Epoch + 1, Epoch + 1, _members.RemoveAt(IndexOf(place)));
    }

    /// <summary>Returns the next configuration, with a new tail.</summary>
    public ChainConfiguration WithTail(int place)
    {
        Invariant.That(Find(place) is null);
        return new ChainConfiguration(
            Epoch + 1,
            LastRemoval,
            _members.Add(new ChainMember(place, Epoch + 1))
        );
    }

    /// <summary>
    /// Formats the epoch and the replica indexes from head to tail, for example as <c>epoch 3: 0 2 1</c>.
    /// </summary>
    public override string ToString() =>
        $"epoch {Epoch}: {string.Join(' ', _members.Select(member => member.Place))}";

    private int IndexOf(int place)
    {
        for (int index = 0; index < _members.Length; index++)
        {
            if (_members[index].Place == place)
            {
                return index;
            }
        }

        return -1;
    }
}
