using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Simulation.Tiers;

/// <summary>The theory counterpart of <see cref="ScaledFactAttribute"/>.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class ScaledTheoryAttribute : TheoryAttribute, ITraitAttribute
{
    public ScaledTheoryAttribute(
        [CallerFilePath] string? sourceFilePath = null,
        [CallerLineNumber] int sourceLineNumber = -1
    )
        : base(sourceFilePath, sourceLineNumber) { }

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() =>
        MarkAttribute.TraitsOf(GeneratorAttribute.Name);
}
