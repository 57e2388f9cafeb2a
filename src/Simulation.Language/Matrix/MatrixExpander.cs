using Simulation.Language.Format;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Matrix;

/// <summary>
/// Expands <c>matrix:</c> into cells. It takes the product of the lists, with the first key varying slowest,
/// and removes the cells that match <c>exclude</c>. Each <c>include</c> entry then adds its values to every
/// cell that it does not contradict, or becomes a new cell if there is none.
/// </summary>
/// <param name="parameters">
/// The parameters that can be matrix keys, in addition to <c>seed</c>. A pinned one keeps its value.
/// </param>
/// <param name="problems">The list that receives errors.</param>
internal sealed class MatrixExpander(IReadOnlyList<Parameter> parameters, ProblemList problems)
{
    /// <summary>The maximum number of runs that does not need <c>--yes</c>.</summary>
    public const int RunsUnaskedMax = 256;

    private static readonly int RunsMax = ScenarioLimits.Runs.Most;

    /// <summary>Returns the cells in order. A scenario without a matrix has one empty cell.</summary>
    /// <param name="matrix">The value of <c>matrix:</c>, or null.</param>
    /// <param name="isLargeAllowed">Whether the user has agreed to more than <see cref="RunsUnaskedMax"/>
    /// runs.</param>
    public IReadOnlyList<MatrixCell> Expand(YamlNode? matrix, bool isLargeAllowed)
    {
        if (matrix is null or YamlScalar { IsNull: true })
        {
            return [new MatrixCell([])];
        }

        if (matrix is not YamlMap map)
        {
            problems.Error(ProblemCode.BadMatrix, matrix.Span, $"'matrix' needs a map, not {matrix.Shape}");
            return [];
        }

        int errorCount = problems.ErrorCount;
        List<MatrixAxis> axes = ReadAxes(map);
        IReadOnlyList<MatrixEntry> excludes = ReadEntries(map, "exclude", axes);
        IReadOnlyList<MatrixEntry> includes = ReadEntries(map, "include", axes);
        if (problems.ErrorCount > errorCount || IsTooLarge(map, axes))
        {
            return [];
        }

        List<MatrixCell> cells = [.. CartesianProduct(axes)];
        Exclude(cells, excludes);
        Include(cells, includes, axes);
        List<MatrixCell> distinct = Distinct(cells);
        if (distinct.Count == 0)
        {
            problems.Error(ProblemCode.BadMatrix, map.Span, "the matrix has no cells to run");
        }

        if (distinct.Count > RunsUnaskedMax && !isLargeAllowed)
        {
            problems.Error(
                ProblemCode.TooManyRuns,
                map.Span,
                $"the matrix has {distinct.Count} runs",
                "reduce the matrix, or pass --yes to run it"
            );
        }

        return WithShortLabels(distinct, axes);
    }

    /// <summary>
    /// Omits the values added by <c>include</c> from the labels if the matrix keys identify every cell.
    /// </summary>
    private static IReadOnlyList<MatrixCell> WithShortLabels(List<MatrixCell> cells, List<MatrixAxis> axes)
    {
        List<MatrixCell> labeled =
        [
            .. cells.Select(cell =>
                cell with
                {
                    Telling = [.. cell.Values.Where(pair => axes.Exists(axis => axis.Key == pair.Key))],
                }
            ),
        ];
        int distinct = labeled
            .Select(cell => new MatrixCell(cell.Telling).Label)
            .Distinct(StringComparer.Ordinal)
            .Count();
        return distinct == cells.Count ? labeled : cells;
    }

    private List<MatrixAxis> ReadAxes(YamlMap map)
    {
        var axes = new List<MatrixAxis>();
        foreach (
            YamlEntry entry in map.Entries.Where(entry => entry.Key.Text is not ("exclude" or "include"))
        )
        {
            CheckAxis(entry.Key);
            if (
                entry.Value is not YamlList { Items.Count: > 0 } list
                || list.Items.Any(item => item is not YamlScalar { IsNull: false })
            )
            {
                problems.Error(
                    ProblemCode.BadMatrix,
                    entry.Value.Span,
                    $"'{entry.Key.Text}' needs a list of single values",
                    "write [a, b]"
                );
                continue;
            }

            YamlScalar[] values = [.. list.Items.Cast<YamlScalar>()];
            HashSet<string> seen = new(StringComparer.Ordinal);
            foreach (YamlScalar duplicate in values.Where(value => !seen.Add(value.Text)))
            {
                problems.Error(ProblemCode.BadMatrix, duplicate.Span, $"duplicate value '{duplicate.Text}'");
            }

            axes.Add(
                new MatrixAxis(
                    entry.Key.Text,
                    PinnedValueOf(entry.Key.Text) is { } pinned ? [pinned] : values
                )
            );
        }

        return axes;
    }

    private void CheckAxis(YamlScalar key)
    {
        string[] known = [.. parameters.Select(parameter => parameter.Name), "seed"];
        if (!known.Contains(key.Text, StringComparer.Ordinal))
        {
            problems.Error(
                ProblemCode.UnknownAxis,
                key.Span,
                $"'{key.Text}' is not a parameter",
                Suggestion.DidYouMean(key.Text, known) ?? "declare it in 'params'"
            );
        }
    }

