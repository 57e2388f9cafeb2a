using Xunit.Sdk;
using Xunit.v3;

namespace Simulation.Tiers;

/// <summary>Gives a test the trait <c>mark=NAME</c>, by which a check selects its tests.</summary>
internal abstract class MarkAttribute(string name) : Attribute, ITraitAttribute
{
    private const string Trait = "mark";

    /// <summary>Returns the traits of a test that has the given mark.</summary>
    public static IReadOnlyCollection<KeyValuePair<string, string>> TraitsOf(string name) =>
        [new(Trait, name)];

    /// <summary>Returns whether a test method, its class or its assembly has the given mark.</summary>
    public static bool IsOn(ITestMethod method, string name) =>
        method.Traits.TryGetValue(Trait, out IReadOnlyCollection<string>? names)
        && names.Contains(name, StringComparer.Ordinal);

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => TraitsOf(name);
}
