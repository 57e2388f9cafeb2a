using System.Globalization;
using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Workloads;
using Simulation.Kernel.Determinism;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Results.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Settings;

/// <summary>Lists the settings of a cell's components, workloads and topology.</summary>
internal sealed class SettingList
{
    private readonly ScenarioCell _cell;

    /// <summary>The written values that refer to a parameter, by their position.</summary>
    private readonly ILookup<SourceSpan, string> _templates;

    private readonly bool _includesSwitches;

    private SettingList(ScenarioCell cell, bool includesSwitches)
    {
        (_cell, _includesSwitches) = (cell, includesSwitches);
        _templates = ScalarsIn(cell.Stages!.Source)
            .Where(one => one.Text.Contains("${", StringComparison.Ordinal))
            .ToLookup(one => one.Span, one => one.Text);
    }

    /// <summary>Returns the settings, without secrets and without the options that the chosen modes ignore.</summary>
    /// <param name="includesSwitches">Whether to add the decisions that turn a section on or off.</param>
    public static IEnumerable<Setting> Of(ScenarioCell cell, bool includesSwitches = false)
    {
        SettingList list = new(cell, includesSwitches);
        SettingPosition root = new("", cell.Written, cell.Stages!.Translated, cell.Stages.Expanded);
        return cell
            .Components.Where(component => component.Parent is null)
            .SelectMany(component =>
                list.OfComponent(
                    root.At("components").At(component.Name).AsOwner("components", component.Name),
                    component
                )
            )
            .Concat(list.OfWorkloads(root.At("workload")))
            .Concat(list.OfTopology(root.At("topology").AsOwner("topology", "")))
            .Where(setting => !Redaction.IsSensitive(setting.Value));
    }

    /// <summary>Returns a region's list of nodes as YAML, cut to a size or extended by generated names.</summary>
    public static string ResizedNodes(YamlList nodes, string region, int size)
    {
        IEnumerable<string> generated = Enumerable
            .Range(nodes.Items.Count + 1, size)
            .Select(number => ScenarioDocument.Quote($"{region}-{number}"));
        IEnumerable<string> names = nodes.Items.Select(ResolvedYamlWriter.WriteFlow);
        return $"[{string.Join(", ", names.Union(generated, StringComparer.Ordinal).Take(size))}]";
    }

    private static IEnumerable<YamlScalar> ScalarsIn(YamlNode node) =>
        node switch
        {
            YamlMap map => map.Entries.SelectMany(entry => ScalarsIn(entry.Value)),
            YamlList list => list.Items.SelectMany(ScalarsIn),
            _ => [(YamlScalar)node],
        };

    private IEnumerable<Setting> OfComponent(SettingPosition position, PlannedComponent component)
    {
        var final = (YamlMap)position.Final!;
        var named = NamedProduct.Of(final, _cell.Kinds);
        ProductModel? product = named?.Model;
        var source = (YamlMap)((YamlMap)_cell.Stages!.Source["components"]!)[component.Name]!;
        IEnumerable<Setting> ofVendor =
            from setting in product?.Settings ?? []
            let key = position.At(setting.Name)
            let value = key.Final is null
                ? named!.ValuesOf(final).DefaultOf(setting)
                : ResolvedYamlWriter.WriteFlow(key.Final)
            let created = Create(key with { Written = source[setting.Name] }, value)
            select created with
            {
                Source = source[setting.Name] is null ? SettingSource.VendorDefault : created.Source,
                Help = setting.Summary,
                Domain = ValueDomain.Of(setting),
                IsDecision = true,
                IsMain = product!.MainSettings.Contains(setting.Name, StringComparer.Ordinal),
            };
        return ofVendor
            .Prepend(OfType(position, source, component.Kind, product))
            .Concat(OfServers(position.At(OwnServers.Key)))
            .Concat(
                OfRecord(
                    position with
                    {
                        IsUnmarked = !OptionMarks.AreIn(component.Options.GetType()),
                    },
                    OptionsInEffect.Of(_cell, component, final)
                )
            )
            .Select(one =>
                one.Source is SettingSource.Product or SettingSource.VendorDefault
                    ? one with
                    {
                        Origin = product?.Name ?? "",
                    }
                    : one
            );
    }

    /// <summary>Returns each written count of a component's <c>servers</c>.</summary>
    private IEnumerable<Setting> OfServers(SettingPosition servers) =>
        from position in servers.Written is YamlMap sites ? sites.Keys.Select(servers.At) : [servers]
        where position is { Written: YamlScalar, Final: null }
        select Create(position, ResolvedYamlWriter.WriteFlow(position.Written!)) with
        {
            Help = OwnServers.Keys[OwnServers.Key],
            Domain = ValueDomain.Counts,
            IsDecision = true,
            IsMain = true,
        };

