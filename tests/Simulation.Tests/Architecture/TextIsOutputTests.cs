using System.Text.RegularExpressions;
using Simulation.Components.Waits;
using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Tests.Architecture;

/// <summary>
/// The code that judges and explains a run reads records, and never searches the text made from them.
/// </summary>
public sealed partial class TextIsOutputTests
{
    private static readonly string[] Projects =
    [
        "Experiments",
        "Measurement",
        "Real",
        "Reports",
        "Results",
        "Scenarios",
    ];

    /// <summary>One matches <c>--baseline</c> against the labels that users see, and the other aligns labels.</summary>
    private static readonly string[] Exempt = ["ComparisonSet.cs", "TerminalRenderer.cs"];

    [Fact]
    public void No_fact_is_parsed_out_of_a_description()
    {
        string[] found =
        [
            .. from file in Repository.SourceFiles
            where Projects.Any(project => file.StartsWith($"Simulation.{project}/", StringComparison.Ordinal))
            where !Exempt.Contains(Path.GetFileName(file))
            from Match search in Search().Matches(Repository.Source(file))
            select $"{file}: {search.Value}",
        ];

        Assert.True(
            found.Length == 0,
            "Record the fact beside the text instead:\n" + string.Join('\n', found)
        );
    }

    [Theory]
    [InlineData("fault.Target.Split(' ')", true)]
    [InlineData("check.That\n    .Contains(\"rpo\")", true)]
    [InlineData("one.Cause.ToString().EndsWith(kind)", true)]
    [InlineData("Effect?.Replace(\"cut off\", \"\")", true)]
    [InlineData("check.Because.Split('\\n')", false)]
    [InlineData("kind.Label.Replace(' ', '\\n')", false)]
    public void Any_search_is_found_except_for_line_breaks(string code, bool isFound) =>
        Assert.Equal(isFound, Search().IsMatch(code));

    [Fact]
    public void Results_and_models_give_each_symptom_the_same_value() =>
        Assert.Equal(
            Enum.GetValues<Symptoms>().Select(one => ($"{one}", (int)one)),
            Enum.GetValues<Symptom>().Select(one => ($"{one}", (int)one))
        );

    [GeneratedRegex(
        @"\b(That|Target|Cause|Because|Effect|Label|Description|Summary|Title|GroupName|Process|Component)"
            + @"(\.ToString\(\))?[?!]?\s*\.(Split|StartsWith|EndsWith|Contains|Replace|IndexOf|LastIndexOf)\((?!(' ', )?'\\n')"
    )]
    private static partial Regex Search();
}
