using System.CommandLine;
using System.Text;
using Simulation.Checkers;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Cli.Stored;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Histories;
using Simulation.Histories.Reading;
using Simulation.Kernel.Determinism;
using Simulation.Kernel.Streams;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Charts;

namespace Simulation.Cli.Commands;

/// <summary>Checks history files against consistency models.</summary>
internal sealed class CheckCommand : Command
{
    private const string HelpText = """
        Check a history against consistency models. Reads simlab, Jepsen, Elle, Porcupine, plume and DBCop formats.

        Examples:
          simlab check results/crash-and-recover/latest --model linearizable
          simlab check jepsen/history.edn --model serializable,snapshot-isolation --budget 5m
          simlab check history.jsonl --model all --picture why.svg
          simlab check history.edn --model snapshot-isolation --with real-time --without G1b
        """;

    /// <summary>
    /// The budget is counted in steps instead of time, so that a verdict is the same on every machine.
    /// </summary>
    private const long StepsPerSecond = 1_000_000;
    private const int ProblemsShown = 20;

    private readonly Argument<string[]> _files = CommonOptions.FilesArgument(
        "History files, ids of stored runs, or - for standard input."
    );
    private readonly Option<string> _model = new("--model", "-m")
    {
        Description =
            "A consistency model, a comma-separated list of models, or all. See 'simlab list models'.",
        HelpName = "M",
        Required = true,
    };
    private readonly Option<string?> _withAxioms = AxiomOption(
        "--with",
        "Add these axioms to every transactional model: session-order, real-time.",
        axiom => axiom.CanBeAdded
    );
    private readonly Option<string?> _withoutAxioms = AxiomOption(
        "--without",
        "Remove these axioms from every model: session-order, real-time, or a read anomaly to allow, "
            + "such as G1b or internal. See 'simlab list axioms'.",
        _ => true
    );
    private readonly Option<string?> _pictureFile = new("--picture")
    {
        Description = "Draw the first violation in this SVG file.",
        HelpName = "FILE",
    };
    private readonly Option<SimDuration?> _budget = CommonOptions.DurationOption(
        "--budget",
        "The work limit for each verdict, counted as one million steps per second. Past it, the "
            + "verdict is unknown. Default: 60s.",
        "D"
    );
    private readonly Option<SimDuration?> _maxAge = CommonOptions.DurationOption(
        "--max-age",
        "For bounded-staleness, the maximum age of a value that is read. For eventual, the time after a "
            + "key's last update within which reads must agree, by default 10s.",
        "D"
    );
    private readonly Option<int?> _maxVersions = new("--max-versions")
    {
        Description = "For bounded-staleness, a read must return one of the last K versions.",
        HelpName = "K",
    };
    private readonly Option<string?> _failedCas = new("--failed-cas")
    {
        Description =
            "How to interpret a failed compare-and-set: observed-difference or did-not-happen. "
            + "Default: the convention of the file's format.",
        HelpName = "MEANING",
    };
    private readonly InitialValueFlag _initialValue = new();
    private readonly RepeatOptions _repeat = new();
    private readonly Option<string> _outFolder = CommonOptions.OutOption();
    private readonly Option<string?> _format = CommonOptions.FormatOption("human", "plain", "json");
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public CheckCommand(Shell shell, ILaboratory laboratory)
        : base("check", HelpText)
    {
        _laboratory = laboratory;
        _shell = shell;
        _failedCas.AcceptOnly("observed-difference", "did-not-happen");
        _model.Validators.Add(result =>
        {
            string words = result.Tokens.Count == 0 ? "" : result.Tokens[0].Value;
            foreach (string word in SplitList(words))
            {
                // Models from extensions can be validated only after the extensions are loaded.
                if (
                    !IsKnownModel(word)
                    && result.GetResult(_repeat.UserCode.Extensions) is null or { Implicit: true }
                )
                {
                    result.AddError(UnknownModelMessage(word));
                }
            }
        });
        Add(_files.WithRunIds());
        Array.ForEach<Option>(
            [
                _model,
                _withAxioms,
                _withoutAxioms,
                _budget,
                _maxAge,
                _maxVersions,
                _failedCas,
                _initialValue.Option,
                .. _repeat.All,
                _pictureFile,
                _outFolder,
                _format,
            ],
            Add
        );
        SetAction(parsed => (int)Run(parsed));
    }

    private static bool IsKnownModel(string model) =>
        model == ConsistencyModels.AllOfThem || ConsistencyModels.Find(model) is not null;

