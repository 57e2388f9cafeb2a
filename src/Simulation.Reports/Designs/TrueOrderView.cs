using Simulation.Checkers;
using Simulation.Checkers.Sessions;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>
/// The isolation level of a design according to the actual version order (the ground truth), over all seeds.
/// </summary>
/// <param name="Clients">The strongest model that the client-observed history satisfies.</param>
/// <param name="Outcomes">The ground-truth checks of one workload in all runs.</param>
internal sealed record TrueOrderView(Design Design, string Clients, IReadOnlyList<WhiteBoxOutcome> Outcomes)
{
    /// <summary>The table's caption.</summary>
    public const string Title = "transaction isolation by the actual version order";

    /// <summary>The column headings.</summary>
    public static IReadOnlyList<string> Columns { get; } =
    ["observed by clients", "actual", "violates next level", "hidden violations"];

    /// <summary>The explanation of the last column.</summary>
    public const string Legend =
        "hidden: clients cannot detect it, because another version order explains their history";

    /// <summary>Returns one view for each design that was checked against a transaction model.</summary>
    public static IReadOnlyList<TrueOrderView> Of(Report report, string workload) =>
        [
            .. ClientView
                .Of(report, workload)
                .Select(view => new TrueOrderView(
                    view.Design,
                    view.ObservedText,
                    [
                        .. view
                            .Design.Runs.SelectMany(run => run.Workloads)
                            .Where(outcome => outcome.Name == workload)
                            .SelectMany(outcome => outcome.WhiteBox)
                            .Where(outcome => !WhiteBox.Guarantees.Contains(outcome.Model)),
                    ]
                ))
                .Where(view => view.Outcomes.Count > 0),
        ];

    /// <summary>Whether a model was violated in a way that clients cannot detect.</summary>
    public bool HasHidden => Outcomes.Any(outcome => outcome.IsHidden);

    /// <summary>The strongest models that every run satisfied, or a dash if there are none.</summary>
    public string Really
    {
        get
        {
            IEnumerable<ConsistencyModel> held = Models().Where(model => !IsBroken(model.Name));
            string strongest = string.Join(
                " + ",
                ConsistencyModels.Strongest([.. held]).Select(model => model.Name)
            );
            return strongest.Length == 0 ? Figures.Nothing : strongest;
        }
    }

    /// <summary>The anomalies that violate the weakest violated models.</summary>
    public IReadOnlyList<string> Anomalies =>
        [
            .. WeakestOutcomes(outcome => outcome.Breaches > 0)
                .Select(outcome => outcome.Anomaly)
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>The weakest models with a violation that clients cannot detect.</summary>
    public IReadOnlyList<string> Hidden =>
        [
            .. WeakestOutcomes(outcome => outcome.IsHidden)
                .Select(outcome => outcome.Model)
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>The cells under <see cref="Columns"/>.</summary>
    public IReadOnlyList<string> Cells =>
        [
            Clients,
            Really,
            Anomalies.Count == 0 ? Figures.Nothing : string.Join(", ", Anomalies),
            Hidden.Count == 0 ? Figures.Nothing : string.Join(", ", Hidden),
        ];

    private IEnumerable<ConsistencyModel> Models() =>
        Outcomes
            .Select(outcome => outcome.Model)
            .Distinct(StringComparer.Ordinal)
            .Select(model => ConsistencyModels.Find(model)!);

    /// <summary>Returns the matching outcomes whose model implies no other matching model.</summary>
    private IEnumerable<WhiteBoxOutcome> WeakestOutcomes(Func<WhiteBoxOutcome, bool> isOfKind)
    {
        WhiteBoxOutcome[] chosen = [.. Outcomes.Where(isOfKind)];
        ConsistencyModel[] models =
        [
            .. chosen.Select(outcome => ConsistencyModels.Find(outcome.Model)!).Distinct(),
        ];
        return chosen.Where(outcome =>
            !models.Any(other =>
                other.Name != outcome.Model
                && ConsistencyModels.Implies(ConsistencyModels.Find(outcome.Model)!, other)
            )
        );
    }

    private bool IsBroken(string model) =>
        Outcomes.Any(outcome => outcome.Model == model && outcome.Breaches > 0);
}
