using Simulation.Checkers;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Measurement.Expressions;

namespace Simulation.Scenarios.Loading;

/// <summary>Warns about the expectations and checks of a valid cell whose result no run can change.</summary>
internal sealed class IdleExpectationCheck(ScenarioCell cell, YamlMap root, ProblemList problems)
{
    private IReadOnlyList<string> Events =>
        field ??= EmittedEvents.WithSynonyms(cell.Components, cell.Workloads);

    /// <summary>Returns the reason and the remedy if an expectation forbids an impossible event, or null.</summary>
    public static string? WhyVacuous(ScenarioCell cell, PlannedExpectation planned) =>
        planned.Expectation is Expectation.Never { EventName: var name }
        && !EmittedEvents.WithSynonyms(cell.Components, cell.Workloads).Contains(name, StringComparer.Ordinal)
            ? $"No component of this design emits {name}. Remove the expectation, or limit it with 'when'."
            : null;

    public void Check()
    {
        UnlimitedHardware.Check(cell, root, problems);
        ILookup<(int, string), YamlScalar> written = MapsIn("expect")
            .Select(entry => entry["that"])
            .OfType<YamlScalar>()
            .ToLookup(that => (that.Span.Line, that.Text));
        foreach (PlannedExpectation planned in cell.Expectations)
        {
            if (written[(planned.Line, planned.Text)].FirstOrDefault() is { } that)
            {
                Check(planned.Expectation, that);
            }
        }

        foreach (YamlScalar name in DeclaredNames.ScalarsOf(root["reached"]))
        {
            CheckEvent(name.Text, name, "'reached' always fails", "remove the event");
        }

        string[] workloads = [.. cell.Workloads.Select(one => one.Name)];
        foreach (
            YamlScalar name in MapsIn("slo")
                .SelectMany(slo => DeclaredNames.ScalarsOf(slo["workload"]))
                .Where(name => !workloads.Contains(name.Text, StringComparer.Ordinal))
        )
        {
            problems.Warning(
                ProblemCode.UnknownName,
                name.Span,
                $"the SLO counts no operations, because '{name.Text}' is not a workload",
                Suggestion.DidYouMean(name.Text, workloads) ?? "remove 'workload' to count all operations"
            );
        }

        foreach (YamlMap check in MapsIn("check"))
        {
            foreach (YamlScalar model in DeclaredNames.ScalarsOf(check["models"]))
            {
                CheckReads((check["history"] as YamlScalar)?.Text, [model.Text], model);
            }
        }
    }

    /// <summary>Returns whether only a read can violate a model. Convergence is checked on the replicas.</summary>
    private static bool NeedsReads(string model) =>
        ConsistencyModels.Find(model)
            is {
                Scope: ModelScope.Operations,
                Checker: "linearizability" or "sequential" or "sessions" or "bounded-staleness"
            };

    private void Check(Expectation expectation, YamlScalar that)
    {
        if (expectation is Expectation.Never never)
        {
            CheckEvent(
                never.EventName,
                that,
                $"'{that.Text}' cannot fail",
                "remove it, or limit it with 'when'"
            );
        }
        else if (expectation is Expectation.IsModel single)
        {
            CheckReads(single.Workload, [single.Model], that);
        }
        else if (expectation is Expectation.Satisfies several)
        {
            CheckReads(several.Workload, several.Models, that);
        }
    }

    private void CheckEvent(string name, YamlNode where, string consequence, string remedy)
    {
        if (!Events.Contains(name, StringComparer.Ordinal))
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                where.Span,
                $"{consequence}, because no component emits '{name}' with its protocol",
                remedy
            );
        }
    }

    private void CheckReads(string? workload, IEnumerable<string> models, YamlNode where)
    {
        if (
            models.FirstOrDefault(NeedsReads) is { } model
            && cell.Workloads.Any(one => one.Name == workload && OnlyWrites(one))
        )
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                where.Span,
                $"the check for '{model}' has no effect because '{workload}' has no reads",
                "add reads to its 'mix', or expect 'lost_writes == 0'"
            );
        }
    }

    /// <summary>Returns whether no operation returns data.</summary>
    private bool OnlyWrites(WorkloadOptions workload) =>
        cell.Kinds.FindWorkload(workload.Kind) is { Language: ClientLanguage.Keys } kind
        && kind.OperationsOf(WorkloadPlanner.MixOf(workload, kind))
            .All(one =>
                one
                    is KvFunction.Write
                        or KvFunction.Delete
                        or KvFunction.Increment
                        or KvFunction.AddElement
                        or KvFunction.Enqueue
            );

    private IEnumerable<YamlMap> MapsIn(string block) =>
        (root[block] as YamlList)?.Items.OfType<YamlMap>() ?? [];
}
