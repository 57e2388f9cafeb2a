using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Commands;

/// <summary>Copies a bundled scenario for <c>new</c> and <c>init</c>, with a schema link for editors.</summary>
internal static class ScenarioTemplate
{
    private const string TypingsFile = "simlab.d.ts";
    private const string SchemaFile = "scenario.v1.schema.json";
    private const string SchemaLink = "# yaml-language-server: $schema=";

    /// <summary>The templates for the user's own code, which are not among the bundled scenarios.</summary>
    public static IReadOnlyList<string> Starters { get; } = ["script", "actors"];

    /// <summary>Returns a bundled scenario without its schema link, which resolves only in a clone.</summary>
    public static string ReadTemplate(string name)
    {
        string text = BundledScenarios.Find(FolderOf(name) + name)!;
        return text.StartsWith(SchemaLink, StringComparison.Ordinal)
            ? text[(text.IndexOf('\n') + 1)..]
            : text;
    }

    /// <summary>Returns a template as one text, with its script inline.</summary>
    public static string ReadWithScript(string name) =>
        ScriptFiles.Inline(ReadTemplate(name), file => BundledScenarios.FindScript(FolderOf(name) + file));

    /// <summary>
    /// Writes the scenario, and its scripts and the files for editors next to it. An existing schema is kept, because
    /// it may describe extensions.
    /// </summary>
    public static void Write(Shell shell, ILaboratory laboratory, string name, string path)
    {
        string Beside(string file) => Path.Combine(Path.GetDirectoryName(path) ?? "", file);

        // Without a seed, the copy runs with several.
        string text = string.Join(
            '\n',
            ReadTemplate(name).Split('\n').Where(line => !line.StartsWith("seed:", StringComparison.Ordinal))
        );
        List<(string Path, string Text)> others = [];
        foreach (string script in ScriptFiles.NamedIn(text))
        {
            // The scenario's own script takes the name of the copy, so that two copies do not share it.
            string copy =
                script == name + ".js" ? FileName.Of(Path.GetFileNameWithoutExtension(path)) + ".js" : script;
            if (File.Exists(Beside(copy)) || copy == Path.GetFileName(path))
            {
                throw new CommandFailure(
                    ExitCode.CannotWrite,
                    $"the script's name {Beside(copy)} is taken; choose another name with --file"
                );
            }

            text = text.Replace(script, copy, StringComparison.Ordinal);
            others.Add((Beside(copy), BundledScenarios.FindScript(FolderOf(name) + script)!));
        }

        if (Starters.Contains(name, StringComparer.Ordinal) && !File.Exists(Beside(TypingsFile)))
        {
            others.Add(
                (
                    Beside(TypingsFile),
                    SchemaCommand.TypingsOf(
                        shell,
                        laboratory,
                        new ScenarioSource { Path = name, Text = ReadWithScript(name) }
                    )
                )
            );
        }

        if (!File.Exists(Beside(SchemaFile)))
        {
            others.Add((Beside(SchemaFile), laboratory.Schema));
        }

        FileOutput.WriteTo(path, () =>
            AtomicFiles.Write([(path, $"{SchemaLink}{SchemaFile}\n{text}"), .. others])
        );
        others.ForEach(file => shell.Say($"wrote {file.Path}"));
    }

    private static string FolderOf(string name) =>
        Starters.Contains(name, StringComparer.Ordinal) ? "templates/" : "";
}
