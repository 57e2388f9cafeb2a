using Simulation.Kernel;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Finds the expected models that held, although the store's guarantee is weaker.</summary>
internal static class UnassuredPasses
{
    /// <summary>Returns a warning for each such pass of a design.</summary>
    /// <remarks>A store that states no model may still satisfy one, so the warning claims no violation.</remarks>
    public static IEnumerable<RunWarning> Of(Design design) =>
        PassesOf(design)
            .Select(pass => new RunWarning(
                "unassured-pass",
                $"{pass.Model} held in these runs, but simlab knows no such guarantee of {pass.Store}.",
                "'simlab sweep' tries more seeds."
            ));

    private static IEnumerable<(string Store, string Model)> PassesOf(Design design) =>
        from run in design.Seeds
        from outcome in run.Models
        group (Run: run, Outcome: outcome) by outcome.Workload into same
        where same.All(one => one.Outcome.Judgement != Judgement.Failed)
        from pass in same
        where pass.Outcome is { Judgement: Judgement.Held, RestsOnRequests: true }
        where
            pass.Run.Expectations.Any(check =>
                check.Judgement == Judgement.Held && check.Claim.RestsOn(pass.Outcome)
            )
        let store = ReplicatedTarget(pass.Run, same.Key)
        where store?.Assurance is not null && IsBeyond(pass.Outcome.Model, store.Assurance.Models)
        select (store.Name, pass.Outcome.Model);

    /// <summary>Returns a workload's target, or null if it has no replicas that could disagree.</summary>
    private static TopologyMember? ReplicatedTarget(RunResult run, string workload) =>
        run.Topology is { } topology
        && run.Workloads.FirstOrDefault(one => one.Name == workload) is { } caller
            ? topology
                .Units.GroupBy(unit => (unit.Member, unit.Shard))
                .Where(replicas => replicas.Skip(1).Any())
                .Select(replicas => topology.Members[replicas.Key.Member])
                .FirstOrDefault(member => member.Role != MemberRole.Clients && member.Name == caller.Target)
            : null;

    /// <summary>Returns whether a model asks for more than the stated ones. False if they are not comparable.</summary>
    private static bool IsBeyond(string model, IReadOnlyList<string> stated) =>
        !stated.Any(one => Guarantee.Implies(one, model))
        && (
            stated.Count == 0
                // A database that states no model still has an isolation level.
                ? Guarantee.Implies("linearizable", model)
                : stated.All(one => Guarantee.Implies(model, one))
        );
}
