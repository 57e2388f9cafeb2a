using Simulation.Experiments.Lab;
using Simulation.Scenarios.Settings;

namespace Simulation.Cli.Output;

/// <summary>Formats the settings of a scenario with one line for each, so that they can be searched.</summary>
internal static class SettingsTable
{
    /// <summary>The width of the value column. A longer value does not widen the other rows.</summary>
    private const int ValueWidth = 16;

    /// <summary>Returns a table for each matrix cell. Its further seeds are left out.</summary>
    public static string Of(string file, IEnumerable<PlannedRun> runs) =>
        string.Join(
            '\n',
            from run in runs
            where run.Scenario is not null
            group run.Scenario by string.Concat(run.Cell.Select(one => $" {one.Key}={one.Value}")) into cell
            select $"# {file}{cell.Key}\n{Format([.. SettingList.Of(cell.First())])}"
        );

    private static string Format(Setting[] settings)
    {
        int width = settings.Max(one => one.Path.Length);
        return string.Concat(
            settings.Select(one => $"{one.Path.PadRight(width)}  {one.Value, -ValueWidth}  {SourceOf(one)}\n")
        );
    }

    private static string SourceOf(Setting setting) =>
        setting.Source switch
        {
            SettingSource.Written => "written",
            SettingSource.Parameter => $"parameter {setting.Origin}",
            SettingSource.Change => "--set",
            SettingSource.VendorDefault => $"default of {setting.Origin}",
            SettingSource.Product => $"derived by {setting.Origin}",
            _ => "default",
        };
}
