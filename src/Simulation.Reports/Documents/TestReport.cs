using Simulation.Results.Running;

namespace Simulation.Reports.Documents;

/// <summary>The verdicts of a command as test results, for CI servers. All its text is plain text.</summary>
internal sealed record TestReport(string Name, IReadOnlyList<TestSuite> Suites);

/// <summary>The test cases of one run, design or comparison.</summary>
internal sealed record TestSuite(string Name, IReadOnlyList<TestCase> Cases)
{
    /// <summary>The file that defines the cases, or null.</summary>
    public string? File { get; init; }
}

/// <summary>One verdict.</summary>
/// <param name="Name">The name, which should be unique in its suite.</param>
/// <param name="Judgement">The verdict. CI servers show an unknown one as an error.</param>
/// <param name="Message">A few words on why the case did not pass.</param>
/// <param name="Detail">The explanation of a case that did not pass.</param>
internal sealed record TestCase(string Name, Judgement Judgement, string Message = "", string Detail = "")
{
    /// <summary>The text that is shown as the case's output, or null.</summary>
    public string? Output { get; init; }
}
