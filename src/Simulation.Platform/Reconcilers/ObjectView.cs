using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Components.Clusters.Reconciling;

/// <summary>
/// A process's cache of cluster objects, like an informer cache. It may be stale. A decision based on it is
/// safe if the resulting write carries the revision that was read.
/// </summary>
public sealed class ObjectView
{
    private readonly ObjectTable _objects = new();
    private readonly Dictionary<ObjectKey, NamedObjects> _objectsByOwner = [];

    internal ObjectView() { }

    /// <summary>The latest revision that the cache has seen.</summary>
    public long Revision { get; private set; }

    /// <summary>Whether the initial list has arrived. Nothing is reconciled before then.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>The start time of the current reconciliation, on the node's clock.</summary>
    public SimTime Now { get; internal set; }

    /// <summary>The process's random stream, which is determined by the seed.</summary>
    public RandomStream Chance { get; internal set; } = new(0);

    internal ObjectTable Objects => _objects;

    /// <summary>
    /// Called with the old and new object on each change. Null means that the object is absent.
    /// </summary>
    internal Action<ClusterObject?, ClusterObject?> OnChange { get; set; } = (_, _) => { };

    /// <summary>Returns the object with a key, or null.</summary>
    public ClusterObject? Find(ObjectKey key) => _objects.Find(key);

    /// <summary>Returns all objects of a kind, ordered by name.</summary>
    public IReadOnlyCollection<ClusterObject> All(string kind) => _objects.OfKind(kind);

    /// <summary>Returns the objects with the given owner, ordered by name.</summary>
    public IReadOnlyCollection<ClusterObject> OwnedBy(ObjectKey owner) =>
        _objectsByOwner.GetValueOrDefault(owner, NamedObjects.Empty);

    internal void Clear()
    {
        _objects.Clear();
        _objectsByOwner.Clear();
        Revision = 0;
        IsComplete = false;
    }

    /// <summary>Replaces the cache with a list result, and reports each difference as a change.</summary>
    internal void Replace(long revision, IReadOnlyList<ClusterObject> listed)
    {
        HashSet<ObjectKey> listedKeys = [.. listed.Select(one => one.Key)];
        ClusterObject[] gone = [.. _objects.All.Where(one => !listedKeys.Contains(one.Key))];
        IsComplete = true;
        Revision = revision;
        foreach (ClusterObject one in gone)
        {
            Put(one, null);
        }

        foreach (ClusterObject one in listed)
        {
            if (Find(one.Key)?.Revision != one.Revision)
            {
                Put(Find(one.Key), one);
            }
        }
    }

    internal void Apply(ObjectChange change)
    {
        Revision = change.Revision;
        Put(
            Find(change.Object.Key) ?? (change.IsGone ? change.Object : null),
            change.IsGone ? null : change.Object
        );
    }

    private void Put(ClusterObject? before, ClusterObject? after)
    {
        if (before?.Owner is { } former && (after is null || after.Owner != former))
        {
            if (_objectsByOwner.TryGetValue(former, out NamedObjects? left))
            {
                left.Remove(before.Name);
                if (left.Count == 0)
                {
                    _objectsByOwner.Remove(former);
                }
            }
        }

        if (after is null)
        {
            _objects.Remove(before!.Key);
        }
        else
        {
            _objects.Put(after);
            if (after.Owner is { } owner)
            {
                if (!_objectsByOwner.TryGetValue(owner, out NamedObjects? owned))
                {
                    _objectsByOwner.Add(owner, owned = new NamedObjects());
                }

                owned.Put(after);
            }
        }

        OnChange(before, after);
    }
}
