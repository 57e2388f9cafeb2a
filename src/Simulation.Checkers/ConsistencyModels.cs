using Simulation.Checkers.Specials;
using Simulation.Histories;

namespace Simulation.Checkers;

/// <summary>The kind of history that a consistency model applies to.</summary>
public enum ModelScope
{
    /// <summary>Operations on single objects.</summary>
    Operations,

    /// <summary>Transactions that consist of several reads and writes.</summary>
    Transactions,

    /// <summary>Sending, polling and processing the records of a log.</summary>
    Messages,
}

/// <summary>A guarantee about what clients may observe.</summary>
/// <param name="Name">The name used in scenarios and reports, in kebab-case.</param>
/// <param name="Aliases">Other common names for the model.</param>
/// <param name="Summary">The guarantee, in one sentence.</param>
/// <param name="Implies">The names of the next weaker models. A history that satisfies this model satisfies
/// them too.</param>
/// <param name="Source">The publication that defines the model.</param>
/// <param name="Scope">The kind of history that the model applies to.</param>
/// <param name="Checker">The name of the model's checker in <see cref="CheckerCatalog"/>, or null if it has
/// none.</param>
public sealed record ConsistencyModel(
    string Name,
    IReadOnlyList<string> Aliases,
    string Summary,
    IReadOnlyList<string> Implies,
    string Source,
    ModelScope Scope,
    string? Checker
);

/// <summary>
/// The catalogue of consistency models, ordered from strongest to weakest within each scope.
/// </summary>
internal static class ConsistencyModels
{
    /// <summary>The name that selects every model that applies to a history.</summary>
    public const string AllOfThem = "all";

    private const string BoundedStaleness = "bounded-staleness";

    /// <summary>The built-in models, followed by the extensions in <see cref="BroughtJudges"/>.</summary>
    public static IReadOnlyList<ConsistencyModel> All =>
        BroughtJudges.Models.Count == 0 ? Own : [.. Own, .. BroughtJudges.Models];

    /// <summary>The built-in models.</summary>
    public static IReadOnlyList<ConsistencyModel> Own { get; } =
    [.. OperationModels.All, .. TransactionModels.All, .. MessageModels.All, .. SpecialModels.All];

    private static Dictionary<string, ConsistencyModel> BuiltInByName { get; } = IndexByName(Own);

    /// <summary>
    /// Returns the model with the given name or alias, ignoring case, or null if there is none.
    /// </summary>
    public static ConsistencyModel? Find(string name) =>
        BuiltInByName.TryGetValue(name, out ConsistencyModel? own)
            ? own
            : BroughtJudges.Models.FirstOrDefault(model =>
                string.Equals(model.Name, name, StringComparison.OrdinalIgnoreCase)
                || model.Aliases.Contains(name, StringComparer.OrdinalIgnoreCase)
            );

    /// <summary>
    /// Returns the given models that are not implied by any of the others, in catalogue order.
    /// </summary>
    public static IReadOnlyList<ConsistencyModel> Strongest(IReadOnlyList<ConsistencyModel> held) =>
        [
            .. All.Where(held.Contains)
                .Where(model => !held.Any(other => other != model && Implies(other, model))),
        ];

    /// <summary>
    /// Returns the models that apply to a history, strongest first. Includes bounded staleness only if the
    /// options set a bound. Excludes workload-specific models, except those of locks.
    /// </summary>
    public static IReadOnlyList<ConsistencyModel> For(History history, JudgeOptions options)
    {
        if (history.Has(Functions.Transaction))
        {
            return TransactionModels.All;
        }

        if (history.Operations.Any(operation => operation.IsOfLog))
        {
            return history.Has(Functions.Enqueue) ? MessageModels.ProcessingModels : MessageModels.All;
        }

        if (LockSummary.AppliesTo(history))
        {
            bool hasWrites = history.Has(Functions.GuardedWrite);
            return [.. SpecialModels.OfLocks.Where(model => hasWrites || model.Name != FencingCheck.Name)];
        }

        bool hasBound = options.VersionsMax is not null || options.StalenessMax is not null;
        return [.. OperationModels.All.Where(model => hasBound || model.Name != BoundedStaleness)];
    }

    /// <summary>
    /// Checks a history against the workload-specific models that apply to it, such as bank. Returns an empty
    /// list if none applies.
    /// </summary>
    public static IReadOnlyList<ModelVerdict> JudgeSpecial(History history, JudgeOptions options) =>
        history.WhyUncheckable is null ? SpecialModels.Check(history, options) : [];

    /// <summary>
    /// Returns whether every history that satisfies <paramref name="stronger"/> also satisfies
    /// <paramref name="weaker"/>.
    /// </summary>
    public static bool Implies(ConsistencyModel stronger, ConsistencyModel weaker) =>
        ReferenceEquals(stronger, weaker) || stronger.Implies.Any(name => Implies(Find(name)!, weaker));

    /// <summary>Indexes models by name and alias, ignoring case. The first model with a name wins.</summary>
    private static Dictionary<string, ConsistencyModel> IndexByName(IReadOnlyList<ConsistencyModel> models)
    {
        Dictionary<string, ConsistencyModel> byName = new(StringComparer.OrdinalIgnoreCase);
        foreach (ConsistencyModel model in models)
        {
            foreach (string name in model.Aliases.Prepend(model.Name))
            {
                byName.TryAdd(name, model);
            }
        }

        return byName;
    }
}
