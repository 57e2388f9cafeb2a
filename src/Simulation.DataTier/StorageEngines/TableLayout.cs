using System.Globalization;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;

namespace Simulation.DataTier.StorageEngines;

/// <summary>Adjacent rows that are about equally popular.</summary>
/// <param name="TableClass">The <see cref="PageClass"/> of the rows.</param>
/// <param name="KeyClass">That of their leaves in the primary key's index, or null in an LSM tree.</param>
internal readonly record struct RowGroup(int TableClass, int? KeyClass);

/// <summary>
/// The pages of one shard's table and indexes. Each workload key represents an equal number of adjacent rows. The
/// inner pages of a B-tree, and the filters and block indexes of an LSM tree, are always in memory and not counted.
/// </summary>
internal sealed class TableLayout
{
    public const int PageBytes = 8_192;

    /// <summary>The largest ratio between the probabilities of two keys in one group.</summary>
    private const double PopularitySpread = 1.5;

    private const double NegligibleProbability = 1e-14;

    private readonly StorageEngineOptions _options;
    private readonly List<PageClass> _classes = [];
    private readonly List<RowGroup> _groups = [];
    private readonly List<long> _firstPageByGroup = [];
    private readonly Dictionary<string, StorageQueryOptions> _queryByStem;
    private readonly Dictionary<string, (int FirstGroup, int[] Bounds)> _groupsByStem = new(
        StringComparer.Ordinal
    );