    private ExitCode Run(ParseResult parsed)
    {
        _laboratory.With(parsed.GetValue(_repeat.UserCode.Extensions)!);
        if (SplitList(parsed.GetValue(_model)!).FirstOrDefault(word => !IsKnownModel(word)) is { } unknown)
        {
            throw new CommandFailure(ExitCode.WrongCommand, UnknownModelMessage(unknown));
        }

        FailedCas? failedCas = parsed.GetValue(_failedCas) switch
        {
            "observed-difference" => FailedCas.ObservedDifference,
            "did-not-happen" => FailedCas.DidNotHappen,
            _ => null,
        };
        SimDuration budget = parsed.GetValue(_budget) ?? 60.Seconds;
        JudgeOptions options = new()
        {
            ConfigurationsMax = Math.Max(budget.Nanoseconds / 1000 * StepsPerSecond / 1_000_000, 1),
            StalenessMax = parsed.GetValue(_maxAge),
            VersionsMax = parsed.GetValue(_maxVersions),
            Axioms = new AxiomSwitches(
                ParseAxioms(parsed.GetValue(_withAxioms)),
                ParseAxioms(parsed.GetValue(_withoutAxioms))
            ),
        };
        string[] models = SplitList(parsed.GetValue(_model)!);
        CheckOptions(parsed, models, options.Axioms);
        List<CheckedHistory> results = [];
        bool hasProblems = false;
        foreach (HistorySource source in FindHistories(parsed))
        {
            string path = source.Location;
            HistoryFile file = ReadHistory(source, failedCas);
            hasProblems |= file.Problems.Count > 0;
            PrintProblems(path, file);
            if (file.Problems.Count == 0)
            {
                results.AddRange(
                    from read in file.Histories
                    let history = UnmarkedHistories.WithMark(read, path)
                    select Check(parsed, path, file.Format, history, models, options)
                );
            }
        }

        bool isJson = parsed.GetValue(_format) == OutputFormat.Json;
        _shell.Out.Write(
            isJson ? VerdictJson.Format(results) : LineWrapper.Wrap(VerdictText.Format(results), _shell.Width)
        );
        if (parsed.GetValue(_pictureFile) is { } picture)
        {
            WritePicture(picture, results);
        }

        ExitCode exit = hasProblems ? ExitCode.WrongInput : ExitCodeOf(results);
        if (exit == ExitCode.Unknown && !isJson && models.Contains(ConsistencyModels.AllOfThem))
        {
            ExplainUnknown(results);
        }

        return exit;
    }

    /// <summary>Explains why <c>--model all</c> does not pass although some models hold and none is violated.</summary>
    private void ExplainUnknown(List<CheckedHistory> results)
    {
        if (results.SelectMany(one => one.StrongestObserved).FirstOrDefault() is { } model)
        {
            _shell.Say(
                "No model is violated, but some are unknown, so the exit code is 2. To check only the models that "
                    + $"you need, name them, as in --model {model.Name}."
            );
        }
    }

    private List<HistorySource> FindHistories(ParseResult parsed)
    {
        StoredRunRepeater repeater = _repeat.CreateRepeater(parsed, _shell, _laboratory);
        List<HistorySource> sources =
        [
            .. parsed
                .GetValue(_files)!
                .SelectMany(name => HistorySource.Find(parsed.GetValue(_outFolder)!, name, repeater, _shell)),
        ];
        DeterminismLayer.Release();
        return sources;
    }

    private void CheckOptions(ParseResult parsed, string[] models, AxiomSwitches axioms)
    {
        if (models.Length == 0)
        {
            IgnoredOptions.Reject(parsed, "needs the name of a consistency model, or all", "--model");
        }

        bool Checks(string model) =>
            models.Any(name =>
                name == ConsistencyModels.AllOfThem || ConsistencyModels.Find(name)?.Name == model
            );
        if (!Checks("bounded-staleness"))
        {
            string[] ignored =
                Checks("eventual") || Checks("strong-eventual")
                    ? ["--max-versions"]
                    : ["--max-age", "--max-versions"];
            IgnoredOptions.Warn(parsed, _shell, "without --model bounded-staleness", ignored);
        }

        if (axioms.With.Intersect(axioms.Without).FirstOrDefault() is { } both)
        {
            IgnoredOptions.Reject(parsed, $"{both.Name} contradicts --with {both.Name}", "--without");
        }
    }

    /// <summary>Checks a history, and warns if it belongs to a stored run that reached a different verdict.</summary>
    private CheckedHistory Check(
        ParseResult parsed,
        string path,
        HistoryFormat format,
        History history,
        string[] models,
        JudgeOptions options
    )
    {
        History adjusted = _initialValue.Apply(parsed, history);
        CheckedHistory results = CheckedHistory.Of(adjusted, models, options);
        if (_initialValue.NoteOn(parsed, history, results.FirstViolation?.Verdict) is { } note)
        {
            _shell.Say(note);
        }

        bool isStandard =
            ReferenceEquals(adjusted, history)
            && options is { Axioms.IsNone: true, StalenessMax: null, VersionsMax: null };
        StoredResult? stored = isStandard ? StoredResult.ReadBeside(path) : null;
        foreach (ModelVerdict found in results.Verdicts.Where(one => one.Verdict is not Verdict.Undecided))
        {
            if (
                stored?.ChangeWarning(path, found.Model.Name, found.Verdict is Verdict.Violated) is
                { } warning
            )
            {
                _shell.Say(warning);
            }
        }

        return format is HistoryFormat.Edn or HistoryFormat.JepsenLog
            ? results with
            {
                Note = NilReadNote.Of(history, results, options),
            }
            : results;
    }

