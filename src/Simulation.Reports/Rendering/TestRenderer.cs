using System.Xml.Linq;
using Simulation.Reports.Documents;
using Simulation.Results.Problems;
using Simulation.Results.Running;

namespace Simulation.Reports.Rendering;

/// <summary>Renders test results for CI servers.</summary>
/// <remarks>Source: the Jenkins xUnit plugin's schema <c>junit-10.xsd</c>, which rejects other attributes.</remarks>
internal static class TestRenderer
{
    /// <summary>Returns a JUnit XML document.</summary>
    public static string JUnit(TestReport report)
    {
        XElement root = new(
            "testsuites",
            Attribute("name", report.Name),
            Counts([.. report.Suites.SelectMany(suite => suite.Cases)]),
            report.Suites.Select(suite => new XElement(
                "testsuite",
                Attribute("name", suite.Name),
                Counts(suite.Cases),
                suite.File is null ? null : Attribute("file", suite.File),
                suite.Cases.Select(test => ToXml(suite, test))
            ))
        );
        return $"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{root.ToString().ReplaceLineEndings("\n")}\n";
    }

    /// <summary>Returns a GitHub Actions error annotation for each case that did not pass.</summary>
    public static string GitHub(TestReport report) =>
        GitHubAnnotation.Write([
            .. from suite in report.Suites
            from test in suite.Cases
            where test.Judgement != Judgement.Held
            select new GitHubAnnotation(
                IsWarning: false,
                File: "",
                Line: 0,
                Column: 0,
                $"{suite.Name}: {test.Name}",
                $"{test.Message}: {test.Detail}"
            ),
        ]);

    private static XElement ToXml(TestSuite suite, TestCase test) =>
        new(
            "testcase",
            Attribute("classname", suite.Name),
            Attribute("name", test.Name),
            test.Judgement == Judgement.Held
                ? null
                : new XElement(
                    test.Judgement == Judgement.Failed ? "failure" : "error",
                    Attribute("message", test.Message),
                    VisibleText.Of(test.Detail)
                ),
            test.Output is null ? null : new XElement("system-out", VisibleText.Of(test.Output))
        );

    private static XAttribute[] Counts(IReadOnlyList<TestCase> cases) =>
        [
            new("tests", cases.Count),
            new("failures", cases.Count(test => test.Judgement == Judgement.Failed)),
            new("errors", cases.Count(test => test.Judgement == Judgement.Unknown)),
        ];

    private static XAttribute Attribute(string name, string value) => new(name, VisibleText.Of(value));
}
