using Simulation.Experiments.Lab;
using Simulation.Kernel;
using Simulation.Real;
using Simulation.Real.Failovers;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Validation;

/// <summary>Compares the failover of a simulated product with that of the real software.</summary>
/// <param name="laboratory">Loads scenarios.</param>
/// <param name="name">The name by which the command line selects the comparison.</param>
/// <param name="product">The product's title.</param>
/// <param name="cases">The experiments. Each has a separate deployment, and they run at the same time.</param>
internal sealed class FailoverCheck(
    ILaboratory laboratory,
    string name,
    string product,
    IReadOnlyList<FailoverCase> cases
) : ISoftwareCheck
{
    /// <summary>
    /// The number of real runs whose median decides a row that fewer runs did not match. A real election sometimes
    /// splits its votes and takes another round.
    /// </summary>
    private const int DecidingRunCount = 3;

    private readonly Dictionary<FailoverCase, SoftwareRow[]> _simulatedRows = [];

    /// <inheritdoc/>
    public string Name => name;

    /// <inheritdoc/>
    public string Question =>
        cases[0].IsOperated
            ? $"{product} after a forced promotion: which servers accept writes, and what does a rejoin lose?"
            : $"{product} after a crash, a graceful stop, a partition or a lost arbiter: "
                + "when do writes stop and return?";

    /// <inheritdoc/>
    public bool NeedsOwnNetwork => cases[0].Deploy().HasOwnNetwork;

    /// <inheritdoc/>
    public IEnumerable<SoftwareRow> SimulatedRows => cases.SelectMany(one => _simulatedRows[one]);

    /// <inheritdoc/>
    public string? FindMissingSoftware() =>
        cases[0].Deploy().FindMissingSoftware()
        ?? (NeedsOwnNetwork ? OwnNetwork.Unavailability?.Message : null);

    /// <inheritdoc/>
    public void Simulate(int runCount, Func<bool> isCancelled)
    {
        foreach (FailoverCase one in cases.TakeWhile(_ => !isCancelled()))
        {
            RunResult[] runs = Simulate(one.Scenario);
            _simulatedRows[one] =
            [
                .. from figure in one.Figures
                let control = Simulate(
                    one.Scenario.Replace(figure.Control.Old, figure.Control.New, StringComparison.Ordinal)
                )
                select new SoftwareRow(
                    new SoftwareMeasurement(name, figure.Measure.Name, figure.Control.Description)
                    {
                        Tolerance = (0.25, 0.25),
                        ToleranceMin = 1,
                    },
                    one.Design,
                    Spread.Of(runs.Select(run => Measure(one, figure.Measure, run))),
                    Spread.Of([]),
                    Spread.Of(control.Select(run => Measure(one, figure.Measure, run)))
                ),
            ];
        }
    }

    /// <inheritdoc/>
    public async Task<(IReadOnlyList<SoftwareRow> Rows, string Software)> Compare(
        int runCount,
        RealWishes options
    )
    {
        var runs = cases.ToDictionary(one => one, _ => new List<Acknowledgement[]>());
        IEnumerable<SoftwareRow> RowsOf(FailoverCase one) =>
            _simulatedRows[one]
                .Zip(one.Figures, (row, figure) =>
                    row with
                    {
                        Real = Spread.Of(runs[one].Select(writes => Measure(one, figure.Measure, writes))),
                    }
                );

        for (int round = 0; round < Math.Max(runCount, DecidingRunCount); round++)
        {
            FailoverCase[] due =
            [
                .. cases.Where(one =>
                    round < runCount
                    || (runCount == 1 && runs[one].Count == 2)
                    || !RowsOf(one).All(row => row.IsMet)
                ),
            ];
            if (due.Length == 0)
            {
                break;
            }

            foreach ((FailoverCase one, Acknowledgement[] writes) in due.Zip(await RunReal(due, options)))
            {
                runs[one].Add(writes);
            }
        }

        return ([.. cases.SelectMany(RowsOf)], await cases[0].Deploy().GetSoftware());
    }

    /// <summary>Starts all deployments before the first fault, so that no start disturbs a measurement.</summary>
    private static async Task<Acknowledgement[][]> RunReal(FailoverCase[] due, RealWishes options)
    {
        await using Guard guard = await Guard.Launch(options.Guard());
        Deployment[] deployments = [.. due.Select(one => one.Deploy())];
        try
        {
            await Task.WhenAll(deployments.Select(deployment => deployment.Start(guard, options)));
            return await Task.WhenAll(
                due.Zip(deployments, (one, deployment) =>
                    FailoverExperiment.Run(deployment, one.Steps, one.DurationSeconds, options.CalledOff)
                )
            );
        }
        finally
        {
            Array.ForEach(deployments, deployment => deployment.Dispose());
        }
    }

    private static double Measure(FailoverCase one, FailoverMeasure measure, Acknowledgement[] writes) =>
        measure.Compute(
            [
                .. from write in writes
                let isAtOldPrimary = write.Node == writes[0].Node
                where
                    measure.IsAtOldPrimary
                        ? isAtOldPrimary
                        : !write.IsIsolated && !(one.IsOperated && isAtOldPrimary)
                where write.IsLost || !measure.IsOfLostWrites
                select write.AtSeconds,
            ],
            one.DurationSeconds
        );

    private static double Measure(FailoverCase one, FailoverMeasure measure, RunResult run)
    {
        string workload = measure.IsAtOldPrimary ? FailoverCase.NearWorkload : FailoverCase.FarWorkload;
        WorkloadOutcome outcome = run.Workloads.First(other => other.Name == workload);
        return measure.Compute(
            [
                .. from operation in measure.IsOfLostWrites ? outcome.LostWrites : outcome.History.Operations
                where operation.IsAnswered
                let seconds = operation.Completed!.Value.Nanoseconds / 1e9 - FailoverCase.WarmupSeconds
                where seconds >= 0 && seconds <= one.DurationSeconds
                orderby seconds
                select seconds,
            ],
            one.DurationSeconds
        );
    }

    private RunResult[] Simulate(string text)
    {
        LoadedScenario loaded = laboratory.Load(new ScenarioSource { Path = name + ".yaml", Text = text });
        PlannedRun run = loaded.Runs is [var only]
            ? only
            : throw new InvariantViolation($"a scenario of {name} is invalid: {loaded.Problems(false)}");
        return
        [
            .. from seed in Enumerable.Range(1, SoftwarePlan.TimedSeeds)
            select (run.Under((ulong)seed) ?? run).Run(new RunWishes())!,
        ];
    }
}
