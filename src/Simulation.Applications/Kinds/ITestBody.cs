using Simulation.Results.Running;

namespace Simulation.Applications.Kinds;

/// <summary>The body of a simulation test, which drives the applications of a run and decides when it ends.</summary>
internal interface ITestBody
{
    /// <summary>The name of the process that runs the body.</summary>
    string ProcessName { get; }

    /// <summary>Whether the body has failed, or it has returned and the nodes that must finish have.</summary>
    bool IsOver { get; }

    /// <summary>The text files that the body produced, by name.</summary>
    IReadOnlyDictionary<string, string> Files { get; }

    /// <summary>Records the state of the applications. It is called before the world is disposed.</summary>
    void OnRunStopped();

    /// <summary>Returns the verdicts on the body and its histories, after the run.</summary>
    IEnumerable<ExpectationOutcome> Check();
}
