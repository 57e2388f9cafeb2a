using Simulation.Kernel.Time;

namespace Simulation.Components.Scripts;

/// <summary>A parsed script, and what is known about it without running it. Runs share it across threads.</summary>
internal interface ICompiledScript
{
    ScriptText Source { get; }

    /// <summary>The mistakes that do not depend on the scenario. A script that has any must not run.</summary>
    IReadOnlyList<ScriptProblem> Problems { get; }

    /// <summary>The top-level declarations, in the order of the file.</summary>
    IReadOnlyList<ScriptDeclaration> Declarations { get; }

    /// <summary>Returns the named declarations and those that they use, and ignores unknown names.</summary>
    IReadOnlyList<ScriptDeclaration> ReachableFrom(IEnumerable<string> names);

    /// <summary>Returns the TypeScript declarations of the globals that a plan gives the script.</summary>
    string TypingsFor(ScriptPlan plan);

    /// <summary>Creates a heap with its own top-level variables.</summary>
    /// <param name="now">Returns the simulation's time, for the limit on statements per instant.</param>
    IScriptHeap CreateHeap(ScriptPlan plan, Func<SimTime> now);
}

/// <summary>A mistake that is found when a script is parsed.</summary>
internal sealed record ScriptProblem(ScriptSite Site, string Message, string? Suggestion = null);

/// <summary>A top-level function, class or variable.</summary>
/// <param name="Uses">
/// Its uses of params, check, count, timing, and names that neither the script nor the language declares.
/// </param>
internal sealed record ScriptDeclaration(string Name, ScriptSite Site, IReadOnlyList<ScriptUse> Uses)
{
    public bool IsExported { get; init; }

    /// <summary>The class that it declares, or null.</summary>
    public ScriptClass? Class { get; init; }

    /// <summary>The roles that its own code can take.</summary>
    public IReadOnlyList<string> Roles { get; init; } = [];

    /// <summary>Whether the script may assign the variable or change its contents.</summary>
    public bool IsMutable { get; init; }

    /// <summary>Whether its own code can handle a failed call, with <c>catch</c> or a method of promises.</summary>
    public bool HandlesErrors { get; init; }

    /// <summary>Its uses of parameters as booleans or numbers.</summary>
    public IReadOnlyList<ParameterRead> ParameterReads { get; init; } = [];
}

/// <summary>A use of a member of <c>params</c> in which text has another meaning than in the scenario.</summary>
internal sealed record ParameterRead(string Member, ReadType Type, ScriptSite Site);

/// <summary>What an expression expects of a parameter.</summary>
internal enum ReadType
{
    /// <summary>It is tested, or compared with <c>false</c>.</summary>
    Condition,

    /// <summary>It is compared with <c>true</c>.</summary>
    True,

    /// <summary>It is an operand of a comparison or of arithmetic.</summary>
    Number,
}

/// <summary>A use of a global name. A statement of a transaction is a use of its database.</summary>
/// <param name="Member">
/// The property, such as <c>get</c> in <c>db.get</c>, or the metric's name for check, count and timing. Null if the
/// name is used as a value, which hides its members.
/// </param>
internal sealed record ScriptUse(string Name, string? Member, ScriptSite Site)
{
    /// <summary>The options that a call to a store or broker writes as literals.</summary>
    public ScriptCallOptions Options { get; init; } = ScriptCallOptions.None;

    /// <summary>Whether the result of the call is certainly used.</summary>
    public bool UsesResult { get; init; }
}
