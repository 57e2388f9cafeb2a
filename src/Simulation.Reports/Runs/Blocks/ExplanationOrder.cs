using Simulation.Reports.Designs;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Orders explanations so that each design, fault and mechanism has one before any has a second.</summary>
internal sealed class ExplanationOrder
{
    private readonly HashSet<(Design Design, bool IsDifference)> _designs = [];
    private readonly HashSet<string> _origins = [];
    private readonly HashSet<(string Origin, string Cause)> _causes = [];
    private bool _hasChain;

    /// <summary>Returns the explanations by their <see cref="Novelty"/>, and otherwise in the given order.</summary>
    /// <param name="minor">Those that concern few operations, or results that the design allows.</param>
    public static IEnumerable<Explanation> Of(IEnumerable<Explanation> major, IEnumerable<Explanation> minor)
    {
        ExplanationOrder order = new();
        List<Explanation> left = [.. major];
        foreach (Novelty level in Enum.GetValues<Novelty>())
        {
            // The design that a known mechanism harmed least contrasts most with the one that is shown.
            Explanation[] candidates =
                level == Novelty.Design
                    ?
                    [
                        .. left.OrderBy(one => one.Chain is not { Failed: > 0 }).ThenBy(one => one.Harm),
                        .. minor,
                    ]
                    : [.. left];
            left.Clear();
            foreach (Explanation one in candidates)
            {
                if (order.Adds(one, level))
                {
                    order.Take(one);
                    yield return one with
                    {
                        Novelty = level,
                    };
                }
                else
                {
                    left.Add(one);
                }
            }
        }
    }

    /// <summary>What protected a design does not explain what harmed it, so each is counted separately.</summary>
    private static IEnumerable<(Design, bool)> DesignsOf(Explanation one) =>
        one.Designs.Select(design => (design, one.Origin == nameof(Symptom.Difference)));

    private bool Adds(Explanation one, Novelty level)
    {
        bool isNewDesign = !DesignsOf(one).All(_designs.Contains);
        bool isNewOrigin = !_origins.Contains(one.Origin);
        bool isNewCause = !_causes.Contains((one.Origin, one.Cause));

        // Stale reads and failed checks usually follow from what is already explained in their design.
        bool isConsequence = one.Views is [{ Outcome.Kind: >= WrongDataKind.StaleRead }, ..];
        return level switch
        {
            Novelty.Contrast => (isNewDesign && isNewCause)
                || (one.Chain is null ? isNewOrigin && !isConsequence : !_hasChain),
            Novelty.Fault => isNewOrigin,
            Novelty.Mechanism => isNewCause,
            Novelty.Design => isNewDesign,
            _ => true,
        };
    }

    private void Take(Explanation one)
    {
        _designs.UnionWith(DesignsOf(one));
        _origins.Add(one.Origin);
        _causes.Add((one.Origin, one.Cause));
        _hasChain |= one.Chain is not null;
    }
}
