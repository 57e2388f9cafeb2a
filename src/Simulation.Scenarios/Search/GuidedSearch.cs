using Simulation.Kernel.Randomness;

namespace Simulation.Scenarios.Search;

/// <summary>
/// A coverage-guided search for failing trials. Trials that add coverage join the corpus. Most new trials are
/// mutations of corpus entries, and the rest use new seeds.
/// </summary>
/// <remarks>
/// <para>Each generation depends only on the results of earlier ones, so its trials can run in any order
/// and on any worker. The choices are deterministic.</para>
/// <para>Source of the weights: Böhme, Manès and Cha, "Boosting Fuzzer Efficiency: An Information Theoretic
/// Perspective" (ESEC/FSE 2020). Entries with rare features are mutated more often.</para>
/// </remarks>
/// <param name="firstSeed">The first seed to try.</param>
/// <param name="cells">How many matrix cells the scenario has.</param>
internal sealed class GuidedSearch(ulong firstSeed, int cells)
{
    /// <summary>One in this many trials uses a new seed.</summary>
    private const int FreshDrawInterval = 4;

    /// <summary>The weight of a feature that only one trial has covered.</summary>
    private const long UniqueFeatureWeight = 1 << 20;

    private const int GenerationSizeMin = 16;

    private readonly RandomStream _random = new RandomStream(firstSeed).Split("search");
    private readonly SortedDictionary<ushort, int> _featureCounts = [];
    private readonly List<Entry> _corpus = [];
    private int _freshDrawCount;
    private int _generation;

    /// <summary>The number of trials in the corpus.</summary>
    public int CorpusCount => _corpus.Count;

    /// <summary>The number of distinct features covered.</summary>
    public int FeatureCount => _featureCounts.Count;

    /// <summary>
    /// Returns the size of the next generation. Early ones are small so that feedback is used soon. Later ones
    /// are larger so that workers wait less for the last trial of each.
    /// </summary>
    public static int GenerationAfter(int done) => Math.Max(GenerationSizeMin, done / 4);

    /// <summary>Chooses the trials of the next generation.</summary>
    /// <param name="count">The number of trials.</param>
    public IReadOnlyList<TrialDraw> Next(int count)
    {
        RandomStream random = _random.Split($"generation {_generation++}");
        return
        [
            .. Enumerable
                .Range(0, count)
                .Select(index =>
                    _corpus.Count == 0 || index % FreshDrawInterval == 0
                        ? NextFreshDraw()
                        : ChooseParent(random).NextChild()
                ),
        ];
    }

    /// <summary>
    /// Records a trial's coverage. Trials must be recorded in the order in which they were chosen.
    /// </summary>
    /// <returns>The number of features that no earlier trial covered.</returns>
    public int Learn(TrialDraw draw, IReadOnlyList<ushort> map)
    {
        int newFeatures = map.Count(feature => !_featureCounts.ContainsKey(feature));
        foreach (ushort feature in map)
        {
            _featureCounts[feature] = _featureCounts.GetValueOrDefault(feature) + 1;
        }

        if (newFeatures > 0 && draw.Mutations.Count < TrialDraw.MutationsMax)
        {
            _corpus.Add(new Entry(draw, map));
        }

        return newFeatures;
    }

    private TrialDraw NextFreshDraw()
    {
        int index = _freshDrawCount++;
        return new TrialDraw(index % cells, firstSeed + (ulong)(index / cells), []);
    }

    private Entry ChooseParent(RandomStream random)
    {
        long[] weights = [.. _corpus.Select(WeightOf)];
        long at = random.NextBelow(weights.Sum());
        int index = 0;
        while (at >= weights[index])
        {
            at -= weights[index++];
        }

        return _corpus[index];
    }

    /// <summary>
    /// Returns an entry's selection weight, which grows with its rare features and shrinks with each mutation.
    /// </summary>
    private long WeightOf(Entry entry) =>
        Math.Max(
            1,
            entry.Map.Sum(feature =>
                UniqueFeatureWeight / ((long)_featureCounts[feature] * _featureCounts[feature])
            ) / (1 + entry.Children)
        );

    private sealed class Entry(TrialDraw draw, IReadOnlyList<ushort> map)
    {
        public IReadOnlyList<ushort> Map { get; } = map;

        public int Children { get; private set; }

        public TrialDraw NextChild() => draw.With(++Children);
    }
}
