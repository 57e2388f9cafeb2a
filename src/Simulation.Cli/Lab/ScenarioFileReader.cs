using Microsoft.Win32.SafeHandles;
using Simulation.Experiments.Invocation;
using Simulation.Reports.Files;

namespace Simulation.Cli.Lab;

/// <summary>
/// Reads the files of one scenario. Every path that appears in a scenario is opened here, after parameters have been
/// substituted. Only regular files of limited size are read, optionally only those below one folder.
/// </summary>
/// <param name="root">The folder to which paths are confined, or null to allow any path.</param>
internal sealed class ScenarioFileReader(string? root)
{
    /// <summary>The environment variable by which <c>serve</c> confines its child processes to a folder.</summary>
    public const string RootVariable = "SIMLAB_FILE_ROOT";

    /// <summary>The environment variable that is 1 if such a child process may run scripts.</summary>
    public const string ScriptsVariable = "SIMLAB_SERVE_SCRIPTS";

    private const int FileMebibytesMax = 64;

    private readonly string? _root = root is null ? null : NativeFiles.RealPathOf(root);
    private readonly Dictionary<string, string> _refusals = new(StringComparer.Ordinal);

    /// <summary>Returns the text of a file that a scenario names, or null if it is missing or refused.</summary>
    public string? Read(string path) => TryRead(path, ReadRegularFile);

    /// <summary>Reads a file named on the command line, which may be anywhere and may be a pipe.</summary>
    public string? ReadArgument(string path) => TryRead(path, named =>
        {
            using FileStream stream = File.OpenRead(named);
            return ReadText(stream);
        });

    /// <summary>Returns why a path was refused, or null if it was read or does not exist.</summary>
    public string? RefusalOf(string path) => _refusals.GetValueOrDefault(path);

    private string? TryRead(string path, Func<string, string> read)
    {
        try
        {
            return read(path);
        }
        catch (InvalidDataException refusal)
        {
            _refusals[path] = $"'{path}' {refusal.Message}";
            return null;
        }
        catch (Exception failure)
            when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // An ArgumentException means that no file can have this path, such as an empty one.
            return BundledScenarios.Find(path);
        }
    }

    private string ReadRegularFile(string path)
    {
        // The folder is checked first, so that the error does not reveal whether a file outside it exists.
        string real = NativeFiles.RealPathOf(path);
        RequireInsideRoot(real);

        // Pipes, devices and the files of /proc report a length of zero. Opening a pipe could block forever.
        if (new FileInfo(real).Length == 0)
        {
            throw new InvalidDataException("is empty or is not a regular file");
        }

        using SafeFileHandle handle = File.OpenHandle(real, share: FileShare.ReadWrite);
        if (OperatingSystem.IsLinux() && _root is not null)
        {
            // Part of the path may have been replaced by a link since it was resolved.
            RequireInsideRoot(
                new FileInfo($"/proc/self/fd/{handle.DangerousGetHandle()}").LinkTarget ?? real
            );
        }

        using FileStream stream = new(handle, FileAccess.Read);
        return ReadText(stream);
    }

    private void RequireInsideRoot(string real)
    {
        if (_root is null || real == _root)
        {
            return;
        }

        string prefix = Path.EndsInDirectorySeparator(_root) ? _root : _root + Path.DirectorySeparatorChar;
        if (!real.StartsWith(prefix, StringComparison.Ordinal))
        {
            throw new InvalidDataException(
                "is outside the folder in which 'simlab serve' was started; copy the file into that folder"
            );
        }
    }

    private static string ReadText(FileStream stream)
    {
        using MemoryStream bytes = new(
            stream.CanSeek ? (int)Math.Min(stream.Length, FileMebibytesMax << 20) : 0
        );
        byte[] buffer = new byte[16 << 10];
        int count;
        while ((count = stream.Read(buffer)) > 0)
        {
            if (bytes.Length + count > FileMebibytesMax << 20)
            {
                throw new InvalidDataException($"is larger than the limit of {FileMebibytesMax} MiB");
            }

            bytes.Write(buffer, 0, count);
        }

        bytes.Position = 0;
        using StreamReader reader = new(bytes);

        return reader.ReadToEnd();
    }
}
