namespace Simulation.Language.Problems;

/// <summary>The problem codes. <see cref="ProblemCatalog"/> explains each one.</summary>
internal static class ProblemCode
{
    /// <summary>The file is not valid YAML.</summary>
    public const string Syntax = "LAB101";

    /// <summary>A tab indents a line.</summary>
    public const string Tab = "LAB102";

    /// <summary>A quantity is invalid or has no unit.</summary>
    public const string Quantity = "LAB103";

    /// <summary>A bracket is never closed.</summary>
    public const string Unclosed = "LAB104";

    /// <summary>A key is written twice.</summary>
    public const string DuplicateKey = "LAB105";

    /// <summary>An unsupported YAML feature or an invalid alias.</summary>
    public const string Unsupported = "LAB106";

    /// <summary>A key is not a plain string.</summary>
    public const string BadKey = "LAB107";

    /// <summary>A file without a scenario in it.</summary>
    public const string NotAMap = "LAB108";

    /// <summary>Valid input that probably does not mean what its author intended.</summary>
    public const string Ambiguous = "LAB109";

    /// <summary>An unknown key.</summary>
    public const string UnknownKey = "LAB110";

    /// <summary>A required key is missing.</summary>
    public const string MissingKey = "LAB111";

    /// <summary>No such fault, component or model.</summary>
    public const string UnknownKind = "LAB112";

    /// <summary>A list, map or single value where another is needed.</summary>
    public const string WrongShape = "LAB113";

    /// <summary>A value out of its range.</summary>
    public const string OutOfRange = "LAB114";

    /// <summary>A value is not one of the allowed choices.</summary>
    public const string UnknownChoice = "LAB115";

    /// <summary>Values are incompatible with each other.</summary>
    public const string DoesNotFit = "LAB116";

    /// <summary>No such node, region, zone or cloud.</summary>
    public const string UnknownPlace = "LAB117";

    /// <summary>Neither true nor false.</summary>
    public const string BadBoolean = "LAB118";

    /// <summary>A value is not an integer.</summary>
    public const string BadNumber = "LAB119";

    /// <summary>No such metric.</summary>
    public const string UnknownMetric = "LAB120";

    /// <summary>An expectation has a syntax error.</summary>
    public const string Expectation = "LAB121";

    /// <summary>An expectation or filter refers to an unknown name.</summary>
    public const string UnknownName = "LAB122";

    /// <summary>A component's query is invalid.</summary>
    public const string Query = "LAB123";

    /// <summary>A substitution of a parameter that is not declared.</summary>
    public const string UnknownParameter = "LAB130";

    /// <summary>A parameter that nothing uses.</summary>
    public const string UnusedParameter = "LAB131";

    /// <summary>A substitution has a syntax error.</summary>
    public const string BadSubstitution = "LAB132";

    /// <summary>A command-line override has an unknown name or the wrong type.</summary>
    public const string BadOverride = "LAB133";

    /// <summary>A parameter that is not a single value.</summary>
    public const string BadParameter = "LAB134";

    /// <summary>A matrix that cannot be expanded.</summary>
    public const string BadMatrix = "LAB140";

    /// <summary>A matrix key that is not a parameter.</summary>
    public const string UnknownAxis = "LAB141";

    /// <summary>The matrix has too many runs.</summary>
    public const string TooManyRuns = "LAB142";

    /// <summary>An exclusion that excludes nothing.</summary>
    public const string IdleExclusion = "LAB143";

    /// <summary>A file to include that cannot be read.</summary>
    public const string IncludeMissing = "LAB150";

    /// <summary>A file that includes itself.</summary>
    public const string IncludeCycle = "LAB151";

    /// <summary>A fragment that the included file does not have.</summary>
    public const string IncludeFragment = "LAB152";

    /// <summary>A fault outside the run.</summary>
    public const string FaultOutsideRun = "LAB160";

    /// <summary>A duplicate name.</summary>
    public const string DuplicateName = "LAB161";

    /// <summary>A user assembly cannot be loaded.</summary>
    public const string Extension = "LAB170";

    /// <summary>A script has a mistake.</summary>
    public const string Script = "LAB171";

    /// <summary>A real system cannot be used.</summary>
    public const string RealSystem = "LAB180";

    /// <summary>The output of a benchmark cannot be used for calibration.</summary>
    public const string Benchmark = "LAB181";

    /// <summary>An answer to an exercise changes the question.</summary>
    internal const string ExerciseRule = "LAB190";
}
