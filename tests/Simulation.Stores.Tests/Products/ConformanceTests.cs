using Simulation.Catalogue;
using Simulation.Components.Products;
using Simulation.KnownAnswers.Measuring;
using Simulation.KnownAnswers.Replication;

namespace Simulation.Stores.Tests.Products;

/// <summary>
/// The default kinds meet all faults in NegativeControlTests with one seed, and in validate-models with ten.
/// </summary>
public sealed class ConformanceTests
{
    public static TheoryData<string> Rows => new(ConformanceRows.All.Select(row => row.Name));

    [Fact]
    public void Every_product_has_a_row_for_its_smallest_deployment() =>
        Assert.All(LabCatalog.Kinds.Models, model =>
        {
            ConformanceRow row = Assert.Single(ConformanceRows.All, row => row.Name == model.Name);
            Assert.StartsWith($"product: {model.Name}", row.Keys, StringComparison.Ordinal);
            Assert.Equal(
                row.IsMultiRegion
                    ? 9
                    : model.Expand(new ProductValues(model, path => path == "product" ? [] : null)).Nodes,
                row.Nodes
            );
        });

    [SlowTheory]
    [MemberData(nameof(Rows))]
    public void A_product_conforms_under_its_first_fault(string name) =>
        AssertConforms(Row(name) with { Cells = Row(name).Cells[..1] });

    [SlowTheory]
    [MemberData(nameof(Rows))]
    public void A_product_conforms_as_its_other_kinds(string name)
    {
        ConformanceRow row = Row(name);
        foreach (string kind in LabCatalog.Kinds.FindModel(name.Split(' ')[0])?.Kinds.Skip(1) ?? [])
        {
            AssertConforms(row with { Keys = $"{row.Keys}, kind: {kind}" });
        }
    }

    [Theory]
    [InlineData("mongodb", "etcd")]
    [InlineData("etcd", "mongodb")]
    public void A_row_rejects_another_product(string expected, string actual) =>
        Assert.Contains(
            ProductConformance.Measure(
                Row(expected) with
                {
                    Keys = Row(actual).Keys,
                },
                new Experiment(Effort.Quick)
            ),
            answer => !answer.IsMet
        );

    private static ConformanceRow Row(string name) => ConformanceRows.All.Single(row => row.Name == name);

    private static void AssertConforms(ConformanceRow row) =>
        Assert.All(ProductConformance.Measure(row, new Experiment(Effort.Quick)).ToList(), answer =>
            Assert.True(
                answer.IsMet,
                $"{answer.Case} ({row.Keys}): {answer.Simulated.Value}, bound {answer.Published}"
            )
        );
}
