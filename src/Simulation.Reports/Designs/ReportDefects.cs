namespace Simulation.Reports.Designs;

/// <summary>
/// Keeps a bug in one part of a report from discarding the result and the other parts. The owner reports
/// <see cref="First"/> once the result is stored. This class is thread-safe.
/// </summary>
internal sealed class ReportDefects
{
    private Exception? _first;

    /// <summary>The first bug, or null if every part was built.</summary>
    public Exception? First => _first;

    /// <summary>Returns a part, or the fallback if a bug prevents it. A lack of memory or disk is no bug.</summary>
    public T Contain<T>(Func<T> build, T fallback)
    {
        try
        {
            return build();
        }
        catch (Exception bug)
            when (bug is not (IOException or UnauthorizedAccessException or OutOfMemoryException))
        {
            Interlocked.CompareExchange(ref _first, bug, null);
            return fallback;
        }
    }
}
