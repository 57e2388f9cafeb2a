using Simulation.Results.Running;

namespace Simulation.Experiments.Variations;

/// <summary>Separates the claims about data from those about service, which trials treat differently.</summary>
internal static class DataClaims
{
    /// <summary>Returns whether a claim must hold however long a fault lasts, unlike one on availability.</summary>
    public static bool IsAboutData(Claim claim) =>
        claim.Kind switch
        {
            ClaimKind.History or ClaimKind.ForbiddenEvent => true,
            ClaimKind.Metric when claim.MeasuresLosses || claim.MeasuresStaleness => claim.LimitsHarm,
            ClaimKind.Metric => IsInvariant(claim),
            _ => false,
        };

    /// <summary>Returns whether a claim allows no lost write at all.</summary>
    public static bool ForbidsLoss(Claim claim) =>
        claim is { MeasuresLosses: true, LimitsHarm: true, Limit: 0 or 1 };

    /// <summary>Returns whether a component's or a script's metric must be zero, or a check always true.</summary>
    private static bool IsInvariant(Claim claim) =>
        claim.Subjects == Subjects.None
        && claim
            is { Bounds: Bounds.Upper, Limit: 0 }
                or { Better: Better.Higher, Bounds: Bounds.Lower, Limit: 1 };
}
