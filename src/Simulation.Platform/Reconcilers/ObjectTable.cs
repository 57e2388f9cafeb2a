using System.Collections;
using System.Runtime.CompilerServices;
using Simulation.Components.Clusters.Objects;

namespace Simulation.Platform.Reconcilers;

/// <summary>A set of objects, ordered by kind and name.</summary>
internal sealed class ObjectTable
{
    private readonly SortedList<string, NamedObjects> _sortedKinds = new(StringComparer.Ordinal);
    private readonly Dictionary<string, NamedObjects> _byKind = [];

    public IEnumerable<ClusterObject> All => _sortedKinds.Values.SelectMany(kind => kind);

    /// <summary>The kinds that have been stored, including those that are now empty.</summary>
    public IEnumerable<string> Kinds => _sortedKinds.Keys;

    /// <summary>All objects of a kind.</summary>
    public IReadOnlyCollection<ClusterObject> OfKind(string kind) =>
        _byKind.GetValueOrDefault(kind, NamedObjects.Empty);

    /// <summary>Returns the object with a key, or null.</summary>
    public ClusterObject? Find(ObjectKey key) =>
        _byKind.TryGetValue(key.Kind, out NamedObjects? kind) ? kind.Find(key.Name) : null;

    /// <summary>Adds or replaces an object.</summary>
    public void Put(ClusterObject one)
    {
        if (!_byKind.TryGetValue(one.Kind, out NamedObjects? kind))
        {
            _byKind.Add(one.Kind, kind = new NamedObjects());
            _sortedKinds.Add(one.Kind, kind);
        }

        kind.Put(one);
    }

    public void Remove(ObjectKey key) => _byKind.GetValueOrDefault(key.Kind)?.Remove(key.Name);

    public void Apply(ObjectChange change)
    {
        if (change.IsGone)
        {
            Remove(change.Object.Key);
        }
        else
        {
            Put(change.Object);
        }
    }

    public void Clear()
    {
        _sortedKinds.Clear();
        _byKind.Clear();
    }
}

/// <summary>Objects ordered by name. Replacing one, the most common write, needs only one lookup.</summary>
internal sealed class NamedObjects : IReadOnlyCollection<ClusterObject>
{
    private readonly Dictionary<string, StrongBox<ClusterObject>> _byName = [];
    private readonly SortedList<string, StrongBox<ClusterObject>> _sortedByName = new(StringComparer.Ordinal);

    /// <summary>The shared empty instance. It must not be modified.</summary>
    public static NamedObjects Empty { get; } = new();

    /// <inheritdoc/>
    public int Count => _byName.Count;

    /// <summary>Returns the named object, or null.</summary>
    public ClusterObject? Find(string name) =>
        _byName.TryGetValue(name, out StrongBox<ClusterObject>? box) ? box.Value : null;

    /// <summary>Adds or replaces an object.</summary>
    public void Put(ClusterObject one)
    {
        if (!_byName.TryGetValue(one.Name, out StrongBox<ClusterObject>? box))
        {
            _byName.Add(one.Name, box = new());
            _sortedByName.Add(one.Name, box);
        }

        box.Value = one;
    }

    public void Remove(string name)
    {
        _byName.Remove(name);
        _sortedByName.Remove(name);
    }

    /// <inheritdoc/>
    public IEnumerator<ClusterObject> GetEnumerator()
    {
        for (int index = 0; index < _sortedByName.Count; index++)
        {
            yield return _sortedByName.GetValueAtIndex(index).Value!;
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
