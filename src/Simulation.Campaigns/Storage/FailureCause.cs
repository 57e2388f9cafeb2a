using System.Collections.Immutable;

namespace Simulation.Campaigns.Storage;

/// <summary>A group of trials with the same verdict and <see cref="TrialResult.Group"/> or signature.</summary>
/// <param name="Verdict">Failed, unknown or error.</param>
/// <param name="Signature">The signature that the trials share, or their group if the signatures differ.</param>
/// <param name="Count">The number of trials.</param>
/// <param name="Cheapest">Up to 12 trials with the fewest events, in ascending order. They are the easiest to
/// investigate.</param>
internal sealed record FailureCause(
    TrialVerdict Verdict,
    string Signature,
    int Count,
    ImmutableArray<TrialResult> Cheapest
)
{
    /// <summary>Bounds memory, since a sweep may have millions of failures.</summary>
    private const int ExamplesMax = 12;

    internal static FailureCause Of(TrialResult result) =>
        new(result.Verdict, result.Signature ?? "", 1, [result with { Reach = null }]);

    internal FailureCause With(TrialResult result) =>
        this with
        {
            Signature = result.Signature == Signature ? Signature : result.Group ?? Signature,
            Count = Count + 1,
            Cheapest =
            [
                .. Cheapest
                    .Append(result with { Reach = null })
                    .OrderBy(one => one.Events)
                    .ThenBy(one => one.Trial)
                    .Take(ExamplesMax),
            ],
        };
}
