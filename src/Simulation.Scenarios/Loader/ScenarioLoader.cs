using Simulation.Components.Extensions;
using Simulation.Language.Matrix;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Swarms;
using Simulation.Language.Yaml;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Loader;

namespace Simulation.Scenarios.Loading;

/// <summary>Loads a scenario file into its matrix cells and reports all problems in one pass.</summary>
public sealed class ScenarioLoader
{
    private readonly LoadOptions _options;
    private readonly ProblemList _problems = new();
    private readonly UnusedOptionCheck _unusedOptions = new();
    private readonly UnusedComponentCheck _unusedComponents = new();
    private readonly UnusedScriptCheck _unusedScripts = new();
    private readonly ExtensionBinder _extensions;
    private readonly ScriptReader _scripts;
    private readonly Func<string, string?> _textOf;
    private BindContext _context;
    private ChangeSet _changes;
    private Designs? _designs;
    private ILookup<string, string>? _matrixValues;
    private bool _removesBlankBlocks;
    private bool _mayPartition;
    private bool _hasPartitioned;

    private ScenarioLoader(LoadOptions options, Func<string, string?> textOf)
    {
        (_options, _textOf) = (options, textOf);
        _changes = new([], _problems);
        _extensions = new ExtensionBinder(options, _problems);
        _context = new BindContext
        {
            Problems = _problems,
            Kinds = options.Kinds,
            Quantities = QuantityParsers.Standard,
            ReadFile = options.ReadFile,
            FileRefusal = options.FileRefusal,
        };
        _scripts = new ScriptReader(options, _extensions.Gate, _context, textOf);
    }

    /// <summary>Loads a scenario. Invalid content is reported as problems, never as an exception.</summary>
    /// <param name="file">The file as the user named it.</param>
    /// <param name="text">The file's contents.</param>
    /// <param name="options">The load options.</param>
    public static LoadResult Load(string file, string text, LoadOptions options)
    {
        string? TextOf(string path) => path == file ? text : options.ReadFile(path);

        LoadResult LoadOrFallBack(bool mayPartition, bool removesBlankBlocks)
        {
            var loader = new ScenarioLoader(options, TextOf)
            {
                _mayPartition = mayPartition,
                _removesBlankBlocks = removesBlankBlocks,
            };
            LoadResult result = loader._extensions.Gate.Enforce(() => loader.Load(file, text));

            // A scenario that is valid only without the default partitioning, or only if a design's blank key removes
            // a block, loads that way with a warning.
            return !loader._problems.HasErrors ? result
                : loader._hasPartitioned
                && LoadOrFallBack(mayPartition: false, removesBlankBlocks) is { Cells.Count: > 0 } asWritten
                    ? asWritten
                : loader._designs is { HasKeptBlankBlock: true }
                && LoadOrFallBack(mayPartition, removesBlankBlocks: true) is { Cells.Count: > 0 } removed
                    ? removed
                : result;
        }

        return LoadOrFallBack(mayPartition: true, removesBlankBlocks: false);
    }

    /// <summary>Reads the file with its includes and designs. Returns null if it is no map or is too large.</summary>
    private YamlMap? Read(string file, string text)
    {
        YamlNode? root = YamlReader.Read(file, text, _problems);
        if (root is not YamlMap map)
        {
            ReportNoScenario(root);
            return null;
        }

        var includes = new IncludeResolver(_options.ReadFile, _problems)
        {
            FileRefusal = _options.FileRefusal,
        };
        map = includes.Resolve(map);
        map = map with { Entries = [.. map.Entries.Where(entry => !Anchors.IsDefinitionKey(entry.Key))] };
        if (!new Totals(_problems).CheckBlocks(map))
        {
            return null;
        }

        map = EvidentValues.AddToFile(ShortForms.Expand(map, _options.Kinds));

        _designs = Designs.Read(map, includes, _problems);
        _designs?.RemovesBlankBlocks = _removesBlankBlocks;
        map = _designs?.AddToMatrix(map) ?? map.Without(Designs.Key);
        return ReferencedSecrets.Resolve(new OverrideFiles(_options, _problems).WithRealBlock(map));
    }

