namespace Simulation.Checkers;

/// <summary>
/// The registry of models and checkers from extension assemblies. Like the assemblies, they stay loaded until
/// the process exits. The scenario reader lets a scenario use only those from the assemblies that it lists.
/// </summary>
internal static class BroughtJudges
{
    private static Registry _registry = new([], []);

    /// <summary>The extension models, in registration order.</summary>
    public static IReadOnlyList<ConsistencyModel> Models => Volatile.Read(ref _registry).Models;

    /// <summary>The extension checkers, in registration order.</summary>
    internal static IReadOnlyList<CheckerKind> Checkers => Volatile.Read(ref _registry).Checkers;

    /// <summary>
    /// Registers the models and checkers of one assembly. They replace earlier extensions with the same
    /// names.
    /// </summary>
    /// <returns>Null on success. Otherwise an error message without a final period, and nothing is
    /// registered.</returns>
    public static string? Add(IReadOnlyList<ConsistencyModel> models, IReadOnlyList<CheckerKind> checkers)
    {
        // Several threads may read scenarios that name the same assembly.
        while (true)
        {
            Registry before = Volatile.Read(ref _registry);
            Registry next = before.With(models, checkers);
            if (Validate(models, checkers, next) is { } error)
            {
                return error;
            }

            if (Interlocked.CompareExchange(ref _registry, next, before) == before)
            {
                return null;
            }
        }
    }

    private static string? Validate(
        IReadOnlyList<ConsistencyModel> models,
        IReadOnlyList<CheckerKind> checkers,
        Registry next
    )
    {
        string[] taken =
        [
            .. ConsistencyModels
                .Own.SelectMany(model => model.Aliases.Prepend(model.Name))
                .Append(ConsistencyModels.AllOfThem)
                .Intersect(models.SelectMany(model => model.Aliases.Prepend(model.Name)))
                .Select(name => $"model '{name}'"),
            .. CheckerCatalog
                .BuiltIn.Select(checker => checker.Name)
                .Intersect(checkers.Select(checker => checker.Name))
                .Select(name => $"checker '{name}'"),
        ];
        if (taken.Length > 0)
        {
            return "it defines names that are already built in: " + string.Join(", ", taken);
        }

        HashSet<string> checkerNames =
        [
            .. CheckerCatalog.BuiltIn.Concat(next.Checkers).Select(checker => checker.Name),
        ];
        HashSet<string> known = [.. ConsistencyModels.Own.Concat(next.Models).Select(model => model.Name)];
        return models
            .SelectMany(model =>
                model
                    .Implies.Where(name => !known.Contains(name))
                    .Select(name => $"its model '{model.Name}' implies the unknown model '{name}'")
                    .Concat(
                        model.Checker is { } checker && !checkerNames.Contains(checker)
                            ? [$"its model '{model.Name}' uses the unknown checker '{checker}'"]
                            : []
                    )
            )
            .FirstOrDefault();
    }

    private sealed record Registry(
        IReadOnlyList<ConsistencyModel> Models,
        IReadOnlyList<CheckerKind> Checkers
    )
    {
        public Registry With(IReadOnlyList<ConsistencyModel> models, IReadOnlyList<CheckerKind> checkers) =>
            new(
                [.. Models.Where(old => models.All(model => model.Name != old.Name)), .. models],
                [.. Checkers.Where(old => checkers.All(checker => checker.Name != old.Name)), .. checkers]
            );
    }
}
