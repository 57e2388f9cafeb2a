using System.Text.RegularExpressions;
using Simulation.Testing;

namespace Simulation.Tests.Architecture;

/// <summary>Keeps new code from bypassing the gate for user code and the reader for scenario files.</summary>
public sealed partial class GateTests
{
    /// <summary>Projects that act on the command line. All others act only on scenarios and histories.</summary>
    private static readonly string[] Hosts =
    [
        "Cli",
        "Experiments",
        "Server",
        "Campaigns",
        "Real",
        "Reports",
        "KnownAnswers",
        "Import",
    ];

    [Fact]
    public void Only_extensions_and_applications_load_assemblies() =>
        Assert.Equal(
            [
                // A test finds its own delegate in the simulated process.
                "Simlab.Testing/DelegateReference.cs",
                // Hooks run on behalf of an application that is already running.
                "Simulation.Applications/Hooks/AssemblyHooks.cs",
                "Simulation.Applications/Hooks/LifetimeHooks.cs",
                "Simulation.Applications/Hooks/MachineHooks.cs",
                "Simulation.Applications/Processes/OpenSslEntropy.cs",
                "Simulation.Applications/Processes/ProcessStatics.cs",
                "Simulation.Applications/Processes/RouteLister.cs",
                "Simulation.Applications/Storage/SqliteLibrary.cs",
                "Simulation.Components/Extensions/UserAssembly.cs",
                "Simulation.Runtime/ApplicationLoadContext.cs",
                // Only simlab's own assemblies, in the program's folder.
            ],
            Repository.SourceFiles.Where(file => LoadsCode().IsMatch(Repository.Source(file)))
        );

    [Fact]
    public void Code_that_interprets_a_scenario_opens_no_file_and_starts_no_program() =>
        Assert.Equal(
            [
                // The test package starts the simulator.
                "Simlab.Testing/HostProcess.cs",
                "Simlab.Testing/Simulate.cs",
                "Simlab.Testing/TestProject.cs",
                "Simulation.Applications/Hooks/EnvironmentHooks.cs",
                "Simulation.Applications/Kinds/ApplicationBuild.cs",
                // Real servers, which the gate for user code has admitted.
                "Simulation.Applications/Servers/Native/FolderImage.cs",
                "Simulation.Applications/Servers/Native/Keeper.cs",
                "Simulation.Applications/Servers/Native/ServerFolder.cs",
                "Simulation.Applications/Servers/Native/TurnMonitor.cs",
                "Simulation.Applications/Servers/PostgresTemplate.cs",
                "Simulation.Applications/Servers/ServerDefinition.cs",
                "Simulation.Applications/Servers/ServerDisk.cs",
                "Simulation.Applications/Servers/SqlScript.cs",
                "Simulation.Applications/Storage/NodeFolders.cs",
                "Simulation.Applications/Threading/Watchdog.cs",
                "Simulation.Applications/Workers/WorkerPool.cs",
                "Simulation.Applications/Workers/WorkerProcess.cs",
                "Simulation.Components/Extensions/UserCodeGate.cs",
                // A temporary file with a generated name.
                "Simulation.Kernel/Archives/Archive.cs",
                // The .NET installation, the cache and the files of applications.
                "Simulation.Runtime/ApplicationFiles.cs",
                "Simulation.Runtime/ApplicationLoadContext.cs",
                "Simulation.Runtime/AssemblyRewriter.cs",
                "Simulation.Runtime/DotnetInstallation.cs",
                "Simulation.Runtime/FrameworkBinding.cs",
                "Simulation.Runtime/PatchedRuntime.cs",
                "Simulation.Runtime/RuntimeCache.cs",
                "Simulation.Runtime/RuntimeConfig.cs",
                "Simulation.Runtime/ScratchFolder.cs",
                // Only simlab's own assemblies, in the program's folder.
                // The SQL files of servers, after the gate for user code has allowed them.
                "Simulation.Scenarios/Loading/ProgramBinder.cs",
                // The search for installed servers.
                "Simulation.Scenarios/Running/InstalledPrograms.cs",
            ],
            Repository
                .SourceFiles.Where(file =>
                    !file.StartsWith("samples/", StringComparison.Ordinal)
                    && !Hosts.Any(host => file.StartsWith($"Simulation.{host}/", StringComparison.Ordinal))
                )
                .Where(file => OpensFileOrProgram().IsMatch(Repository.Source(file)))
                .Order(StringComparer.Ordinal)
        );

    [Theory]
    [InlineData("Simulation.Cli/Lab/Laboratory.cs")]
    [InlineData("Simulation.Cli/Serving/Workbench.cs")]
    public void The_command_line_reads_scenario_files_only_through_the_reader(string file) =>
        Assert.DoesNotMatch(@"\bFile\.|\bFileStream\b", Repository.Source(file));

    [GeneratedRegex(
        @"\bAssembly\.(Unsafe)?Load|\bAssemblyLoadContext\b|\bType\.GetType\((?!""Simulation\.)|\bCreateInstanceFrom\b|\bNativeLibrary\."
    )]
    private static partial Regex LoadsCode();

    [GeneratedRegex(
        @"(?<![.\w])File\.(Read|Open|Write|Append|Create|Copy|Move|Delete|Exists)"
            + @"|\bDirectory\.(Enumerate|GetFiles|GetDirectories|Exists|Create)"
            + @"|\b(FileStream|FileInfo|DirectoryInfo|ProcessStartInfo)\b|\bProcess\.Start\(|\bSystem\.IO\.File\b"
    )]
    private static partial Regex OpensFileOrProgram();
}
