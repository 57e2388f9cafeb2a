namespace Simulation.Language.Problems;

/// <summary>Adds the real setting names that the user wrote to problems that name the options behind them.</summary>
internal sealed class WrittenNames
{
    private readonly Dictionary<SourceSpan, WrittenName> _namesByValue = [];
    private readonly Dictionary<SourceSpan, (string Key, string Name)> _productsByPosition = [];

    /// <summary>Records that the keys at the position of a product's name come from its expansion.</summary>
    public void AddExpansion(SourceSpan position, string key, string name) =>
        _productsByPosition[position] = (key, name);

    /// <summary>Records that an option was set through a real setting name.</summary>
    public void Add(WrittenName name) => _namesByValue[name.Value] = name;

    /// <summary>Returns the problem with the written name of each option that its message mentions.</summary>
    public Problem Annotate(Problem problem)
    {
        string[] notes =
        [
            .. from name in _namesByValue.Values
            where name.Scope.Contains(problem.Where) && Mentions(problem.Message, name.Option)
            group name by name.Option into same
            // Options in different nested maps can have the same key. The position then decides.
            from name in same.Where(one => one.Value == problem.Where || same.Take(2).Count() == 1)
            where !Mentions(problem.Message, name.Written)
            orderby name.Value != problem.Where, name.Value.Line, name.Value.Column
            select $"'{name.Option}' is written as '{name.Written}'",
        ];
        if (
            _productsByPosition.TryGetValue(problem.Where, out (string Key, string Name) product)
            && !problem.Message.Contains(product.Name, StringComparison.OrdinalIgnoreCase)
        )
        {
            notes = [.. notes, $"set by '{product.Key}: {product.Name}'"];
        }

        return notes.Length == 0
            ? problem
            : problem with
            {
                Message = $"{problem.Message} ({string.Join(", ", notes)})",
            };
    }

    private static bool Mentions(string message, string key) =>
        new[] { $"'{key}'", $"'{key}:", $".{key}'" }.Any(form =>
            message.Contains(form, StringComparison.Ordinal)
        );
}

/// <summary>A real setting name in a scenario.</summary>
/// <param name="Written">The name as written, such as <c>min.insync.replicas</c>.</param>
/// <param name="Option">The key of the option that it sets, such as <c>min-in-sync</c>.</param>
/// <param name="Value">The position of its value.</param>
/// <param name="Scope">The positions of the enclosing map and of all keys and values in that map.</param>
internal sealed record WrittenName(
    string Written,
    string Option,
    SourceSpan Value,
    IReadOnlySet<SourceSpan> Scope
);
