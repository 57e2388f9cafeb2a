using System.Security.Cryptography;
using System.Text;

namespace Simulation.Scenarios.Running;

/// <summary>Derives a run's id from its inputs, so that it is the same on every machine.</summary>
internal static class RunId
{
    /// <summary>
    /// The engine version. It is increased when the same scenario and seed produce different output.
    /// </summary>
    public const string EngineVersion = "1";

    /// <summary>
    /// Returns six hexadecimal digits of the hash of the engine version and the resolved scenario, including
    /// its seed.
    /// </summary>
    /// <param name="resolved">The scenario.</param>
    /// <param name="world">
    /// The environment of the run. Simulated and real runs of a scenario have different ids.
    /// </param>
    public static string Of(string resolved, string world = RunResult.SimulatedWorld)
    {
        string place = world == RunResult.SimulatedWorld ? "" : $"world {world}\n";
        byte[] hash = SHA256.HashData(Encoding.UTF8.GetBytes($"engine {EngineVersion}\n{place}{resolved}"));
        return Convert.ToHexStringLower(hash.AsSpan(0, 3));
    }
}
