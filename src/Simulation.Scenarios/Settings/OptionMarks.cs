using System.Reflection;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Language.Options;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Settings;

/// <summary>Reads which options are decisions, and which values they offer.</summary>
internal static class OptionMarks
{
    public static DecisionAttribute? DecisionOf(OptionProperty option) =>
        option.Property.GetCustomAttribute<DecisionAttribute>();

    /// <summary>Returns the alternative to an option's default, or null if none applies to its component.</summary>
    public static string? AlternativeOf(OptionVisit visit) =>
        DecisionOf(visit.Option) is { } mark
        && visit.Lineage.Any(one => mark.AlternativeNeeds.Any(key => one.Owner.Map?[key] is not null))
            ? mark.Alternative
            : null;

    /// <summary>Returns whether a record marks its decisions.</summary>
    public static bool AreIn(Type record) =>
        OptionProperty.Of(record).Any(one => DecisionOf(one) is not null);

    /// <summary>Returns a setting with what its option declares.</summary>
    public static Setting AddTo(Setting setting, OptionProperty option, SettingPosition position)
    {
        DecisionAttribute? mark = DecisionOf(option);
        MainFactAttribute? fact = option.Property.GetCustomAttribute<MainFactAttribute>();
        bool isWritten = position.Written is not null;
        bool isDecision = mark is null
            ? isWritten
                && position.IsUnmarked
                && option.Type != typeof(Distribution)
                && option.Type != typeof(Rate)
            : isWritten
                || (
                    (!mark.IsOnlyIfSet || position.Final is not null)
                    && (mark.IsOfProducts || !position.IsOfProduct)
                );
        return setting with
        {
            Help = option.Attribute.Summary,
            Domain = ValueDomain.Of(option, mark?.Values ?? fact?.Values ?? []) with
            {
                ProlongsWait = mark is { ProlongsWait: true },
                InventsReads = mark is { InventsReads: true },
            },
            IsDecision = isDecision,
            IsMain = fact is not null || (isDecision && mark is { IsMain: true }),
        };
    }
}
