namespace Simulation.Results.Running;

/// <summary>The strongest consistency models that a history satisfied.</summary>
/// <param name="Names">The models, of which none implies another, or else one word such as <c>diverged</c>.</param>
/// <param name="IsLowerBound">Whether a stronger model is undecided.</param>
internal sealed record ObservedModels(IReadOnlyList<string> Names, bool IsLowerBound = false)
{
    /// <summary>The result if no model was checked or decided, or no operation succeeded.</summary>
    public static ObservedModels Unknown { get; } = new(["unknown"]);

    public bool IsUnknown => Equals(Unknown);

    public bool Equals(ObservedModels? other) =>
        other?.IsLowerBound == IsLowerBound && Names.SequenceEqual(other.Names, StringComparer.Ordinal);

    public override int GetHashCode() => Names.Count;

    public override string ToString() => (IsLowerBound ? "at least " : "") + string.Join(" + ", Names);
}
