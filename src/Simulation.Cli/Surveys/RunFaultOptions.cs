using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Layouts;
using Simulation.Experiments.Overviews;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Surveys;

/// <summary>The options with which <c>simlab run</c> repeats one row of a survey.</summary>
internal sealed class RunFaultOptions
{
    private readonly Option<string?> _fault = new("--fault")
    {
        Description =
            "Repeat a row of 'simlab survey', such as store:slow or none, or with probe:WORKLOAD the test of "
            + "guarantees in 'simlab compare'. It replaces the scenario's faults, duration and "
            + "expectations, except for consistency checks.",
        HelpName = "ID",
    };
    private readonly Option<string?> _alternatives = new("--alternatives")
    {
        Description =
            "With --fault, apply the better or the worse alternatives of the scenario's assumptions, "
            + "or the worse ones and those with fewer members.",
        HelpName = "better|worse|fewer",
    };
    private readonly Option<bool> _keepsExpectations = CommonOptions.Flag(
        "--keep-expect",
        "With --fault, keep the expectations that do not depend on the scenario's own faults, "
            + "as 'vary --survive' does. The others are named, and the result is unknown if none is kept."
    );
    private readonly SurveySettingOptions _settings = new();

    public RunFaultOptions() => _alternatives.AcceptOnly("better", "worse", "fewer");

    /// <summary>The options.</summary>
    public IReadOnlyList<Option> All => [_fault, .. _settings.All, _alternatives, _keepsExpectations];

    /// <summary>Returns whether the command repeats a row of a survey.</summary>
    public bool IsGiven(ParseResult parsed) => parsed.GetValue(_fault) is not null;

    /// <summary>Returns the arguments that pass the same options to another process.</summary>
    public IEnumerable<string> Arguments(ParseResult parsed) =>
        new[] { _fault, _alternatives }
            .Where(option => parsed.GetValue(option) is not null)
            .Select(option => $"{option.Name}={parsed.GetValue(option)}")
            .Concat(_settings.Read(parsed).Arguments())
            .Concat(parsed.GetValue(_keepsExpectations) ? [_keepsExpectations.Name] : []);

    /// <summary>Replaces each run by the survey's run of the fault. Cells without that fault are left out.</summary>
    /// <exception cref="CommandFailure">No cell has the fault, or an option does not apply.</exception>
    public LoadedScenario Apply(
        ParseResult parsed,
        ILaboratory laboratory,
        ScenarioSource source,
        LoadedScenario scenario,
        BatchRunner runner
    )
    {
        if (parsed.GetValue(_fault) is not { } id)
        {
            IgnoredOptions.Reject(
                parsed,
                "applies only with --fault",
                [.. All.Select(option => option.Name)]
            );
            return scenario;
        }

        IgnoredOptions.Reject(
            parsed,
            "cannot be combined with --fault, which replaces all faults",
            SwarmFlags.Names
        );
        List<PlannedRun> runs = [];
        List<string> known = [];
        foreach (SurveyPlan plan in scenario.Runs.Select(run => new SurveyPlan(run, _settings.Read(parsed))))
        {
            ReplicaCensus census = plan.TakeCensus(laboratory, source, runner)
                ?? throw new CommandFailure(
                    runner.Stop.Exit,
                    $"{runner.Stop.Reason} before the fault was found"
                );
            SingleFault[] faults =
            [
                .. SingleFault.AllOf(plan.Cell, census, plan.Settings.AddedTime),
                SingleFault.None,
            ];
            known.AddRange(faults.Select(fault => fault.Id).Except(known, StringComparer.Ordinal).ToList());
            if (FindScenario(parsed, plan, id, RowsOf(plan, census, faults)) is { } found)
            {
                PlannedRun derived = SurveyPlan.Load(laboratory, source, found.Document);
                runs.Add(
                    WithCellOf(plan.Original, derived, parsed.GetValue(_keepsExpectations) ? found : null)
                );
            }
        }

        return runs.Count > 0
            ? scenario with
            {
                Runs = runs,
            }
            : throw FaultFilter.NoMatch("--fault", id, known);
    }

    /// <summary>Returns the faults, followed by those of each single node and replica.</summary>
    private static SingleFault[] RowsOf(SurveyPlan plan, ReplicaCensus census, SingleFault[] faults) =>
        [
            .. faults,
            .. PlaceFaults.OfEachNode(plan.Cell, census),
            .. from fault in faults
            where fault.Node is not null
            from replica in census.Of(fault.Component!)!
            let moved = fault.MovedTo(replica.Node)
            select moved with
            {
                Aliases = [moved.PinnedId],
            },
        ];

