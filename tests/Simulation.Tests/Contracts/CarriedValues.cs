using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using Simulation.Components;
using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Services.Dissemination;
using Simulation.Stores.Causal;

namespace Simulation.Tests.Contracts;

/// <summary>A packet rule that compares each message's size with the total size of its nested values.</summary>
internal sealed class CarriedValues : PacketRule
{
    private const BindingFlags All =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly Assembly Components = typeof(Payload).Assembly;
    private static readonly ConcurrentDictionary<Type, FieldInfo[]> FieldsByType = [];
    private static readonly Lazy<HashSet<Type>> Holders = new(FindHolders);

    /// <summary>The message types, and their nested types, that were seen carrying sized values.</summary>
    public HashSet<Type> Seen { get; } = [];

    /// <summary>The message types whose size was smaller than the values they carried.</summary>
    public SortedSet<string> Undersized { get; } = new(StringComparer.Ordinal);

    /// <summary>Returns the message types and nested types that can carry a store's values.</summary>
    public static IEnumerable<Type> Carriers() =>
        Components
            .GetTypes()
            .Where(type => typeof(ISized).IsAssignableFrom(type) && !type.IsAbstract && MayHold(type))
            .Where(type => type.Namespace != "Simulation.Components.Queues.State")
            // The rows of a move are charged to the slices that precede its step.
            .Except([typeof(BaseImage), typeof(MoveStep)])
            // A class refuses a workload's 'value', so its messages carry no sized values.
            .Except([typeof(ReplicaRequest), typeof(ReplicaReply)]);

    /// <inheritdoc/>
    public override PacketFate Decide(in Packet packet)
    {
        if (ValueBytesIn(packet.Message) > packet.SizeBytes)
        {
            Undersized.Add(packet.Message.GetType().ToString());
        }

        return PacketFate.Pass;
    }

    private long ValueBytesIn(object? holder)
    {
        if (holder is Value value)
        {
            return value.Size?.Bytes ?? value.AsList?.Sum(item => ValueBytesIn(item)) ?? 0;
        }

        if (holder is null || !MayHold(holder.GetType()))
        {
            return 0;
        }

        long weight = holder is IEnumerable items
            ? items.Cast<object?>().Sum(ValueBytesIn)
            : FieldsOf(holder.GetType()).Sum(field => ValueBytesIn(UnwrapMemory(field.GetValue(holder))));
        if (weight > 0)
        {
            Seen.Add(holder.GetType());
        }

        return weight;
    }

    /// <summary>Converts a <c>ReadOnlyMemory</c> to an array and returns other objects unchanged.</summary>
    private static object? UnwrapMemory(object? held) =>
        held?.GetType() is { IsGenericType: true } type
        && type.GetGenericTypeDefinition() == typeof(ReadOnlyMemory<>)
            ? type.GetMethod("ToArray")!.Invoke(held, null)
            : held;

    private static bool MayHold(Type type) =>
        Holders.Value.Contains(type) || (!IsOwn(type) && PartsOf(type).Any(MayHold));

    /// <summary>Finds all types that directly or indirectly contain a value, a sized item or an object.</summary>
    private static HashSet<Type> FindHolders()
    {
        HashSet<Type> holders = [typeof(Value), typeof(ISized), typeof(object)];
        bool Holds(Type type) => holders.Contains(type) || (!IsOwn(type) && PartsOf(type).Any(Holds));
        int count;
        do
        {
            count = holders.Count;
            holders.UnionWith(Components.GetTypes().Where(type => PartsOf(type).Any(Holds)));
        } while (holders.Count > count);
        return holders;
    }

    /// <summary>
    /// Excludes arrays and generic types, because reflection attributes an array to its element's assembly and the
    /// compiler generates list types in every assembly.
    /// </summary>
    private static bool IsOwn(Type type) =>
        type.Assembly == Components && !type.IsArray && !type.IsConstructedGenericType;

    private static IEnumerable<Type> PartsOf(Type type)
    {
        if (IsOwn(type))
        {
            return
            [
                .. FieldsOf(type).Select(field => field.FieldType),
                .. Components.GetTypes().Where(other => other.BaseType == type),
            ];
        }

        return type.IsArray ? [type.GetElementType()!] : type.GetGenericArguments();
    }

    /// <summary>
    /// Returns all fields except those that only refer to values: the read set in a commit, the elements in an
    /// acknowledgement, and a body, which is the argument in the form that a script takes.
    /// </summary>
    private static FieldInfo[] FieldsOf(Type type) => FieldsByType.GetOrAdd(type, _ =>
        {
            string named =
                type.Namespace == typeof(ShardRequest).Namespace ? "<Results>"
                : type == typeof(GossipAck) ? "<Elements>"
                : type == typeof(KvRequest) ? "<BoxedBody>"
                : "none";
            return
            [
                .. Bases(type)
                    .SelectMany(owner => owner.GetFields(All))
                    .Where(field => !field.Name.StartsWith(named, StringComparison.Ordinal)),
            ];
        });

    private static IEnumerable<Type> Bases(Type type)
    {
        for (Type? owner = type; owner?.Assembly == Components; owner = owner.BaseType)
        {
            yield return owner;
        }
    }
}
