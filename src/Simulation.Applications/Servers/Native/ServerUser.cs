namespace Simulation.Applications.Servers.Native;

/// <summary>The user that owns the servers and their files. It is unprivileged if simlab runs as root.</summary>
internal static class ServerUser
{
    public const int UnprivilegedId = 65_534;

    /// <summary>Whether servers run as another user than simlab.</summary>
    public static bool IsSeparate => Environment.IsPrivilegedProcess;

    /// <summary>
    /// Accesses files with only that user's rights, so that a link in a server's folder cannot misdirect root. The
    /// function must not be the first to use an assembly, because that user may be unable to load it.
    /// </summary>
    /// <exception cref="ServerException">A file cannot be accessed, or the disk is full.</exception>
    public static T Access<T>(Func<T> function)
    {
        int? before = IsSeparate ? Libc.SetFileUser(UnprivilegedId) : null;
        try
        {
            return function();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ServerException($"The files of a server cannot be accessed: {failure.Message}");
        }
        finally
        {
            _ = before is { } user ? Libc.SetFileUser(user) : 0;
        }
    }

    /// <inheritdoc cref="Access{T}"/>
    public static void Access(Action action) =>
        Access(() =>
        {
            action();
            return 0;
        });
}
