using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Importing;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Import;
using Simulation.Import.Aspire;
using Simulation.Import.Writing;
using Simulation.Kernel.Quantities;
using Simulation.Language.Format;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Commands;

/// <summary>Builds a scenario from traces and manifests.</summary>
internal sealed class ImportCommand : Command
{
    private const string HelpText = """
        Build a scenario from traces (OTLP, Jaeger or Zipkin v2 JSON) and Kubernetes or Istio manifests.
        Writes NAME.yaml with its tables in NAME/, and creates NAME.facts.yaml, in which you state what the traces
        do not show. This reads only files and opens no network connection.
        The configuration file of Patroni, Redis, Sentinel, etcd or Cassandra is enough on its own.
        An Aspire AppHost, which is built and run, or its manifest gives a scenario of your real applications.

        Examples:
          simlab import --example
          simlab import patroni.yml
          simlab import traces/ k8s/ --name tickets
          simlab import traces.json.gz --sampled 10% --against peak-hour/
          simlab import Shop.AppHost --name shop
        """;

    private const double RateMax = 1_000_000;

    private readonly Argument<string[]> _paths = CommonOptions.FilesArgument(
        "Files or folders with traces, manifests and configuration files, plain or gzipped, "
            + "or one Aspire AppHost or manifest."
    );
    private readonly Option<bool> _example = CommonOptions.Flag(
        "--example",
        "Copy the traces and facts of a sample shop to the output folder and import them, by default as 'shop'."
    );
    private readonly Option<string> _name = new("--name")
    {
        Description = "The name of the scenario and its files, in lowercase letters, digits and dashes.",
        HelpName = "NAME",
        DefaultValueFactory = _ => "imported",
    };
    private readonly Option<string?> _out = new("--out")
    {
        Description = "The folder to write to. Default: the current folder.",
        HelpName = "DIR",
    };
    private readonly Option<string?> _facts = new("--facts")
    {
        Description =
            "Read facts from this file. Default: NAME.facts.yaml, which is created if it is missing.",
        HelpName = "FILE",
    };
    private readonly Option<double?> _sampled = CommonOptions.QuantityOption(
        "--sampled",
        "PERCENT",
        "The percentage of requests that were traced. Default: what the traces record, or else 100%.",
        "a percentage above 0% and up to 100%, such as 10%",
        text =>
            QuantityText.TryRatio(text, out Ratio ratio, out _) && ratio.Value is > 0 and <= 1
                ? ratio.Value
                : null
    );
    private readonly Option<double?> _rate = CommonOptions.QuantityOption(
        "--rate",
        "RATE",
        "The total request rate, such as 200/s. Required for under 30 traces. Default: the traced rate, "
            + "or 4/s for each Aspire page.",
        "a rate above zero and up to 1000000/s, such as 200/s",
        text =>
            QuantityText.TryRate(text, out Rate rate, out _) && rate.PerSecond is > 0 and <= RateMax
                ? rate.PerSecond
                : null
    );
    private readonly Option<string[]> _entry = ListOption(
        "--entry",
        "SERVICE",
        "Start requests at this service and leave out its callers. Can be repeated. Default: the root of each trace."
    );
    private readonly Option<string?> _namespace = new("--namespace")
    {
        Description = "Import only this Kubernetes namespace. Default: all.",
        HelpName = "NAME",
    };
    private readonly Option<string[]> _against = ListOption(
        "--against",
        "TRACES",
        "Predict a second capture, such as peak hour, and print the error. Can be repeated."
    );
    private readonly Option<string[]> _pages = ListOption(
        "--page",
        "PAGE",
        "Request this page of an Aspire project, such as web/items/1 or 'POST api/orders/{value}'. Can be repeated. "
            + "Default: the GET routes that need no argument or login."
    );
    private readonly Option<string[]> _omitted = ListOption(
        "--omit",
        "RESOURCE",
        "Leave out an Aspire resource that the others do not need, such as a log server. Can be repeated."
    );
    private readonly Option<bool> _start = CommonOptions.Flag(
        "--start-projects",
        "Run the projects of an Aspire manifest in the simulation to list their routes. Those of an AppHost always run."
    );
    private readonly Option<bool> _noExtensions = CommonOptions.Flag(
        "--no-extensions",
        "Refuse to build and run an Aspire AppHost."
    );
    private readonly Option<bool> _force = CommonOptions.Flag(
        "--force",
        "Overwrite a scenario that was edited by hand. The facts file is never overwritten."
    );
    private readonly Option<string?> _format = CommonOptions.FormatOption(OutputFormat.Json);

