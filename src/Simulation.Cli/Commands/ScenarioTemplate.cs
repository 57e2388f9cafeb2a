using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Reports.Files;

namespace Simulation.Cli.Commands;

/// <summary>Copies a bundled scenario for <c>new</c> and <c>init</c>, with a schema link for editors.</summary>
internal static class ScenarioTemplate
{
    private const string SchemaFile = "scenario.v1.schema.json";
    private const string SchemaLink = "# yaml-language-server: $schema=";

    /// <summary>Returns a bundled scenario without its schema link, which resolves only in a clone.</summary>
    public static string ReadTemplate(string name)
    {
        string text = BundledScenarios.Find(name)!;
        return text.StartsWith(SchemaLink, StringComparison.Ordinal)
            ? text[(text.IndexOf('\n') + 1)..]
            : text;
    }

    /// <summary>
    /// Writes the scenario and the schema next to it. An existing schema is kept, because it may describe extensions.
    /// </summary>
    public static void Write(Shell shell, ILaboratory laboratory, string name, string path)
    {
        (string, string) scenario = (path, $"{SchemaLink}{SchemaFile}\n{ReadTemplate(name)}");
        string schema = Path.Combine(Path.GetDirectoryName(path) ?? "", SchemaFile);
        bool hasSchema = File.Exists(schema);
        FileOutput.WriteTo(
            path,
            () => AtomicFiles.Write(hasSchema ? [scenario] : [scenario, (schema, laboratory.Schema)])
        );
        if (!hasSchema)
        {
            shell.Say($"wrote {schema}");
        }
    }
}
