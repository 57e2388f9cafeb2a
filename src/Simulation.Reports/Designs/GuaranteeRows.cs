using Simulation.Checkers;
using Simulation.Reports.Documents;

namespace Simulation.Reports.Designs;

/// <summary>Builds the rows that show which of a workload's checked guarantees each design keeps.</summary>
internal sealed class GuaranteeRows
{
    private readonly string _prefix;

    /// <summary>The outcome of each checked model in each design, from the strongest model to the weakest.</summary>
    private readonly (string Model, Guarantee?[] Designs)[] _models;

    public GuaranteeRows(Report report, string workload)
    {
        _prefix = report.Runs.Any(run => run.Workloads.Count > 1) ? $"{workload}: " : "";
        (GuaranteeTally[] Tallies, ReachedStores Stores)[] designs =
        [
            .. from design in report.Designs
            select (
                design.Seeds.SelectMany(GuaranteeTally.Of).Where(one => one.Workload == workload).ToArray(),
                new ReachedStores(design.Runs[0].Topology, workload)
            ),
        ];
        string[] order = [.. Guarantee.Usual.Keys, .. ConsistencyModels.All.Select(one => one.Name)];
        _models =
        [
            .. from model in designs
                .SelectMany(one => one.Tallies)
                .Select(one => one.Model)
                .Distinct(StringComparer.Ordinal)
            orderby Array.IndexOf(order, model)
            select (model, Array.ConvertAll(designs, one => Guarantee.Of(model, one.Tallies, one.Stores))),
        ];
    }

    /// <summary>Whether only one model was checked.</summary>
    public bool HasOneModel => _models.Length == 1;

    /// <summary>Returns a row for each guarantee on which the designs differ, or else one for each outcome.</summary>
    /// <param name="isBrief">Whether to leave out a less usual model that repeats an earlier row.</param>
    public MetricRow[] Select(bool isBrief)
    {
        (string Model, Guarantee?[] Designs)[] differing = Array.FindAll(_models, one =>
            one.Designs.DistinctBy(outcome => outcome?.State).Skip(1).Any()
        );
        bool IsNew(Guarantee?[] outcomes, int index) =>
            !differing
                .Take(index)
                .Any(earlier =>
                    earlier
                        .Designs.Select(one => one?.State)
                        .SequenceEqual(outcomes.Select(one => one?.State))
                );
        return differing is []
            ? [.. Shared()]
            :
            [
                .. from one in differing.Index()
                where
                    !isBrief
                    || Guarantee.Usual.ContainsKey(one.Item.Model)
                    || IsNew(one.Item.Designs, one.Index)
                select RowOf([one.Item.Model], one.Item.Designs),
            ];
    }

    /// <summary>Names the strongest models that held and the weakest that broke. The others follow.</summary>
    private IEnumerable<MetricRow> Shared()
    {
        foreach (var same in _models.GroupBy(one => one.Designs[0]!.State).OrderBy(one => one.Key))
        {
            bool IsImplied(string model) =>
                same.Any(other =>
                    other.Model != model
                    && (
                        same.Key == GuaranteeState.Broken
                            ? Guarantee.Implies(model, other.Model)
                            : Guarantee.Implies(other.Model, model)
                    )
                );

            // Almost every history converges, so that is named only if nothing else holds.
            var named = same.Where(one => !IsImplied(one.Model)).ToList();
            if (
                same.Key != GuaranteeState.Broken
                && named.Exists(one => one.Designs[0]!.IsPromised is not null)
            )
            {
                named.RemoveAll(one => one.Designs[0]!.IsPromised is null);
            }

            yield return RowOf(
                [.. named.Select(one => one.Model)],
                [
                    .. named[0]
                        .Designs.Select(
                            (outcome, design) =>
                                named is [_]
                                    ? outcome
                                    : new Guarantee(
                                        same.Key,
                                        0,
                                        !named.Exists(one => one.Designs[design]!.HasStar)
                                    )
                        ),
                ]
            );
        }
    }

    private MetricRow RowOf(string[] models, Guarantee?[] outcomes) =>
        new(
            _prefix + string.Join(", ", models.Select(Guarantee.ShortLabelOf)),
            [.. outcomes.Select(one => one?.Cell ?? new Cell(Figures.Nothing))]
        )
        {
            HasStar = outcomes.Any(one => one?.HasStar == true),
        };
}