    private LoadResult Load(string file, string text)
    {
        if (Read(file, text) is not { } map)
        {
            return new LoadResult("", [], _problems.Sorted());
        }

        map = _extensions.Bind(FaultIds.AddDefaults(map));
        _context = _context with { Kinds = _extensions.Kinds };
        (IReadOnlyList<Parameter> parameters, string[] sets, Change[] changes) = ReadOverrides(map);
        _changes = new(changes, _problems);
        ScenarioSecrets.Register(map, parameters);
        List<ScenarioCell> bound =
        [
            .. CellsOf(map, parameters)
                .TakeWhile(_ => !_problems.IsPastLimit)
                .Select(cell => BindDesign(map, parameters, cell))
                .OfType<ScenarioCell>(),
        ];
        _problems.Design = null;

        // A stored run is one cell of its scenario, and --set may leave cells out.
        bool isStored = ResolvedScenario.IsStoredIn(file);
        bool isWholeMatrix = !isStored && (map["matrix"] is null || sets.Length == 0);
        bool isChanged = sets.Length + changes.Length > 0;
        bool isPart = isChanged || map[ScriptReader.Key] is YamlMap;
        Lazy<LoadResult> asWritten = new(() =>
            Load(file, text, _options with { Sets = [], ParamsFile = null })
        );
        Problem[] unused =
            _problems.HasErrors || isStored
                ? []
                :
                [
                    .. _unusedOptions.Check(_options, isChanged ? asWritten : null, isWholeMatrix),
                    .. isWholeMatrix
                        ? _unusedComponents.Warnings.Concat(isPart ? [] : _unusedScripts.Problems)
                        : [],
                ];
        ReportAcrossCells(unused, isWholeMatrix);
        new UnusedParameterCheck(map, parameters, _problems).Check(
            [.. _unusedScripts.UsedParameters, .. _designs is null ? [] : (string[])[Designs.Selector]],
            areAllScriptsRead: sets.Length == 0 && !_problems.HasErrors
        );
        bool MayRunElsewhere(string function) => isPart && UnusedScriptCheck.MayRun(map, function);
        bound = bound.ConvertAll(cell => _unusedScripts.WithUnreachableChecks(cell, MayRunElsewhere));
        return CreateResult(
            (map["name"] as YamlScalar)?.Text ?? "",
            IgnoredInput.AddTo(bound, unused, isWholeMatrix)
        );
    }

    /// <summary>Returns the final parameters, and the overrides of parameters and of other keys.</summary>
    private (IReadOnlyList<Parameter> Parameters, string[] Sets, Change[] Changes) ReadOverrides(YamlMap map)
    {
        Parameter[] declared =
        [
            .. Parameter.Declared(map, _problems),
            .. _designs is null ? [] : (Parameter[])[_designs.Parameter],
        ];
        (string[] sets, Change[] changes) = Change.Separate(
            [
                .. new OverrideFiles(_options, _problems)
                    .ReadParameters()
                    .Concat(_options.Sets)
                    .Select(SecretReferences.Resolve),
            ],
            declared,
            _problems
        );
        return (ParameterOverrides.Apply(declared, sets, _problems, map), sets, changes);
    }

    private void ReportAcrossCells(Problem[] unused, bool isWholeMatrix)
    {
        foreach (
            Problem problem in _problems
                .PerCell.Resolve(isWholeMatrix)
                .Concat(unused.Where(one => !one.IsAdvice || _options.IsDerived || _options.IsStored))
                .Concat(_changes.Misses)
        )
        {
            _problems.Add(problem);
        }
    }

    private LoadResult CreateResult(string name, List<ScenarioCell> bound)
    {
        UserCodeGate gate = _extensions.Gate;
        (string Path, string Hash)[] classFiles =
        [
            .. gate.Files.ExceptBy(_extensions.Files, one => one.Path, StringComparer.Ordinal),
        ];
        return new LoadResult(name, _problems.HasErrors ? [] : bound, _extensions.Told(_problems.Sorted()))
        {
            Loaded =
            [
                .. _extensions.Loaded,
                .. classFiles
                    .Where(one => !bound.Exists(cell => cell.IsProgramFile(one.Hash)))
                    .Select(one => one.Path),
            ],
            LoadedHashes = [.. _extensions.Hashes, .. classFiles.Select(one => one.Hash)],
            NamesUserCode = gate.IsRequested,
        };
    }

    private IReadOnlyList<MatrixCell> CellsOf(YamlMap map, IReadOnlyList<Parameter> parameters)
    {
        IReadOnlyList<MatrixCell> cells = new MatrixExpander(parameters, _problems).Expand(
            _options.Seed is null ? map["matrix"] : MatrixSeeds.Remove(map["matrix"]),
            _options.IsLargeMeant
        );

        if (cells.Count == 0)
        {
            // The matrix is invalid. Bind one empty cell to report the other problems too.
            cells = [new MatrixCell([])];
        }
        else if (cells.Count > MatrixExpander.RunsUnaskedMax && !_options.IsLargeMeant)
        {
            // The matrix is too large to run. Binding one cell quickly finds most other problems.
            cells = [cells[0]];
        }

        return cells;
    }

