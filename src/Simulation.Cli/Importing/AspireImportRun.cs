using System.Text;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Import.Aspire;
using Simulation.Import.Input;
using Simulation.Import.Writing;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Runtime;

namespace Simulation.Cli.Importing;

/// <summary>Imports an Aspire AppHost or manifest, writes the scenario and prints a summary.</summary>
internal sealed class AspireImportRun(Shell shell, ILaboratory laboratory, AspireOptions options)
{
    private const string ScratchPrefix = "simlab-aspire-";
    private const int SkippedShown = 5;

    private readonly OutputFiles _files = new(options.Folder, options.Name, AtomicFiles.Write);

    public bool OverwritesEdits { get; init; }

    /// <summary>Whether an AppHost must not be built or run.</summary>
    public bool RefusesCode { get; init; }

    /// <summary>Whether a manifest's projects run, as those of an AppHost always do.</summary>
    public bool StartsProjects { get; init; }

    public bool PrintsJson { get; init; }

    /// <summary>Returns whether a path is an AppHost or a manifest. An unreadable one is neither.</summary>
    public static bool Accepts(string path)
    {
        try
        {
            return IsBuildFile(path) || AppHost.Find(path) is not null || AspireManifest.Recognizes(path);
        }
        catch (Exception failure) when (IsUnreadable(failure))
        {
            return false;
        }
    }

    public ExitCode Execute(string path)
    {
        if (
            !OverwritesEdits
            && FileOutput.WriteTo(_files.ScenarioPath, () => _files.FindEdited([])) is { } edited
        )
        {
            throw new CommandFailure(
                ExitCode.CannotWrite,
                $"{edited} was edited or was not written by an import. Pass --force to overwrite it, "
                    + "or choose another --name."
            );
        }

        try
        {
            AspireApplication application = Read(path);
            ScenarioDraft scenario = new AspireWriter(application, options).Write();
            Validate(scenario, application.Log);
            FileOutput.WriteTo(_files.ScenarioPath, () => _files.Write(scenario));
            if (PrintsJson)
            {
                shell.Out.Write(JsonText.Write(JsonOf(application)));
            }
            else
            {
                shell.Print(TextOf(application, scenario));
            }

            return ExitCode.Held;
        }
        catch (Exception invalid) when (invalid is ImportException || IsUnreadable(invalid))
        {
            shell.Say(
                invalid is ImportException { HasPosition: true }
                    ? invalid.Message
                    : "simlab: " + invalid.Message
            );
            return ExitCode.WrongInput;
        }
    }

    private static bool IsBuildFile(string path) =>
        File.Exists(path) && Path.GetExtension(path) is ".csproj" or ".sln" or ".slnx";

    private static bool IsUnreadable(Exception failure) =>
        failure
            is IOException
                or UnauthorizedAccessException
                or InvalidDataException
                or BadImageFormatException;

    private AspireApplication Read(string path)
    {
        AspireOptions checking = options with
        {
            CheckAssembly = assembly =>
                ApplicationFiles.Check(assembly) is [var problem, ..] ? problem : null,
            ListRoutes = new RouteDiscovery(shell, laboratory, options, _files.ScenarioPath).ListRoutes,
        };
        if (AppHost.Find(path) is not { } file)
        {
            return IsBuildFile(path)
                ? throw new ImportException($"{path} is not an Aspire AppHost; pass the AppHost's folder")
                : AspireApplication.Import(
                    path,
                    StartsProjects ? checking : checking with { ListRoutes = null }
                );
        }

        if (RefusesCode)
        {
            throw new ImportException(
                $"{path} is an AppHost, and --no-extensions refuses to run its code. Import its manifest instead: "
                    + "'dotnet run -- --publisher manifest --output-path aspire-manifest.json' writes it."
            );
        }

        shell.Say($"building and running {path} to get its manifest");

        // The manifest can contain secrets, so it goes into a private folder.
        using IDisposable termination = shell.HeedKill();
        ScratchFolder.DeleteAbandoned(Path.GetTempPath(), ScratchPrefix);
        using ScratchFolder scratch = new(Path.GetTempPath(), ScratchPrefix);
        AppHost host = new(shell, file);
        return AspireApplication.Import(
            host.Publish(scratch.Path),
            checking with
            {
                AppHostFolder = host.Folder,
                Model = host.Model,
                FindAssembly = host.FindAssembly,
            }
        );
    }

    /// <summary>Loads the scenario, which starts nothing. A server that is not installed is only a warning.</summary>
    private void Validate(ScenarioDraft scenario, ImportLog log)
    {
        LoadedScenario loaded = laboratory.Load(
            new()
            {
                Path = _files.ScenarioPath,
                Text = scenario.Text.ToString(),
                ExtensionsRefused = null,
            }
        );
        if (
            loaded.Found.Any(one =>
                one.Severity == ProblemSeverity.Error && one.Code != ProblemCode.Extension
            )
        )
        {
            throw new ImportException(
                $"the imported scenario is not valid, so nothing was written:\n{loaded.Problems(false)}"
            );
        }

        log.Warnings.UnionWith(
            loaded.Found.Select(one => $"{one.Message}; {one.Suggestion}".TrimEnd(';', ' '))
        );
    }

    private string TextOf(AspireApplication application, ScenarioDraft scenario)
    {
        IEnumerable<string> Reasons(string? mark) =>
            scenario.Assumed.Where(one => one.Assumption.Marks == mark).Select(one => one.Assumption.Reason);

        StringBuilder text = new();
        ImportText.AppendList(
            text,
            "Runs",
            application
                .Components.GroupBy(one => one.Kind, one => one.Name)
                .Select(kind => $"{kind.Key}: {string.Join(", ", kind)}")
        );
        ImportText.AppendList(text, "Pages", application.Selection.Pages.Select(page => $"{page}"));
        ImportText.AppendList(
            text,
            "Skipped",
            application.Selection.Skipped.Select(page => $"{page}"),
            SkippedShown
        );
        ImportText.AppendList(text, "Assumed", Reasons(mark: null));
        ImportText.AppendList(text, "Left out", application.Log.NotModelled);
        ImportText.AppendList(text, "Unknown", Reasons("unknown"));
        ImportText.AppendList(text, "Warning", application.Log.Warnings);
        return text.Append($"\nWrote {_files.ScenarioPath}.")
            .Append(application.Selection.Skipped.Count > 0 ? " Choose other pages with --page." : "")
            .Append(application.Incomplete.Any() ? " If a resource is optional, name it with --omit." : "")
            .Append($"\nNext: {PrintedCommand.Of("survey", _files.ScenarioPath)}\n")
            .ToString();
    }

    private JsonMap JsonOf(AspireApplication application) =>
        new JsonMap()
            .With("scenario", _files.ScenarioPath)
            .With(
                "components",
                application
                    .Components.Select(one =>
                        new JsonMap()
                            .With("name", one.Name)
                            .With("kind", one.Kind)
                            .With("missing", one.Missing().ToList())
                    )
                    .ToList()
            )
            .With("pages", application.Selection.Pages.ConvertAll(page => $"{page}"))
            .With("skipped_pages", application.Selection.Skipped.ConvertAll(page => $"{page}"))
            .With("not_modelled", application.Log.NotModelled.ToList())
            .With("warnings", application.Log.Warnings.ToList());
}
