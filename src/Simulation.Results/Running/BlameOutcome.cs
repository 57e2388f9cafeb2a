namespace Simulation.Results.Running;

/// <summary>Which faults are tested by repeating a run without them.</summary>
internal enum BlameScope
{
    /// <summary>The run is not repeated.</summary>
    None,

    /// <summary>A failed run is repeated once, without its likeliest fault.</summary>
    Likeliest,

    /// <summary>All faults are tested, alone and together, and with other seeds.</summary>
    All,
}

/// <summary>What repeats without some faults have shown about a failure.</summary>
internal enum BlameVerdict
{
    /// <summary>The failure needs the faults.</summary>
    Needed,

    /// <summary>The failure also happens without the faults.</summary>
    NotNeeded,

    /// <summary>The repeats prove nothing.</summary>
    Inconclusive,
}

/// <summary>The result of testing which faults a failed check needs.</summary>
/// <param name="Verdict">What the repeats have shown.</param>
/// <param name="Text">The verdict and its evidence, in sentences.</param>
internal sealed record BlameOutcome(BlameVerdict Verdict, string Text)
{
    /// <summary>The sets of fault IDs of which the failure needs one. Empty unless a fault is needed.</summary>
    public IReadOnlyList<IReadOnlyList<string>> Needs { get; init; } = [];

    /// <summary>The fault without which the failure remains but has a clearly different extent, or null.</summary>
    public string? Contributor { get; init; }
}

/// <summary>A measured value, with an estimate of how far another seed could move it.</summary>
internal sealed record NoisyValue(double Value, double Margin)
{
    /// <summary>A duration that did not end.</summary>
    public static NoisyValue Endless { get; } = new(long.MaxValue, 0);

    /// <summary>Returns a count, with three standard deviations of a Poisson distribution.</summary>
    public static NoisyValue OfCount(double count) => new(count, 3 * Math.Sqrt(Math.Abs(count)));

    /// <summary>Returns a value of unknown distribution. Two of them differ if one is over twice the other.</summary>
    public static NoisyValue OfMagnitude(double value) => new(value, Math.Abs(value) / 3);

    /// <summary>Returns whether the difference from another value exceeds both margins together.</summary>
    public bool DiffersFrom(NoisyValue? other) =>
        other is not null && Math.Abs(Value - other.Value) > Margin + other.Margin;
}