    /// <summary>Returns the component's kind, or its product with the others that the kind can run.</summary>
    private Setting OfType(
        SettingPosition position,
        YamlMap source,
        ComponentKind kind,
        ProductModel? product
    ) =>
        source[NamedProduct.Key] is null || product is null
            ? Create(position.At("kind"), kind.Name)
            : Create(position.At(NamedProduct.Key), product.Name) with
            {
                Help = "The product whose rules and defaults apply.",
                IsMain = true,
                Domain = new()
                {
                    Listed =
                    [
                        .. _cell
                            .Kinds.Models.Where(one => one.Kinds.Contains(kind.Name, StringComparer.Ordinal))
                            .Select(one => one.Name),
                    ],
                },
                Removes =
                [
                    .. product
                        .Settings.Where(one => source[one.Name] is not null)
                        .Select(one => position.At(one.Name).Path),
                ],
            };

    private IEnumerable<Setting> OfTopology(SettingPosition topology) =>
        (
            from region in _cell.Options.Topology.Regions
            let position = topology.At("regions").At(region.Key).AsOwner("topology", region.Key)
            let nodes = position.At("nodes")
            from setting in OfRecord(position, OptionsInEffect.Of(region.Value, position.Final))
            // A change cannot address a region of the default topology.
            select position.Written is null
            || (setting.Path == nodes.Path && OwnServers.AreIn(_cell.Stages!.Translated))
                ? setting with
                {
                    Domain = new(),
                }
            : setting.Path == nodes.Path ? setting with { Domain = DomainOfNodes(nodes.Final, region.Key) }
            : setting
        ).Concat(
            OfRecord(
                    topology,
                    OptionsInEffect
                        .Of(_cell.Options.Topology, topology.Final)
                        .Where(one => one.Lineage.First().Option.Key != "regions")
                )
                .Select(setting => setting.Path == HomeRegion.Path ? WithOtherHomes(setting) : setting)
        );

    /// <summary>Offers the other regions that have nodes. The first of them is the current home.</summary>
    private Setting WithOtherHomes(Setting home)
    {
        IEnumerable<string> others = TopologyBuilder
            .NodesOf(_cell.Options.Topology)
            .Select(node => node.Place.Region)
            .Distinct(StringComparer.Ordinal)
            .Skip(1);
        return home with
        {
            IsMain = true,
            Domain = new() { Listed = [.. others.Select(ScenarioDocument.Quote)] },
        };
    }

    /// <summary>Returns the domain of a number of nodes, or of a list that grows by generated names.</summary>
    private static ValueDomain DomainOfNodes(YamlNode? nodes, string region) =>
        nodes is YamlList list
            ? new()
            {
                Listed =
                [
                    .. from size in Enumerable.Range(list.Items.Count - 1, 4)
                    where size > 0
                    select ResizedNodes(list, region, size),
                ],
            }
            : ValueDomain.Counts;

    private IEnumerable<Setting> OfWorkloads(SettingPosition list)
    {
        // Validation must start no program.
        int[]? clients =
            _cell.HasPrograms || _cell.Workloads.All(one => one.Clients.Count > 0)
                ? null
                : ScratchThread.Run(CountClients);
        return from workload in _cell.Workloads.Index()
            let position = list.At(workload.Index).AsOwner("workload", workload.Item.Name)
            from setting in OfRecord(
                position,
                OptionsInEffect.OfWorkload(_cell, workload.Index, position.Final)
            )
            select clients is not null
            && workload.Item.Clients.Count == 0
            && setting.Path == position.At("clients").Path
                ? setting with
                {
                    Value = clients[workload.Index].ToString(CultureInfo.InvariantCulture),
                    Domain = ValueDomain.Untyped,
                }
                : setting;
    }

    /// <summary>Deploys the cell, because the default number of clients depends on where the replicas are.</summary>
    private int[] CountClients()
    {
        using LiveRun live = new(_cell, new RunOptions());
        return [.. _cell.Workloads.Select(one => Workload.Find(live.World, one.Name)!.Clients.Count)];
    }

