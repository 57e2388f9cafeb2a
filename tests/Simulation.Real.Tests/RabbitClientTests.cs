using Simulation.Language.Format;
using static Simulation.Testing.RabbitClients;

namespace Simulation.Real.Tests;

/// <summary>Checks that the outcomes that <c>kind: rabbitmq</c> must give are those of a real server.</summary>
[Outside]
public sealed class RabbitClientTests
{
    [SlowFact]
    public async Task The_client_programs_print_the_recorded_outcomes()
    {
        using var folder = new TestFolder();
        await using Server server = await Server.Start(RealLanguage.Rabbitmq, folder);
        string uri = $"amqp://guest:guest@127.0.0.1:{server.Port}";
        bool isVersion4 = RunDotnet(Current, uri, "it: version")[0]
            .Contains("-> 4.", StringComparison.Ordinal);
        bool Applies(string line) => isVersion4 || !line.StartsWith("v4-", StringComparison.Ordinal);

        string[] lines = [.. RunDotnet([Current, uri, .. Cases.Where(Applies)]), .. RunDotnet(Version6, uri)];

        Assert.Equal(Outcomes.Where(Applies), lines.Select(OutcomeOf));
    }
}
