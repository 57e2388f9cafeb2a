using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>Creates a scenario file by copying a bundled scenario.</summary>
internal sealed class NewCommand : Command
{
    private const string Extension = ".yaml";
    private const string TagsKey = "tags:";
    private const int SuggestionsMax = 5;

    public NewCommand(Shell shell, ILaboratory laboratory)
        : base("new", "Copy a bundled scenario, such as hello-partition, or a sample application.")
    {
        string[] names =
        [
            .. BundledScenarios.Names,
            .. ScenarioTemplate.Starters,
            .. ApplicationSamples.Templates,
        ];
        Argument<string> template = CommonOptions.WordArgument(
            "TEMPLATE",
            "The bundled scenario to copy (see 'simlab list scenarios'), 'script' to start your own logic, "
                + "'actors' to start your own protocol, or a sample application: "
                + $"{string.Join(" or ", ApplicationSamples.Templates)}. A sample is copied into a new folder."
        );
        template.HelpName = "TEMPLATE";
        template.CompletionSources.Add(names);
        template.Validators.Add(result =>
        {
            string requested = result.Tokens[0].Value;
            if (!names.Contains(requested, StringComparer.Ordinal))
            {
                result.AddError(UnknownTemplateMessage(requested));
            }
        });
        Option<string?> file = CommonOptions.FileOption("TEMPLATE.yaml");
        Add(template);
        Add(file);
        SetAction(parsed =>
        {
            string name = parsed.GetValue(template)!;
            if (ApplicationSamples.Templates.Contains(name, StringComparer.Ordinal))
            {
                ApplicationSamples.Write(shell, name, parsed.GetValue(file) ?? name);
            }
            else
            {
                WriteScenario(shell, laboratory, name, parsed.GetValue(file) ?? name + Extension);
            }

            return (int)ExitCode.Held;
        });
    }

    private static void WriteScenario(Shell shell, ILaboratory laboratory, string name, string path)
    {
        if (File.Exists(path))
        {
            throw new CommandFailure(
                ExitCode.CannotWrite,
                $"{path} already exists; choose another name with --file"
            );
        }

        string text = ScenarioTemplate.ReadWithScript(name);
        if (path == "-")
        {
            shell.Out.Write(text);
        }
        else
        {
            ScenarioTemplate.Write(shell, laboratory, name, path);
            string verb = text.Contains("\nreal:", StringComparison.Ordinal) ? "real" : "run";
            shell.Say($"wrote {path}; next: simlab {verb} {path}");
        }
    }

    private static string UnknownTemplateMessage(string word)
    {
        string[] similar = Likeness.Nearest(
            word,
            [.. BundledScenarios.Names, .. ScenarioTemplate.Starters, .. ApplicationSamples.Templates]
        )
            is { } nearest
            ? [nearest]
            :
            [
                .. ApplicationSamples
                    .Templates.Where(name => name.Contains(word, StringComparison.OrdinalIgnoreCase))
                    .Concat(BundledScenarios.Names.Where(name => IsAbout(name, word)))
                    .Take(SuggestionsMax),
            ];
        return $"there is no bundled scenario '{word}'"
            + (similar.Length == 0 ? ". " : $", did you mean {string.Join(" or ", similar)}? ")
            + "The argument is the scenario to copy (see 'simlab list scenarios'), and --file names the copy: "
            + $"simlab new {similar.FirstOrDefault("hello-partition")} --file mine.yaml";
    }

    /// <summary>Returns whether a bundled scenario's name or tags contain the word.</summary>
    private static bool IsAbout(string name, string word) =>
        BundledScenarios
            .Find(name)!
            .Split('\n')
            .Where(line => line.StartsWith(TagsKey, StringComparison.Ordinal))
            .Select(line => line[TagsKey.Length..])
            .Append(name)
            .Any(text => text.Contains(word, StringComparison.OrdinalIgnoreCase));
}
