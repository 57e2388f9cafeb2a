using System.Globalization;
using Microsoft.Win32.SafeHandles;

namespace Simulation.Applications.Servers.Native;

/// <summary>
/// The private folder of one server, with its data, log and sockets. All such folders of an OS process are in one
/// parent, which a keeper removes when that process ends.
/// </summary>
internal sealed class ServerFolder : IDisposable
{
    /// <summary>The subfolder that holds the server's own files.</summary>
    public const string Data = "data";

    private const string MemoryFolder = "/dev/shm";
    private const long MemoryFreeBytesMin = 2L << 30;
    private const long FreeBytesMin = 256L << 20;

    /// <summary>The longest parent path that leaves room for the sockets, whose paths have at most 107 bytes.</summary>
    private const int ParentLengthMax = 60;

    private static readonly Lazy<string> Parent = new(CreateParent);
    private static int _count;

    /// <summary>Creates an empty folder.</summary>
    /// <exception cref="ServerException">The folder cannot be created.</exception>
    public ServerFolder()
    {
        // All paths have the same length, so that a server uses the same amount of memory in every run.
        string number = Interlocked.Increment(ref _count).ToString("D8", CultureInfo.InvariantCulture);
        Root = Path.Combine(Parent.Value, number);
        RequireFreeSpace();
        ServerUser.Access(() => FolderImage.Empty.WriteTo(Root));
    }

    /// <summary>The full path.</summary>
    public string Root { get; }

    /// <summary>Checks that a server has room for its files.</summary>
    /// <exception cref="ServerException">The file system of the servers' folders is nearly full.</exception>
    public static void RequireFreeSpace()
    {
        if (FreeBytesOf(Parent.Value) < FreeBytesMin)
        {
            throw new ServerException(
                $"{Path.GetDirectoryName(Parent.Value)} has less than {FreeBytesMin >> 20} MB free for the files "
                    + "of servers. Free some space, or set TMPDIR to another folder."
            );
        }
    }

    public bool Has(string name) => ServerUser.Access(() => File.Exists(PathOf(name)));

    /// <summary>Returns whether a file at any depth of a folder matches a wildcard pattern.</summary>
    public bool HasMatch(string folder, string pattern) =>
        ServerUser.Access(() =>
            Directory.EnumerateFiles(PathOf(folder), pattern, SearchOption.AllDirectories).Any()
        );

    public string Read(string name) => ServerUser.Access(() => File.ReadAllText(PathOf(name)));

    public void Write(string name, string text) =>
        ServerUser.Access(() => File.WriteAllText(PathOf(name), text));

    public void Delete(string name) => ServerUser.Access(() => File.Delete(PathOf(name)));

    /// <summary>Creates an empty file in place of any other, and opens it.</summary>
    public SafeFileHandle Create(string name)
    {
        Delete(name);
        return ServerUser.Access(() =>
            File.OpenHandle(PathOf(name), FileMode.CreateNew, FileAccess.ReadWrite, FileShare.ReadWrite)
        );
    }

    /// <summary>Opens a file for reading. Returns null if it does not exist.</summary>
    public SafeFileHandle? Open(string name) =>
        Has(name) ? ServerUser.Access(() => File.OpenHandle(PathOf(name))) : null;

    public string PathOf(string name) => Path.Combine(Root, name);

    /// <summary>Copies the data. A server does not run between its turns, so the copy is consistent.</summary>
    public FolderImage CopyData() => ServerUser.Access(() => FolderImage.Of(PathOf(Data)));

    public void ReplaceData(FolderImage image)
    {
        DeleteTree(PathOf(Data));
        ServerUser.Access(() => image.WriteTo(PathOf(Data)));
    }

    /// <inheritdoc/>
    public void Dispose() => DeleteTree(Root);

    private static void DeleteTree(string folder) =>
        ServerUser.Access(() =>
        {
            if (Directory.Exists(folder))
            {
                Directory.Delete(folder, recursive: true);
            }
        });

    private static long FreeBytesOf(string folder) =>
        Directory.Exists(folder) ? new DriveInfo(folder).AvailableFreeSpace : 0;

    private static string CreateParent()
    {
        string place = FreeBytesOf(MemoryFolder) >= MemoryFreeBytesMin ? MemoryFolder : Path.GetTempPath();
        if (place.Length > ParentLengthMax)
        {
            throw new ServerException(
                $"The path {place} is too long for Unix sockets. Set TMPDIR to a shorter one."
            );
        }

        // The keeper is never disposed, so that its input stays open until this process ends.
        string name = Keeper.KeepFolderIn(place).ReadOutput();
        return name.StartsWith("simlab-servers-", StringComparison.Ordinal)
            ? Path.Combine(place, name)
            : throw new ServerException(
                $"A server's user cannot create a folder in {place}: {name}. "
                    + "Set TMPDIR to a folder that all users can write to."
            );
    }
}