    private void ReportNoScenario(YamlNode? root)
    {
        if (root is not null)
        {
            _problems.Error(
                ProblemCode.NotAMap,
                root.Span,
                $"a scenario must be a map, not {root.Shape}",
                "start the file with 'scenario: v1'"
            );
        }
    }

    private ScenarioCell? BindDesign(YamlMap map, IReadOnlyList<Parameter> parameters, MatrixCell cell)
    {
        if (_designs is null)
        {
            return Bind(map, parameters, cell);
        }

        return
            _designs.Apply(map, parameters, cell, _context.Kinds) is var (design, values)
            && new Totals(_problems).CheckBlocks(design)
            ? Bind(ReferencedSecrets.ResolveDesign(design), values, cell)
            : null;
    }

    private ScenarioCell? Bind(YamlMap map, IReadOnlyList<Parameter> parameters, MatrixCell cell)
    {
        IReadOnlyList<Parameter> resolved = cell.Settle(parameters);
        LoadedScript? script = map[ScriptReader.Key] is { } code ? _scripts.Read(code, resolved) : null;
        if (script is null && map[ScriptReader.Key] is not null)
        {
            return null;
        }

        map = _changes.ApplyTo(new FoldedQueries(resolved, _textOf).MarkIn(map), resolved, _context.Kinds);
        var substitution = new ParameterSubstitution(resolved, _problems);
        var products = new ProductExpander(_context.Kinds, _problems);
        YamlMap written = substitution.ApplyToMap(
            map.Without("params").Without("matrix").Without(ScriptReader.Key)
        );

        ReportUnsetSecrets(written, map[ScriptReader.Key], resolved);
        written = RemovedKeys.Drop(written, _options.IsStored, _problems);

        // A design, a change or a parameter may have added faults and short forms.
        written = WithStandardSpelling(products.SetAsideSettings(WithLongForms(written)));
        written = HomeRegion.MoveToFront(OneOffJobs.WithTargets(written, script));
        var programs = new ProgramBinder(_extensions.Gate, _context.Kinds, _problems);
        YamlMap placed = OwnServers.Expand(written, _context);
        YamlMap expanded = products.Expand(
            WithPartitioning(placed),
            DefaultTopology.NodesOf(placed, _context)
        );
        YamlMap plain = programs.Bind(WithDefaults(new Totals(_problems).Check(expanded)));
        ulong? seed = _options.Seed ?? MatrixSeeds.Of(cell, _problems);
        plain = _options.IsSwarm ? SwarmExpansion.WithBlock(plain) : plain;
        _matrixValues ??= CellSettings.ValuesByKey(map["matrix"]);
        var settings = CellSettings.Of(_matrixValues, resolved, cell);
        List<CellValue> label = [.. cell.Telling.Where(pair => pair.Key != "seed").Select(ToCellValue)];
        ScenarioCell? BindCell(YamlMap root, BindContext context) =>
            CellBinder.Bind(root, label, settings, seed, script, context);
        ScenarioCell? TryBind(YamlMap root) => BindCell(root, _context with { Problems = new ProblemList() });
        _context = _context with { DeployedNodes = FindDeployedNodes(plain, BindCell) };
        SwarmTargets? FindTargets() => SwarmTargets.Of(TryBind(plain), plain);
        plain = SwarmExpansion.Expand(plain, seed, _options.Mutations, _context, FindTargets);
        ScenarioCell? bound = BindCell(plain, _context);
        if (bound is null || !new OperationTotals(bound).Check(plain, _problems))
        {
            return null;
        }

        // The user has not written these settings, so a value that does not fit is dropped without a message.
        if (SwarmSettings.Draw(plain, bound) is { } varied && TryBind(varied) is { } rebound)
        {
            (plain, bound) = (varied, rebound);
        }

        programs.CheckStartDate(plain);
        CheckValidCell(bound, plain, script);
        Assumptions.Check(plain, bound, _context, (changed, context) => BindCell(changed, context));
        ScenarioSecrets.Register(script?.AddTo(written) ?? written, []);
        ScenarioVocabulary.Register(bound with { UserCode = _extensions.Gate }, map, resolved, _problems);
        bound = bound with
        {
            HasWrittenSeed = seed is not null || written["seed"] is not null,
            Programs = programs.Programs,
            Stages = new(map, written, expanded) { Parameters = resolved, Placed = placed },
        };
        HashSet<YamlScalar> idleKeys = _unusedOptions.Add(bound, plain, products.WarningBySetting);
        return WithSources(bound, plain, idleKeys, settings, script);
    }

