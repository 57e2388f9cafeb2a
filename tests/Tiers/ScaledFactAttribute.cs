using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Simulation.Tiers;

/// <summary>
/// A test that takes its iteration count from <see cref="TestScale"/>. It runs in both tiers, with a tenth of
/// its iterations in the default tier and all of them in the slow tier.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class ScaledFactAttribute : FactAttribute, ITraitAttribute
{
    public ScaledFactAttribute(
        [CallerFilePath] string? sourceFilePath = null,
        [CallerLineNumber] int sourceLineNumber = -1
    )
        : base(sourceFilePath, sourceLineNumber) { }

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() =>
        TestScale.IsFull ? [TestScale.SlowTrait] : [];
}
