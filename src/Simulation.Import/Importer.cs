using Simulation.Import.Facts;
using Simulation.Import.Inference;
using Simulation.Import.Input;
using Simulation.Import.Layout;
using Simulation.Import.Manifests;
using Simulation.Import.Model;
using Simulation.Import.Requests;
using Simulation.Import.Traces;
using Simulation.Kernel.Streams;

namespace Simulation.Import;

/// <summary>The result of reading all inputs.</summary>
/// <param name="Log">The warnings, conflicts and counts.</param>
/// <param name="Input">The amount of input.</param>
internal sealed record ImportedSystem(SystemModel Model, ImportLog Log, InputSummary Input)
{
    /// <summary>The entries that the second capture also has, with their rates and figures there.</summary>
    public IReadOnlyList<(Entry Entry, double Rate, EntryStatistics Traced)> Against { get; init; } = [];
}

/// <summary>
/// The amount of input. <paramref name="Seconds"/> is the time during which the traced requests arrived.
/// </summary>
internal sealed record InputSummary(int Traces, int Spans, double Seconds, int Objects, int Configurations);

/// <summary>Builds a model from traces, manifests and facts. It only reads files.</summary>
internal static class Importer
{
    /// <summary>The part of the progress bar that turning spans into requests takes.</summary>
    private const double LinkingFraction = 0.35;

    /// <summary>Reads all inputs and builds the model.</summary>
    /// <exception cref="ImportException">An input is missing or invalid.</exception>
    public static ImportedSystem Import(ImportOptions options)
    {
        RequireSeparateCaptures(options);
        FactsFile facts = ReadFacts(options.FactsPath);
        ImportedSystem system = BuildModel(options, facts);
        return options.AgainstPaths.Count == 0
            ? system
            : system with
            {
                Against = ReadSecondCapture(options, facts, system),
            };
    }

    /// <summary>Rejects a second capture that is also an input, because predicting it would prove nothing.</summary>
    private static void RequireSeparateCaptures(ImportOptions options)
    {
        if (
            options.AgainstPaths.Count > 0
            && InputFile
                .List(options.AgainstPaths)
                .IntersectBy(
                    InputFile.List(options.Paths).Select(file => Path.GetFullPath(file.Path)),
                    file => Path.GetFullPath(file.Path),
                    StringComparer.Ordinal
                )
                .FirstOrDefault()
                is { } shared
        )
        {
            throw new ImportException(
                $"--against: {shared.Path} is also imported, so predicting it would prove nothing. "
                    + "Keep the two captures in separate folders."
            );
        }
    }

    private static FactsFile ReadFacts(string? path)
    {
        try
        {
            using PeekStream? stream = path is null ? null : new InputFile(path, IsNamed: true, 0).Open();
            return stream is null ? new() : FactsFile.Parse(path!, YamlParser.ReadText(path!, stream));
        }
        catch (Exception error)
            when (error
                    is IOException
                        or UnauthorizedAccessException
                        or InvalidDataException
                        or ArgumentException
            )
        {
            throw new UnreadableFileException(
                File.Exists(path) ? $"cannot read {path}: {error.Message}" : $"no such file: {path}"
            );
        }
    }

    private static ImportedSystem BuildModel(ImportOptions options, FactsFile facts)
    {
        ImportLog log = new();
        InputReader input = new(options, log);
        input.Read(options.Paths);
        Capture? capture = input.Spans.Spans.Count == 0 ? null : Analyze(input.Spans, options, facts, log);
        options.Progress?.Invoke(InputReader.ProgressFraction + LinkingFraction, "inferring the model");
        int? StatedWorkers(ServiceModel service) =>
            facts
                .Services.Where(one => one.Workers is not null && service.IsAnyOf([one.Name.Text ?? ""]))
                .MinBy(one => service.ShortNames.Contains(one.Name.Text!))
                ?.Workers?.Value;
        SystemModel model = capture is null
            ? new() { IsSkeleton = true }
            : new ModelBuilder(capture, call => ConnectionFacts.Prepare(call, facts.Calls), log).Build(
                StatedWorkers,
                options.Rate
            );

        ManifestMerger manifests = new(input.Manifests, model, facts.Rename, log);
        manifests.Merge(
            facts
                .Calls.Where(call => call.Probability is not null)
                .SelectMany(call => new[] { call.From, call.To })
                .ToHashSet(StringComparer.Ordinal)
        );
        RequireServices(model, options);
        StorePlanner.Recognize(model);
        FactsMerger stated = new(facts, model, log);
        stated.AddCalls();
        if (model.IsSkeleton)
        {
            Skeleton.Complete(
                model,
                [.. options.EntryServices.Select(facts.Rename)],
                manifests.ExposedServices(),
                options.Rate,
                log
            );
        }

        new IstioPolicies(model, manifests.ServiceAt, log).Apply(input.Manifests);
        stated.Merge();
        Finish(model, input.Manifests, log);
        return new(
            model,
            log,
            new(
                capture?.TraceCount ?? 0,
                capture?.SpanCount ?? 0,
                capture?.Seconds ?? 0,
                input.Manifests.Count,
                input.Manifests.Configurations.DistinctBy(file => file.Path, StringComparer.Ordinal).Count()
            )
        );
    }

