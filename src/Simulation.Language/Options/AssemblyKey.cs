using Simulation.Components.Extensions;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Options;

/// <summary>Checks every <c>assembly</c> key against the <see cref="UserCodeGate"/> before it is bound.</summary>
internal static class AssemblyKey
{
    /// <summary>Reports an error and returns true if the option names an assembly and user code is refused.</summary>
    public static bool IsRefused(OptionProperty option, YamlNode value, ProblemList problems)
    {
        if (
            option.Key != "assembly"
            || value is YamlScalar { IsNull: true }
            || UserCodeGate.Current is not { } gate
            || gate.Request()
        )
        {
            return false;
        }

        problems.Error(ProblemCode.Extension, value.Span, gate.Refusal!, "'simlab run FILE' loads them");
        return true;
    }
}
