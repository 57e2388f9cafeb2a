using Simulation.Components.Scripts;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Explanations;

/// <summary>Collects the steps that bear on a counterexample, and shows the most relevant ones of each lane.</summary>
/// <param name="runEnd">The time after which an operation is a final read.</param>
internal sealed class ReplicaStepTable(ScriptText script, SimTime runEnd)
{
    /// <summary>The lengths up to which context fills a lane in the terminal and in the report.</summary>
    private const int BriefStepsMax = 6;
    private const int StepsMax = 24;
    private const int EvidenceMax = 60;
    private const int SourceLengthMax = 120;

    private readonly List<ReplicaStep> _steps = [];

    private string[] Lines => field ??= script.Text.Split('\n');

    /// <summary>Adds a step, or makes it more relevant.</summary>
    public void Include(ReplicaStep? step, Relevance relevance)
    {
        if (step is null || step.Relevance <= relevance)
        {
            return;
        }

        if (step.Relevance == Relevance.None)
        {
            _steps.Add(step);
        }

        step.Relevance = relevance;
    }

    /// <summary>Returns the lines up to the reply that shows the violation.</summary>
    public List<ExplainedStep> LinesUntil(ReplicaStep failure)
    {
        foreach (ReplicaStep call in _steps.Where(step => step.End?.Order > failure.Start.Order))
        {
            call.End = null;
        }

        ReplicaStep[] steps =
        [
            .. _steps.Where(step => step.Start.Order <= failure.Start.Order).OrderBy(OrderOf),
        ];
        IncludeStateOfReplicas(steps);
        List<List<ReplicaStep>> rows = MergeSimultaneous(steps);
        var ranks = rows.GroupBy(row => LaneOf(row[0]), StringComparer.Ordinal)
            .SelectMany(lane => lane.OrderBy(row => (RelevanceOf(row), -OrderOf(row[0]))).Index())
            .ToDictionary(one => one.Item, one => one.Index);
        List<ExplainedStep> lines = [];
        int omitted = 0;
        foreach (List<ReplicaStep> row in rows)
        {
            StepRole? role = (RelevanceOf(row), ranks[row]) switch
            {
                _ when row[0] == failure => StepRole.Failure,
                (Relevance.Evidence, < EvidenceMax) => StepRole.Evidence,
                (_, >= StepsMax) => null,
                (Relevance.Cause, < 2 * BriefStepsMax) or (Relevance.Context, < BriefStepsMax) =>
                    StepRole.Context,
                _ => StepRole.Detail,
            };
            if (role is null)
            {
                omitted++;
                continue;
            }

            lines.Add(LineOf(row, role.Value) with { OmittedBefore = omitted });
            omitted = 0;
        }

        return lines;
    }

    private static long OrderOf(ReplicaStep step) => step.End?.Order ?? step.Start.Order;

    private static Relevance RelevanceOf(List<ReplicaStep> row) => row.Min(step => step.Relevance);

    /// <summary>Gives the replicas that crash or restart at the same instant one row.</summary>
    private static List<List<ReplicaStep>> MergeSimultaneous(ReplicaStep[] steps) =>
        [
            .. steps.GroupBy(
                step =>
                    (
                        step.Kind,
                        step.Start.Time,
                        step.Kind is ActorStepKind.Crash or ActorStepKind.Restart ? 0 : step.Start.Order
                    ),
                (_, same) => same.ToList()
            ),
        ];

    /// <summary>Includes the latest crash, restart and change of role of a replica before its evidence.</summary>
    private void IncludeStateOfReplicas(ReplicaStep[] steps)
    {
        foreach (IEnumerable<ReplicaStep> replica in steps.GroupBy(step => step.Process))
        {
            List<ReplicaStep> latest = [];
            foreach (ReplicaStep step in replica)
            {
                if (step.Kind is ActorStepKind.Crash or ActorStepKind.Restart or ActorStepKind.Role)
                {
                    latest.RemoveAll(one => one.Kind == step.Kind);
                    latest.Add(step);
                }
                else if (step.Relevance == Relevance.Evidence)
                {
                    latest.ForEach(one => Include(one, Relevance.Cause));
                }
            }
        }
    }

    private string LaneOf(ReplicaStep step) =>
        step.Operation switch
        {
            null => step.Request is null ? "-" : "others",
            var read when read.Invoked > runEnd => "final read",
            var operation => $"client {operation.Process}",
        };

    private ExplainedStep LineOf(List<ReplicaStep> row, StepRole role)
    {
        ReplicaStep step = row[0];
        string nodes = string.Join(
            ", ",
            row.Select(one => one.Process.Node.Name).Distinct(StringComparer.Ordinal)
        );
        string removal = step.Removed is [] ? "" : $" removes {DiskDependencies.Describe(step.Removed)}";
        return new(
            LaneOf(step),
            step.Start.Time,
            step.End?.Time ?? step.Start.Time,
            $"{nodes}: {step.Text}{step.End?.Outcome}{removal}",
            (step.Site.Line, step.Site.Column),
            ScriptCallText.Shorten(
                Lines.ElementAtOrDefault(step.Site.Line - script.FirstLine)?.Trim() ?? "",
                SourceLengthMax
            ),
            role
        );
    }
}
