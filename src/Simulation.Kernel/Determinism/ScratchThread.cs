namespace Simulation.Kernel.Determinism;

/// <summary>
/// Builds a world away from the calling thread. That thread may have a world already, or belong to a cluster, whose
/// random numbers a world would seed.
/// </summary>
internal static class ScratchThread
{
    /// <summary>Calls a function on a new thread, and returns its result or throws its exception.</summary>
    public static T Run<T>(Func<T> function)
    {
        Task<T> call = new(function);
        Thread thread = new(call.RunSynchronously) { IsBackground = true };
        thread.Start();
        thread.Join();
        return call.GetAwaiter().GetResult();
    }
}
