using System.Runtime.InteropServices;

namespace Simulation.Checkers;

/// <summary>
/// Something for each key, to be asked for once a change of the ground truth: the replicas of a key change soon after
/// each other, and name it by the same object.
/// </summary>
/// <param name="create">Makes what a key has at first.</param>
internal sealed class KeyTable<T>(Func<string, T> create)
    where T : class
{
    private readonly Dictionary<string, T> _all = new(StringComparer.Ordinal);
    private readonly (string? Key, T? Entry)[] _recent = new (string?, T?)[256];

    /// <summary>What all keys have, in no order.</summary>
    public IEnumerable<T> Values => _all.Values;

    /// <summary>What a key has.</summary>
    public T this[string key]
    {
        get
        {
            int mix = key.Length < 2 ? 0 : key[^1] + (10 * key[^2]) + (100 * key.Length);
            ref (string? Key, T? Entry) recent = ref _recent[mix & (_recent.Length - 1)];
            if (!ReferenceEquals(recent.Key, key))
            {
                ref T? entry = ref CollectionsMarshal.GetValueRefOrAddDefault(_all, key, out _);
                recent = (key, entry ??= create(key));
            }

            return recent.Entry!;
        }
    }
}
