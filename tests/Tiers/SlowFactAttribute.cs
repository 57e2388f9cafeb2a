using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Simulation.Tiers;

/// <summary>
/// A test that runs only if <c>SIMLAB_TESTS</c> names its check, because it starts a process, waits on real time,
/// needs external software or uses more than a second of CPU.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
[XunitTestCaseDiscoverer(typeof(SlowTestDiscoverer))]
internal sealed class SlowFactAttribute : FactAttribute, ITraitAttribute
{
    public SlowFactAttribute(
        [CallerFilePath] string? sourceFilePath = null,
        [CallerLineNumber] int sourceLineNumber = -1
    )
        : base(sourceFilePath, sourceLineNumber) { }

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [TestScale.SlowTrait];
}
