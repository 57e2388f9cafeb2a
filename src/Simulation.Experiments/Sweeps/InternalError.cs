using System.Text.RegularExpressions;
using Simulation.Components.Extensions;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;

namespace Simulation.Experiments.Sweeps;

/// <summary>Describes an exception that escaped from a run, which is a bug in simlab or in user code.</summary>
internal static partial class InternalError
{
    private const int MessageLengthMax = 500;

    /// <summary>Returns whether an exception is a bug, as opposed to bad input or a lack of memory.</summary>
    public static bool Is(Exception failure) =>
        failure is not CommandFailure && !Failures.IsOutOfMemory(failure);

    /// <summary>Returns text that is the same for all runs that hit the same bug. Numbers are replaced by N.</summary>
    public static string SignatureOf(Exception failure)
    {
        Exception cause = failure.GetBaseException();
        return failure is ScriptMistake mistake
            ? $"{ScriptMistake.Signature} at {mistake.Position}"
            : $"{cause.GetType().Name}: {NumberRegex().Replace(Truncate(cause.Message), "N")}";
    }

    /// <summary>Returns the error message, with the assembly at fault and the simulated time if known.</summary>
    public static string Describe(Exception failure) =>
        failure is ScriptMistake
            ? Truncate(failure.Message)
            : $"a bug in {UserAssembly.FileOfDefect(failure) ?? "simlab"}: {Truncate(failure.Message)}";

    private static string Truncate(string message) =>
        message[..Math.Min(message.Length, MessageLengthMax)].ReplaceLineEndings(" ");

    [GeneratedRegex(@"\b\d+")]
    private static partial Regex NumberRegex();
}
