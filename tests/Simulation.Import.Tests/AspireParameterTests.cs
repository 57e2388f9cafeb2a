using Simulation.Import.Aspire;
using Simulation.Import.Writing;

namespace Simulation.Import.Tests;

public sealed class AspireParameterTests : ImportTestBase
{
    [Theory]
    [InlineData("""{"parameters": {"MODE": "set"}}""", "set")]
    [InlineData("""{"Parameters:mode": "set"}""", "set")]
    [InlineData("""{"Other": {"mode": "set"}, "mode": "set"}""", null)]
    public void A_parameter_is_read_by_the_rules_of_dotnet_configuration(string settings, string? expected)
    {
        Write("appsettings.json", settings);
        AspireManifest manifest = new(
            Write("m.json", """{"resources": {"mode": {"type": "parameter.v0"}}}"""),
            new("it", "")
        );

        Assert.Equal(expected, manifest.ConfiguredValueOf(manifest.Resources[0]));
    }

    [Fact]
    public void A_value_keeps_its_emoji() =>
        Assert.Equal("\"Hi \U0001F600\"", YamlText.Quote("Hi \U0001F600"));
}