    private List<MatrixEntry> ReadEntries(YamlMap map, string key, IReadOnlyList<MatrixAxis> axes)
    {
        var entries = new List<MatrixEntry>();
        YamlNode? node = map[key];
        if (node is not null and not YamlList)
        {
            problems.Error(
                ProblemCode.BadMatrix,
                node.Span,
                $"'{key}' needs a list of maps, not {node.Shape}"
            );
        }

        foreach (YamlNode item in (node as YamlList)?.Items ?? [])
        {
            if (
                item is not YamlMap { Entries.Count: > 0 } values
                || values.Entries.Any(entry => entry.Value is not YamlScalar { IsNull: false })
            )
            {
                problems.Error(
                    ProblemCode.BadMatrix,
                    item.Span,
                    $"an entry of '{key}' must be a map of single values"
                );
                continue;
            }

            CheckKeys(values, key, axes);
            entries.Add(
                new MatrixEntry(
                    item.Span,
                    [
                        .. values.Entries.Select(entry =>
                            KeyValuePair.Create(entry.Key.Text, (YamlScalar)entry.Value)
                        ),
                    ]
                )
            );
        }

        return entries;
    }

    /// <summary>
    /// An exclusion may only name keys of the matrix; an inclusion may add any parameter.
    /// </summary>
    private void CheckKeys(YamlMap values, string block, IReadOnlyList<MatrixAxis> axes)
    {
        foreach (
            YamlEntry entry in values.Entries.Where(entry => axes.All(axis => axis.Key != entry.Key.Text))
        )
        {
            if (block != "exclude")
            {
                CheckAxis(entry.Key);
                continue;
            }

            problems.Error(
                ProblemCode.UnknownAxis,
                entry.Key.Span,
                $"'{entry.Key.Text}' is not a key of the matrix",
                Suggestion.DidYouMean(entry.Key.Text, axes.Select(axis => axis.Key))
            );
        }
    }

    private YamlScalar? PinnedValueOf(string name) =>
        parameters.FirstOrDefault(parameter => parameter.IsPinned && parameter.Name == name)?.Value;

    private bool IsTooLarge(YamlMap map, IReadOnlyList<MatrixAxis> axes)
    {
        long product = 1;
        foreach (MatrixAxis axis in axes)
        {
            product *= axis.Values.Count;
            if (product > RunsMax)
            {
                problems.Error(
                    ProblemCode.TooManyRuns,
                    map.Span,
                    $"the matrix has more than {RunsMax} runs",
                    ScenarioLimits.Runs.Instead
                );
                return true;
            }
        }

        return false;
    }

    private static IEnumerable<MatrixCell> CartesianProduct(IReadOnlyList<MatrixAxis> axes)
    {
        IEnumerable<IReadOnlyList<KeyValuePair<string, YamlScalar>>> rows =
        [
            [],
        ];
        foreach (MatrixAxis axis in axes)
        {
            rows = rows.SelectMany(row =>
                axis.Values.Select(value =>
                    (IReadOnlyList<KeyValuePair<string, YamlScalar>>)
                        [.. row, KeyValuePair.Create(axis.Key, value)]
                )
            );
        }

        return axes.Count == 0 ? [] : rows.Select(row => new MatrixCell(row));
    }

    private void Exclude(List<MatrixCell> cells, IReadOnlyList<MatrixEntry> excludes)
    {
        MatrixCell[] product = [.. cells];
        foreach (MatrixEntry exclude in excludes)
        {
            bool isPinnedAway = exclude.Values.Any(pair => PinnedValueOf(pair.Key) is not null);
            if (!product.Any(exclude.Matches) && !isPinnedAway)
            {
                problems.Warning(ProblemCode.IdleExclusion, exclude.Span, "this exclusion matches no cell");
            }

            cells.RemoveAll(exclude.Matches);
        }
    }

    private void Include(
        List<MatrixCell> cells,
        IReadOnlyList<MatrixEntry> includes,
        IReadOnlyList<MatrixAxis> axes
    )
    {
        int productCount = cells.Count;
        foreach (MatrixEntry include in includes)
        {
            KeyValuePair<string, YamlScalar>[] own =
            [
                .. include.Values.Where(pair => axes.Any(axis => axis.Key == pair.Key)),
            ];
            var axisEntry = include with { Values = own };
            bool isAdded = false;
            for (int index = 0; index < productCount; index++)
            {
                if (axisEntry.Matches(cells[index]))
                {
                    cells[index] = WithValues(cells[index], include.Values);
                    isAdded = true;
                }
            }

            bool isPinnedAway = include.Values.Any(pair =>
                PinnedValueOf(pair.Key) is { } pinned && pinned.Text != pair.Value.Text
            );
            if (!isAdded && !isPinnedAway)
            {
                cells.Add(new MatrixCell(include.Values));
            }
        }
    }

    private static MatrixCell WithValues(
        MatrixCell cell,
        IReadOnlyList<KeyValuePair<string, YamlScalar>> values
    )
    {
        IEnumerable<KeyValuePair<string, YamlScalar>> kept = cell.Values.Where(old =>
            values.All(pair => pair.Key != old.Key) || values.Any(pair => IsSameValue(pair, old))
        );
        return new MatrixCell([
            .. kept,
            .. values.Where(pair => !cell.Values.Any(old => IsSameValue(pair, old))),
        ]);
    }

    private static bool IsSameValue(
        KeyValuePair<string, YamlScalar> left,
        KeyValuePair<string, YamlScalar> right
    ) => left.Key == right.Key && left.Value.Text == right.Value.Text;

    /// <summary>Removes duplicate cells that <c>include</c> added, so that no run is counted twice.</summary>
    private static List<MatrixCell> Distinct(List<MatrixCell> cells)
    {
        var labels = new HashSet<string>(StringComparer.Ordinal);
        return [.. cells.Where(cell => labels.Add(cell.Label))];
    }

    private sealed record MatrixAxis(string Key, IReadOnlyList<YamlScalar> Values);

    private sealed record MatrixEntry(SourceSpan Span, IReadOnlyList<KeyValuePair<string, YamlScalar>> Values)
    {
        public bool Matches(MatrixCell cell) => Values.All(pair => cell[pair.Key]?.Text == pair.Value.Text);
    }
}
