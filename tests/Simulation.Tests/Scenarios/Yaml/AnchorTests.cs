using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Tests.Scenarios.Yaml;

public sealed class AnchorTests
{
    [Theory]
    [InlineData("a: &x {b: 1}\nc: *x", "a: {b: 1}\nc: {b: 1}")]
    [InlineData("a: &x 1\nb: &x 2\nc: [*x, *x]", "a: 1\nb: 2\nc: [2, 2]")]
    [InlineData("x-base: &x {b: 1, c: 2}\na: {c: 3, <<: *x}", "a: {c: 3, b: 1}")]
    [InlineData("x-all: [&x {b: 1}, &y {b: 2, c: 2}]\na: {<<: [*x, *y]}", "a: {b: 1, c: 2}")]
    [InlineData("x-one: &x {b: {c: 1}}\na: {<<: *x, b: {d: 2}}", "a: {b: {d: 2}}")]
    [InlineData("---\n# Empty.\n---\na: 1\n---\n# Empty.\n...\n---\n", "a: 1")]
    public void A_document_equals_its_expanded_form(string text, string expanded) =>
        Assert.Equal(Resolved(expanded), Resolved(text));

    [Fact]
    public void An_extension_key_without_an_anchor_is_kept_for_validation() =>
        Assert.Equal("x-typo: 1\n", Resolved("x-typo: 1"));

    [Fact]
    public void Exponential_expansion_is_refused_once()
    {
        IEnumerable<string> levels = Enumerable
            .Range(1, 50)
            .Select(level => $"k{level}: &a{level} [*a{level - 1}, *a{level - 1}, *a{level - 1}]");

        Problem problem = Assert.Single(Problems(string.Join('\n', levels.Prepend("k0: &a0 laugh"))));

        Assert.Equal("aliases expand to more than 250000 characters", problem.Message);
    }

    [Fact]
    public void Aliases_count_towards_the_nesting_limit()
    {
        IEnumerable<string> levels = Enumerable
            .Range(1, 70)
            .Select(level => $"k{level}: &a{level} [*a{level - 1}]");

        Assert.Contains(Problems(string.Join('\n', levels.Prepend("k0: &a0 leaf"))), problem =>
            problem.Message == SyntaxProblems.TooDeepMessage
        );
    }

    private static IReadOnlyList<Problem> Problems(string text)
    {
        var problems = new ProblemList();
        YamlReader.Read("test.yaml", text, problems);
        return problems.Sorted();
    }

    private static string Resolved(string text)
    {
        Assert.Empty(Problems(text));
        return ResolvedYamlWriter.Write(YamlReader.Read("test.yaml", text, new ProblemList())!);
    }
}
