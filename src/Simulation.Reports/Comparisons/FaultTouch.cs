namespace Simulation.Reports.Comparisons;

/// <summary>The effect of a fault in one run.</summary>
/// <param name="Id">The fault's id in the scenario.</param>
/// <param name="Effect">A short description of the effect.</param>
/// <param name="HasTouched">Whether the fault had any effect.</param>
internal sealed record MeasuredFault(string Id, string Effect, bool HasTouched);

/// <summary>The effect of a fault on one design, over all seeds.</summary>
/// <param name="Design">The design's label.</param>
/// <param name="Effect">The effect in the first run that had one, or an empty string.</param>
/// <param name="Touched">The number of runs in which the fault had an effect.</param>
/// <param name="Runs">The number of runs that include the fault.</param>
internal sealed record DesignTouch(string Design, string Effect, int Touched, int Runs)
{
    /// <summary>The effect as display text.</summary>
    public string Words =>
        Touched == 0 ? "no effect"
        : Touched == Runs ? Effect
        : $"{Effect}; no effect with {Runs - Touched} of {Runs} seeds";
}

/// <summary>
/// The effect of a fault on each design. A fault may kill one design's leader and find no target in another,
/// which makes their comparison unfair.
/// </summary>
/// <param name="Fault">The fault's id.</param>
/// <param name="Designs">The designs that include the fault.</param>
internal sealed record FaultTouch(string Fault, IReadOnlyList<DesignTouch> Designs)
{
    /// <summary>Whether the fault affected some designs more often than others.</summary>
    public bool IsUneven =>
        Designs.Any(one => one.Touched * Designs[0].Runs != Designs[0].Touched * one.Runs);

    /// <summary>Returns one entry per fault, in order of first appearance.</summary>
    public static IReadOnlyList<FaultTouch> Of(IReadOnlyList<ComparedDesign> designs) =>
        [
            .. designs
                .SelectMany(design => design.Runs)
                .SelectMany(run => run.Faults)
                .Select(fault => fault.Id)
                .Distinct(StringComparer.Ordinal)
                .Select(id => new FaultTouch(
                    id,
                    [.. designs.Select(design => Of(design, id)).Where(touch => touch.Runs > 0)]
                )),
        ];

    /// <summary>
    /// Returns whether the fault affected a smaller fraction of the first design's runs than of the other's.
    /// </summary>
    public bool Spared(string design, string other) =>
        Designs.FirstOrDefault(touch => touch.Design == design) is { } own
        && Designs.FirstOrDefault(touch => touch.Design == other) is { } theirs
        && own.Touched * theirs.Runs < theirs.Touched * own.Runs;

    private static DesignTouch Of(ComparedDesign design, string id)
    {
        List<MeasuredFault> own =
        [
            .. design.Runs.SelectMany(run => run.Faults.Where(fault => fault.Id == id).Take(1)),
        ];
        return new DesignTouch(
            design.Label,
            own.Find(fault => fault.HasTouched)?.Effect ?? "",
            own.Count(fault => fault.HasTouched),
            own.Count
        );
    }
}
