using System.Reflection;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Commands;

/// <summary>The sample applications embedded in simlab, which <c>new</c> copies with their scenarios.</summary>
internal static class ApplicationSamples
{
    private const string Prefix = "samples/";

    /// <summary>Each sample's folder, and the command to try first.</summary>
    private static readonly (string Name, string FirstCommand)[] Samples =
    [
        ("payments", "sweep payments.yaml --seeds 1..20"),
        ("akka-cluster", "run first-seed-node.yaml"),
        ("postgres", "sweep lost-update.yaml --seeds 1..10"),
        ("redis", "sweep lock.yaml --seeds 1..10"),
        ("aspire", "run dual-write.yaml"),
    ];

    /// <summary>The template names, such as <c>dotnet-payments</c>.</summary>
    public static IEnumerable<string> Templates => Samples.Select(sample => TemplateOf(sample.Name));

    /// <summary>Copies a sample into a folder, which must not exist yet.</summary>
    public static void Write(Shell shell, string template, string folder)
    {
        if (folder == "-")
        {
            throw new CommandFailure(
                ExitCode.WrongCommand,
                $"{template} has several files, so --file must name a folder"
            );
        }

        if (Path.Exists(folder))
        {
            throw new CommandFailure(
                ExitCode.CannotWrite,
                $"{folder} already exists; choose another name with --file"
            );
        }

        (string name, string firstCommand) = Samples.First(sample => TemplateOf(sample.Name) == template);
        try
        {
            FileOutput.WriteTo(folder, () => Copy($"{Prefix}{name}/", folder));
        }
        catch (CommandFailure)
        {
            // A part of the sample would make the next attempt fail, because the folder exists.
            StagingFolder.Delete(folder);
            throw;
        }

        shell.Say(
            $"wrote {folder}; next: cd {ShellArgument.Quote(folder)} && dotnet build && simlab {firstCommand}"
        );
    }

    private static string TemplateOf(string name) => "dotnet-" + name;

    private static void Copy(string prefix, string folder)
    {
        var assembly = Assembly.GetExecutingAssembly();
        foreach (string resource in assembly.GetManifestResourceNames())
        {
            if (resource.StartsWith(prefix, StringComparison.Ordinal))
            {
                string path = Path.Combine(folder, resource[prefix.Length..].Replace('\\', '/'));
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                using Stream source = assembly.GetManifestResourceStream(resource)!;
                AtomicFiles.Write(path, source.CopyTo);
            }
        }
    }
}
