using System.Text.RegularExpressions;
using Simulation.Testing;

namespace Simulation.Tests.Architecture;

/// <summary>Keeps new code from writing a user's file without <c>AtomicFiles</c>.</summary>
public sealed partial class FileWriterTests
{
    /// <summary>The files and folders that may write directly.</summary>
    private static readonly string[] Allowed =
    [
        // The atomic writer.
        "Simulation.Reports/Files/PendingFile.cs",
        // These write into a staging folder, or publish its files by renaming them.
        "Simulation.Cli/Stored/ResultFiller.cs",
        "Simulation.Cli/Sweeps/ClusterSecret.cs",
        "Simulation.Experiments/Runs/EventLogRun.cs",
        "Simulation.Reports/Files/HistoryFiles.cs",
        "Simulation.Reports/Files/LatestLink.cs",
        "Simulation.Reports/Files/ResultPublisher.cs",
        "Simulation.Reports/Files/ResultsFolder.cs",
        "Simulation.Reports/Files/StagingFolder.cs",
        "Simulation.Reports/Traces/EventsJsonl.cs",
        // Temporary files, the runtime cache, and the working folders of servers.
        "Simulation.Applications/Servers/Native/",
        "Simulation.Applications/Servers/ServerDisk.cs",
        "Simulation.Applications/Storage/NodeFolders.cs",
        "Simulation.Campaigns/Storage/CampaignLock.cs",
        "Simulation.Campaigns/Storage/SqliteStore.cs",
        "Simulation.Cli/Benchmarks/ProcessBenchmarks.cs",
        "Simulation.Cli/Commands/ExportCommand.cs",
        "Simulation.Cli/Commands/HistorySource.cs",
        "Simulation.Kernel/Archives/Archive.cs",
        "Simulation.KnownAnswers/Monitoring/PromtoolFiles.cs",
        "Simulation.Real/Kubernetes/ControlPlane.cs",
        "Simulation.Real/Targets/StartedServer.cs",
        "Simulation.Runtime/",
        // Append-only journals and logs.
        "Simulation.Real/Guarding/",
        // Separate programs.
        "samples/",
    ];

    [Fact]
    public void Only_the_listed_code_bypasses_the_atomic_writer() =>
        Assert.Equal(
            Allowed.Order(StringComparer.Ordinal),
            Repository
                .SourceFiles.Where(file => WritesFile().IsMatch(Repository.Source(file)))
                .Select(file =>
                    Array.Find(Allowed, one => file.StartsWith(one, StringComparison.Ordinal)) ?? file
                )
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
        );

    [Theory]
    [InlineData("await File.WriteAllTextAsync(path, text);")]
    [InlineData("System.IO.File.Copy(from, to);")]
    [InlineData("using FileStream file = new(path, FileMode.Create);")]
    [InlineData("File.Open(path, FileMode.Open, FileAccess.Write);")]
    [InlineData("using StreamWriter text = new(path);")]
    [InlineData("var text = new StreamWriter(Path.Combine(folder, name));")]
    [InlineData("new FileInfo(path).CreateText();")]
    public void The_rule_recognizes_a_direct_write(string code) => Assert.Matches(WritesFile(), code);

    [GeneratedRegex(
        @"((?<![.\w])|IO\.)File\.(Write|Append|Create|Copy|Move|Replace)|\.(OpenWrite\(|(Create|Append)Text\(\))"
            + @"|\bFileMode\.(Create|OpenOrCreate|Truncate|Append)|\bFileAccess\.(Read)?Write\b|\bZipFile\."
            + @"|\bStreamWriter( \w+ = new)?\(\s*(\$?""|\w*([Pp]ath|[Ff]ile|[Nn]ame|[Tt]arget)\b)"
    )]
    private static partial Regex WritesFile();
}
