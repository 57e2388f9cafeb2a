using Simulation.Language.Format;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Surveys;

/// <summary>Adapts a fault to the run in which stores have fewer members than the scenario assumes.</summary>
/// <remarks>The fault was chosen for the scenario as written, so it may name a member that this run lacks.</remarks>
internal sealed class FewerMembers(ScenarioCell cell)
{
    private const string RunsOn = ".runs-on";
    private const string Arbiter = ".primary-backup.arbiter.runs-on";

    private readonly AssumedLocations _locations = new(cell);

    /// <summary>The assumptions whose alternatives remove members.</summary>
    public AssumptionOptions[] Alternatives { get; } =
    [.. cell.Options.Assumptions.Where(one => one.AlternativeIs == AlternativeEffect.Fewer)];

    /// <summary>Moves the failure of a removed member to the last one, because the first is the primary.</summary>
    /// <param name="reduced">The scenario with the alternatives.</param>
    public SingleFault Retarget(SingleFault fault, ScenarioDocument reduced)
    {
        string path = $"components.{fault.Component}{RunsOn}";
        string[] left = NamesAt(reduced, path);
        bool isRemoved =
            fault.Node is not null
            && Array.Exists(Alternatives, one => one.Path == path)
            && !left.SelectMany(_locations.NodesIn).Contains(fault.Node, StringComparer.Ordinal);
        return isRemoved ? fault.MovedTo(_locations.NodesIn(left[^1]).Last()) : fault;
    }

    /// <summary>Puts a member of each reduced arbiter in the failed place, as it may run beside any replica.</summary>
    /// <param name="reduced">The scenario with the alternatives.</param>
    public ScenarioDocument WithArbitersIn(string place, ScenarioDocument reduced)
    {
        string[] failed = [.. _locations.NodesIn(place)];
        foreach (
            AssumptionOptions assumption in Alternatives.Where(one =>
                one.Path!.EndsWith(Arbiter, StringComparison.Ordinal)
            )
        )
        {
            string[] replicas = NamesAt(reduced, assumption.Path![..^Arbiter.Length] + RunsOn);
            string[] arbiters = NamesAt(reduced, assumption.Path);
            bool isBesideReplicas = arbiters.Intersect(replicas, StringComparer.Ordinal).Any();
            bool isHit = arbiters.Intersect(failed, StringComparer.Ordinal).Any();
            if (
                isBesideReplicas
                && !isHit
                && replicas.Intersect(failed, StringComparer.Ordinal).FirstOrDefault() is { } node
            )
            {
                reduced = reduced.With(
                    assumption.Path,
                    $"[{string.Join(", ", arbiters[1..].Prepend(node).Select(ScenarioDocument.Quote))}]"
                );
            }
        }

        return reduced;
    }

    private static string[] NamesAt(ScenarioDocument scenario, string path) =>
        scenario.TextAt(path) is { } only ? [only] : [.. AssumedLocations.NamesIn(scenario.Find(path))];
}
