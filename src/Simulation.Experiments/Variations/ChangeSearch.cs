using Simulation.Reports.Variations;
using Simulation.Scenarios.Settings;

namespace Simulation.Experiments.Variations;

/// <summary>Searches for the changes with which a design passes: single decisions, layouts, and then pairs.</summary>
internal sealed class ChangeSearch
{
    public const int DefaultRunsMax = 200;

    /// <summary>The most layouts to run. They do not count against the runs for settings.</summary>
    public const int LayoutRunsMax = 60;

    /// <summary>The most single changes that are listed, the most layouts, and the most pairs.</summary>
    private const int ListedMax = 10;

    /// <summary>The number of layouts without a caveat that suffices. Each of them costs a survey.</summary>
    private const int SoundLayoutsMax = 3;

    /// <summary>Limits the pairs that are loaded for each run, because invalid ones use no run.</summary>
    private const int LoadsPerRun = 5;

    private readonly DesignRuns _runs;
    private readonly IReadOnlyList<Control> _controls;
    private readonly IReadOnlyList<Candidate> _neighbours;
    private readonly int _runsMax;
    private readonly Shortlist _settings;
    private readonly Shortlist _layouts;
    private NearMiss[] _conflict = [];
    private bool _isComplete;
    private bool _hasLoadedTooMany;

    /// <summary>Prepares a search.</summary>
    /// <param name="layouts">The layouts to try, in order.</param>
    /// <param name="runsMax">The most changes to run. The attempts to break a passing one do not count.</param>
    public ChangeSearch(
        DesignRuns runs,
        IReadOnlyList<Control> controls,
        IReadOnlyList<Candidate> layouts,
        int runsMax
    )
    {
        (_runs, _controls, _neighbours, _runsMax) = (runs, controls, layouts, runsMax);
        Challenger challenger = new(runs);
        _settings = new(runs, challenger, runsMax);
        _layouts = new(runs, challenger, Math.Min(runsMax, LayoutRunsMax));
    }

    private bool ReachedLimit => _settings.ReachedLimit || _hasLoadedTooMany;

    private IEnumerable<PassingChange> Listed => _settings.Listed.Concat(_layouts.Listed);

    /// <summary>Returns a design with what has been found so far.</summary>
    public VariedDesign AddTo(VariedDesign design) =>
        design with
        {
            Tried = _settings.RunCount,
            LayoutsTried = _layouts.RunCount,
            IsSearchComplete = _isComplete,
            ReachedRunLimit = ReachedLimit,
            PassesWith = [.. PassingChange.BestFirst(Listed)],
            PassesWithout = _conflict,
            Dropped = [.. _settings.Dropped, .. _layouts.Dropped],
        };

    /// <summary>Runs the search.</summary>
    /// <exception cref="OperationCanceledException">The command was stopped.</exception>
    public void Run()
    {
        _settings.Challenge(TrySingles(), () => _settings.FamilyCount >= ListedMax);
        bool triedAllSingles = !ReachedLimit;
        TryLayouts();

        // A layout does not stop the pairs, because two settings are easier to adopt than new machines.
        if (triedAllSingles && _settings.SoundCount == 0)
        {
            TryPairs();
        }

        _isComplete = triedAllSingles && (!ReachedLimit || _runsMax >= DefaultRunsMax);
        if (!Listed.Any(one => one.IsAnswer))
        {
            _conflict = Conflicts.Find(_runs, _settings.Attempts.Concat(_layouts.Attempts));
        }
    }

    private void TryLayouts()
    {
        Attempt[] attempts = _layouts.Try([.. _neighbours.Select(one => (one, _runs.Written[0].Seed))]);
        _layouts.Challenge(attempts.OrderBy(one => one.Candidate.Size), () =>
            _layouts.FamilyCount >= ListedMax || _layouts.SoundCount >= SoundLayoutsMax
        );
    }

    private void TryPairs()
    {
        int listedMax = _settings.FamilyCount + ListedMax;
        bool IsFull() => _settings.FamilyCount >= listedMax;
        PairOrder order = new(_runs, _controls, [.. _settings.Attempts.Where(one => one.Drop is not null)]);
        foreach (
            (Candidate, ulong)[] batch in order
                .Pairs()
                .Where(one => !_settings.HasTried(one.Candidate))
                .Chunk(DesignRuns.BatchSize)
        )
        {
            _settings.Challenge(_settings.Try(batch, mayEndEarly: true), IsFull);
            _hasLoadedTooMany = _settings.Attempts.Count > (long)_runsMax * LoadsPerRun;
            if (_settings.SoundCount > 0 || ReachedLimit || IsFull())
            {
                break;
            }
        }
    }

    /// <summary>Tries the largest change in each direction, and smaller ones unless it has no effect at all.</summary>
    private Attempt[] TrySingles()
    {
        RunSummary written = _runs.Written[0];
        Candidate[][] families =
        [
            .. from control in _controls
            where control.IsDecision
            orderby !control.IsMain, control.Source == SettingSource.Default
            from value in control.Alternatives.Union(WithinRun(control), StringComparer.Ordinal)
            let candidate = new Candidate(new Edit(control, value))
            group candidate by candidate.Family into family
            select family.OrderByDescending(one => one.Edits[0].Distance).ToArray(),
        ];
        Attempt[] largest = _settings.Try([.. families.Select(family => (family[0], written.Seed))]);
        Attempt[] smaller = _settings.Try([
            .. from one in families.Zip(largest)
            from candidate in one.First.Skip(1)
            where
                one.Second.Summary?.Fingerprint != written.Fingerprint
                || candidate.Edits[0].Control.Domain.IsCount
            select (candidate, written.Seed),
        ]);
        return [.. largest, .. smaller];
    }

    /// <summary>Divides a duration by powers of ten until it can end twice in the run, and so have an effect.</summary>
    private IEnumerable<string> WithinRun(Control control) =>
        (
            from power in Enumerable.Range(1, control.Domain.IsDuration ? 6 : 0)
            let value = control.Domain.Scale(control.Value, 1 / (decimal)Math.Pow(10, power))
            where
                value is not null
                && control.Domain.Measure(value) * 2 <= _runs.Original.Scenario!.Options.Duration.Nanoseconds
            select value
        ).Take(1);
}
