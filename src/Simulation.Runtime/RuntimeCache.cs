using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace Simulation.Runtime;

/// <summary>
/// The user's private folder for patched runtimes and rewritten assemblies. An entry is built in a temporary folder
/// and then renamed, so concurrent processes never see half of one. An entry with a damaged file is built again.
/// </summary>
/// <param name="root">The folder that contains the cache's own subfolder.</param>
internal sealed class RuntimeCache(string root)
{
    /// <summary>The environment variable that overrides the location of the cache.</summary>
    public const string LocationVariable = "SIMLAB_CACHE";

    /// <summary>The file with an entry's checksums. Its modification time is the entry's last use.</summary>
    private const string ManifestName = "files.txt";
    private const string BuildPrefix = "building-";
    private static readonly TimeSpan UnusedLifetime = TimeSpan.FromDays(14);

    /// <summary>The cache in <see cref="LocationVariable"/>, or else in the user's cache folder.</summary>
    public static RuntimeCache Default { get; } = new(DefaultRoot());

    public string Root { get; } = Path.GetFullPath(root);

    /// <summary>The folder that holds the entries. Only its owner can access it.</summary>
    public string EntriesDirectory => Path.Combine(Root, "instrumented");

    /// <summary>Returns a short hash of everything that an entry depends on, including the patcher itself.</summary>
    public static string KeyOf(params IEnumerable<string> inputs)
    {
        string text = string.Join(
            '\n',
            inputs.Append(typeof(RuntimeCache).Module.ModuleVersionId.ToString())
        );
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 10);
    }

    /// <summary>Returns an entry's folder. Builds the entry first if it is missing or damaged.</summary>
    /// <param name="name">The entry's name, which must include its key.</param>
    /// <param name="build">Fills an empty folder with the entry's files.</param>
    /// <exception cref="RuntimeSetupException">The cache is not writable.</exception>
    public string GetOrBuild(string name, Action<string> build)
    {
        string entry = Path.Combine(EntriesDirectory, name);
        try
        {
            CreatePrivateDirectory();
            ScratchFolder.DeleteAbandoned(EntriesDirectory, BuildPrefix);
            if (!IsComplete(entry))
            {
                DeleteDamaged(entry);
                DeleteUnusedEntries();
                Build(entry, build);
            }

            File.SetLastWriteTimeUtc(Path.Combine(entry, ManifestName), DateTime.UtcNow);
            return entry;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new RuntimeSetupException(
                $"cannot write to the cache folder {Root}: {failure.Message.TrimEnd('.')}. "
                    + $"Set {LocationVariable} to a folder that you own.",
                failure
            );
        }
    }

    private static string DefaultRoot()
    {
        if (Environment.GetEnvironmentVariable(LocationVariable) is { Length: > 0 } configured)
        {
            return configured;
        }

        string home = Folder(Environment.SpecialFolder.UserProfile);
        string caches =
            OperatingSystem.IsWindows() ? Folder(Environment.SpecialFolder.LocalApplicationData)
            : OperatingSystem.IsMacOS() ? Path.Combine(home, "Library", "Caches")
            : Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is ['/', ..] standard ? standard
            : Path.Combine(home, ".cache");
        return Path.Combine(caches, "simlab");

        static string Folder(Environment.SpecialFolder folder) =>
            Environment.GetFolderPath(folder, Environment.SpecialFolderOption.DoNotVerify);
    }

    private void CreatePrivateDirectory()
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(EntriesDirectory);
            return;
        }

        Directory.CreateDirectory(Root, ScratchFolder.OwnerOnly);
        Directory.CreateDirectory(EntriesDirectory, ScratchFolder.OwnerOnly);

        // This also fails if the folder belongs to another user, who could have placed code in it.
        File.SetUnixFileMode(EntriesDirectory, ScratchFolder.OwnerOnly);
    }

    private static bool IsComplete(string entry)
    {
        try
        {
            return File.ReadAllText(Path.Combine(entry, ManifestName)) == ManifestOf(entry);
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return false;
        }
    }

    private static string ManifestOf(string entry) =>
        string.Concat(
            from file in Directory
                .GetFiles(entry, "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
            let name = Path.GetRelativePath(entry, file)
            where name != ManifestName
            select $"{ChecksumOf(file)} {name}\n"
        );

    /// <summary>Returns the length and the CRC-32C of a file. A whole runtime takes about 50 ms.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static string ChecksumOf(string path)
    {
        using FileStream file = File.OpenRead(path);
        Span<ulong> words = stackalloc ulong[8_192];
        Span<byte> bytes = MemoryMarshal.AsBytes(words);
        uint checksum = 0;
        while (file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false) is > 0 and int count)
        {
            bytes[count..].Clear();
            foreach (ulong word in words)
            {
                checksum = BitOperations.Crc32C(checksum, word);
            }
        }

        return FormattableString.Invariant($"{file.Length} {checksum:x8}");
    }

    private static void Build(string entry, Action<string> build)
    {
        using var temporary = new ScratchFolder(Path.GetDirectoryName(entry)!, BuildPrefix);
        try
        {
            build(temporary.Path);
            File.WriteAllText(Path.Combine(temporary.Path, ManifestName), ManifestOf(temporary.Path));
            Directory.Move(temporary.Path, entry);
        }
        catch (IOException) when (IsComplete(entry))
        {
            // Another process has built the same entry.
        }
    }

    /// <summary>Deletes an entry before it is built again, while no other process can have done so.</summary>
    private static void DeleteDamaged(string entry)
    {
        if (Directory.Exists(entry) && !IsComplete(entry))
        {
            ScratchFolder.TryDelete(entry);
        }
    }

    private void DeleteUnusedEntries()
    {
        foreach (string entry in Directory.GetDirectories(EntriesDirectory))
        {
            string manifest = Path.Combine(entry, ManifestName);
            if (
                DateTime.UtcNow - File.GetLastWriteTimeUtc(File.Exists(manifest) ? manifest : entry)
                > UnusedLifetime
            )
            {
                ScratchFolder.TryDelete(entry);
            }
        }
    }
}
