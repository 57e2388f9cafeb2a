using System.Reflection;
using System.Xml.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Emit;
using Simulation.Testing;
using Simulation.Tests.Architecture;

namespace Simulation.Tests.Contracts;

/// <summary>Compiles and runs programs that were written for the release 9ca0a2c.</summary>
[Landing]
public sealed class SourceCompatibilityTests
{
    private const string ImplicitUsings =
        "global using System; global using System.Collections.Generic; global using System.Linq;";

    private static readonly MetadataReference[] References =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
            .Split(Path.PathSeparator)
            .Where(path => !path.EndsWith("Tests.dll", StringComparison.Ordinal))
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    private static readonly string Aliases = string.Concat(
        XDocument
            .Load(Repository.PathOf("src", "Simulation.Cli", "Compatibility", "Simlab.Compatibility.props"))
            .Descendants("Using")
            .Select(item =>
                $"global using {item.Attribute("Alias")!.Value} = {item.Attribute("Include")!.Value};"
            )
    );

    [SlowFact]
    public void An_old_program_runs_a_scenario_and_finds_catalogue_entries() =>
        Assert.Equal("Held False kv-store crash True bank register True", Run("Runs", Sample("Runs")));

    [SlowFact]
    public void An_old_extension_keeps_its_isolation_and_message_size() =>
        Assert.Equal("True 67", Run("Extensions", Sample("Extensions")));

    [SlowFact]
    public void An_old_program_writes_reports_with_the_aliases() =>
        Assert.Equal(
            "shop 5 True b node runs-on False 11",
            Run("Reports", Aliases, Sample("Runs"), Sample("Reports"))
        );

    [SlowFact]
    public void The_old_documentation_examples_compile() =>
        Compile([
            .. Directory
                .GetFiles(Repository.PathOf("tests", "data", "libraries", "of-9ca0a2c"), "*.cs")
                .Select(File.ReadAllText),
        ]);

    [Fact]
    public void A_forwarder_is_never_ambiguous_with_a_current_type()
    {
        ILookup<bool, Type> byObsolete = LabAssemblies
            .All.SelectMany(assembly => assembly.GetExportedTypes())
            .ToLookup(type => type.IsDefined(typeof(ObsoleteAttribute), inherit: false));

        // A current program imports only namespaces that contain a current type.
        IEnumerable<Type> ambiguous = byObsolete[true]
            .Where(old => byObsolete[false].Any(type => type.Name == old.Name))
            .Where(old => byObsolete[false].Any(type => type.Namespace == old.Namespace));

        Assert.NotEmpty(byObsolete[true]);
        Assert.Empty(ambiguous);
    }

    private static string Sample(string name) =>
        File.ReadAllText(Repository.PathOf("tests", "data", "programs", "of-9ca0a2c", name + ".cs"));

    private static object? Run(string type, params string[] sources) =>
        Assembly.Load(Compile(sources)).GetType("Shop." + type)!.GetMethod("Describe")!.Invoke(null, null);

    private static byte[] Compile(string[] sources)
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        using MemoryStream image = new();
        EmitResult result = CSharpCompilation
            .Create(
                "OldProgram",
                sources
                    .Append(ImplicitUsings)
                    .Select(source => CSharpSyntaxTree.ParseText(source, cancellationToken: cancellation)),
                References,
                new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)
            )
            .Emit(image, cancellationToken: cancellation);

        Assert.Empty(result.Diagnostics.Where(problem => problem.Severity == DiagnosticSeverity.Error));
        return image.ToArray();
    }
}
