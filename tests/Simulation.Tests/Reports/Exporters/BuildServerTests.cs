using System.Xml.Linq;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Exporters;
using Simulation.Reports.Files;
using Simulation.Results.Running;

namespace Simulation.Tests.Reports.Exporters;

/// <summary>Checks the JUnit and GitHub outputs against the requirements of CI servers.</summary>
public sealed class BuildServerTests
{
    /// <summary>
    /// The attributes allowed by junit-10.xsd of the Jenkins xUnit plugin. An asterisk marks a required attribute.
    /// </summary>
    private static readonly Dictionary<string, string[]> Schema = new()
    {
        ["testsuites"] = ["name", "time", "tests", "failures", "errors"],
        ["testsuite"] =
        [
            "name*",
            "tests*",
            "failures*",
            "errors*",
            "group",
            "time",
            "skipped",
            "timestamp",
            "hostname",
            "id",
            "package",
            "file",
            "log",
            "url",
        ],
        ["testcase"] = ["name*", "time", "classname", "group"],
        ["failure"] = ["type", "message"],
        ["error"] = ["type", "message"],
        ["system-out"] = [],
    };

    private static readonly Dictionary<string, string[]> AllowedChildren = new()
    {
        ["testsuites"] = ["testsuite"],
        ["testsuite"] = ["testcase"],
        ["testcase"] = ["failure", "error", "system-out"],
        ["failure"] = [],
        ["error"] = [],
        ["system-out"] = [],
    };

    [Fact]
    public void JUnit_output_conforms_to_the_Jenkins_schema()
    {
        XElement root = XDocument.Parse(JUnitXml.Write(Report())).Root!;

        Assert.Equal("testsuites", root.Name.LocalName);
        Assert.Contains(root.Descendants(), element => element.Name.LocalName == "error");
        Assert.All(root.DescendantsAndSelf(), element =>
        {
            string[] known = Schema[element.Name.LocalName];
            string[] has = [.. element.Attributes().Select(attribute => attribute.Name.LocalName)];
            Assert.Empty(has.Except(known.Select(name => name.TrimEnd('*'))));
            Assert.Empty(
                known.Where(name => name.EndsWith('*')).Select(name => name.TrimEnd('*')).Except(has)
            );
            Assert.Empty(
                element
                    .Elements()
                    .Select(inner => inner.Name.LocalName)
                    .Except(AllowedChildren[element.Name.LocalName])
            );
        });
    }

    [Fact]
    public void Test_case_names_are_unique_because_GitLab_hides_duplicates()
    {
        XElement root = XDocument.Parse(JUnitXml.Write(Report())).Root!;

        (string?, string?)[] names =
        [
            .. root.Descendants("testcase")
                .Select(one => (one.Attribute("classname")?.Value, one.Attribute("name")?.Value)),
        ];

        Assert.Equal(names.Length, names.Distinct().Count());
        Assert.Contains("availability > 90% during cut", names.Select(name => name.Item2));
        Assert.Contains("availability > 90% after cut", names.Select(name => name.Item2));
        Assert.Contains("availability > 90% after cut (line 8)", names.Select(name => name.Item2));
    }

    [Fact]
    public void The_tenth_GitHub_annotation_summarizes_the_remaining_failures()
    {
        string[] lines = GitHubAnnotations.Write(Report()).TrimEnd('\n').Split('\n');

        Assert.Equal(10, lines.Count(line => line.StartsWith("::error ", StringComparison.Ordinal)));
        string last = lines.Last(line => line.StartsWith("::error ", StringComparison.Ordinal));
        Assert.Contains("title=8 more", last, StringComparison.Ordinal);
        Assert.Contains("claim 14", last, StringComparison.Ordinal);
    }

    private static Report Report() =>
        new([
            SampleRuns.Run("session", 42) with
            {
                Expectations =
                [
                    Claim("availability > 90%", 5, Judgement.Failed, "during cut"),
                    Claim("availability > 90%", 7, Judgement.Held, "after cut"),
                    Claim("availability > 90%", 8, Judgement.Unknown, "after cut"),
                    .. Enumerable
                        .Range(0, 15)
                        .Select(place => Claim($"claim {place}", 20 + place, Judgement.Failed, "")),
                ],
            },
        ]);

    private static ExpectationOutcome Claim(string that, int line, Judgement judgement, string part) =>
        new(that, "a.yaml", line, false, judgement, "3", "It was 3.", SimTime.Zero) { Part = part };
}
