using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Simulation.Reports.Files;
using Simulation.Testing;
using Simulation.Tests.Guards;

namespace Simulation.Tests.Cli;

/// <summary>
/// A copy of a project whose results release f0f00816 stored in another folder. Its <c>exports.tsv</c> has the start of
/// the SHA-256 hash of what that release's <c>simlab export RUN --to FORMAT --file -</c> printed.
/// </summary>
internal sealed partial class StoredProject : IDisposable
{
    public const string Full = "results/register/287239";
    public const string WithoutHistory = "results/busy/abc4fd";
    public const string SharedLean = "results/shared/e44348";
    public const string Failing = "results/designs/d45d9a/runs/98a336-raft-seed-1";
    public const string WithExtension = "results/extension/494e3a";

    private static readonly string Data = Repository.PathOf("tests", "data", "project-of-f0f00816");

    public StoredProject() => Copy(Data, Site.PathOf(""));

    /// <summary>Copies what a release wrote for <c>tests/data/stored/stale.yaml</c> instead.</summary>
    public StoredProject(string release)
    {
        Copy(Repository.PathOf("tests", "data", "stored", release), Site.PathOf(""));
        File.Copy(Repository.PathOf("tests", "data", "stored", "stale.yaml"), Site.PathOf("stale.yaml"));
    }

    public static TheoryData<string> Releases =>
        [
            "9ca0a2c",
            "bac3203",
            "f0f00816",
            "34a67d38",
            "a91a040b",
            "7ebf9f9f",
            "d017478d",
            "a77aa22e",
            "9cf8b0b0",
        ];

    /// <summary>The exports of the release. The workload is empty for all workloads.</summary>
    public static IEnumerable<(string Run, string Format, string Workload, string Hash)> Exports =>
        from line in File.ReadLines(Path.Combine(Data, "exports.tsv")).Skip(1)
        let fields = line.Split('\t')
        select ("results/" + fields[0], fields[1], fields[2], fields[3]);

    /// <summary>The release's full run, followed by its lean run if it could store one.</summary>
    public string[] ReleasedRuns => Has("results/lean") ? [RunIn("full"), RunIn("lean")] : [RunIn("full")];

    /// <summary>The release's Jepsen export. The key field of 9ca0a2c is converted to Jepsen's tuple.</summary>
    public string ReleasedHistory => KeyFieldRegex().Replace(Read("history.edn"), ":value [${key} ${value}]");

    public Site Site { get; } = new();

    public static string HashOf(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..16];

    public static void Copy(string source, string target)
    {
        foreach (string file in Directory.EnumerateFiles(source, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(target, Path.GetRelativePath(source, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy, overwrite: true);
        }
    }

    /// <summary>Returns the path of the only run in a folder below <c>results</c>.</summary>
    public string RunIn(string name) =>
        Directory
            .GetDirectories(Site.PathOf($"results/{name}"))
            .Single(path => Path.GetFileName(path) != "latest");

    /// <summary>Runs a command in the test's process. It must end with an exit code.</summary>
    public static string Expect(int expected, params string[] words)
    {
        (int exit, string output, string error) = InProcessCli.Run("", words);
        Assert.True(exit == expected, $"simlab {string.Join(' ', words)} ended with {exit}: {error}");
        return output;
    }

    /// <summary>Makes a stored run give another result, as a corrected model would.</summary>
    public void ChangeModel(string run) =>
        Edit($"{run}/scenario.resolved.yaml", "duration: 2s", "duration: 1900ms");

    /// <summary>Makes a stored fingerprint differ from that of a repeat, although the history is the same.</summary>
    public void ChangeFingerprint(string run)
    {
        const string Key = "\"fingerprint\": \"";
        string old = Read($"{run}/result.json").Split(Key)[1][..16];
        Edit($"{run}/result.json", Key + old, Key + "0123456789abcdef");
    }

    public void Edit(string file, string old, string changed)
    {
        Assert.Contains(old, Read(file), StringComparison.Ordinal);
        Site.Write(file, Read(file).Replace(old, changed, StringComparison.Ordinal));
    }

    public string Read(string file) => File.ReadAllText(LatestLink.Resolve(Site.PathOf(file)));

    public bool Has(string file) => Path.Exists(LatestLink.Resolve(Site.PathOf(file)));

    /// <summary>Returns the name and hash of every file below a folder.</summary>
    public List<(string File, string Hash)> Snapshot(string folder) =>
        [
            .. Directory
                .EnumerateFiles(Site.PathOf(folder), "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .Select(file => (file, HashOf(File.ReadAllText(file)))),
        ];

    /// <summary>Runs a command, whose words are separated by spaces, in the project's folder.</summary>
    public async Task<(int Exit, string Output, string Error)> RunAsync(string line)
    {
        Process process = Site.Start(line.Split(' '));
        CancellationToken cancel = TestContext.Current.CancellationToken;
        string[] streams = await Task.WhenAll(
            process.StandardOutput.ReadToEndAsync(cancel),
            process.StandardError.ReadToEndAsync(cancel)
        );
        await process.WaitForExitAsync(cancel);
        return (process.ExitCode, streams[0], streams[1]);
    }

    /// <summary>Runs a command that must end with an exit code, and returns its standard output.</summary>
    public async Task<string> ExpectAsync(int expected, string line)
    {
        (int exit, string output, string error) = await RunAsync(line);
        Assert.True(exit == expected, $"simlab {line} ended with {exit}: {error}");
        return output;
    }

    /// <summary>
    /// Runs a command in the test's process. A leading <c>@</c> in an argument expands to the project's folder.
    /// </summary>
    public (int Exit, string Output, string Error) RunHere(string line) =>
        InProcessCli.Run(
            "",
            [.. line.Split(' ').Select(word => word.StartsWith('@') ? Site.PathOf("") + word[1..] : word)]
        );

    /// <summary>Calls <see cref="RunHere"/>, checks the exit code, and returns the standard output.</summary>
    public string ExpectHere(int expected, string line)
    {
        (int exit, string output, string error) = RunHere(line);
        Assert.True(exit == expected, $"simlab {line} ended with {exit}: {error}");
        return output;
    }

    public void Dispose() => Site.Dispose();

    [GeneratedRegex(":key (?<key>[^,]+), :value (?<value>[^,]+)")]
    private static partial Regex KeyFieldRegex();
}
