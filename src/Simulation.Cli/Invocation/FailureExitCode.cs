using Simulation.Cli.Lab;
using Simulation.Reports;

namespace Simulation.Cli.Invocation;

/// <summary>Maps exceptions to exit codes.</summary>
internal static class FailureExitCode
{
    /// <summary>Returns the exit code of a command that ends with the exception.</summary>
    public static ExitCode Of(Exception failure) =>
        failure switch
        {
            CommandFailure known => known.Exit,
            ScriptMistake => ExitCode.WrongInput,
            _ => Failures.IsOutOfMemory(failure) ? ExitCode.Unknown : ExitCode.LabBug,
        };
}
