using System.Xml.Linq;
using Simulation.Experiments.Runs;
using Simulation.Testing;

namespace Simulation.Tests.Architecture;

public sealed class ImportTests
{
    /// <summary>The projects and packages that each project may reference.</summary>
    private static readonly (string Project, string[] Projects, string[] Packages)[] AllowedDependencies =
    [
        ("Simulation.Kernel", [], ["Akka", "HdrHistogram"]),
        ("Simulation.Histories", ["Kernel"], []),
        (
            "Simulation.Components",
            ["Kernel", "Histories"],
            ["Akka", "Polly.Core", "Polly.RateLimiting", "System.Threading.RateLimiting"]
        ),
        (
            "Simulation.Services",
            ["Kernel", "Histories", "Components"],
            ["Akka", "Polly.Core", "Polly.RateLimiting"]
        ),
        ("Simulation.Stores", ["Kernel", "Histories", "Components"], ["Akka"]),
        ("Simulation.DataTier", ["Kernel", "Histories", "Components", "Stores"], ["Akka"]),
        ("Simulation.Messaging", ["Kernel", "Histories", "Components"], ["Akka"]),
        ("Simulation.Platform", ["Kernel", "Histories", "Components", "Services", "Messaging"], ["Akka"]),
        (
            "Simulation.Catalogue",
            ["Kernel", "Components", "Services", "Stores", "Messaging", "DataTier", "Platform"],
            []
        ),
        ("Simulation.Scripts", ["Kernel", "Histories", "Components"], ["Jint"]),
        ("Simulation.Checkers", ["Kernel", "Histories"], []),
        ("Simulation.Results", ["Kernel", "Histories"], []),
        ("Simulation.Language", ["Kernel", "Histories", "Components", "Results"], ["YamlDotNet"]),
        (
            "Simulation.Measurement",
            ["Kernel", "Histories", "Components", "Checkers", "Results", "Language"],
            []
        ),
        (
            "Simulation.Scenarios",
            [
                "Kernel",
                "Histories",
                "Components",
                "Checkers",
                "Results",
                "Language",
                "Measurement",
                "Scripts",
            ],
            []
        ),
        (
            "Simulation.Reports",
            ["Kernel", "Histories", "Checkers", "Results"],
            ["Spectre.Console", "HdrHistogram", "Msagl"]
        ),
        (
            "Simulation.KnownAnswers",
            [
                "Kernel",
                "Histories",
                "Components",
                "Services",
                "Stores",
                "DataTier",
                "Platform",
                "Catalogue",
                "Checkers",
                "Results",
                "Language",
                "Measurement",
                "Scenarios",
                "Reports",
            ],
            []
        ),
        (
            "Simulation.Real",
            [
                "Kernel",
                "Histories",
                "Components",
                "Stores",
                "Messaging",
                "Results",
                "Language",
                "Measurement",
                "Scenarios",
            ],
            ["MongoDB.Driver", "Npgsql", "RabbitMQ.Client"]
        ),
        (
            "Simulation.Campaigns",
            [],
            [
                "Akka",
                "Akka.Cluster",
                "Akka.Cluster.Sharding",
                "Akka.Persistence",
                "Npgsql",
                "Akka.Persistence.Sql",
                "Microsoft.Data.Sqlite",
            ]
        ),
        ("Simulation.Import", ["Kernel"], ["Mono.Cecil", "YamlDotNet"]),
        ("Simulation.Runtime", [], ["Mono.Cecil"]),
        (
            "Simulation.Applications",
            [
                "Kernel",
                "Histories",
                "Components",
                "Results",
                "Language",
                "Measurement",
                "Scenarios",
                "Runtime",
            ],
            []
        ),
        ("Simulation.Server", ["Reports", "Campaigns"], []),
        (
            "Simulation.Experiments",
            [
                "Kernel",
                "Histories",
                "Components",
                "Results",
                "Language",
                "Measurement",
                "Scenarios",
                "Reports",
                "Campaigns",
            ],
            []
        ),
        (
            "Simulation.Cli",
            [
                "Kernel",
                "Histories",
                "Components",
                "Stores",
                "DataTier",
                "Catalogue",
                "Checkers",
                "Results",
                "Language",
                "Measurement",
                "Scenarios",
                "Reports",
                "Experiments",
                "KnownAnswers",
                "Real",
                "Campaigns",
                "Server",
                "Import",
                "Runtime",
                "Applications",
            ],
            ["Jint", "System.CommandLine", "Spectre.Console"]
        ),
    ];

    public static TheoryData<string> Projects => [.. AllowedDependencies.Select(arrow => arrow.Project)];

    [Fact]
    public void Every_project_has_a_list_of_allowed_dependencies()
    {
        IEnumerable<string> found = Directory
            .GetDirectories(Path.Combine(Repository.Root, "src"), "Simulation.*")
            .Select(folder => Path.GetFileName(folder)!);

        Assert.Equal(AllowedDependencies.Select(arrow => arrow.Project).Order(), found.Order());
    }

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_project_references_only_its_allowed_dependencies(string project)
    {
        (_, string[] projects, string[] packages) = AllowedDependencies.Single(arrow =>
            arrow.Project == project
        );
        XDocument file = XDocument.Load(Path.Combine(Repository.Root, "src", project, project + ".csproj"));

        Assert.Subset(
            projects.Select(name => $"../Simulation.{name}/Simulation.{name}.csproj").ToHashSet(),
            file.Descendants("ProjectReference").Select(item => item.Attribute("Include")!.Value).ToHashSet()
        );
        Assert.Subset(
            packages.ToHashSet(),
            file.Descendants("PackageReference").Select(item => item.Attribute("Include")!.Value).ToHashSet()
        );
    }

    [Fact]
    public void Experiments_use_neither_the_console_nor_the_command_line() =>
        Assert.DoesNotContain(
            typeof(BatchRunner).Assembly.GetReferencedAssemblies().Select(one => one.Name),
            name => name is "System.Console" or "Spectre.Console" or "System.CommandLine" or "simlab"
        );

    [SlowFact]
    [Landing]
    public void Folders_form_no_new_dependency_cycles() =>
        Violations.AssertNoneButKnown(KnownViolations.Cycles, new FolderGraph(SourceTrees.All).FindCycles());

    [Theory]
    [InlineData("Simulation.Checkers")]
    [InlineData("Simulation.Histories")]
    public void Histories_and_checkers_take_only_time_invariants_and_streams_from_the_kernel(string project)
    {
        IEnumerable<string> imports = Repository
            .SourceFiles.Where(file => file.StartsWith(project + "/", StringComparison.Ordinal))
            .SelectMany(file => Repository.Source(file).Split('\n'))
            .Where(line => line.StartsWith("using Simulation.Kernel", StringComparison.Ordinal))
            .Distinct();

        Assert.Subset(
            new HashSet<string>
            {
                "using Simulation.Kernel;",
                "using Simulation.Kernel.Archives;",
                "using Simulation.Kernel.Streams;",
                "using Simulation.Kernel.Time;",
            },
            imports.ToHashSet()
        );
    }
}
