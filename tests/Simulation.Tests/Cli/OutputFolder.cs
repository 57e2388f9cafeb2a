using System.Diagnostics;
using System.Security.Cryptography;
using Simulation.Cli.Lab;

namespace Simulation.Tests.Cli;

/// <summary>A temporary folder for the files of commands. In a command line, <c>@</c> stands for its path.</summary>
internal sealed class OutputFolder : IDisposable
{
    /// <summary>A scenario with two designs that runs in a few milliseconds.</summary>
    public const string TwoDesigns = """
        duration: 2s
        warmup: 0s
        params: {work: 40ms}
        matrix: {work: [40ms, 50ms]}
        topology: {regions: {dc: {nodes: 1}}}
        components: {api: {kind: service, workers: 1, service-time: "${work}"}}
        workload: [{name: users, target: api, rate: 5/s}]
        expect: [{that: availability > 50%}]
        """;

    private readonly string _root = Directory.CreateTempSubdirectory("simlab-output-").FullName;

    /// <summary>The scenario on standard input.</summary>
    public string Scenario { get; set; } = TwoDesigns;

    public string this[string name] => Path.Combine(_root, name);

    public string Read(string name) => File.ReadAllText(this[name]);

    /// <summary>
    /// Runs a command in this process, checks its exit code, and returns its standard error. The time limit is reached
    /// at the start of run number <paramref name="stopAtRun"/>, counted from one.
    /// </summary>
    public string Expect(int exit, string line, int? stopAtRun = null)
    {
        int runs = 0;
        (int actual, string output, string error) = InProcessCli.Run(
            Scenario,
            shell =>
                stopAtRun is null
                    ? Laboratory.Create()
                    : new ObservedLaboratory
                    {
                        BeforeRun = (_, options) =>
                        {
                            shell.Stop.TimeLimit = ++runs >= stopAtRun ? TimeSpan.Zero : null;
                            return options;
                        },
                    },
            [.. line.Split(' ').Select(word => word.Replace("@", _root, StringComparison.Ordinal))]
        );
        Assert.True(exit == actual, $"{line} exited with {actual}:\n{output}{error}");
        return error;
    }

    /// <summary>Runs a shell command in the folder, and returns its output.</summary>
    public string Sh(string command)
    {
        Requirement.Linux("GNU coreutils");
        ProcessStartInfo start = new("sh", ["-c", command])
        {
            WorkingDirectory = _root,
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        using Process process = Process.Start(start)!;
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
        return output.Trim();
    }

    /// <summary>Returns the relative path of everything below a folder, with the hash of each file.</summary>
    public string[] Snapshot(string folder) =>
        [
            .. Directory
                .GetFileSystemEntries(this[folder], "*", SearchOption.AllDirectories)
                .Select(path => $"{Path.GetRelativePath(this[folder], path)} {HashOf(path)}")
                .Order(StringComparer.Ordinal),
        ];

    public void Dispose() => Directory.Delete(_root, recursive: true);

    private static string HashOf(string path) =>
        File.Exists(path) ? Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(path))) : "";
}