    /// <summary>Only a real run uses <c>real</c>, and only a script can use a parameter that no value names.</summary>
    private void ReportUnsetSecrets(YamlMap written, YamlNode? script, IReadOnlyList<Parameter> parameters) =>
        ReferencedSecrets.ReportUnset(
            [
                _options.IsBesideReal ? written : written.Without(OverrideFiles.RealKey),
                .. script is null ? [] : parameters.Select(one => one.Value).Append(script),
            ],
            _problems
        );

    /// <summary>Returns a cell with the text and the files that reproduce its run.</summary>
    private ScenarioCell WithSources(
        ScenarioCell bound,
        YamlMap whole,
        HashSet<YamlScalar> idleKeys,
        CellSettings settings,
        LoadedScript? script
    )
    {
        YamlMap plain = EmpiricalTables.Inline(
            (YamlMap)UnusedOptionCheck.Drop(whole.Without(OverrideFiles.RealKey), idleKeys),
            _options.ReadFile
        );
        bool isSelfContained =
            plain["swarm"] is null
            && !_options.IsBesideReal
            && !bound.HasPrograms
            && _extensions.Gate.Assemblies.IsEmpty;
        return bound with
        {
            Written = whole,
            AsWritten = isSelfContained
                ? WrittenScenario.Of(bound, settings, script, _options.ReadFile)
                : null,
            ExtensionFiles = _extensions.Files,
            UserCode = _extensions.Gate,
            Resolved = ResolvedScenario.Of(plain.Without("swarm"), bound.Seed, settings, script),
            ResolveWithSeed = plain["swarm"] is not null
                ? null
                : other => ResolvedScenario.Of(plain, other, settings, script),
        };
    }

    /// <summary>Returns the nodes that components add. A cell with a user's assembly is not deployed.</summary>
    private IReadOnlyList<string> FindDeployedNodes(
        YamlMap root,
        Func<YamlMap, BindContext, ScenarioCell?> bind
    ) =>
        DeployedNodes.Of(root, _context.Kinds, assumed =>
            bind(root, _context with { Problems = new ProblemList(), DeployedNodes = assumed }) is { } cell
            && _extensions.Gate.Assemblies.IsEmpty
                ? cell
                : null
        );

    private void CheckValidCell(ScenarioCell cell, YamlMap root, LoadedScript? script)
    {
        new LockCheck(cell, root, _problems).Check();
        new RouterCheck(cell, root, _problems).Check();
        new KeySpaceCheck(cell, root, _problems).Check();
        new ConsistencyCheck(cell, root, _problems).Check();
        new IdleFaultCheck(cell, root, _problems).Check();
        new ReshardingCheck(cell, root, _problems).Check();
        new IdleExpectationCheck(cell, root, _problems).Check();
        _unusedComponents.Add(root, cell);
        if (!_options.IsDerived && !_options.IsStored)
        {
            UnlimitedHardware.CheckServiceTimes(cell, root, _problems);
        }

        if (script is not null)
        {
            ScriptedHistories.Check(cell, root, _problems);
            ScriptedCallerCheck.CheckConsumers(cell, root, _problems);
            ScriptedCallerCheck.CheckTargets(cell, root, _problems);
            _unusedScripts.Add(script, cell);
        }
    }

    private YamlMap WithLongForms(YamlMap written)
    {
        written = CombinedExpectations.Split(ShortForms.Expand(written, _context.Kinds));
        return FaultIds.AddDefaults(EvidentValues.AddToCell(written, _context.Kinds, _problems));
    }

    private YamlMap WithStandardSpelling(YamlMap written) =>
        new ValueSpellings(
            EvidentValues.WithShardOwners(new RealNames(_context.Kinds, _problems).Translate(written)),
            _context.Kinds,
            _problems
        ).Normalize();

    private YamlMap WithPartitioning(YamlMap written)
    {
        YamlMap? partitioned = _mayPartition ? DefaultPartitioning.AddDefaults(written, _context) : null;
        _hasPartitioned |= partitioned is not null;
        return partitioned ?? written;
    }

    /// <summary>Fills in the default names, topology, locations and sizes.</summary>
    private YamlMap WithDefaults(YamlMap written)
    {
        YamlMap named = ImplicitReferences.Add(written, _context.Kinds);
        return DefaultSizes.AddDefaults(
            DefaultLocations.AddDefaults(
                DefaultTopology.AddDefaults(named, _context.Kinds),
                _context.Kinds,
                DefaultTopology.NodesOf(named, _context)
            ),
            _context.Kinds
        );
    }

    private static CellValue ToCellValue(KeyValuePair<string, YamlScalar> pair) =>
        new(pair.Key, pair.Value.Text);
}
