namespace Simulation.Stores.Causal;

/// <summary>
/// Tracks a replica's visible writes, in one log per origin, and buffers writes that arrive before their
/// dependencies.
/// </summary>
/// <remarks>
/// Source: Ladin, Liskov, Shrira, Ghemawat, "Providing High Availability Using Lazy Replication", ACM TOCS
/// 1992, section 3.3; Lloyd et al., "Don't Settle for Eventual" (COPS), SOSP 2011, section 4.2.
/// </remarks>
/// <param name="size">The number of replicas.</param>
/// <param name="checksDependencies">Whether a write waits for its dependencies. It always waits for earlier
/// writes from the same origin.</param>
internal sealed class WriteLogs(int size, bool checksDependencies)
{
    private readonly List<LoggedWrite>[] _logsByOrigin =
    [
        .. Enumerable.Range(0, size).Select(_ => new List<LoggedWrite>()),
    ];
    private readonly SortedDictionary<long, LoggedWrite>[] _outOfOrderWrites =
    [
        .. Enumerable.Range(0, size).Select(_ => new SortedDictionary<long, LoggedWrite>()),
    ];
    private VersionVector _trimmedCounts = VersionVector.Empty(size);

    /// <summary>The visible writes.</summary>
    public VersionVector Visible { get; private set; } = VersionVector.Empty(size);

    /// <summary>The number of writes that are waiting for dependencies.</summary>
    public int EarlyCount => _outOfOrderWrites.Sum(log => log.Count);

    /// <summary>Initializes the logs from the version vector of a snapshot.</summary>
    public void Restore(VersionVector applied)
    {
        Visible = applied;
        _trimmedCounts = applied;
    }

    /// <summary>
    /// Buffers a write unless it is already known. Call <see cref="TryTakeNext"/> to make it visible.
    /// </summary>
    public void Receive(LoggedWrite write)
    {
        if (write.Count > Visible[write.Origin])
        {
            _outOfOrderWrites[write.Origin].TryAdd(write.Count, write);
        }
    }

    /// <summary>
    /// Makes the next write with satisfied dependencies visible. Returns false if there is none.
    /// </summary>
    public bool TryTakeNext(out LoggedWrite write)
    {
        for (int origin = 0; origin < size; origin++)
        {
            if (_outOfOrderWrites[origin].Count == 0)
            {
                continue;
            }

            (long count, write) = _outOfOrderWrites[origin].First();
            if (count == Visible[origin] + 1 && (!checksDependencies || Visible.Covers(write.Dependencies)))
            {
                _outOfOrderWrites[origin].Remove(count);
                _logsByOrigin[origin].Add(write);
                Visible = Visible.With(origin, count);
                return true;
            }
        }

        write = null!;
        return false;
    }

    /// <summary>Returns the writes that another replica is missing, in order for each origin.</summary>
    /// <param name="theirs">The other replica's visible writes.</param>
    /// <param name="countMax">The maximum number of writes per origin.</param>
    public LoggedWrite[] MissingFrom(VersionVector theirs, int countMax)
    {
        var missing = new List<LoggedWrite>();
        for (int origin = 0; origin < size; origin++)
        {
            int start = (int)Math.Max(0, theirs[origin] - _trimmedCounts[origin]);
            int end = Math.Min(_logsByOrigin[origin].Count, start + countMax);
            for (int index = start; index < end; index++)
            {
                missing.Add(_logsByOrigin[origin][index]);
            }
        }

        return [.. missing];
    }

    /// <summary>Returns whether another replica lacks writes that these logs no longer have.</summary>
    internal bool HasTrimmedPast(VersionVector theirs) => !theirs.Covers(_trimmedCounts);

    /// <summary>Makes the writes of another replica's image visible, without logging them.</summary>
    internal void SkipTo(VersionVector applied)
    {
        for (int origin = 0; origin < size; origin++)
        {
            if (applied[origin] > Visible[origin])
            {
                _logsByOrigin[origin].Clear();
                _trimmedCounts = _trimmedCounts.With(origin, applied[origin]);
                foreach (
                    long count in _outOfOrderWrites[origin]
                        .Keys.Where(one => one <= applied[origin])
                        .ToArray()
                )
                {
                    _outOfOrderWrites[origin].Remove(count);
                }
            }
        }

        Visible = Visible.Union(applied);
    }

    /// <summary>Discards the writes that are durable on every replica.</summary>
    public void Trim(VersionVector everywhere)
    {
        for (int origin = 0; origin < size; origin++)
        {
            long count = Math.Min(everywhere[origin], Visible[origin]) - _trimmedCounts[origin];
            if (count > 0)
            {
                _logsByOrigin[origin].RemoveRange(0, (int)count);
                _trimmedCounts = _trimmedCounts.With(origin, _trimmedCounts[origin] + count);
            }
        }
    }
}
