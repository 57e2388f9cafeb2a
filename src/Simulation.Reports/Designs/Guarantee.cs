using Simulation.Checkers;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

internal enum GuaranteeState
{
    Held,

    /// <summary>Too few reads could have broken it.</summary>
    NotExercised,
    Unknown,
    Broken,
}

/// <summary>The outcome of one consistency model for one workload of one design, over several runs.</summary>
/// <param name="Breaches">The number of violating reads, or zero if they were not counted.</param>
/// <param name="IsPromised">Whether the design's stores promise the model, or null if they have no say in it.</param>
internal sealed record Guarantee(GuaranteeState State, int Breaches, bool? IsPromised)
{
    public const string Linearizable = "linearizable";

    /// <summary>Explains the star of a cell.</summary>
    public const string StarNote = "* Not guaranteed: other faults or other timing can break it.";

    /// <summary>The guarantees that distinguish the usual levels of a key-value store, with their labels.</summary>
    public static OrderedDictionary<string, string> Usual { get; } =
        new(StringComparer.Ordinal)
        {
            [Linearizable] = "no stale reads (linearizable)",
            ["causal"] = "causal order",
            ["read-your-writes"] = "read your writes",
            ["monotonic-reads"] = "monotonic reads",
            ["monotonic-writes"] = "monotonic writes",
            ["writes-follow-reads"] = "writes follow reads",
        };

    public bool HasStar => this is { State: GuaranteeState.Held, IsPromised: false };

    public Cell Cell =>
        State switch
        {
            GuaranteeState.Held => HasStar ? "held*" : "held",
            GuaranteeState.NotExercised => new Cell("not exercised", Tone.Doubtful),
            GuaranteeState.Unknown => new Cell("unknown", Tone.Doubtful),
            GuaranteeState.Broken => new Cell(
                Breaches switch
                {
                    0 => "broken",
                    1 => "broken once",
                    _ => $"broken {Figures.Count(Breaches)} times",
                },
                Tone.Bad
            ),
        };

    public static string LabelOf(string model) => Usual.GetValueOrDefault(model, model);

    /// <summary>Returns a label that leaves room for the columns of a run's results.</summary>
    public static string ShortLabelOf(string model) => model == Linearizable ? model : LabelOf(model);

    /// <summary>Returns the outcome of a model, or null if no run checked it.</summary>
    /// <param name="tallies">The workload's tallies of all models in all runs.</param>
    public static Guarantee? Of(string model, IReadOnlyList<GuaranteeTally> tallies, ReachedStores stores)
    {
        GuaranteeTally[] own = [.. tallies.Where(one => one.Model == model)];
        GuaranteeState state =
            tallies.Any(one => Breaks(one, model)) ? GuaranteeState.Broken
            : own.Sum(one => one.Chances) < GuaranteeTally.ChancesMin ? GuaranteeState.NotExercised
            : own.Any(one => one.Judgement == Judgement.Unknown) ? GuaranteeState.Unknown
            : GuaranteeState.Held;
        return own is []
            ? null
            : new(
                state,
                own.Sum(one => one.Breaches),
                own.Any(one => one.RestsOnRequests) ? stores.Promise(model) : null
            );
    }

    /// <summary>Returns whether a run violated a model, or one that it implies.</summary>
    public static bool Breaks(GuaranteeTally tally, string model) =>
        tally.Judgement == Judgement.Failed && Implies(model, tally.Model);

    /// <summary>Returns whether a model implies another. An unknown name implies only itself.</summary>
    public static bool Implies(string stronger, string weaker) =>
        stronger == weaker
        || (
            ConsistencyModels.Find(stronger) is { } first
            && ConsistencyModels.Find(weaker) is { } second
            && ConsistencyModels.Implies(first, second)
        );
}
