using Simulation.Results.Running;

namespace Simulation.Reports.Variations;

/// <summary>A change that passed under every seed, and what the attempts to break it found.</summary>
/// <param name="Caveats">The harms that the scenario does not show.</param>
/// <param name="Repeat">The command that runs the scenario with the change.</param>
internal sealed record PassingChange(
    IReadOnlyList<NewValue> Changes,
    IReadOnlyList<Caveat> Caveats,
    IReadOnlyList<Price> Prices,
    string Repeat
)
{
    /// <summary>Whether it adds or moves nodes or a leader, as opposed to changing settings.</summary>
    public bool IsLayout { get; init; }

    /// <summary>The layout in words, or null if the new values are easier to read.</summary>
    public string? Description { get; init; }

    /// <summary>The nodes and results of a layout that survives the loss of a place, and otherwise null.</summary>
    public LayoutFigures? Figures { get; init; }

    /// <summary>Whether it needs more of something, such as nodes or workers.</summary>
    public bool AddsCapacity { get; init; }

    /// <summary>Whether it counts for the exit code. Some layout can hide from almost any written fault.</summary>
    public bool IsAnswer => !IsLayout || Caveats.Count == 0;

    /// <summary>Orders changes by their caveats, and then by how much of the deployment they change.</summary>
    public static IEnumerable<PassingChange> BestFirst(IEnumerable<PassingChange> changes) =>
        changes
            .OrderBy(one => one.Caveats.Max(caveat => (CaveatKind?)caveat.Kind))
            .ThenBy(one => one.Caveats.Count)
            .ThenBy(one => one.IsLayout)
            .ThenBy(one => one.AddsCapacity)
            .ThenBy(one => one.IsLayout ? 0 : one.Changes.Count);
}

/// <summary>How much a caveat speaks against a change, from the least to the most.</summary>
internal enum CaveatKind
{
    /// <summary>A trial had no verdict, so the change may well be sound.</summary>
    Untested,

    /// <summary>The change carries the written load, but not a little more.</summary>
    NoMargin,

    /// <summary>The change gives up something that the user may not need, such as a guarantee.</summary>
    TradeOff,

    /// <summary>A trial showed the harm, or it follows from the design.</summary>
    Refuted,
}

/// <summary>A reason not to adopt a passing change.</summary>
/// <param name="Text">A clause whose subject is the change.</param>
internal sealed record Caveat(CaveatKind Kind, string Text)
{
    public static Caveat Refuted(string text) => new(CaveatKind.Refuted, text);

    /// <summary>Returns the caveat for a failure that needs only a little more load.</summary>
    public static Caveat NoMargin(string failure) =>
        new(CaveatKind.NoMargin, $"has no margin, and {failure}");

    /// <summary>Returns the caveat for a trial without a verdict.</summary>
    /// <param name="condition">The trial, such as <c>if 'cut' lasts 50s</c>.</param>
    public static Caveat Untested(string condition, string reason) =>
        new(CaveatKind.Untested, $"the result is unknown {condition}: {reason}");

    /// <summary>Returns the caveat for a check that did not hold in a trial.</summary>
    public static Caveat Of(CheckResult check, string condition) =>
        check.Judgement == Judgement.Failed
            ? Refuted($"fails {condition}: {check}")
            : Untested(condition, $"{check}");
}

/// <summary>A result that a change makes worse, with its formatted values.</summary>
internal sealed record Price(string Label, string Before, string After)
{
    public override string ToString() => $"{Label} {Before} -> {After}";
}
