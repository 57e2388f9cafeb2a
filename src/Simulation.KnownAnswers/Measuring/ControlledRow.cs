using Simulation.Kernel;

namespace Simulation.KnownAnswers.Measuring;

/// <summary>
/// The definition of a validation row. Each case that it measures passes only if the same measurement and tolerance
/// reject at least one of the row's negative controls.
/// </summary>
/// <param name="id">The row's name in the catalogue.</param>
/// <param name="setting">A description of the experiment.</param>
/// <param name="source">The origin of the expected values.</param>
/// <param name="measure">Yields the same cases in the same order for the correct model and for every control.</param>
/// <param name="control">The first negative control.</param>
/// <param name="moreControls">Controls for the cases that the first one does not affect.</param>
internal sealed class ControlledRow(
    string id,
    string setting,
    string source,
    Func<Experiment, IEnumerable<KnownAnswer>> measure,
    NegativeControl control,
    params NegativeControl[] moreControls
)
{
    public ValidationRow ToValidationRow() => new(id, setting, source, Measure);

    private IEnumerable<KnownAnswer> Measure(Effort effort)
    {
        // Controls always run at quick effort. Its wider tolerances make them harder to reject, not easier.
        ControlRun[] runs =
        [
            .. moreControls
                .Prepend(control)
                .Select(one => new ControlRun(one, () => measure(new Experiment(Effort.Quick, one)))),
        ];
        return measure(new Experiment(effort))
            .Select((answer, index) => answer with { Control = FirstRejected(runs, index) });
    }

    /// <summary>Returns the first control that a case rejects, or the last control if it rejects none.</summary>
    private static ControlResult FirstRejected(ControlRun[] runs, int index) =>
        runs.Select(run => run.ResultOf(index)).FirstOrDefault(result => result.IsRejected)
        ?? runs[^1].ResultOf(index);

    /// <summary>Measures a control's cases on demand, so that it runs no further than it is needed.</summary>
    private sealed class ControlRun(NegativeControl control, Func<IEnumerable<KnownAnswer>> start)
    {
        private readonly List<KnownAnswer> _answers = [];
        private IEnumerator<KnownAnswer>? _remainingAnswers;

        public ControlResult ResultOf(int index)
        {
            _remainingAnswers ??= start().GetEnumerator();
            while (_answers.Count <= index)
            {
                bool hasCase = _remainingAnswers.MoveNext();
                Invariant.That(hasCase);
                _answers.Add(_remainingAnswers.Current);
            }

            return new ControlResult(
                control.Description,
                _answers[index].Simulated.Value,
                !_answers[index].IsMet
            );
        }
    }
}
