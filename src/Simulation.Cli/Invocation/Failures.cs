namespace Simulation.Cli.Invocation;

/// <summary>Tells what is behind an exception.</summary>
internal static class Failures
{
    /// <summary>Whether memory was refused, however many others have passed that on.</summary>
    public static bool IsOutOfMemory(Exception? failure) =>
        failure is OutOfMemoryException || (failure is not null && IsOutOfMemory(failure.InnerException));
}
