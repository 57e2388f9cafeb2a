using System.Security.Cryptography;
using Simulation.Campaigns;
using Simulation.Campaigns.Network;
using Simulation.Experiments.Invocation;
using Simulation.Reports;

namespace Simulation.Cli.Sweeps;

/// <summary>The file that admits a process to a sweep's cluster.</summary>
internal sealed record ClusterSecret(string Path, ClusterKey Key)
{
    /// <summary>Returns the secret of the current user, and creates it on first use.</summary>
    /// <exception cref="CommandFailure">The file cannot be created or read.</exception>
    public static ClusterSecret OfUser()
    {
        string folder = Environment.GetFolderPath(
            Environment.SpecialFolder.LocalApplicationData,
            Environment.SpecialFolderOption.DoNotVerify
        );
        string path = System.IO.Path.Combine(folder, "simlab", "cluster.secret");
        try
        {
            if (!File.Exists(path))
            {
                Create(path);
            }

            return new(path, ClusterKey.Read(path));
        }
        catch (Exception failure)
            when (failure is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new CommandFailure(
                ExitCode.CannotWrite,
                $"cannot use the cluster's secret in {path}: {failure.Message}; name another file with --tls"
            );
        }
    }

    /// <summary>Returns how other processes join a sweep.</summary>
    /// <param name="store">The sweep's store if coordinators can share it, or else null.</param>
    public string Invitation(NodeAddress at, string? store)
    {
        string[] common = ["--join", $"{at}", "--tls", Path];
        return $"To add a machine, copy {Path} to it, and run:\n  {PrintedCommand.Of(["worker", .. common])}"
            + (store is null ? "" : $"\n  {PrintedCommand.Of(["coordinator", .. common, "--store", store])}");
    }

    private static void Create(string path)
    {
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(path)!);
        string draft = $"{path}.{Environment.ProcessId}";
        FileStreamOptions options = new() { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        using (StreamWriter file = new(draft, options))
        {
            file.Write(RandomNumberGenerator.GetHexString(64, lowercase: true) + "\n");
        }

        try
        {
            File.Move(draft, path, overwrite: false);
        }
        catch (IOException) when (File.Exists(path))
        {
            // A worker that started at the same time has created it.
            File.Delete(draft);
        }
    }
}
