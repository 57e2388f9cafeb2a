using System.Globalization;
using Simulation.Cli.Invocation;
using Simulation.Results.Problems;

namespace Simulation.Cli.Output;

/// <summary>
/// A one-line progress bar on standard error. The run itself redraws it, because the thread pool is
/// unavailable during a simulation.
/// </summary>
internal sealed class ProgressBar(Shell shell, bool isShown, int runs)
{
    private const int ColumnsMax = 78;
    private const int WidthMin = 8;
    private const int WidthMax = 32;
    private static readonly TimeSpan RedrawInterval = TimeSpan.FromMilliseconds(80);

    private TimeSpan _lastDrawnAt = TimeSpan.MinValue;
    private bool _isDrawn;

    private int Columns => Math.Clamp((shell.Width ?? int.MaxValue) - 2, 1, ColumnsMax);

    /// <summary>Redraws the bar, unless it was drawn very recently.</summary>
    /// <param name="done">The number of finished runs.</param>
    /// <param name="fraction">The completed fraction of the current run, from 0 to 1.</param>
    /// <param name="label">The current run's label.</param>
    public void Draw(int done, double fraction, string label)
    {
        if (!isShown || (_isDrawn && shell.Elapsed - _lastDrawnAt < RedrawInterval))
        {
            return;
        }

        _lastDrawnAt = shell.Elapsed;
        _isDrawn = true;
        double all = runs == 0 ? 1 : Math.Clamp((done + fraction) / runs, 0, 1);
        string percent = (all * 100).ToString("0", CultureInfo.InvariantCulture).PadLeft(3);
        string status = $" {percent}%  {done}/{runs}  {VisibleText.Of(label)}";
        int width = Math.Clamp(Columns - 2 - status.Length, WidthMin, WidthMax);
        int full = (int)(all * width);
        string line = "  " + new string('#', full) + new string('.', width - full) + status;
        shell.Error.Write("\r" + (line.Length > Columns ? line[..Columns] : line.PadRight(Columns)));
        shell.Error.Flush();
    }

    public void Clear()
    {
        if (_isDrawn)
        {
            shell.Error.Write("\r" + new string(' ', Columns) + "\r");
            shell.Error.Flush();
            _isDrawn = false;
        }
    }
}
