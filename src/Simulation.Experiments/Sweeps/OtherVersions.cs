using Simulation.Campaigns.Storage;

namespace Simulation.Experiments.Sweeps;

/// <summary>Finds trials of a sweep that another version of simlab stored, which cannot be resumed.</summary>
internal static class OtherVersions
{
    /// <summary>Returns the notice for a sweep that starts over because of an upgrade, or null.</summary>
    public static string? NoticeFor(SweepBrief brief, CampaignStore store)
    {
        string[] versions =
        [
            .. store
                .ReadPlans()
                .Select(plan => SweepBrief.ReadOfAnyVersion(plan.Brief))
                .OfType<SweepBrief>()
                .Where(stored => IsSameCommand(stored, brief))
                .Select(stored => stored.Engine),
        ];
        return versions.Length == 0 || versions.Contains(brief.Engine, StringComparer.Ordinal)
            ? null
            : $"the stored trials of {brief.File} are from another version of simlab ({versions[^1]}). "
                + $"This version ({brief.Engine}) may give different results, so all trials run again.";
    }

    private static bool IsSameCommand(SweepBrief stored, SweepBrief brief) =>
        (stored.File, stored.Params, stored.FirstSeed, stored.IsSwarm, stored.IsGuided)
            == (brief.File, brief.Params, brief.FirstSeed, brief.IsSwarm, brief.IsGuided)
        && brief.Sets.SequenceEqual(stored.Sets ?? [], StringComparer.Ordinal);
}
