namespace Simulation.Kernel;

/// <summary>
/// A true statement about a design that a reader might not expect, or the reason for a withheld number.
/// </summary>
/// <param name="Id">The kind of warning, in kebab case.</param>
/// <param name="Reason">One or more sentences.</param>
/// <param name="Remedy">A sentence on what to change, or null.</param>
internal sealed record RunWarning(string Id, string Reason, string? Remedy = null)
{
    public string Text => Remedy is null ? Reason : $"{Reason} {Remedy}";

    /// <summary>Returns one warning of a kind for each reason.</summary>
    public static IEnumerable<RunWarning> All(string id, IEnumerable<string> reasons) =>
        reasons.Select(reason => new RunWarning(id, reason));
}