    /// <summary>Returns the settings for the options of the record at a position.</summary>
    private IEnumerable<Setting> OfRecord(SettingPosition root, IEnumerable<OptionVisit> options)
    {
        // A record has no position if it is part of a value that is listed whole.
        var positions = new Dictionary<VisitedRecord, SettingPosition?>(ReferenceEqualityComparer.Instance);
        SettingPosition? PositionOf(VisitedRecord record)
        {
            if (record.Holder is not { } holder)
            {
                return root;
            }

            if (!positions.TryGetValue(record, out SettingPosition? position))
            {
                SettingPosition? value = IsListedByParts(holder)
                    ? PositionOf(holder.Owner)?.At(holder.Option.Key)
                    : null;
                positions[record] = position = record.Index is { } index ? value?.At(index) : value;
            }

            return position;
        }

        foreach (OptionVisit visit in options)
        {
            if (PositionOf(visit.Owner) is not { } owner)
            {
                continue;
            }

            string? rival = visit
                .Lineage.Select(one => WrittenRivalOf(one.Option.Key, PositionOf(one.Owner)!))
                .FirstOrDefault(path => path is not null);
            foreach (Setting setting in OfOption(owner.At(visit.Option.Key), visit))
            {
                yield return rival is null ? setting : setting with { Removes = [rival] };
            }
        }
    }

    /// <summary>Returns whether the options in a value are listed. A list with a short form is one setting.</summary>
    private static bool IsListedByParts(OptionVisit visit) =>
        visit.IsSection
        || (visit.HoldsRecords && visit.Elements.Any() && visit.Elements.All(one => one is YamlMap));

    /// <summary>Returns the path of the written key of a record that setting another key replaces, or null.</summary>
    private static string? WrittenRivalOf(string key, SettingPosition record) =>
        ChangeEditor.RivalOf(key) is { } rival
        && record.At(key).Written is null
        && record.At(rival).Written is not null
            ? record.At(rival).Path
            : null;

    /// <summary>Returns the settings of an option, apart from those of the records in it.</summary>
    private IEnumerable<Setting> OfOption(SettingPosition position, OptionVisit visit)
    {
        OptionProperty option = visit.Option;
        if (IsListedByParts(visit))
        {
            bool isSwitch = visit.IsSection && OptionMarks.DecisionOf(option) is not null;
            return _includesSwitches && isSwitch
                ? [OptionMarks.AddTo(Create(position, "on"), option, position)]
                : [];
        }

        if (_includesSwitches && visit.Value is null && OptionProperty.IsRecord(option.Type))
        {
            return OfDormant(position, option);
        }

        string value = position.Final is null
            ? option.DescribeValue(visit.Value)
            : ResolvedYamlWriter.WriteFlow(position.Final);
        Setting setting = OptionMarks.AddTo(Create(position, value), option, position);
        return
        [
            position.Final is null
                ? setting with
                {
                    InsteadOfDefault = OptionMarks.AlternativeOf(visit),
                }
                : setting,
        ];
    }

    /// <summary>Returns the decisions at or below an option of a section that is off.</summary>
    private IEnumerable<Setting> OfDormant(SettingPosition position, OptionProperty option)
    {
        if (OptionMarks.DecisionOf(option) is not { } mark)
        {
            return [];
        }

        if (OptionProperty.IsRecord(option.Type))
        {
            IReadOnlyList<OptionProperty> nested = OptionProperty.Of(option.Type);
            return nested
                .Where(one => OptionMarks.DecisionOf(one) is { Values.Count: > 0 })
                .Take(1)
                .Union(nested.Where(one => OptionProperty.IsRecord(one.Type)))
                .SelectMany(one => OfDormant(position.At(one.Key), one));
        }

        Setting setting = OptionMarks.AddTo(Create(position, "off"), option, position);
        return [setting with { Domain = setting.Domain with { Listed = mark.Values } }];
    }

    private Setting Create(SettingPosition position, string value) =>
        WithSource(position, value) with
        {
            Owner = position.Owner,
            OwnerPath = position.OwnerPath,
            Span = (position.Written as YamlScalar)?.Span,
        };

    private Setting WithSource(SettingPosition position, string value) =>
        position switch
        {
            { Written: null, Expanded: not null } when position.IsOfProduct => new(
                position.Path,
                value,
                SettingSource.Product
            ),
            { Written: null } => new(position.Path, value, SettingSource.Default),
            _ when ScalarsIn(position.Written).Append(position.Written).Any(one => one.Span.IsOutside) => new(
                position.Path,
                value,
                SettingSource.Change
            ),
            _ when ScalarsIn(position.Written).SelectMany(one => _templates[one.Span]).FirstOrDefault()
                    is { } template => new(position.Path, value, SettingSource.Parameter)
            {
                Origin = template,
            },
            _ => new(position.Path, value, SettingSource.Written),
        };
}
