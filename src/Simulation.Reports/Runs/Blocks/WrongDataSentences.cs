using Simulation.Checkers;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Explains in one or two sentences how data went wrong. The counts are left to the table.</summary>
internal static class WrongDataSentences
{
    private const int AnomaliesMax = 2;
    private const int CounterexampleLengthMax = 200;

    /// <summary>Describes a failed check of a script.</summary>
    public static string[] Of(ScriptExplanation script, RunResult run) =>
        script.Anomalies.Count == 0
            ? [$"The check at line {script.Failure.Site.Line} failed, and the cause was not found."]
            : WithFirst(
                BacklogsBehind(script, run),
                [.. script.Anomalies.Take(AnomaliesMax).Select(one => $"{one}")]
            );

    /// <summary>Describes a finding of the write audit. Without a mechanism, the audit's text is used.</summary>
    public static string[] Of(WritesNote note) =>
        note is { Mechanisms: [], IsRepeated: false }
            ? [Prose.WithShortTimes(note.Explanation.Because)]
            : WithFirst(
                note.Mechanisms,
                note.Explanation.Kind switch
                {
                    "lost" => $"Acknowledged writes were lost in {note.Component}.",
                    "duplicated" => $"Some writes took effect more than once in {note.Component}.",
                    "orphaned" => $"Some writes are in {note.Component}, but not in the component before it.",
                    "missed" => $"Some writes in {note.Component} will never be passed on.",
                    _ => $"Some writes in {note.Component} had not been passed on when the run ended.",
                }
            );

    /// <summary>Describes a traced mechanism, or a failed consistency check.</summary>
    public static string[] Of(WrongDataView view) =>
        WithFirst(
            // The warnings have this assumption.
            view.Mechanisms.Where(one => one.Name != ModelAssumption.ReplayDelay),
            view.Outcome.Kind switch
            {
                WrongDataKind.StaleRead => $"Reads returned old values, because {WhyStale(view)}.",
                WrongDataKind.WrongTotal => $"The total was wrong, because {WhyWrongTotal(view.Outcome)}.",
                WrongDataKind.FailedCheck => OfFailedCheck(view),
                _ => OfLostWrites(view),
            }
        );

    /// <summary>Returns what measurably held back a lagging replica at the time of a failed check.</summary>
    private static IEnumerable<MechanismOutcome> BacklogsBehind(ScriptExplanation script, RunResult run) =>
        from store in script.Anomalies.Select(one => one.LaggingStore).OfType<string>()
        from mechanism in run.Mechanisms
        where mechanism.Weight > 0 && mechanism.ExplainsWrongData(store, "replica-behind")
        where mechanism.First <= script.Failure.End && mechanism.Last >= script.Failure.End
        select mechanism;

    private static string[] WithFirst(IEnumerable<MechanismOutcome> mechanisms, params string[] results) =>
        [.. results, .. MechanismView.Sentences(mechanisms.Take(1))];

    private static string OfLostWrites(WrongDataView view)
    {
        string lost = $"Acknowledged writes were lost in {view.Outcome.Component}";
        return view.Outcome.Mechanism switch
        {
            "failover" => OfFailover(view),
            "conflict" => "Replicas accepted concurrent writes to the same key, and reads return only one.",
            "timestamp-order" =>
                "Older writes replaced newer ones, because a clock that was ahead gave them later timestamps.",
            "unconfirmed" =>
                "Producers waited for no acknowledgement, and no leader committed some of their messages.",
            "copies-destroyed" =>
                $"{lost}, because the last node that had them lost its disk or never returned.",
            "not-durable" => $"{lost}, because the last node that had them restarted without them.",
            _ => $"{lost}. For example, {string.Join("; ", view.Outcome.Evidence)}.",
        };
    }

    private static string OfFailover(WrongDataView view)
    {
        (RunResult run, string role) = (view.Run, RoleOf(view));
        LeaderTerm loss = view.Outcome.Losses[view.Outcome.Losses.Count / 2];
        LeaderTerm[] terms =
        [
            .. run.LeaderTerms.Where(one => (one.Group, one.Partition) == (loss.Group, loss.Partition)),
        ];
        LeaderTerm? own = Array.FindLast(terms, one => one.Node == loss.Node && one.Includes(loss.Start));
        NodeOutcome former = run.Nodes[loss.Node];

        // Two leaders explain only a write that was accepted while both led.
        if (Array.Find(terms, one => one.Start > own?.Start && one.Includes(loss.Start)) is not { } rival)
        {
            return $"The {role} of {loss.Component}, {former.Name}, accepted writes that its successor did not have, "
                + "so the failover lost them.";
        }

        NodeOutcome next = run.Nodes[rival.Node];
        string Locate(NodeOutcome node) =>
            former.Place.Region == next.Place.Region ? node.Name : $"{node.Name} in {node.Place.Region}";
        SimDuration overlap = new[] { own!.End, rival.End, SimTime.Zero + run.Duration }.Min() - rival.Start;
        SimTime firstLoss = view
            .Outcome.Losses.Where(one =>
                (one.Group, one.Partition, one.Node) == (loss.Group, loss.Partition, loss.Node)
                && own.Includes(one.Start)
            )
            .Min(one => one.Start);
        SimDuration lag = rival.Start - firstLoss;
        string earlier = lag > overlap / 10 ? $" and up to {Figures.Length(lag)} before" : "";
        return $"For {Figures.Length(overlap)}, both {Locate(former)} and {Locate(next)} acted as {role}, "
            + $"so {former.Name}'s writes of that time{earlier} were lost.";
    }

    private static string WhyStale(WrongDataView view) =>
        view.Outcome.Mechanism switch
        {
            "replica-behind" => "they went to a replica that had not yet applied the latest write"
                + (view.Outcome.Faults is [var fault] ? $", during fault '{fault}'" : ""),
            "deposed-leader" => $"a replaced {RoleOf(view)} still answered them",
            "failover" => $"the new {RoleOf(view)} did not have the latest write",
            "write-lost" => "the latest write had been lost",
            "old-entry" => $"a cached copy of data from {view.Outcome.Component} was out of date",
            "not-stored" => $"an acknowledged write had not reached {view.Outcome.Component}",
            _ => "a replica that had the latest write served an older version",
        };

    private static string WhyWrongTotal(WrongDataOutcome total) =>
        total.Mechanism switch
        {
            "partial-commit" => "a transaction committed only some of its writes",
            "lost-update" => "a transaction overwrote a change that it had not read",
            _ => "a read saw only some of a transaction's writes",
        };

    private static string OfFailedCheck(WrongDataView view)
    {
        string? detail = NamedAnomaly.Find(view.Outcome.Mechanism)?.Summary
            ?? (
                view
                    is {
                        Mechanisms: [],
                        IsRepeated: false,
                        Lines: [{ Length: <= CounterexampleLengthMax } example, ..]
                    }
                    ? example
                    : null
            );
        return Prose.Sentence(view.Outcome.Summary + (detail is null ? "" : $": {detail}"));
    }

    private static string RoleOf(WrongDataView view) =>
        view.Run.Topology?.Members.FirstOrDefault(one =>
            one.Role != MemberRole.Clients && one.Name == view.Outcome.Component
        )?.LeaderRole
        ?? "leader";
}