    /// <summary>Returns the scenario of a probe, a survey's row or a trial of <c>vary --survive</c>, or null.</summary>
    private TrialScenario? FindScenario(ParseResult parsed, SurveyPlan plan, string id, SingleFault[] rows)
    {
        if (Array.Find(GuaranteeProbe.AllOf(plan.Cell), one => one.Id == id) is { } probe)
        {
            IgnoredOptions.Reject(
                parsed,
                $"cannot be combined with --fault {id}",
                [.. All.Skip(1).Select(option => option.Name)]
            );
            return new(probe.ScenarioOf(plan.Original, OverviewDesign.TopologyOf(plan.Cell)), []);
        }

        bool keepsExpectations = parsed.GetValue(_keepsExpectations);
        Requirements requirements = new(plan.Cell);
        if (
            Array.Find(rows, row => row.Id == id || row.Aliases.Contains(id, StringComparer.Ordinal)) is
            { } fault
        )
        {
            ScenarioDocument row = plan.ScenarioFor(fault, SetOf(parsed, plan));
            SimTime end = SimTime.Zero + plan.Schedule.RecoveryPeriodOf(fault).End;
            TrialTimes times = new(
                fault == SingleFault.None ? null : fault.Injected[0].Id,
                new[] { LossScenarios.AveragedUntil(plan.Schedule.Start), end }.Min()
            );
            return keepsExpectations ? requirements.AddTo(row, times) : new(row, []);
        }

        if (
            new LossScenarios(plan.Original, requirements, plan.Settings).FindSequence(id, rows)
            is not { } trial
        )
        {
            return null;
        }

        IgnoredOptions.Reject(
            parsed,
            $"cannot be combined with --fault {id}, which has the times of 'vary --survive'",
            [_alternatives.Name, "--slow", "--recover-for"]
        );
        YamlNode usual = plan.ScenarioFor(SingleFault.None, null).Find("expect")!;
        return keepsExpectations ? trial : new(trial.Document.With("expect", usual), []);
    }

    private AlternativeEffect? SetOf(ParseResult parsed, SurveyPlan plan)
    {
        if (parsed.GetValue(_alternatives) is not { } word)
        {
            return null;
        }

        AlternativeEffect set = Enum.Parse<AlternativeEffect>(word, ignoreCase: true);
        return plan.AlternativesIn(set).Any()
            ? set
            : throw new CommandFailure(
                ExitCode.WrongCommand,
                set == AlternativeEffect.Fewer
                    ? "the scenario's assumptions have no alternatives with fewer members"
                    : $"the scenario's assumptions have no {word} alternatives"
            );
    }

    /// <summary>
    /// Gives each kept expectation its line in the file, and names the others. A run that keeps none cannot pass.
    /// </summary>
    private static RunResult WithSources(RunResult run, ScenarioCell written, TrialScenario kept)
    {
        const string Why = "it depends on the scenario's own faults or times";
        PlannedExpectation[] dropped =
        [
            .. written.Expectations.Where(one => one.File is null).Except(kept.Sources),
        ];
        bool keepsNone =
            dropped.Count(one => !one.IsWarning) is > 0 and int count
            && count == written.Expectations.Count(one => !one.IsWarning);
        IEnumerable<ExpectationOutcome> unknown = dropped.Select(one => new ExpectationOutcome(
            Requirements.Describe(one),
            written.File,
            one.Line,
            one.IsWarning,
            Judgement.Unknown,
            Was: "",
            $"--keep-expect leaves it out, because {Why}. To test it, run the scenario without --fault.",
            At: null
        ));
        IEnumerable<string> notes = dropped.Select(one =>
            $"--keep-expect leaves out '{Requirements.Describe(one)}', because {Why}."
        );
        return run with
        {
            Expectations =
            [
                .. run.Expectations.Select(one =>
                    kept.SourceOf(one.Id) is { } source ? one with { Line = source.Line } : one
                ),
            ],
            UnmetPreconditions = [.. run.UnmetPreconditions, .. keepsNone ? unknown : []],
            Warnings = [.. run.Warnings, .. RunWarning.All("dropped-expectation", keepsNone ? [] : notes)],
        };
    }

    /// <summary>Restores the matrix values and the lines, which the derived scenario no longer has.</summary>
    /// <param name="kept">The derived scenario if it keeps expectations, and otherwise null.</param>
    private static PlannedRun WithCellOf(PlannedRun original, PlannedRun derived, TrialScenario? kept) =>
        derived with
        {
            Label = original.Label,
            Cell = original.Cell,
            Run = options =>
                derived.Run(options) is { } result
                    ? (kept is null ? result : WithSources(result, original.Scenario!, kept)) with
                    {
                        Cell = original.Cell,
                    }
                    : null,
        };
}
