using Simulation.KnownAnswers;
using Simulation.KnownAnswers.Measuring;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.KnownAnswers;

public sealed class KnownAnswerTests
{
    [Theory]
    [InlineData(10.0, true)]
    [InlineData(10.2, true)]
    [InlineData(10.21, false)]
    [InlineData(9.79, false)]
    public void A_relative_tolerance_applies_on_both_sides_of_the_published_value(
        double simulated,
        bool isMet
    )
    {
        var answer = new KnownAnswer("mean", 10, Estimate.Certain(simulated), Tolerance.Share(0.02));

        Assert.Equal(isMet, answer.IsMet);
    }

    [Fact]
    public void An_interval_tolerance_needs_several_samples_and_must_contain_the_published_value()
    {
        Assert.True(Tolerance.InInterval.Allows(0.5, Estimate.Proportion(505, 1_000)));
        Assert.False(Tolerance.InInterval.Allows(0.5, Estimate.Proportion(600, 1_000)));
        Assert.False(Tolerance.InInterval.Allows(0.5, Estimate.Certain(0.5)));
    }

    [Fact]
    public void An_interval_that_is_too_wide_fails_a_width_limit()
    {
        var wide = new Estimate(10, HalfWidth: 1, SampleCount: 5);

        Assert.True(Tolerance.InIntervalOf(0.1).Allows(10.5, wide));
        Assert.False(Tolerance.InIntervalOf(0.02).Allows(10.5, wide));
    }

    [Fact]
    public void With_few_samples_only_values_outside_the_interval_fail()
    {
        var wide = new Estimate(10, HalfWidth: 1, SampleCount: 5);

        Assert.True(Tolerance.ForFewSamples(Tolerance.InIntervalOf(0.02)).Allows(10.5, wide));
        Assert.True(Tolerance.ForFewSamples(Tolerance.Share(0.1)).Allows(12, wide));
        Assert.True(Tolerance.ForFewSamples(Tolerance.Below).Allows(wide.Value - wide.HalfWidth / 2, wide));
        Assert.False(Tolerance.ForFewSamples(Tolerance.Below).Allows(wide.Value - wide.HalfWidth * 2, wide));
        Assert.False(Tolerance.ForFewSamples(Tolerance.Share(0.1)).Allows(12.5, wide));
        Assert.False(
            Tolerance.ForFewSamples(Tolerance.Share(0.1)).Allows(12, wide with { HalfWidth = double.NaN })
        );
    }

    [Theory]
    [InlineData(1, "a", 1)]
    [InlineData(2, "a, second attempt", 2)]
    public void A_failed_case_is_retried_once_and_labelled(int met, string label, int asked)
    {
        int count = 0;

        KnownAnswer answer = new Experiment(Effort.Full).RetryOnFailure(attempt =>
        {
            count++;
            return new KnownAnswer("a", met, Estimate.Certain(attempt), Tolerance.Exactly);
        });

        Assert.Equal(label, answer.Case);
        Assert.Equal(asked, count);
        Assert.True(answer.IsMet);
    }

    [Fact]
    public void Exact_and_bound_tolerances_handle_equality()
    {
        Assert.True(Tolerance.Exactly.Allows(3, Estimate.Certain(3)));
        Assert.False(Tolerance.Exactly.Allows(3, Estimate.Certain(3.0001)));
        Assert.False(Tolerance.Below.Allows(3, Estimate.Certain(3)));
        Assert.True(Tolerance.AtLeast.Allows(3, Estimate.Certain(3)));
        Assert.False(Tolerance.AtLeast.Allows(3, Estimate.Certain(2.9)));
    }

    [Fact]
    public void One_mismatch_fails_the_whole_table()
    {
        ValidationRow row = ValidationCatalog.All[0];
        var met = new KnownAnswer("a", 1, Estimate.Certain(1), Tolerance.Exactly);
        KnownAnswer off = met with { Simulated = Estimate.Certain(2) };

        Assert.True(new ValidationTable([(row, [met])]).IsMet);
        Assert.False(new ValidationTable([(row, [met, off])]).IsMet);
        Assert.False(new ValidationTable([]).IsMet);
        Assert.False(new ValidationTable([(row, [])]).IsMet);
    }

    [SlowFact]
    public void Every_case_of_every_row_is_met_and_rejects_a_control()
    {
        (int exit, string output, string error) = SimlabProgram.Run(
            ["validate-models", "--quick"],
            Repository.Root
        );

        Assert.True(exit == 0, output + error);
        Assert.All(ValidationCatalog.All, row =>
            Assert.Contains(row.Id, output + error, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void The_committed_table_has_every_row_and_no_mismatch()
    {
        string[] lines = ReadCommittedTable();

        Assert.Equal(
            ValidationCatalog.All.Select(row => row.Id),
            lines.Skip(2).Select(line => line.Split(',')[0]).Distinct()
        );
        Assert.All(lines.Skip(2), line => Assert.Contains(",met", line, StringComparison.Ordinal));
    }

    /// <summary>Repeats only the products' row, because the whole table takes too long with all its samples.</summary>
    [SlowFact]
    public void The_committed_failover_values_equal_those_of_a_new_run()
    {
        using OutputFolder folder = new();

        (int exit, string output, string error) = SimlabProgram.Run([
            "validate-models",
            "FAILOVER",
            "--out",
            folder["table"],
        ]);

        Assert.True(exit == 0, output + error);
        Assert.Equal(
            ReadCommittedTable().Where(line => line.StartsWith("FAILOVER,", StringComparison.Ordinal)),
            File.ReadLines(folder["table/known-answers.csv"]).Skip(2)
        );
    }

    private static string[] ReadCommittedTable() =>
        File.ReadAllLines(Repository.PathOf("results", "validation", "known-answers.csv"));
}
