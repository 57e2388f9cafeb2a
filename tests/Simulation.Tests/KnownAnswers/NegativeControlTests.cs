using Simulation.KnownAnswers;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.Tests.KnownAnswers;

/// <summary>A validation case passes only if it rejects a wrong model.</summary>
public sealed class NegativeControlTests
{
    private static readonly NegativeControl Harmless = new("Changes nothing.");
    private static readonly NegativeControl FirstOnly = new("Changes the first case.");
    private static readonly NegativeControl SecondOnly = new("Changes the second case.");

    [Fact]
    public void A_case_that_no_control_affects_fails_the_table()
    {
        ValidationRow row = Row(Harmless, FirstOnly);

        KnownAnswer[] answers = [.. row.Ask(Effort.Full)];

        Assert.Equal(["met", "CANNOT FAIL"], answers.Select(answer => answer.Verdict));
        Assert.False(new ValidationTable([(row, answers)]).IsMet);
    }

    [Fact]
    public void The_table_names_the_control_that_each_case_rejects_and_labels_calibrated_cases()
    {
        ValidationRow row = Row(FirstOnly, SecondOnly);

        var table = new ValidationTable([(row, [.. row.Ask(Effort.Full)])]);

        Assert.True(table.IsMet);
        Assert.Contains(
            ",met,0%,validated,2,Changes the first case.\n",
            table.ToCsv(),
            StringComparison.Ordinal
        );
        Assert.Contains(
            ",met,0%,calibrated,3,Changes the second case.\n",
            table.ToCsv(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_control_can_swap_two_settings() =>
        Assert.Equal(
            "b: 1, a: 2",
            new NegativeControl("Swaps.", ("a:", "b:"), ("b:", "a:")).Apply("a: 1, b: 2")
        );

    [Fact]
    public void Every_catalogue_row_runs_its_controls() =>
        Assert.All(ValidationCatalog.All, row => Assert.IsType<ControlledRow>(row.Ask.Target));

    [SlowFact]
    public void Failover_presets_are_calibrated_and_have_no_lower_bound_of_zero() =>
        Assert.All(ValidationCatalog.Find("FAILOVER")!.Ask(Effort.Quick), answer =>
            Assert.True(answer is { IsMet: true, IsCalibrated: true, Published: > 0 }, answer.ToString())
        );

    private static ValidationRow Row(NegativeControl first, NegativeControl second) =>
        new ControlledRow("TEST", "", "", Measure, first, second).ToValidationRow();

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment) =>
        [
            new("first", 1, Estimate.Certain(experiment.Applies(FirstOnly) ? 2 : 1), Tolerance.Exactly),
            new("second", 1, Estimate.Certain(experiment.Applies(SecondOnly) ? 3 : 1), Tolerance.Exactly)
            {
                IsCalibrated = true,
            },
        ];
}