    public ImportCommand(Shell shell, ILaboratory laboratory)
        : base("import", HelpText)
    {
        _name.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && NameProblem(token.Value) is { } problem)
            {
                result.AddError($"--name '{token.Value}': {problem}");
            }
        });
        _paths.Arity = ArgumentArity.ZeroOrMore;
        Add(_paths);
        Add(_example);
        Validators.Add(result =>
        {
            if (result.GetResult(_paths) is { Tokens.Count: > 0 } == result.GetValue(_example))
            {
                result.AddError("pass either the files to import or --example");
            }
        });
        Option[] options =
        [
            _name,
            _out,
            _facts,
            _sampled,
            _rate,
            _entry,
            _namespace,
            _against,
            _pages,
            _omitted,
            _start,
            _noExtensions,
            _force,
            _format,
        ];
        foreach (Option option in options)
        {
            Add(option);
        }

        SetAction(parsed =>
            (parsed.GetValue(_paths) ?? []).Any(AspireImportRun.Accepts)
                ? RunAspire(parsed, shell, laboratory)
                : Run(parsed, shell, laboratory)
        );
    }

    private static string? NameProblem(string name) =>
        name.Length > 64 || name.StartsWith('-')
            ? "the name must have at most 64 characters and not start with a dash"
            : new ScenarioOptions
            {
                Scenario = "v1",
                Name = name,
                Duration = new(1),
            }
                .Validate()
                .Select(problem => problem.Message)
                .FirstOrDefault();

    private static Option<string[]> ListOption(string name, string placeholder, string description) =>
        new(name) { Description = description, HelpName = placeholder };

    private int RunAspire(ParseResult parsed, Shell shell, ILaboratory laboratory)
    {
        IgnoredOptions.Reject(
            parsed,
            "does not apply to an Aspire application",
            _facts.Name,
            _sampled.Name,
            _entry.Name,
            _namespace.Name,
            _against.Name
        );
        if (parsed.GetValue(_paths) is not [string path])
        {
            throw new CommandFailure(
                ExitCode.WrongCommand,
                "import an Aspire AppHost or manifest without other files"
            );
        }

        AspireOptions options = new(parsed.GetValue(_name)!, parsed.GetValue(_out) ?? "")
        {
            Pages = parsed.GetValue(_pages) ?? [],
            Omitted = parsed.GetValue(_omitted) ?? [],
            Rate = parsed.GetValue(_rate),
        };
        if (parsed.GetValue(_noExtensions) || options.Pages.Count > 0)
        {
            IgnoredOptions.Reject(parsed, "cannot be combined with --no-extensions or --page", _start.Name);
        }

        AspireImportRun run = new(shell, laboratory, options)
        {
            StartsProjects = parsed.GetValue(_start),
            OverwritesEdits = parsed.GetValue(_force),
            RefusesCode = parsed.GetValue(_noExtensions),
            PrintsJson = parsed.GetValue(_format) == OutputFormat.Json,
        };
        return (int)run.Execute(path);
    }

    private int Run(ParseResult parsed, Shell shell, ILaboratory laboratory)
    {
        IgnoredOptions.Reject(
            parsed,
            "needs an Aspire AppHost or manifest",
            _pages.Name,
            _omitted.Name,
            _start.Name
        );
        bool isExample = parsed.GetValue(_example);
        string name =
            isExample && parsed.GetResult(_name)!.Implicit ? ExampleCapture.Name : parsed.GetValue(_name)!;
        string folder = parsed.GetValue(_out) ?? "";
        OutputFiles files = new(folder, name, AtomicFiles.Write);
        string[] paths = isExample
            ? [ExampleCapture.Extract(folder, parsed.GetValue(_facts) is null ? files.FactsPath : null)]
            : parsed.GetValue(_paths)!;
        if (
            paths.Any(path =>
                File.Exists(path) && Path.GetFullPath(path) == Path.GetFullPath(files.ScenarioPath)
            )
        )
        {
            throw new CommandFailure(
                ExitCode.WrongCommand,
                $"{files.ScenarioPath} is both an input and the output; choose another --name or --out"
            );
        }

        ImportOptions options = new()
        {
            Paths = paths,
            AgainstPaths = parsed.GetValue(_against) ?? [],
            FactsPath = parsed.GetValue(_facts) ?? (File.Exists(files.FactsPath) ? files.FactsPath : null),
            Sampling = parsed.GetValue(_sampled),
            Rate = parsed.GetValue(_rate),
            EntryServices = parsed.GetValue(_entry) ?? [],
            Namespace = parsed.GetValue(_namespace),
        };
        if (
            new ImportRun(shell, laboratory, name, files, parsed.GetValue(_force)).Execute(options)
            is not { } result
        )
        {
            return (int)ExitCode.WrongInput;
        }

        if (parsed.GetValue(_format) == OutputFormat.Json)
        {
            shell.Out.Write(JsonText.Write(ImportJson.Of(result)));
        }
        else
        {
            shell.Print(ImportText.Of(result));
        }

        return (int)ExitCode.Held;
    }
}