    /// <summary>Makes the decisions that need all inputs, and lists what is left out.</summary>
    private static void Finish(SystemModel model, ManifestSet manifests, ImportLog log)
    {
        Skeleton.ListUnreachable(model, log);
        manifests.ListIgnored();
        new LocationPlanner(model, log).Plan();
        StorePlanner.Plan(model, log);
        model.Services.ForEach(service => DropSettingsThatContradictReplicas(service, log));
    }

    private static Capture Analyze(SpanStore spans, ImportOptions options, FactsFile facts, ImportLog log) =>
        new(spans, options.EntryServices, options.Sampling, facts.Rename, log, fraction =>
            options.Progress?.Invoke(
                InputReader.ProgressFraction + (fraction * LinkingFraction),
                "linking spans"
            )
        );

    private static void RequireServices(SystemModel model, ImportOptions options)
    {
        if (model.Services.Count == 0)
        {
            throw new ImportException(
                "the input has no traces and no Deployment or StatefulSet. Import these manifests "
                    + "together with the workloads or the traces that they apply to."
            );
        }

        if (model.IsSkeleton && (options.Sampling is not null || options.AgainstPaths.Count > 0))
        {
            throw new ImportException(
                $"{(options.Sampling is null ? "--against" : "--sampled")} needs traces, but the input "
                    + "has only manifests. Add traces or remove the option."
            );
        }
    }

    private static void DropSettingsThatContradictReplicas(ServiceModel service, ImportLog log)
    {
        int replicas = service.Replicas.Value;
        if (
            service.Deployment is { Autoscaler: { } hpa }
            && (replicas < hpa.Value.Min || replicas > hpa.Value.Max)
        )
        {
            log.Conflicts.Add(
                $"{service.Name}: its autoscaler ({hpa.Origin}) is left out, because it does "
                    + $"not allow {Numbers.Count(replicas, "replica")}"
            );
            service.Deployment.Autoscaler = null;
        }

        if (
            service.Deployment?.MinAvailable > replicas
            && service.Deployment.Settings.Remove("budget", out Sourced<string>? budget)
        )
        {
            log.Conflicts.Add(
                $"{service.Name}: its disruption budget ({budget.Origin}) is left out, because it "
                    + $"needs more than {Numbers.Count(replicas, "replica")}"
            );
        }
    }

    private static void AddWarningsOfSecondCapture(ImportLog second, ImportLog log)
    {
        IEnumerable<string> omissions = second
            .NotModelled.Except(log.NotModelled, StringComparer.Ordinal)
            .Select(what => "left out " + what);
        log.Warnings.UnionWith(
            second
                .Warnings.Concat(second.Conflicts)
                .Concat(omissions)
                .Select(warning => "--against: " + warning)
        );
    }

    private static List<(Entry, double, EntryStatistics)> ReadSecondCapture(
        ImportOptions options,
        FactsFile facts,
        ImportedSystem system
    )
    {
        ImportLog log = new();
        InputReader input = new(options, log);
        input.Read(options.AgainstPaths);
        Capture? capture = input.Spans.Spans.Count == 0 ? null : Analyze(input.Spans, options, facts, log);
        if (capture is not { HasRate: true } || double.IsNaN(capture.Sampling.Value))
        {
            throw new ImportException(
                $"--against needs traces that show their rate: at least {Capture.RateRequestsMin} "
                    + "requests, without a rate-limiting sampler"
            );
        }

        List<(Entry, double, EntryStatistics)> matched = [];
        foreach (
            IGrouping<EndpointKey, Request> requests in capture
                .Entries.GroupBy(request => request.Key)
                .OrderByDescending(group => group.Count())
                .ThenBy(group => group.Key)
        )
        {
            if (
                system.Model.Entries.Find(one =>
                    new EndpointKey(one.Endpoint.Service.Label, one.Endpoint.Route) == requests.Key
                ) is
                { } entry
            )
            {
                matched.Add(
                    (
                        entry,
                        requests.Sum(capture.WeightOf) / capture.Seconds,
                        Capture.StatisticsOf([.. requests])
                    )
                );
            }
            else
            {
                log.Warnings.Add(
                    $"{requests.Key.Service} {requests.Key.Name} is not in the model, so its load is left out"
                );
            }
        }

        AddWarningsOfSecondCapture(log, system.Log);
        return matched.Count > 0
            ? matched
            : throw new ImportException(
                "--against: the second capture has none of the model's entry endpoints; use traces of the same system"
            );
    }
}
