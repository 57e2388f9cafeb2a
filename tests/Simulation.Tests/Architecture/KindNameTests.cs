using System.Text.RegularExpressions;
using Simulation.Catalogue;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.Tests.Architecture;

/// <summary>
/// Code reads a protocol's or a product's catalogue entry instead of testing its name, so that a new one is not
/// silently left out.
/// </summary>
public sealed partial class KindNameTests
{
    /// <summary>These folders read the files of real software, or write scenarios for particular systems.</summary>
    private static readonly string[] Exempt =
    [
        "Simulation.Applications/",
        "Simulation.Cli/Levels/",
        "Simulation.Cli/Validation/",
        "Simulation.Import/",
        "Simulation.KnownAnswers/",
        "Simulation.Real/",
        "samples/",
    ];

    [Fact]
    public void No_code_tests_the_name_of_a_product() =>
        AssertNotTested(LabCatalog.Kinds.Models.Select(product => product.Name), Exempt);

    [Fact]
    public void Only_the_stores_test_the_name_of_a_protocol() =>
        AssertNotTested(
            StoreProtocol.All.Select(protocol => protocol.Name),
            [.. Exempt, "Simulation.Stores/"]
        );

    [Theory]
    [InlineData("\"raft\" => 1,")]
    [InlineData("name != \"raft\"")]
    [InlineData("name is null or \"raft\"")]
    [InlineData("case \"raft\":")]
    public void A_comparison_or_pattern_counts_as_a_test(string code) =>
        Assert.Equal("raft", TestedWord().Match(code).Groups["name"].Value);

    private static void AssertNotTested(IEnumerable<string> names, string[] exempt)
    {
        HashSet<string> known = [.. names];
        string[] found =
        [
            .. from file in Repository.SourceFiles
            where !exempt.Any(folder => file.StartsWith(folder, StringComparison.Ordinal))
            from Match test in TestedWord().Matches(Repository.Source(file))
            where known.Contains(test.Groups["name"].Value)
            select $"{file}: {test.Value}",
        ];

        Assert.True(found.Length == 0, string.Join('\n', found));
    }

    [GeneratedRegex(
        """(?:[=!]=|\b(?:is|not|or|case))\s+\(?"(?<name>[a-z-]+)"|"(?<name>[a-z-]+)"\s+(?:=>|or\b|when\b)"""
    )]
    private static partial Regex TestedWord();
}
