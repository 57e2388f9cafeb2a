using System.Globalization;
using Simulation.Cli.Invocation;
using Simulation.Kernel.Time;
using Simulation.Results.Problems;

namespace Simulation.Cli.Replays;

/// <summary>
/// Steps through a run's trace records and shows node states, either interactively or all at once.
/// </summary>
/// <param name="replay">The run.</param>
/// <param name="shell">The shell for commands and output.</param>
/// <param name="moment">The starting time, to which the <c>a</c> command returns.</param>
/// <param name="focus">Shows only records that contain one of these words. Empty shows all.</param>
internal sealed class Stepper(ReplayedRun replay, Shell shell, SimTime moment, IReadOnlyList<string> focus)
{
    private const int PipedRecords = 20;
    private const int RecordsPerLoad = 250;

    private const string CommandHelp = """
          Enter, n [N]   forward 1 or N records      p [N]   back 1 or N records
          g T            go to a time, such as 26.2s a       back to the start
          s              show all node states        q       quit
          f [WORD]       filter by node, key or message; f alone clears the filter
        """;

    private IReadOnlyList<string> _focus = focus;
    private ReplayRange _range = new([], []);
    private int _index;

    /// <summary>Prints the records around the starting time, each followed by the state changes.</summary>
    public void Print()
    {
        Seek(moment, PipedRecords);
        if (_range.Lines.Count == 0)
        {
            shell.Print("no record\n");
            return;
        }

        int first = Math.Max(0, _index - PipedRecords + 1);
        PrintStates();
        for (int index = first; index < _range.Lines.Count; index++)
        {
            Print(index, forward: index > first);
        }
    }

    /// <summary>Reads and executes commands until the user quits.</summary>
    public void RunInteractively()
    {
        Seek(moment, RecordsPerLoad);
        shell.Print(CommandHelp.TrimEnd() + "\n\n");
        PrintStates();
        PrintCurrent();
        while (!shell.IsInterrupted)
        {
            shell.Print("> ");
            shell.Out.Flush();
            if (shell.In.ReadLine() is not { } input || !Execute(input.Trim()))
            {
                return;
            }
        }
    }

    /// <summary>Executes one command. Returns false to quit.</summary>
    private bool Execute(string input)
    {
        string[] words = input.Split(' ', 2, StringSplitOptions.TrimEntries);
        string rest = words.Length > 1 ? words[1] : "";
        switch (words[0])
        {
            case "" or "n":
                Step(ParseNumber(rest));
                break;
            case "p":
                Step(-ParseNumber(rest));
                break;
            case "g" when Lengths.Parse(rest) is { } length:
                Seek(SimTime.Zero + length, RecordsPerLoad);
                PrintCurrent();
                break;
            case "a":
                Seek(moment, RecordsPerLoad);
                PrintCurrent();
                break;
            case "f":
                _focus = rest.Length == 0 ? [] : [rest];
                Seek(CurrentTime ?? moment, RecordsPerLoad);
                PrintCurrent();
                break;
            case "s":
                PrintStates();
                break;
            case "q":
                return false;
            default:
                shell.Print(CommandHelp.TrimEnd() + "\n");
                break;
        }

        return true;
    }

    private static int ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            ? Math.Max(1, number)
            : 1;

    private SimTime? CurrentTime => _range.Lines.Count == 0 ? null : _range.Lines[_index].Time;

    /// <summary>Loads the records around a time and moves to the last record at or before it.</summary>
    private void Seek(SimTime to, int count)
    {
        _range = replay.RangeAround(to, count, _focus);
        int last = _range.Lines.Count(line => line.Time <= to) - 1;
        _index = Math.Max(0, last);
    }

    private void Step(int by)
    {
        for (int step = 0; step < Math.Abs(by); step++)
        {
            int next = _index + Math.Sign(by);
            if (next < 0 || next >= _range.Lines.Count)
            {
                if (!ExtendRange(Math.Sign(by)))
                {
                    shell.Print(by > 0 ? "there are no later records\n" : "there are no earlier records\n");
                    return;
                }

                next = _index + Math.Sign(by);
            }

            _index = next;
            Print(_index, forward: by > 0);
        }
    }

    /// <summary>Loads more records in the given direction without changing the current record.</summary>
    private bool ExtendRange(int direction)
    {
        if (_range.Lines.Count == 0)
        {
            return false;
        }

        // Records can share a timestamp, so the current one is identified by its offset among them.
        SimTime here = _range.Lines[_index].Time;
        int later = _range.Lines.Skip(_index + 1).Count(line => line.Time == here);
        ReplayRange wider = replay.RangeAround(here, RecordsPerLoad, _focus);
        int index = wider.Lines.Count(line => line.Time <= here) - 1 - later;
        if (index < 0 || index + direction < 0 || index + direction >= wider.Lines.Count)
        {
            return false;
        }

        (_range, _index) = (wider, index);
        return true;
    }

    private void PrintCurrent()
    {
        if (_range.Lines.Count == 0)
        {
            shell.Print("no record\n");
            return;
        }

        shell.Print("  " + VisibleText.OneLine(_range.Lines[_index].Line) + "\n");
    }

    /// <summary>
    /// Prints a record, followed by the state changes if it is the last with its timestamp.
    /// </summary>
    private void Print(int index, bool forward)
    {
        TraceLine line = _range.Lines[index];
        shell.Print("  " + VisibleText.OneLine(line.Line) + "\n");
        bool isLast = index + 1 == _range.Lines.Count || _range.Lines[index + 1].Time != line.Time;
        int other = forward ? FirstIndexAtSameTime(index) - 1 : index + 1;
        if (!isLast || other < 0 || other >= _range.Lines.Count)
        {
            return;
        }

        Dictionary<string, string> known = _range
            .States[_range.Lines[other].Time]
            .GroupBy(node => node.Process)
            .ToDictionary(node => node.Key, JoinStates);
        foreach (IGrouping<string, NodeSnapshot> node in _range.States[line.Time].GroupBy(one => one.Process))
        {
            string now = JoinStates(node);
            if (known.GetValueOrDefault(node.Key) != now)
            {
                shell.Print($"      {node.Key}  {now}{replay.RepeatSource.Label}\n");
            }
        }
    }

    private int FirstIndexAtSameTime(int index)
    {
        SimTime time = _range.Lines[index].Time;
        while (index > 0 && _range.Lines[index - 1].Time == time)
        {
            index--;
        }

        return index;
    }

    private static string JoinStates(IEnumerable<NodeSnapshot> node) =>
        string.Join(" | ", node.Select(one => one.State));

    private void PrintStates()
    {
        if (CurrentTime is not { } here)
        {
            return;
        }

        (List<NodeSnapshot> nodes, DataSource source) = replay.ChooseStates(here, _range.States[here]);
        shell.Print($"Nodes at {here}{source.Label}\n");
        int width = nodes.Select(node => node.Process.Length).DefaultIfEmpty(0).Max();
        foreach (NodeSnapshot node in nodes)
        {
            shell.Print($"  {node.Process.PadRight(width)}  {node.State}\n");
        }

        shell.Print("\n");
    }
}
