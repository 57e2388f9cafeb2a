using Simulation.Reports;

namespace Simulation.Tests.Cli;

public sealed class ShellArgumentTests
{
    [Theory]
    [InlineData("scenarios/shop.yaml", "scenarios/shop.yaml")]
    [InlineData("my shop.yaml", "'my shop.yaml'")]
    [InlineData("it's", @"'it'\''s'")]
    [InlineData(@"scenarios\shop.yaml", @"""scenarios\shop.yaml""")]
    [InlineData(@"C:\Users\Zoë Li\shop.yaml", @"""C:\Users\Zoë Li\shop.yaml""")]
    [InlineData(@"C:\$shop", @"'C:\$shop'")]
    [InlineData(@"\\server\shop", @"'\\server\shop'")]
    [InlineData(@"results\", @"'results\'")]
    public void An_argument_is_quoted_so_that_the_shell_passes_it_unchanged(string word, string quoted) =>
        Assert.Equal(quoted, ShellArgument.Quote(word));
}