    /// <summary>Divides a shard's pages into classes.</summary>
    /// <param name="options">The table and its indexes.</param>
    /// <param name="loads">The workloads that reach the database.</param>
    /// <param name="fractionOf">Returns the fraction of a key's rows that the shard holds.</param>
    public TableLayout(
        StorageEngineOptions options,
        IReadOnlyList<TableLoad> loads,
        Func<string, double> fractionOf
    )
    {
        _options = options;
        _queryByStem = options
            .Queries.Select(query =>
                (
                    new KeyOptions { Prefix = query.Prefix }
                        .Space
                        .Stem,
                    Query: query
                )
            )
            .DistinctBy(one => one.Stem, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        RowBytes = Math.Max(
            16,
            options.RowSize?.Bytes ?? loads.Max(load => load.Plan.ValueSize?.Bytes) ?? 1_024
        );
        IGrouping<string, TableLoad>[] stems =
        [
            .. loads
                .Where(load => !_queryByStem.ContainsKey(load.Plan.KeyStem))
                .GroupBy(load => load.Plan.KeyStem, StringComparer.Ordinal),
        ];
        double rows = (double)options.Data.Bytes / RowBytes;
        long keys = stems.Sum(stem => (long)stem.Max(load => load.Plan.KeyCount));
        foreach (IGrouping<string, TableLoad> stem in stems)
        {
            AddKeys([.. stem], rows / keys, fractionOf);
        }

        if (keys == 0)
        {
            AddGroup(
                rows * fractionOf(loads.Count > 0 ? loads[0].Plan.KeyStem : ""),
                accesses: 0,
                changes: 0
            );
        }

        double changes = options.IsLsm
            ? 0
            : _groups.Sum(group => _classes[group.TableClass].ChangesPerSecond);
        for (int index = 0; index < options.Indexes; index++)
        {
            AddClass(Rows * options.IndexEntry.Bytes, changes, changes);
        }

        foreach (TableLoad load in loads)
        {
            AddQueries(load, fractionOf(load.Plan.KeyStem));
        }

        double bytes = _classes.Sum(one => (double)one.Pages * PageBytes);
        Lsm = options.IsLsm ? new LsmTree(bytes, options.Memtable.Bytes) : null;
        StoredBytes = Lsm?.StoredBytes ?? bytes;
    }

    public IReadOnlyList<PageClass> Classes => _classes;

    public IReadOnlyList<RowGroup> Groups => _groups;

    public long RowBytes { get; }

    public double Rows { get; private set; }

    public long TablePages { get; private set; }

    /// <summary>The size of the table and its indexes on disk.</summary>
    public double StoredBytes { get; }

    /// <summary>The levels, or null for a B-tree.</summary>
    public LsmTree? Lsm { get; }

    /// <summary>Returns the number of pages that hold some bytes, which is at least 1.</summary>
    public static long PagesOf(double bytes) => Math.Max(1, (long)Math.Ceiling(bytes / PageBytes));

    /// <summary>Returns the class of a secondary index's leaves, given its number from 1.</summary>
    public int IndexClass(int number) => _classes.Count - number;

    /// <summary>Returns the query that reads of a key stand for, or null.</summary>
    public StorageQueryOptions? QueryOf(string key) =>
        _queryByStem.Count == 0 ? null : _queryByStem.GetValueOrDefault(StemOf(key));

    /// <summary>Returns the rows of a key, or null if no workload has that key.</summary>
    public RowGroup? GroupOf(string key)
    {
        string stem = StemOf(key);
        return
            _groupsByStem.TryGetValue(stem, out (int FirstGroup, int[] Bounds) found)
            && long.TryParse(key.AsSpan(stem.Length), CultureInfo.InvariantCulture, out long index)
            ? _groups[
                found.FirstGroup + Floor(Array.BinarySearch(found.Bounds, (int)(index % found.Bounds[^1])))
            ]
            : null;
    }

    /// <summary>Returns the group that contains a page of the table.</summary>
    public RowGroup GroupAt(long page) => _groups[Floor(_firstPageByGroup.BinarySearch(page))];

    private static int Floor(int searchResult) => searchResult < 0 ? ~searchResult - 1 : searchResult;

    private static string StemOf(string key) =>
        key[..(key.AsSpan().LastIndexOfAnyExceptInRange('0', '9') + 1)];

    /// <summary>Returns the end of each run of about equally likely keys. Probabilities must be monotonic.</summary>
    private static IEnumerable<int> BoundsOf(TableLoad load)
    {
        double WeightOf(int key) => load.Picker.ProbabilityOf(key) + NegligibleProbability;
        int start = 0;
        while (start < load.Plan.KeyCount)
        {
            (int last, int end) = (start, load.Plan.KeyCount);
            while (end - last > 1)
            {
                int middle = last + ((end - last) / 2);
                bool isAlike =
                    WeightOf(middle) / WeightOf(start) is > 1 / PopularitySpread and < PopularitySpread;
                (last, end) = isAlike ? (middle, end) : (last, middle);
            }

            start = end;
            yield return end;
        }
    }

    /// <summary>Adds the groups of the workloads that share a key prefix.</summary>
    private void AddKeys(TableLoad[] loads, double rowsPerKey, Func<string, double> fractionOf)
    {
        int[] bounds = [0, .. loads.SelectMany(BoundsOf).Distinct().Order()];
        KeySpace space = loads[0].Plan.Keys;
        _groupsByStem.Add(space.Stem, (_groups.Count, bounds));
        foreach ((int start, int end) in bounds.Zip(bounds.Skip(1)))
        {
            long length = end - start;
            int samples = (int)Math.Min(length, 256);
            double keys =
                length
                * Enumerable
                    .Range(0, samples)
                    .Average(one => fractionOf(space.NameOf(start + (length * one / samples))));
            (double reads, double writes) = (0, 0);
            foreach (TableLoad load in loads.Where(load => start < load.Plan.KeyCount))
            {
                double rate =
                    load.RequestsPerSecond * keys * load.Picker.ProbabilityOf(start + (int)(length / 2));
                double readFraction = load.Plan.Mix.Read.Value + load.Plan.Mix.Scan.Value;
                reads += rate * readFraction;
                writes += rate * Math.Max(0, 1 - readFraction - load.Plan.Mix.Query.Value);
            }

            AddGroup(
                rowsPerKey * keys,
                reads + (_options is { IsLsm: true, Indexes: 0 } ? 0 : writes),
                writes
            );
        }
    }

    private void AddGroup(double rows, double accesses, double changes)
    {
        int table = AddClass(rows * RowBytes, accesses, changes);
        int? leaves = _options.IsLsm
            ? null
            : AddClass(rows * _options.IndexEntry.Bytes, accesses, _options.Indexes > 0 ? changes : 0);
        _groups.Add(new RowGroup(table, leaves));
        _firstPageByGroup.Add(TablePages);
        TablePages += _classes[table].Pages;
        Rows += rows;
    }

    private int AddClass(double bytes, double accesses, double changes)
    {
        _classes.Add(new PageClass(PagesOf(bytes), accesses, changes));
        return _classes.Count - 1;
    }

    /// <summary>Adds the accesses of a workload's indexed queries to the classes.</summary>
    private void AddQueries(TableLoad load, double fraction)
    {
        void Raise(int index, double rate) =>
            _classes[index] = _classes[index] with
            {
                AccessesPerSecond = _classes[index].AccessesPerSecond + rate,
            };

        StorageQueryOptions? query = _queryByStem.GetValueOrDefault(load.Plan.KeyStem);
        (int number, double rows, double share) = query is null
            ? (1, fraction * load.Plan.KeyCount / load.Plan.Records.Attributes, load.Plan.Mix.Query.Value)
            : (query.Index, query.Rows, fraction * load.Plan.Mix.Read.Value);
        if (number <= _options.Indexes)
        {
            double rate = load.RequestsPerSecond * share;
            Raise(IndexClass(number), rate);
            foreach ((int table, _) in _groups)
            {
                Raise(table, rate * rows * _classes[table].Pages / TablePages);
            }
        }
    }
}
