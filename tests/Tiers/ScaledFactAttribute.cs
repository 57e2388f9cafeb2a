using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Simulation.Tiers;

/// <summary>
/// A test of the default tier that takes its seeds or its number of cases from <see cref="TestScale"/>, so that
/// <c>.ci/run soak</c> runs it with all of them.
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
        MarkAttribute.TraitsOf(GeneratorAttribute.Name);
}