    private static Axiom[] ParseAxioms(string? names) =>
        [.. SplitList(names ?? "").Select(name => Axiom.Find(name)!).Distinct()];

    private static Option<string?> AxiomOption(string name, string text, Func<Axiom, bool> isAllowed)
    {
        Option<string?> option = new(name) { Description = text, HelpName = "AXIOM,..." };
        option.Validators.Add(result =>
        {
            string words = result.Tokens.Count == 0 ? "" : result.Tokens[0].Value;
            foreach (string word in SplitList(words))
            {
                if (Axiom.Find(word) is not { } axiom)
                {
                    string? suggestion = Likeness.Nearest(word, Axiom.All.Select(known => known.Name));
                    result.AddError(
                        $"unknown axiom '{word}'"
                            + (suggestion is null ? "" : $", did you mean {suggestion}?")
                    );
                }
                else if (!isAllowed(axiom))
                {
                    result.AddError(
                        $"{axiom.Name} can be allowed with --without, but not required with {name}"
                    );
                }
            }
        });
        return option;
    }

    private void WritePicture(string path, List<CheckedHistory> results)
    {
        foreach (CheckedHistory one in results)
        {
            if (one.FirstViolation is { } found && found.Verdict is Verdict.Violated violated)
            {
                CommandFailure.Write(path, CounterexampleChart.Draw(one.Name, found.Model.Name, violated));
                return;
            }
        }

        _shell.Say($"simlab: no violation was found, so {path} was not written");
    }

    private static string[] SplitList(string text) =>
        text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static string UnknownModelMessage(string word)
    {
        string? suggestion = Likeness.Nearest(
            word,
            ConsistencyModels.All.SelectMany(model => model.Aliases.Append(model.Name))
        );
        return $"unknown consistency model '{word}'"
            + (suggestion is null ? "" : $", did you mean {suggestion}?");
    }

    /// <summary>
    /// Streams the file if its format allows that, because a history may not fit in memory.
    /// </summary>
    private HistoryFile ReadHistory(HistorySource source, FailedCas? failedCas)
    {
        string path = source.Location;
        if (path == "-")
        {
            return HistoryReader.Read(path, _shell.In, failedCas);
        }

        try
        {
            using FileStream bytes = source.Open();
            return HistoryReader.Read(path, bytes, failedCas);
        }
        catch (DecoderFallbackException)
        {
            throw new CommandFailure(ExitCode.WrongInput, $"{path}: {InputText.NotUtf8}");
        }
        catch (InvalidDataException)
        {
            throw new CommandFailure(
                ExitCode.NoSuchFile,
                $"cannot read {path}: the gzip file is truncated or corrupt: copy it again, or extract the "
                    + "intact part with 'zcat'"
            );
        }
        catch (IOException refused)
        {
            throw new CommandFailure(ExitCode.NoSuchFile, $"cannot read {path}: {refused.Message}");
        }
    }

    /// <summary>
    /// Prints only the first few problems, because a file in the wrong format has very many.
    /// </summary>
    private void PrintProblems(string path, HistoryFile file)
    {
        if (file.Histories.Select(one => one.Warning).FirstOrDefault(one => one is not null) is { } warning)
        {
            _shell.Say($"{path}:{warning.Line}:{warning.Column}: warning: {warning.Message}");
        }

        IReadOnlyList<HistoryProblem> problems = file.Problems;
        foreach (HistoryProblem problem in problems.Take(ProblemsShown))
        {
            _shell.Say($"{path}:{problem.Line}:{problem.Column}: error: {problem.Message}");
        }

        if (problems.Count > ProblemsShown)
        {
            _shell.Say($"{path}: and {Figures.Count(problems.Count - ProblemsShown)} more problems");
        }
    }

    private static ExitCode ExitCodeOf(List<CheckedHistory> results)
    {
        IEnumerable<Verdict> verdicts = results
            .SelectMany(one => one.Verdicts)
            .Select(found => found.Verdict);
        return verdicts.Any(verdict => verdict is Verdict.Violated) ? ExitCode.Failed
            : results.Count == 0 || verdicts.Any(verdict => verdict is Verdict.Undecided) ? ExitCode.Unknown
            : ExitCode.Held;
    }
}
