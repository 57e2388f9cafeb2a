using Simulation.Kernel.Options;

namespace Simulation.Language.Format;

/// <summary>The form of <c>script:</c> in a resolved scenario, which needs no other file.</summary>
internal sealed record StoredScriptOptions
{
    [Option("The name of the file that the code came from, which positions in results refer to.")]
    public required string File { get; init; }

    [Option("The line of that file on which the code starts.", Min = "1", Max = "100000000")]
    public int Line { get; init; } = 1;

    [Option("The indentation of the code in that file.", Min = "0", Max = "100000")]
    public int Indent { get; init; }

    [Option("The parameters that the code reads.")]
    public IReadOnlyList<KeyValuePair<string, string>> Params { get; init; } = [];

    [Option("The code.")]
    public required string Source { get; init; }
}
