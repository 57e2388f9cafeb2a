using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Tests.Documentation;

/// <summary>Runs the complete scenarios that the README and the manual show.</summary>
public sealed class ManualScenarioTests
{
    /// <summary>The pages whose scenario must not pass, or needs an application that a CI stage builds.</summary>
    private static readonly string[] TestedSeparately =
    [
        "src/docs/scripts.md",
        "src/docs/protocols.md",
        "src/docs/vary.md",
        "src/docs/dotnet-applications.md",
    ];

    public static TheoryData<string> Pages =>
        [
            .. MarkdownPage
                .Files.Where(file => file.StartsWith("src/docs/", StringComparison.Ordinal))
                .Except(TestedSeparately, StringComparer.Ordinal)
                .Where(file => new MarkdownPage(file).Scenarios.Any()),
        ];

    [SlowTheory]
    [MemberData(nameof(Pages))]
    public void The_scenarios_on_the_page_pass(string page) =>
        Assert.All(new MarkdownPage(page).Scenarios.SelectMany(Run), outcome =>
            Assert.Equal((outcome.That, Judgement.Held), (outcome.That, outcome.Judgement))
        );

    [SlowFact]
    public void The_sale_oversells_until_the_fix_on_the_page_is_applied()
    {
        MarkdownPage page = new("src/docs/scripts.md");
        string sale = Assert.Single(page.Scenarios);
        string fix = Assert.Single(page.CodeWords, code => code.StartsWith("if (", StringComparison.Ordinal));
        string fixedSale = sale.Replace("await db.put(\"stock\", left - 1);", fix, StringComparison.Ordinal);

        Assert.Equal(Judgement.Failed, Assert.Single(Run(sale)).Judgement);
        Assert.Equal(Judgement.Held, Assert.Single(Run(fixedSale)).Judgement);
    }

    private static IEnumerable<ExpectationOutcome> Run(string scenario) =>
        TestScenario.Load(scenario).SelectMany(cell => TestScenario.Run(cell).Expectations);
}
