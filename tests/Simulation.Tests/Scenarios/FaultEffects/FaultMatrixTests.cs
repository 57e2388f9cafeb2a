using Simulation.Catalogue;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Tests.Applications;

namespace Simulation.Tests.Scenarios.FaultEffects;

/// <summary>Injects every fault into every component kind and product, and checks the status that it reports.</summary>
[Collection(ServerScenarios.Collection)]
public sealed class FaultMatrixTests
{
    private const int SampleStride = 31;

    private readonly HashSet<FaultKind> _applied = [];
    private readonly List<string> _errors = [];

    public static TheoryData<string> Models =>
        [.. FaultHost.Models.Select(host => host.Name).Distinct(StringComparer.Ordinal)];

    public static TheoryData<string> Programs => [.. FaultHost.Programs.Select(host => host.Name)];

    private static IReadOnlyList<FaultKind> Faults => LabCatalog.Kinds.Faults;

    [SlowFact]
    [LandingSample]
    public void A_sample_of_faults_reports_what_happened_to_each_model()
    {
        foreach ((int row, FaultHost host) in FaultHost.Models.Index())
        {
            Check(host, Faults.Where((_, column) => (row + column) % SampleStride == 0));
        }

        AssertNoErrors();
    }

    [SlowTheory]
    [MemberData(nameof(Models))]
    public void Every_fault_reports_what_happened_to_each_model(string name)
    {
        foreach (FaultHost host in FaultHost.Models.Where(host => host.Name == name))
        {
            Check(host, Faults);
        }

        AssertNoErrors();
    }

    [SlowFact]
    public void Every_fault_is_applied_to_some_model() =>
        Assert.All(Faults, fault =>
            Assert.True(
                FaultHost.Models.Any(host => IsApplied(host.Load(fault))),
                $"{fault.Name} is applied nowhere: extend tests/data/fault-matrix"
            )
        );

    [SlowFact]
    [Landing]
    public void Every_fault_reports_what_happened_to_a_class()
    {
        Check(FaultHost.OfKind("actors")[0], Faults);

        AssertNoErrors();
    }

    [SlowTheory]
    [MemberData(nameof(Programs))]
    public void Every_fault_reports_what_happened_to_a_program(string name)
    {
        Check(FaultHost.Programs.Single(host => host.Name == name), Faults);

        AssertNoErrors();
    }

    private static bool IsApplied(LoadedScenario loaded) =>
        loaded.Runs.Count > 0 && new ObservedRun(loaded).Result.Faults[^1].Status == FaultStatus.Applied;

    /// <summary>
    /// Returns whether a problem rejects the fault for its target, and not for the way it is written.
    /// </summary>
    private static bool RejectsFault(FaultHost host, Problem problem) =>
        problem
            is {
                Severity: ProblemSeverity.Error,
                Code: not (ProblemCode.UnknownKey or ProblemCode.MissingKey)
            }
        && problem.Where.Line == host.FaultLine;

    private static string? FindUnrecordedFact(ScenarioCell cell)
    {
        using var run = new LiveRun(cell, new RunOptions());
        run.World.RunUntil(SimTime.Zero + 3500.Milliseconds);
        return run.Faults[^1].HasDescribedTarget ? "only describes its target"
            : run.World.Processes.FirstOrDefault(one => one.Owner is null && one.GroupName != "client")
                is { } orphan
                ? $"leaves {orphan.Name} without an owner"
            : null;
    }

    private void AssertNoErrors()
    {
        Assert.True(_errors.Count == 0, string.Join('\n', _errors));
        Assert.NotEmpty(_applied);
    }

    private void Check(FaultHost host, IEnumerable<FaultKind> faults)
    {
        LoadedScenario plain = host.Load(null);
        Assert.True(plain.Runs.Count > 0, $"{host.Name}: {plain.Problems(false)}");
        var quiet = new ObservedRun(plain);

        // A worker's machines cannot be inspected, so the test inspects a model with the same use of its disk.
        FaultHost inspected = plain.Runs[0].Scenario!.HasPrograms
            ? FaultHost.OfKind(quiet.HasSynced ? "kv-store" : "service")[0]
            : host;
        string quietState = TargetState.Of(inspected.Load(null));
        Assert.Equal(quietState, TargetState.Of(inspected.Load(null)));
        Assert.Equal(quiet.Behaviour, new ObservedRun(plain).Behaviour);
        foreach (FaultKind fault in faults)
        {
            LoadedScenario loaded = host.Load(fault);
            if (loaded.Runs.Count == 0)
            {
                if (!loaded.Found.Any(problem => RejectsFault(host, problem)))
                {
                    _errors.Add($"{fault.Name} on {host.Name} is untested: {loaded.Problems(false)}");
                }

                continue;
            }

            var run = new ObservedRun(loaded);
            FaultOutcome outcome = run.Result.Faults[^1];
            bool isSame = run.Behaviour == quiet.Behaviour;
            string? error = outcome switch
            {
                { Status: FaultStatus.Applied } => isSame
                && TargetState.Of(inspected.Load(fault)) == quietState
                    ? "changed nothing"
                    : null,
                { Reason: "" or "it affected nothing" } or { Remedy: "" } =>
                    "has no specific reason or remedy",
                { Status: FaultStatus.NotApplied, TouchedNothing: true } when !isSame => "changed the run",
                _ => null,
            };
            string cell =
                $"{fault.Name} on {host.Name}: {outcome.Status} ({outcome.Effect}; {outcome.Reason})";
            TestContext.Current.TestOutputHelper?.WriteLine(cell);
            error ??= loaded.Runs[0].Scenario is { HasPrograms: false } model
                ? FindUnrecordedFact(model)
                : null;
            if (error is not null)
            {
                _errors.Add($"{cell}, but it {error}");
            }
            else if (outcome.Status == FaultStatus.Applied)
            {
                _applied.Add(fault);
            }
        }
    }
}
