using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.StorageEngines;

/// <summary>Pages that are equally likely to be accessed.</summary>
/// <param name="Pages">The number of pages, at least 1.</param>
/// <param name="AccessesPerSecond">The rate of reads and changes of all these pages before the run.</param>
/// <param name="ChangesPerSecond">The part of that rate that changes a page.</param>
internal readonly record struct PageClass(long Pages, double AccessesPerSecond, double ChangesPerSecond);

/// <summary>The state in which an access found a page.</summary>
internal enum PageState
{
    OnDisk,
    Clean,
    Dirty,
}

/// <summary>
/// An LRU page cache that counts the pages of each <see cref="PageClass"/> instead of listing them, so that its size
/// costs nothing. Pages are grouped into generations by their last access, and evicted from the oldest.
/// </summary>
/// <param name="classes">The pages on disk.</param>
/// <param name="capacity">The number of pages that fit into memory.</param>
/// <param name="checkpoint">The mean time until a dirty page is clean again.</param>
/// <param name="random">Chooses the page within a class.</param>
internal sealed class BufferPool(
    IReadOnlyList<PageClass> classes,
    long capacity,
    SimDuration checkpoint,
    RandomStream random
)
{
    private const int GenerationsPerPool = 16;

    /// <summary>The access rate of a page that no workload uses, so that it fills only spare memory.</summary>
    private const double IdleRate = 1e-18;

    /// <summary>The generations, oldest first. Their counts add up to <see cref="_cached"/>.</summary>
    private readonly List<Generation> _generations = [new(classes.Count)];
    private readonly long[] _cached = new long[classes.Count];
    private readonly (double Pages, SimTime At)[] _dirty = new (double, SimTime)[classes.Count];
    private long _size;

    /// <summary>Returns the number of a class's pages that are not in memory.</summary>
    public long CountOnDisk(int pageClass) => classes[pageClass].Pages - _cached[pageClass];

    /// <summary>Fills an empty pool as if the classes had been accessed at their rates for a long time.</summary>
    public void Warm(SimTime now)
    {
        for (int part = 1; part <= GenerationsPerPool; part++)
        {
            double seconds = SecondsToAccess(capacity * part / GenerationsPerPool);
            _generations.Insert(0, new Generation(classes.Count));
            for (int index = 0; index < classes.Count; index++)
            {
                Load(index, (long)Math.Round(AccessedWithin(classes[index], seconds)) - _cached[index]);
            }
        }

        for (int index = 0; index < classes.Count; index++)
        {
            // Pages become dirty as fast as checkpoints and evictions clean them.
            (long pages, double accesses, double changes) = classes[index];
            double hits = (double)_cached[index] / pages;
            double turnover =
                (changes * hits) + (_cached[index] / checkpoint.TotalSeconds) + (accesses * (1 - hits));
            _dirty[index] = (changes > 0 ? _cached[index] * changes / turnover : 0, now);
        }
    }

    /// <summary>Loads pages as far as memory is free. It evicts nothing, like PostgreSQL's sequential scan.</summary>
    public void Load(int pageClass, long pages) =>
        Add(_generations[0], pageClass, Math.Clamp(pages, 0, capacity - _size));

    /// <summary>Accesses a random page of a class, which is in memory afterwards.</summary>
    public PageState Access(int pageClass, SimTime now)
    {
        long page = random.NextBelow(classes[pageClass].Pages);
        PageState state = PageState.OnDisk;
        if (page < _cached[pageClass])
        {
            state = page + random.NextUnit() < DirtyPages(pageClass, now) ? PageState.Dirty : PageState.Clean;
            int generation = _generations.Count - 1;
            while ((page -= _generations[generation].Pages[pageClass]) >= 0)
            {
                generation--;
            }

            Add(_generations[generation], pageClass, -1);
        }
        else if (_size == capacity)
        {
            Evict();
        }

        Add(NewestGeneration(), pageClass, 1);
        return state;
    }

    /// <summary>Records that a clean page in memory was changed.</summary>
    public void MarkDirty(int pageClass, SimTime now) =>
        _dirty[pageClass] = (Math.Min(DirtyPages(pageClass, now) + 1, _cached[pageClass]), now);

    private static double Decay(double exponent) => PortableMath.Exp(-Math.Min(exponent, 700));

    private static double AccessedWithin(PageClass pages, double seconds) =>
        pages.Pages * (1 - Decay(((pages.AccessesPerSecond / pages.Pages) + IdleRate) * seconds));

    /// <summary>Returns the time in which a number of distinct pages are accessed (Che's approximation).</summary>
    private double SecondsToAccess(long pages)
    {
        (double low, double high) = (1e-9, 100 / IdleRate);
        for (int step = 0; step < 32; step++)
        {
            double middle = Math.Sqrt(low * high);
            (low, high) =
                classes.Sum(one => AccessedWithin(one, middle)) < pages ? (middle, high) : (low, middle);
        }

        return high;
    }

    private double DirtyPages(int pageClass, SimTime now) =>
        _dirty[pageClass].Pages * Decay((now - _dirty[pageClass].At).TotalSeconds / checkpoint.TotalSeconds);

    private void Add(Generation generation, int pageClass, long pages)
    {
        generation.Pages[pageClass] += pages;
        generation.Size += pages;
        _cached[pageClass] += pages;
        _size += pages;
    }

    private void Evict()
    {
        Generation oldest = _generations.Find(generation => generation.Size > 0)!;
        long page = random.NextBelow(oldest.Size);
        int pageClass = 0;
        while ((page -= oldest.Pages[pageClass]) >= 0)
        {
            pageClass++;
        }

        _dirty[pageClass].Pages *= 1 - (1.0 / _cached[pageClass]);
        Add(oldest, pageClass, -1);
    }

    /// <summary>Starts a generation if the newest is full, and then merges neighbours that have shrunk.</summary>
    private Generation NewestGeneration()
    {
        long limit = capacity / GenerationsPerPool;
        if (_generations[^1].Size >= limit)
        {
            for (int index = _generations.Count - 1; index > 0; index--)
            {
                if (_generations[index - 1].Size + _generations[index].Size <= limit)
                {
                    _generations[index - 1].Merge(_generations[index]);
                    _generations.RemoveAt(index);
                }
            }

            _generations.Add(new Generation(classes.Count));
        }

        return _generations[^1];
    }

    private sealed class Generation(int classCount)
    {
        public long[] Pages { get; } = new long[classCount];

        public long Size { get; set; }

        public void Merge(Generation other)
        {
            Size += other.Size;
            for (int index = 0; index < Pages.Length; index++)
            {
                Pages[index] += other.Pages[index];
            }
        }
    }
}
