using System.Diagnostics;
using System.Globalization;
using Simulation.Kernel.Determinism;
using Simulation.Language.Shrinking;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;
using Simulation.Testing;

namespace Simulation.Benchmarks.Shrinking;

/// <summary>
/// The <c>shrink</c> command, which measures how far a planted bug hidden in noise can be shrunk. Each line shows
/// faults and operations before and after, the trial count, the time, and whether the target was met.
/// </summary>
internal static class ShrinkCommand
{
    private const int SeedsMax = 60;
    private const int SeedsShrunk = 2;
    private const int FaultsTarget = 2;
    private const int OperationsTarget = 12;

    /// <summary>Shrinks each planted bug.</summary>
    /// <param name="word">Text that the file name must contain, or null for all files.</param>
    /// <param name="secondsMax">The time limit for one shrink, in seconds.</param>
    public static void Run(string? word, int secondsMax)
    {
        DeterminismLayer.Install();
        string folder = Repository.PathOf("scenarios", "negative");
        foreach (string file in Directory.GetFiles(folder, "*.yaml").Order(StringComparer.Ordinal))
        {
            string name = Path.GetFileNameWithoutExtension(file);
            if (word is null || name.Contains(word, StringComparison.Ordinal))
            {
                Shrink(name, File.ReadAllText(file), secondsMax);
            }
        }
    }

    /// <summary>Shrinks a bug for the first seeds that trigger it.</summary>
    private static void Shrink(string name, string planted, int secondsMax)
    {
        int shrunk = 0;
        string claim = NoisyScenario.Failure(planted, null)!.Value.Signature.Claim;
        string noisy = NoisyScenario.Of(planted);
        for (ulong seed = 1; seed <= SeedsMax && shrunk < SeedsShrunk; seed++)
        {
            if (
                NoisyScenario.Failure(noisy, seed) is not { } failure
                || failure.Signature.Claim != claim
                || failure.Run.Offences.Count > 0
            )
            {
                continue;
            }

            shrunk++;
            var watch = Stopwatch.StartNew();
            ScenarioShrinker shrinker = new(
                text => failure.Signature.BreaksTheSame(Signature(text)),
                () => watch.Elapsed > TimeSpan.FromSeconds(secondsMax)
            );
            string smallest = shrinker.Shrink(failure.Cell.Resolved);
            double seconds = watch.Elapsed.TotalSeconds;
            (int faults, int operations) = Size(failure.Run);
            (int shrunkFaults, int shrunkOperations) = Size(NoisyScenario.Failure(smallest, null)!.Value.Run);
            string met =
                shrunkFaults <= FaultsTarget && shrunkOperations <= OperationsTarget ? "met" : "NOT MET";
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"simlab shrink {name} seed {seed}: {faults} faults {operations} operations"
                        + $" -> {shrunkFaults} faults {shrunkOperations} operations, {shrinker.Trials} trials "
                        + $"{seconds:F1} s  {met}"
                )
            );
        }

        if (shrunk < SeedsShrunk)
        {
            Console.WriteLine($"simlab shrink {name}: only {shrunk} of seeds 1..{SeedsMax} fail with noise");
        }
    }

    private static FailureSignature? Signature(string text)
    {
        try
        {
            return NoisyScenario.Failure(text, null)?.Signature;
        }
#pragma warning disable CA1031 // A candidate that crashes simlab is a different failure.
        catch (Exception)
#pragma warning restore CA1031
        {
            return null;
        }
    }

    private static (int Faults, int Operations) Size(RunResult run) =>
        (run.Faults.Count, run.Workloads.Sum(workload => workload.History.Operations.Count));
}
