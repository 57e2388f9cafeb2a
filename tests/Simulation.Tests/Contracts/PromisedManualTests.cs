using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>
/// A program that follows the manual of 9cf8b0b0 keeps working. <c>tests/data/manual</c> has that manual's names,
/// programs and scenarios. No seed or fingerprint is promised.
/// </summary>
[Landing]
public sealed class PromisedManualTests
{
    private const string ImplicitUsings = """
        global using System; global using System.Collections.Generic; global using System.IO; global using System.Linq;
        global using System.Net.Http; global using System.Threading; global using System.Threading.Tasks;
        """;

    private static readonly string Folder = Repository.PathOf("tests", "data", "manual");

    [Fact]
    public void Every_promised_name_is_visible_in_its_assembly() =>
        Assert.All(
            File.ReadLines(Path.Combine(Folder, "api.tsv")).Where(line => !line.StartsWith('#')),
            line =>
            {
                string[] fields = line.Split('\t');
                Type type = Assert.Single(Assembly.Load(fields[0]).GetExportedTypes(), one =>
                    one.FullName!.Replace('+', '.') == fields[1]
                );
                Assert.Empty(
                    fields[2..].SelectMany(members => members.Split(' ')).Except(VisibleNames(type))
                );
            }
        );

    /// <summary>The programs get their own assembly name, because this assembly can see internal members.</summary>
    [SlowFact]
    public void The_programs_compile()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        var compilation = CSharpCompilation.Create(
            "Manual",
            Directory
                .GetFiles(Folder, "*.cs", SearchOption.AllDirectories)
                .Select(File.ReadAllText)
                .Append(ImplicitUsings)
                .Select(source => CSharpSyntaxTree.ParseText(source, cancellationToken: cancellation)),
            ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
                .Split(Path.PathSeparator)
                .Where(path => !path.EndsWith("Tests.dll", StringComparison.Ordinal))
                .Select(path => MetadataReference.CreateFromFile(path)),
            new(OutputKind.ConsoleApplication, nullableContextOptions: NullableContextOptions.Enable)
        );

        Assert.DoesNotContain(compilation.GetDiagnostics(cancellation), problem =>
            problem.Severity == DiagnosticSeverity.Error
        );
    }

    [SlowFact]
    public void The_compiled_library_loads_and_runs()
    {
        var run = SimlabProgram.Run(["run", "library.yaml", "--no-report"], Path.Combine(Folder, "library"));

        Assert.True(run.Exit == 0, run.Output + run.Error);
    }

    [SlowFact]
    public void The_scenarios_load()
    {
        var run = SimlabProgram.Run([
            "validate",
            .. Directory.GetFiles(Path.Combine(Folder, "scenarios"), "*.yaml"),
        ]);

        Assert.True(run.Exit == 0, run.Output + run.Error);
    }

    private static IEnumerable<string> VisibleNames(Type type) =>
        from member in type.GetMembers(
            BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static
        )
        where
            member switch
            {
                FieldInfo field => field.IsPublic || field.IsFamily,
                PropertyInfo property => property.GetAccessors(nonPublic: true).Any(IsVisible),
                MethodBase method => IsVisible(method),
                _ => false,
            }
        // An extension property is only a method.
        select member.Name.Replace("get_", "", StringComparison.Ordinal);

    private static bool IsVisible(MethodBase method) =>
        method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly;
}
