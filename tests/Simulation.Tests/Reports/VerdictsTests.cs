using Simulation.Histories;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports;

public sealed class VerdictsTests
{
    private static readonly ExpectationOutcome Claim = new(
        "lost_writes == 0",
        "a.yaml",
        3,
        false,
        Judgement.Held,
        "0",
        "",
        null
    );

    [Theory]
    [InlineData(Judgement.Held, false, ExitCode.Held)]
    [InlineData(Judgement.Failed, false, ExitCode.Failed)]
    [InlineData(Judgement.Unknown, false, ExitCode.Unknown)]
    [InlineData(Judgement.Failed, true, ExitCode.Held)]
    [InlineData(Judgement.Unknown, true, ExitCode.Held)]
    public void An_expectation_determines_the_exit_code_unless_it_is_a_warning(
        Judgement judgement,
        bool isWarning,
        ExitCode expected
    )
    {
        RunResult run = Run(Claim with { Judgement = judgement, IsWarning = isWarning });

        ExitCode exit = Verdicts.Exit([run]);

        Assert.Equal(expected, exit);
    }

    [Fact]
    public void A_failure_takes_precedence_over_an_unknown()
    {
        RunResult run = Run(
            Claim with
            {
                Judgement = Judgement.Unknown,
            },
            Claim with
            {
                Judgement = Judgement.Failed,
            }
        );

        ExitCode exit = Verdicts.Exit([run]);

        Assert.Equal(ExitCode.Failed, exit);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_violated_model_fails_the_run_with_or_without_expectations(bool expects)
    {
        RunResult run = (expects ? Run(Claim) : Run()) with
        {
            Models =
            [
                new ModelOutcome("shoppers", "linearizable", Judgement.Failed, "stale-read", "because", []),
            ],
        };

        ExitCode exit = Verdicts.Exit([run]);

        Assert.Equal(ExitCode.Failed, exit);
    }

    [Fact]
    public void An_undecided_model_makes_the_run_unknown()
    {
        RunResult run = Run(Claim) with
        {
            Models = [new ModelOutcome("shoppers", "linearizable", Judgement.Unknown, "", "budget", [])],
        };

        ExitCode exit = Verdicts.Exit([run]);

        Assert.Equal(ExitCode.Unknown, exit);
    }

    [Fact]
    public void A_run_without_operations_is_unknown()
    {
        RunResult run = Run(Claim);
        run = run with { Workloads = [run.Workloads[0] with { History = new History("shoppers", []) }] };

        ExitCode exit = Verdicts.Exit([run]);

        Assert.Equal(ExitCode.Unknown, exit);
    }

    private static RunResult Run(params ExpectationOutcome[] expectations) =>
        SampleRuns.Run("linearizable", 42) with
        {
            Expectations = expectations,
        };
}
