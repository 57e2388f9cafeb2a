using Simulation.Components.Products;
using Simulation.Stores.Products;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>
/// Checks that <c>left-out.tsv</c> says of everything that a product leaves out whether its default acts in a failure.
/// A row's entry is the name of a refused setting, or a phrase from the text of an assumption or omission.
/// </summary>
public sealed class LeftOutAuditTests
{
    public static TheoryData<string> Products => [.. StoreModels.All().Select(model => model.Name)];

    [Theory]
    [MemberData(nameof(Products))]
    public void Every_entry_has_a_row(string product)
    {
        (string[] settings, string[] texts) = EntriesOf(product);
        string[] audited = [.. RowsOf(product).Select(row => row[1])];

        Assert.Empty(settings.Except(audited));
        Assert.DoesNotContain(texts, text => !audited.Except(settings).Any(entry => Quotes(entry, text)));
    }

    [Theory]
    [MemberData(nameof(Products))]
    public void Every_row_is_complete_and_names_an_entry(string product)
    {
        (string[] settings, string[] texts) = EntriesOf(product);

        Assert.All(RowsOf(product), row =>
        {
            Assert.True(row is [_, _, not "", "yes" or "no", not "", not "", not ""], row[1]);
            Assert.True(settings.Contains(row[1]) || texts.Any(text => Quotes(row[1], text)), row[1]);
        });
    }

    private static bool Quotes(string entry, string text) => text.Contains(entry, StringComparison.Ordinal);

    private static IEnumerable<string[]> RowsOf(string product) =>
        File.ReadLines(Repository.PathOf("tests", "data", "agreement", "left-out.tsv"))
            .Select(line => line.Split('\t'))
            .Where(row => row[0] == product);

    /// <summary>Returns a product's entries. Those that Citus inherits are audited as Patroni's.</summary>
    private static (string[] Settings, string[] Texts) EntriesOf(string product)
    {
        ProductModel model = StoreModels.All().Single(one => one.Name == product);
        ProductModel? inherited = model == Citus.Model ? Patroni.Model : null;
        return (
            [.. model.Refused.Except(inherited?.Refused ?? []).Select(setting => setting.Name)],
            [.. GapsOf(model).Except(GapsOf(inherited)).Select(gap => gap.Text)]
        );
    }

    private static ModelGap[] GapsOf(ProductModel? model) =>
        model is null ? [] : [.. model.Assumptions, .. model.LeftOut];
}
