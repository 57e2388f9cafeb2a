namespace Simulation.Reports.Files;

/// <summary>The new content of one file of <see cref="AtomicFiles"/>, held in a temporary file.</summary>
/// <param name="path">The destination.</param>
internal sealed class PendingFile(string path) : IDisposable
{
    private string _target = Path.GetFullPath(path);

    /// <summary>The temporary file, or null if the content went directly to a pipe or device.</summary>
    private string? _temporary;

    /// <summary>The file at the destination, opened without truncation, or null if there is none.</summary>
    private FileStream? _existing;

    /// <summary>Whether a rename is impossible, or would give the destination another owner.</summary>
    private bool _isInPlace;

    /// <summary>Writes the content. The destination keeps its symbolic links, permissions and owner.</summary>
    public void Write(Action<Stream> write)
    {
        if (NativeFiles.FollowLinks(path) is not { } target)
        {
            using FileStream descriptor = Open(path, FileMode.Create);
            write(descriptor);
            return;
        }

        _target = Directory.Exists(target)
            ? throw new IOException($"{path} is a folder, not a file")
            : target;
        _existing = File.Exists(target) ? Open(target, FileMode.Open) : null;
        if (_existing is null || IsRegular(_existing))
        {
            WriteReplacement(write);
            return;
        }

        using (_existing)
        {
            write(_existing);
        }
    }

    /// <summary>Writes content that will replace whatever is at the destination.</summary>
    public void WriteReplacement(Action<Stream> write)
    {
        try
        {
            using FileStream file = CreateTemporary();
            if (_existing is not null && !_isInPlace)
            {
                _isInPlace = !NativeFiles.TryCopyAccess(_target, file.Name);
            }

            write(file);

            // Some file systems report a full disk only when they sync.
            file.Flush(flushToDisk: _existing is not null);
        }
        catch (Exception failure) when (IsRefusal(failure) && _temporary is not null)
        {
            string message = failure.Message.Replace(_temporary, _target, StringComparison.Ordinal);
            throw new IOException(message, failure) { HResult = failure.HResult };
        }
    }

    /// <summary>Puts the content at the destination.</summary>
    public void Commit()
    {
        _existing?.Dispose();
        if (_temporary is not null && (_isInPlace || !TryRename(_temporary)))
        {
            Overwrite(_temporary);
        }
    }

    /// <summary>Deletes the temporary file.</summary>
    public void Dispose()
    {
        _existing?.Dispose();
        if (File.Exists(_temporary))
        {
            File.Delete(_temporary);
        }
    }

    private static bool IsRefusal(Exception failure) => failure is IOException or UnauthorizedAccessException;

    private static FileStream Open(string file, FileMode mode) =>
        new(file, mode, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);

    /// <summary>A device such as <c>/dev/null</c> looks like an empty file, but cannot be truncated.</summary>
    private static bool IsRegular(FileStream file)
    {
        try
        {
            if (file is { CanSeek: true, Length: 0 })
            {
                file.SetLength(0);
            }

            return file.CanSeek;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private FileStream CreateTemporary()
    {
        try
        {
            _temporary = Path.Combine(Path.GetDirectoryName(_target)!, $".simlab-{Path.GetRandomFileName()}");
            return Open(_temporary, FileMode.CreateNew);
        }
        catch (Exception failure) when (IsRefusal(failure) && _existing is not null)
        {
            // The file is writable, but its folder is not.
            _isInPlace = true;
            _temporary = Path.GetTempFileName();
            return Open(_temporary, FileMode.Open);
        }
    }

    /// <summary>Returns false if the existing file cannot be replaced, like one mounted into a container.</summary>
    private bool TryRename(string temporary)
    {
        try
        {
            File.Move(temporary, _target, overwrite: true);
            return true;
        }
        catch (Exception failure) when (IsRefusal(failure) && _existing is not null)
        {
            return false;
        }
    }

    /// <summary>Extends the file first, so that a full disk is found before any existing byte changes.</summary>
    private void Overwrite(string temporary)
    {
        using FileStream source = File.OpenRead(temporary);
        using FileStream target = Open(_target, FileMode.Open);
        long oldLength = target.Length;
        try
        {
            source.Position = target.Position = oldLength;
            source.CopyTo(target);
            target.Flush(flushToDisk: true);
        }
        catch (IOException)
        {
            target.SetLength(oldLength);
            throw;
        }

        source.Position = target.Position = 0;
        source.CopyTo(target);
        target.SetLength(source.Length);
    }
}
