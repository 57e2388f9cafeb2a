namespace Simulation.Language.Problems;

/// <summary>The text that <c>simlab explain</c> prints for a problem code.</summary>
/// <param name="Code">The code, such as <c>LAB112</c>. A code never changes its meaning.</param>
/// <param name="Title">What is wrong, in a few words.</param>
/// <param name="Explanation">The reason for the problem and how to fix it.</param>
internal sealed record ProblemEntry(string Code, string Title, string Explanation);

/// <summary>The catalogue of all problems that simlab can report for a scenario file.</summary>
internal static class ProblemCatalog
{
    /// <summary>All entries by code.</summary>
    public static IReadOnlyList<ProblemEntry> All { get; } =
    [
        new(
            ProblemCode.Syntax,
            "invalid YAML",
            "The file is not valid YAML. Check the reported position and the text before it for an "
                + "unclosed quote, a colon without a following space, or inconsistent indentation."
        ),
        new(
            ProblemCode.Tab,
            "tab used for indentation",
            "YAML allows only spaces for indentation. Replace the tab with spaces."
        ),
        new(
            ProblemCode.Quantity,
            "invalid quantity or missing unit",
            "Every quantity needs a unit: durations 250us 1.5s 2m, sizes 64MiB, rates 200/s, "
                + "bandwidth 10Gbit/s, percentages 0.1%."
        ),
        new(
            ProblemCode.Unclosed,
            "unclosed bracket",
            "A list [a, b] or a map {a: 1} has no closing bracket. The reported position is the "
                + "opening bracket."
        ),
        new(
            ProblemCode.DuplicateKey,
            "duplicate key",
            "A key may appear only once in a map. Remove one of the two."
        ),
        new(
            ProblemCode.Unsupported,
            "unsupported YAML, or an invalid alias",
            "A scenario file has one document and no tags (!x). An alias (*a) needs an earlier anchor (&a) in the "
                + "same file, and the size to which aliases expand is limited."
        ),
        new(
            ProblemCode.BadKey,
            "invalid key",
            "A key must be a string. Some YAML parsers read an unquoted on, yes, true or 1 as a "
                + "boolean or a number."
        ),
        new(
            ProblemCode.NotAMap,
            "the file is not a scenario",
            "A scenario file must be a YAML map that starts with 'scenario: v1'."
        ),
        new(
            ProblemCode.Ambiguous,
            "ambiguous or ignored input",
            "The file is valid, but a part of it is ignored or may be read differently than you meant, such as "
                + "a key without a value, or 1,500 in a list. The message says how it is read."
        ),
        new(
            ProblemCode.UnknownKey,
            "unknown key",
            "The key is not valid at this position. Unknown keys are errors because a misspelled "
                + "option would otherwise keep its default unnoticed."
        ),
        new(ProblemCode.MissingKey, "missing key", "The key is required because it has no default."),
        new(
            ProblemCode.UnknownKind,
            "unknown fault, component or model",
            "No kind has this name. Run 'simlab list' to see the available kinds."
        ),
        new(
            ProblemCode.WrongShape,
            "expected a list, map or single value",
            "The value has the wrong structure. Write lists as [a, b], maps as {a: 1}, and single "
                + "values without brackets."
        ),
        new(
            ProblemCode.OutOfRange,
            "value out of range",
            "The value is outside the allowed range. The message gives the limit."
        ),
        new(
            ProblemCode.UnknownChoice,
            "invalid choice",
            "The option accepts only the values that the message lists."
        ),
        new(
            ProblemCode.DoesNotFit,
            "incompatible values",
            "Each value is valid alone, but the combination is not."
        ),
        new(
            ProblemCode.UnknownPlace,
            "unknown node, region, zone, cloud, component or role",
            "Nodes, regions, zones and clouds come from 'topology', and components from 'components'. "
                + "Each kind of component defines its roles. For example, a Raft follower has the role 'replica'."
        ),
        new(
            ProblemCode.BadBoolean,
            "invalid boolean",
            "Use true or false. YAML parsers disagree about the meaning of yes, no, on and off."
        ),
        new(
            ProblemCode.BadNumber,
            "invalid integer",
            "The option needs an integer, without a unit or a fraction."
        ),
        new(
            ProblemCode.UnknownMetric,
            "unknown metric",
            "Run 'simlab list metrics' to see the available metrics."
        ),
        new(
            ProblemCode.Expectation,
            "invalid expectation",
            "An expectation is 'metric(args) op quantity', 'history(x) is MODEL', "
                + "'history(x) is not MODEL', 'history(x) satisfies A, B', 'converged within D', 'never EVENT' or "
                + "'run stopped'."
        ),
        new(
            ProblemCode.UnknownName,
            "unknown name",
            "The scenario has no workload, fault, event or model with this name."
        ),
        new(
            ProblemCode.Query,
            "invalid query",
            "Recording rules, alerts and analyses use a subset of PromQL, such as "
                + "'sum(rate(requests{code=5xx}[5m])) / sum(rate(requests[5m])) > 1%'. A label matcher must be able "
                + "to match. 'simlab explain monitoring -v' lists the series and their label values."
        ),
        new(
            ProblemCode.UnknownParameter,
            "undeclared parameter",
            "${name} must refer to a key under 'params:'. Declare it there, or write ${name:-default}."
        ),
        new(
            ProblemCode.UnusedParameter,
            "unused parameter",
            "The parameter has no effect because nothing refers to it. Use it or remove it."
        ),
        new(
            ProblemCode.BadSubstitution,
            "invalid substitution",
            "Write ${name} or ${name:-default}. A name may contain letters, digits, _ and -."
        ),
        new(
            ProblemCode.BadOverride,
            "invalid parameter override",
            "--set takes key=value. The key is a parameter under 'params:', or a path such as components.db.shards. "
                + "A parameter keeps the type of its default, unless an option receives it or the matrix lists it."
        ),
        new(
            ProblemCode.BadParameter,
            "invalid parameter value",
            "A parameter must be a single value, not a list or a map."
        ),
        new(
            ProblemCode.BadMatrix,
            "invalid matrix",
            "Each key of 'matrix:' has a list of values; 'exclude' and 'include' are lists of maps; at least one "
                + "cell must remain."
        ),
        new(
            ProblemCode.UnknownAxis,
            "unknown matrix key",
            "A matrix key must be 'seed' or a key declared under 'params:'."
        ),
        new(
            ProblemCode.TooManyRuns,
            "too many runs",
            "The matrix has more runs than simlab starts without confirmation. Reduce it, or pass " + "--yes."
        ),
        new(
            ProblemCode.IdleExclusion,
            "unused matrix exclusion",
            "No cell of the matrix has these values, so the entry has no effect."
        ),
        new(
            ProblemCode.IncludeMissing,
            "cannot read an included file",
            "Paths are relative to the including file. It must be a regular file of at most 64 MiB. On the pages of "
                + "'serve', it must be inside the folder in which the server was started."
        ),
        new(ProblemCode.IncludeCycle, "circular include", "Includes may be nested but not circular."),
        new(
            ProblemCode.IncludeFragment,
            "unknown include fragment",
            "The name after # must be a top-level key of the included file, and its value must be " + "a map."
        ),
        new(
            ProblemCode.FaultOutsideRun,
            "fault outside the run",
            "A fault must start and end within the run. Change 'at' or 'for', or increase 'duration'."
        ),
        new(
            ProblemCode.DuplicateName,
            "duplicate name",
            "Names must be unique so that references to them are unambiguous."
        ),
        new(
            ProblemCode.Extension,
            "cannot load a user assembly",
            "'extensions:' and --extension take .NET assemblies that define component, workload or "
                + "fault kinds and are built against this version of simlab. Paths are relative to the "
                + "file that names them. The pages of 'serve' and --no-extensions refuse these and every "
                + "'assembly:' key. They also refuse scripts that are not bundled, unless 'serve' has --allow-scripts."
        ),
        new(
            ProblemCode.Script,
            "mistake in a script",
            "The functions that a design runs are checked against its components, endpoints and parameters. Other "
                + "mistakes stop the run when they happen. 'simlab explain script' describes the API."
        ),
        new(
            ProblemCode.RealSystem,
            "cannot use a real system",
            "'simlab real' sends load to the systems under 'real:'. It can start them on this "
                + "machine. A system that is already running must itself be marked as available for "
                + "testing, and a remote host must be named both in the file and on the command line."
        ),
        new(
            ProblemCode.Benchmark,
            "cannot use a benchmark's output",
            "'simlab calibrate --from' divides a server's cores by the rate that pgbench or redis-benchmark "
                + "reports. That is the CPU time of an operation only if the run saturated those cores with "
                + "single reads or single writes. Use many clients, no rate limit and no pipelining."
        ),
        new(
            ProblemCode.ExerciseRule,
            "change outside the rules of an exercise",
            "'simlab learn FILE' compares the file with the bundled exercise of the same name. Only the listed "
                + "paths may differ, because the load, the faults, the seeds and the goals are the question. "
                + "Comments, layout and the order of keys do not matter. 'simlab run FILE' runs any change."
        ),
    ];

    /// <summary>The entry of a code, or null.</summary>
    public static ProblemEntry? Find(string code) =>
        All.FirstOrDefault(entry => string.Equals(entry.Code, code, StringComparison.OrdinalIgnoreCase));
}
