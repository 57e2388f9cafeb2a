using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Simulation.Kernel;

/// <summary>Assertions that fail only because of a bug in simlab. They are also checked in Release builds.</summary>
internal static class Invariant
{
    /// <summary>Stops the run if <paramref name="condition"/> is false.</summary>
    /// <exception cref="InvariantViolation">The condition is false, which is a bug in simlab and not a user
    /// error.</exception>
    public static void That(
        [DoesNotReturnIf(false)] bool condition,
        [CallerArgumentExpression(nameof(condition))] string claim = "",
        [CallerFilePath] string file = "",
        [CallerLineNumber] int line = 0
    )
    {
        if (!condition)
        {
            Fail(claim, file, line);
        }
    }

    [DoesNotReturn]
    private static void Fail(string claim, string file, int line) =>
        throw new InvariantViolation($"{claim} ({Path.GetFileName(file)}:{line})");
}

/// <summary>Thrown when an invariant fails. This is a bug in simlab, and the run's results cannot be trusted.</summary>
internal sealed class InvariantViolation(string claim) : Exception("Invariant broken: " + claim);
