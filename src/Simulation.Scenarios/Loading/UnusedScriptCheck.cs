using Simulation.Components.Scripts;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the scripts, and the functions with checks, that no matrix cell runs.</summary>
internal sealed class UnusedScriptCheck
{
    /// <summary>The problem with each script or function, or null if some cell runs it.</summary>
    private readonly Dictionary<SourceSpan, Problem?> _problems = [];

    /// <summary>The functions that some cell runs.</summary>
    private readonly HashSet<string> _run = new(StringComparer.Ordinal);

    public IEnumerable<Problem> Problems => _problems.Values.OfType<Problem>();

    /// <summary>The names of the parameters that the scripts read.</summary>
    public HashSet<string> UsedParameters { get; } = new(StringComparer.Ordinal);

    /// <summary>Records which functions a valid cell runs.</summary>
    public void Add(LoadedScript script, ScenarioCell cell)
    {
        UsedParameters.UnionWith(script.UsedParameters.Select(one => one.Name));
        string?[] functions =
        [
            .. cell.Components.SelectMany(one => one.Endpoints).Select(one => one.Function),
            .. cell.Workloads.Select(one => one.Run),
            .. cell.Actors.Select(one => one.Run),
            cell.Script!.FindExport(ScriptPlan.Setup)?.Name,
            cell.Script.FindExport(ScriptPlan.Verify)?.Name,
        ];
        _run.UnionWith(functions.OfType<string>());
        IReadOnlyList<ScriptDeclaration> reached = script.Compiled.ReachableFrom(functions.OfType<string>());
        Record(
            reached.Count > 0,
            new Problem(
                script.Span,
                ProblemCode.DoesNotFit,
                ProblemSeverity.Error,
                "'script' has no effect because nothing runs it",
                "add 'run: FUNCTION' to an endpoint or a workload"
            )
        );
        foreach (ScriptDeclaration function in script.Compiled.Declarations)
        {
            if (Describe(function, script) is var (message, suggestion))
            {
                Record(
                    reached.Contains(function),
                    new Problem(
                        script.SpanOf(function.Site),
                        ProblemCode.Script,
                        ProblemSeverity.Warning,
                        message,
                        suggestion
                    )
                );
            }
        }
    }

    /// <summary>Returns a cell with a doubt for each check that no design can reach. Add all cells first.</summary>
    /// <param name="mayRunElsewhere">Returns whether a design that was not loaded may run a function.</param>
    public ScenarioCell WithUnreachableChecks(ScenarioCell cell, Func<string, bool> mayRunElsewhere)
    {
        if (cell.Script is not { Script: var script } plan)
        {
            return cell;
        }

        IReadOnlyList<ScriptDeclaration> reached = script.ReachableFrom(
            _run.Concat(
                script
                    .Declarations.Where(one => one.IsExported)
                    .Select(one => one.Name)
                    .Where(mayRunElsewhere)
            )
        );

        // A spare variant of a function has the checks of the one that runs. An expectation has its own verdict.
        bool IsJudged(ScriptUse check) =>
            reached.SelectMany(ChecksOf).Any(other => other.Member == check.Member)
            || cell.Expectations.SelectMany(one => one.Metrics)
                .Any(call => call.Metric == ScriptMetric.Prefix + check.Member);
        IEnumerable<ScriptDoubt> doubts =
            from function in script.Declarations.Except(reached)
            from check in ChecksOf(function)
            where IsMeantAsVerify(function.Name) || !IsJudged(check)
            let remedy = IsMeantAsVerify(function.Name)
                ? $"export it as {ScriptPlan.Verify}"
                : "call it, name it with 'run', or remove the check"
            select new ScriptDoubt(
                $"check {check.Member} can run",
                script.Source.File,
                check.Site.Line,
                $"No design runs {function.Name}(), which has the check {check.Member}. To get a verdict, {remedy}."
            );
        return cell with
        {
            Script = plan with
            {
                Doubts = [.. plan.Doubts.UnionBy(doubts, one => one.Claim, StringComparer.Ordinal)],
            },
        };
    }

    /// <summary>Returns whether a cell of a scenario that is only partly loaded may run a function.</summary>
    public static bool MayRun(YamlMap scenario, string function) =>
        // A stored run has lost the other designs.
        scenario[ScriptReader.Key] is YamlMap
            ? !IsMeantAsVerify(function)
            : MayName(scenario, function);

    private static bool MayName(YamlNode node, string function) =>
        node switch
        {
            YamlMap map => (
                map["run"] is YamlScalar run
                && (run.Text == function || (run.Text.Contains('$') && !IsMeantAsVerify(function)))
            ) || map.Entries.Any(entry => entry.Key.Text == "include" || MayName(entry.Value, function)),
            YamlList list => list.Items.Any(item => MayName(item, function)),
            _ => false,
        };

    /// <summary>k6 calls its final function <c>teardown</c>.</summary>
    private static bool IsMeantAsVerify(string function) =>
        function.ToLowerInvariant() is ScriptPlan.Verify or "teardown";

    private static IEnumerable<ScriptUse> ChecksOf(ScriptDeclaration function) =>
        function.Uses.Where(use => LoadedScript.MetricKindOf(use) == ScriptMetricKind.Check);

    /// <summary>Returns the warning for a function if it is never run, or null if that is harmless.</summary>
    private static (string, string)? Describe(ScriptDeclaration function, LoadedScript script)
    {
        if (!function.IsExported)
        {
            // The warning for an exported function covers its helpers.
            IEnumerable<string> exports = script
                .Compiled.Declarations.Where(one => one.IsExported)
                .Select(one => one.Name);
            return ChecksOf(function).Any() && !script.Compiled.ReachableFrom(exports).Contains(function)
                ? ($"nothing calls '{function.Name}', which has a check", "call it, or remove it")
                : null;
        }

        string? misspelling = IsMeantAsVerify(function.Name)
            ? $"did you mean '{ScriptPlan.Verify}'?"
            : Suggestion.DidYouMean(function.Name, [ScriptPlan.Setup, ScriptPlan.Verify]);
        return script
                .UsesOf(function.Name)
                .FirstOrDefault(use => LoadedScript.MetricKindOf(use) == ScriptMetricKind.Check)
                is { } check
                ? (
                    $"nothing runs '{function.Name}', which has the check '{check.Member}'",
                    misspelling ?? $"add 'run: {function.Name}' to an endpoint or a workload"
                )
            : misspelling is null ? null
            : ($"nothing runs '{function.Name}'", misspelling);
    }

    private void Record(bool isRun, Problem problem) =>
        _problems[problem.Where] = isRun ? null : _problems.GetValueOrDefault(problem.Where, problem);
}
