using System.Reflection;
using System.Text.Json;
using Simulation.Applications.Workers;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Search;

namespace Simulation.Tests.Cli;

/// <summary>
/// Sets each property of the load settings by reflection, and follows it to the loader, a worker and a stored sweep.
/// A new property fails these tests until it is copied, or listed with the reason why it is not.
/// </summary>
public sealed class LoadSettingsTests
{
    private static readonly Dictionary<string, string> Texts = new(StringComparer.Ordinal) { ["a"] = "b" };

    /// <summary>The properties that select files. Workers and sweeps get the texts that were read instead.</summary>
    private static readonly string[] FileAccess = ["Text", "Tables", "FileRoot", "CodeFolders"];

    /// <summary>The permissions that only the first load checks. Later loads check the hashes.</summary>
    private static readonly string[] Permissions = ["IsLargeMeant", "ExtensionsRefused", "AllowsScripts"];

    /// <summary>The options that each process supplies itself.</summary>
    private static readonly string[] Local =
    [
        "ReadFile",
        "FileRefusal",
        "Kinds",
        "OnUserCodeLoaded",
        "IsScriptTrusted",
        "IsReceived",
    ];

    [Fact]
    public void Every_option_of_the_loader_has_a_source() =>
        AssertSameNames(
            [.. Local, nameof(LoadOptions.UserCodeRefusal)],
            Settable(typeof(LoadOptions))
                .Select(option => option.Name)
                .Except(
                    Settable(typeof(ScenarioSource)).Select(one => OptionName(one.Name)),
                    StringComparer.Ordinal
                )
        );

    [Fact]
    public void Every_setting_reaches_the_loader() =>
        AssertSameNames(
            // The loader takes the path and text as arguments, and the metrics are added to its result.
            // The permission for scripts is part of IsScriptTrusted.
            [.. FileAccess, "Path", "AllowsScripts", "Texts", "Metrics", "MeasuresLoad"],
            LostBy(source => [source.ToLoadOptions(_ => null)])
        );

    [Fact]
    public void Every_setting_reaches_a_worker_process() =>
        AssertSameNames([.. FileAccess, .. Permissions], LostBy(SendToWorker));

    [Fact]
    public void Every_setting_reaches_a_trial_of_a_stored_sweep() =>
        AssertSameNames(
            // A sweep has no real runs and no metrics of its own.
            [
                .. FileAccess,
                .. Permissions,
                "RealPath",
                "IsBesideReal",
                "IsDerived",
                "IsStored",
                "Metrics",
                "MeasuresLoad",
            ],
            LostBy(source => [StoreSweep(source).RunnableSource(0)])
        );

    [Fact]
    public void Every_property_of_a_sweep_is_set_and_stored()
    {
        SweepBrief stored = StoreSweep(SourceWith(Settable(typeof(ScenarioSource))));

        Assert.DoesNotContain(Settable(typeof(SweepBrief)), one =>
            one.Name != nameof(SweepBrief.SecretsHash)
            && Json(one.GetValue(stored)) is "null" or "0" or "false" or "[]" or "{}"
        );
    }

    private static object[] SendToWorker(ScenarioSource source)
    {
        LoadResult loaded = new("test", [], []) { LoadedHashes = source.ExtensionHashes! };
        LoadOptions options = source.ToLoadOptions(_ => null) with
        {
            Kinds = Laboratory.Create().Kinds,
            OnUserCodeLoaded = _ => { },
        };
        using MemoryStream pipe = new();
        using BinaryWriter writer = new(pipe);
        using BinaryReader reader = new(pipe);
        MessageCodec.Write(
            writer,
            new RunRequest(Laboratory.SnapshotOf(source, source.Texts!, options, loaded), 0, 1)
        );
        pipe.Position = 0;
        ScenarioSnapshot received = ((RunRequest)MessageCodec.Read(reader)).Scenario;
        return [received, received.ToLoadOptions(options.Kinds)];
    }

    private static SweepBrief StoreSweep(ScenarioSource source)
    {
        ulong seed = source.Seed!.Value;
        LoadedScenario scenario = new("test", [new PlannedRun("", seed, "", _ => null)], 0, _ => "")
        {
            Texts = source.Texts!,
            ExtensionHashes = source.ExtensionHashes!,
            NamesUserCode = true,
        };
        SweepPlan plan = SweepPlan
            .Of(source, scenario, new SeedRange(seed, seed), TrialLimits.Default, isGuided: true)
            .WithDraws([new TrialDraw(0, seed, source.Mutations)]);
        return SweepBrief.Read(plan.Brief.Write())!;
    }

    /// <summary>Returns the properties that no copy has. Each is also set alone, to find swapped flags.</summary>
    private static IEnumerable<string> LostBy(Func<ScenarioSource, object[]> copy)
    {
        PropertyInfo[] all = Settable(typeof(ScenarioSource));
        return from source in all.Select(one => SourceWith([one])).Append(SourceWith(all))
            let copies = copy(source)
            from property in all
            where !copies.Any(one => JsonOf(one, property.Name) == JsonOf(source, property.Name))
            select property.Name;
    }

    private static ScenarioSource SourceWith(PropertyInfo[] properties)
    {
        ScenarioSource source = new()
        {
            Path = "",
            Texts = Texts,
            Seed = 1,
            ExtensionHashes = [],
        };
        Array.ForEach(properties, property => property.SetValue(source, SampleFor(property)));
        return source;
    }

    private static object SampleFor(PropertyInfo property)
    {
        string name = property.Name;
        object[] samples =
        [
            true,
            name,
            name.Length,
            (ulong)name.Length,
            new[] { name },
            new[] { name.Length },
            new[] { new MetricRequest(name) },
            new Dictionary<string, string>(StringComparer.Ordinal) { [name] = name },
        ];
        return Array.Find(samples, property.PropertyType.IsInstanceOfType)
            ?? throw new InvalidOperationException($"add a sample value for {property}");
    }

    private static PropertyInfo[] Settable(Type type) =>
        Array.FindAll(
            type.GetProperties(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic),
            property => property.CanWrite
        );

    private static string OptionName(string name) => name.Replace("Path", "File", StringComparison.Ordinal);

    private static string? JsonOf(object settings, string name) =>
        Array.Find(Settable(settings.GetType()), one => OptionName(one.Name) == OptionName(name))
            is { } property
            ? Json(property.GetValue(settings))
            : null;

    private static string Json(object? value) => JsonSerializer.Serialize(value);

    private static void AssertSameNames(string[] expected, IEnumerable<string> actual) =>
        Assert.Equal(
            expected.Order(StringComparer.Ordinal),
            actual.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)
        );
}
