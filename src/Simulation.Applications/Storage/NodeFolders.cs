using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Runtime;

namespace Simulation.Applications.Storage;

/// <summary>The real folders of the nodes of one run. They are temporary, and are deleted when the run ends.</summary>
internal sealed class NodeFolders
{
    private const string Prefix = "simlab-nodes-";

    private static readonly string[] CodeExtensions = [".dll", ".pdb", ".exe", ".so", ".dylib"];

    /// <summary>The folder of the run in progress, or null. An OS process has one such run at a time.</summary>
    private static ScratchFolder? _current;

    private readonly string _root;

    /// <summary>For each node that has a folder, the build whose files each component has there.</summary>
    private readonly Dictionary<int, Dictionary<string, string>> _installedBuilds = [];

    public NodeFolders(World world)
    {
        using var _ = HookTable.Suspend();
        _current = new ScratchFolder(Path.GetTempPath(), Prefix);
        _root = _current.Path;
        world.Ending += DeleteCurrent;
    }

    /// <summary>Deletes the folders of this process's run. It may be called on any thread.</summary>
    public static void DeleteCurrent() => Interlocked.Exchange(ref _current, null)?.Dispose();

    /// <summary>Deletes the folders of workers that were killed.</summary>
    public static void DeleteAbandoned() => ScratchFolder.DeleteAbandoned(Path.GetTempPath(), Prefix);

    /// <summary>Returns the folder of a node, which survives crashes and is emptied by a wipe.</summary>
    public string Of(Node node)
    {
        string folder = Path.Combine(_root, FileNameOf(node.Name));
        if (_installedBuilds.TryAdd(node.Index, new(StringComparer.Ordinal)))
        {
            node.Wiped += () =>
            {
                ScratchFolder.TryDelete(folder);
                _installedBuilds[node.Index].Clear();
            };
        }

        return Directory.CreateDirectory(folder).FullName;
    }

    /// <summary>
    /// Returns the current directory of an application on a node. The first start of each build copies the build's
    /// content files there, such as <c>appsettings.json</c>.
    /// </summary>
    public string Install(Node node, string component, string app)
    {
        string folder = Directory.CreateDirectory(Path.Combine(Of(node), FileNameOf(component))).FullName;
        Dictionary<string, string> builds = _installedBuilds[node.Index];
        if (builds.GetValueOrDefault(component) != app)
        {
            builds[component] = app;
            CopyContent(new DirectoryInfo(Path.GetDirectoryName(Path.GetFullPath(app))!), folder);
        }

        return folder;
    }

    private static string FileNameOf(string name) =>
        name.Trim('.').Length == 0
            ? name.Replace(".", "%2E", StringComparison.Ordinal)
            : Uri.EscapeDataString(name);

    private void CopyContent(DirectoryInfo source, string target)
    {
        foreach (
            FileSystemInfo entry in source.EnumerateFileSystemInfos(
                "*",
                new EnumerationOptions { AttributesToSkip = 0 }
            )
        )
        {
            string copy = Path.Combine(target, entry.Name);
            if (entry is FileInfo file && IsContent(file))
            {
                Directory.CreateDirectory(target);
                CopyFile(file, copy);
            }
            else if (
                entry is DirectoryInfo { LinkTarget: null, Name: not ("runtimes" or "TestResults") } child
                && child.FullName != _root
            )
            {
                CopyContent(child, copy);
            }
        }
    }

    /// <summary>Returns whether a file is neither code nor the launcher of an assembly.</summary>
    private static bool IsContent(FileInfo file) =>
        !CodeExtensions.Contains(file.Extension, StringComparer.OrdinalIgnoreCase)
        && !File.Exists(file.FullName + ".dll");

    private static void CopyFile(FileInfo file, string copy)
    {
        // A named pipe also has the length 0, and reading it would block.
        if (file.Length == 0)
        {
            File.WriteAllBytes(copy, []);
        }
        else
        {
            file.CopyTo(copy, overwrite: true);
        }
    }
}
