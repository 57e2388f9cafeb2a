using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>The class of the bundled quorum register, which is a store without ground truth.</summary>
internal static class QuorumRegister
{
    private const string Options = "kind: actors, run: Register, call-timeout: 250ms";

    private static readonly string Script = string.Join(
        '\n',
        File.ReadLines(Repository.PathOf("scenarios", "quorum-register.yaml"))
            .SkipWhile(line => line != "script: |")
    );

    public static string Store => LawDesign.Store(Options);

    public static ArchitecturePart Part { get; } =
        new("quorum-register", builder => builder.Add("store", Options));

    /// <summary>Returns the register behind a service for an even seed, and otherwise alone.</summary>
    public static LawDesign DesignOf(int seed) =>
        seed % 2 == 0 ? LawDesign.BehindService(Store) : new([Store], $"target: db, {LawDesign.LightLoad}");

    /// <summary>Returns the <c>script:</c> block if a component needs it, and otherwise nothing.</summary>
    public static string ScriptFor(IEnumerable<string> components) =>
        components.Any(line => line.Contains(Options, StringComparison.Ordinal)) ? $"\n{Script}\n" : "";
}
