using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Components.Scripts;

/// <summary>The memory of a script: that of a replica's incarnation, or the one that all workloads share.</summary>
internal interface IScriptHeap
{
    /// <summary>Calls an exported function, and runs the script until it only waits for hosts.</summary>
    /// <param name="key">The second argument, or null for none.</param>
    /// <exception cref="ScriptException">The script has a mistake. Each later callback can also throw this.</exception>
    void Start(IScriptHost host, string function, Value argument, string? key = null);

    /// <summary>Returns each field of a replica's instance as <c>name=value</c>.</summary>
    IReadOnlyList<string> DescribeFields(IScriptHost host) => [];
}

/// <summary>
/// The simulation as one execution of an exported function sees it. Promises that the function did not await can use
/// it after <see cref="End"/>.
/// </summary>
internal interface IScriptHost
{
    /// <summary>The request that caused the execution, such as buyers#17.</summary>
    string Name { get; }

    /// <summary>The time on the node's clock.</summary>
    SimTime Now { get; }

    /// <summary>Returns a number from 0 up to, but not including, 1.</summary>
    double NextRandom();

    /// <summary>Starts a call, or throws <see cref="ScriptException"/> if the component cannot run it.</summary>
    void Send(ScriptCall call);

    void Sleep(SimDuration duration, ScriptSite site, Action resume);

    /// <summary>Records a check. Only one that does not hold has a detail, which is JSON.</summary>
    void Check(string name, bool holds, ScriptSite site, string? detail);

    /// <summary>Adds one, and returns the run's count of the id, which is JSON, or of all ids for null.</summary>
    long Count(string name, string? id, ScriptSite site);

    void Time(string name, SimDuration duration);

    void Log(string text);

    /// <summary>Receives the CallError of a promise that nothing awaits.</summary>
    void ReportUnhandled(ScriptFailure failure);

    /// <summary>Receives the function's result, or the CallError that it threw.</summary>
    void End(Value result, ScriptFailure? failure);
}

/// <summary>An uncaught CallError.</summary>
/// <param name="Component">The component that failed, or null for <c>fail</c>.</param>
/// <param name="Site">The call that failed.</param>
internal sealed record ScriptFailure(string Reason, string? Component, ScriptSite Site)
{
    /// <summary>The index of the replica that a redirect names, -1 if it names none, or null for an error.</summary>
    public int? RedirectTo { get; init; }
}
