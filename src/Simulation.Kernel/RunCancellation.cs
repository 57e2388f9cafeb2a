namespace Simulation.Kernel;

/// <summary>Lets Ctrl+C and time limits stop the run on the calling thread, including its checkers.</summary>
internal static class RunCancellation
{
    [ThreadStatic]
    private static Func<bool>? _isRequested;

    /// <summary>
    /// Throws if this thread's run is cancelled. The event loop calls it between batches of events, and a checker
    /// should call it in every long search.
    /// </summary>
    /// <exception cref="OperationCanceledException">The run is cancelled.</exception>
    public static void ThrowIfRequested()
    {
        if (IsRequested)
        {
            throw new OperationCanceledException("the run was cancelled");
        }
    }

    private static bool IsRequested => _isRequested?.Invoke() == true;

    /// <summary>Executes a run on this thread. Returns the default value if it is cancelled.</summary>
    /// <param name="isRequested">Returns whether to cancel. Once true, it must stay true.</param>
    /// <param name="run">Simulates and checks.</param>
    internal static T? TryRun<T>(Func<bool>? isRequested, Func<T> run)
    {
        Func<bool>? outer = _isRequested;
        _isRequested = isRequested;
        try
        {
            return run();
        }
        catch (OperationCanceledException) when (IsRequested)
        {
            return default;
        }
        finally
        {
            _isRequested = outer;
        }
    }
}
