using System.Diagnostics;

namespace Simulation.Tests.Cli;

/// <summary>A mount that lasts until it is disposed. The test is skipped if the machine does not allow it.</summary>
internal sealed class Mount : IDisposable
{
    private readonly string _target;

    private Mount(string target, params string[] arguments)
    {
        _target = target;
        Assert.SkipUnless(
            OperatingSystem.IsLinux()
                && Environment.IsPrivilegedProcess
                && Execute("mount", [.. arguments, target]),
            "this machine does not allow mounting a small file system"
        );
    }

    /// <summary>Mounts an empty file system of a size such as <c>5m</c>.</summary>
    public static Mount SmallDisk(string folder, string size) =>
        new(Directory.CreateDirectory(folder).FullName, "-t", "tmpfs", "-o", $"size={size}", "tmpfs");

    /// <summary>Mounts a file onto itself, after which it cannot be renamed or replaced.</summary>
    public static Mount SingleFile(string file) => new(file, "--bind", file);

    /// <summary>Uses up the disk's free space, except for some bytes.</summary>
    public void Fill(int bytesLeft = 0) =>
        File.WriteAllBytes(
            Path.Combine(_target, "filler"),
            new byte[new DriveInfo(_target).AvailableFreeSpace - bytesLeft]
        );

    public void Dispose() => Execute("umount", _target);

    private static bool Execute(string program, params string[] arguments)
    {
        using Process process = Process.Start(program, arguments);
        process.WaitForExit();
        return process.ExitCode == 0;
    }
}
