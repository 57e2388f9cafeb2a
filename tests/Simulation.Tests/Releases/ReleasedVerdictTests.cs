namespace Simulation.Tests.Releases;

/// <summary>Every run that a release bundled keeps its verdict, and so its exit code.</summary>
public sealed class ReleasedVerdictTests
{
    public static TheoryData<string> Scenarios => [.. ReleasedVerdicts.Scenarios];

    [SlowTheory]
    [MemberData(nameof(Scenarios))]
    public void Every_released_run_keeps_its_verdict(string name) => ReleasedVerdicts.AssertKept(name);
}
