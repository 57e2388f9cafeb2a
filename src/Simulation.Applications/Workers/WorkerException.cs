using Simulation.Components.Scripts;

namespace Simulation.Applications.Workers;

/// <summary>An exception that occurred in a worker process.</summary>
internal sealed class WorkerException(ErrorReply error)
    : Exception(
        error.Message,
        error.ScriptMistake is var (script, site, problem) ? new ScriptException(script, site, problem) : null
    )
{
    public WorkerErrorKind Kind => error.Kind;

    /// <summary>Returns the original exception with its stack trace.</summary>
    public override string ToString() => error.Details;
}
