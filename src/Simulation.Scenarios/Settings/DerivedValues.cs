using Simulation.Kernel.Topologies;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Settings;

/// <summary>Reads the values that components work out for unset options from the system that was built.</summary>
internal sealed class DerivedValues(ScenarioCell cell)
{
    private readonly IReadOnlyList<TopologyMember> _members = TopologyRecorder.Describe(cell);

    /// <summary>Returns the value that an unset decision could be given without any effect, or null.</summary>
    public string? Of(Setting setting)
    {
        if (setting is not { Source: SettingSource.Default, IsDecision: true, Owner.Section: "components" })
        {
            return null;
        }

        TopologyMember? member = _members.FirstOrDefault(one =>
            one.Role != MemberRole.Clients && one.Name == setting.Owner.Name
        );
        bool IsSetting(string key) => setting.Path == $"{setting.OwnerPath}.{key}";
        SetupFact[] facts = [.. (member?.Facts ?? []).Select(one => one.Fact)];
        if (Array.Find(facts, one => IsSetting(one.Path)) is { Value: { } value })
        {
            return value;
        }

        // A store that already provides a consistency level gains nothing from naming it.
        return
            member?.Assurance?.Models is [var level]
            && setting.Domain.Listed.Contains(level, StringComparer.Ordinal)
            && Array.Exists(facts, one => one.SetBy.Any(IsSetting))
            ? level
            : null;
    }
}
