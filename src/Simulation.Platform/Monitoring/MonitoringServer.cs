using Simulation.Components;
using Simulation.Components.Scrapes;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Platform.Monitoring.Alerts;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;
using Simulation.Services;
using static Simulation.Platform.Monitoring.MonitoringQueries;

namespace Simulation.Platform.Monitoring;

/// <summary>
/// Scrapes targets, stores their samples, evaluates rules and sends notifications. It knows only what it has
/// scraped. Samples and the state of alerts with a long <c>for</c> survive a crash on disk.
/// </summary>
internal sealed class MonitoringServer(
    string name,
    MonitoringOptions options,
    IReadOnlyList<Component> jobs,
    HighCardinalityLabel label,
    IReadOnlyList<string> externalQueries
) : Process
{
    /// <summary>The length from which the report omits an alert's query.</summary>
    private const int ShownQueryMax = 40;

    /// <summary>The disk space per sample.</summary>
    private const int SampleBytes = 2;

    /// <summary>The memory per series.</summary>
    private const long SeriesBytes = 4_096;

    /// <summary>The age up to which samples are kept even if no query reads them.</summary>
    private const long ReachMinMs = 600_000;

    private readonly MonitoringQueries _queries = GetOrCreate(options);
    private readonly SeriesStore _store = new();
    private readonly Dictionary<long, ScrapeTarget> _pendingScrapes = [];
    private readonly Dictionary<string, Query> _externalQueries = new(StringComparer.Ordinal);
    private RuleEvaluator _rules = null!;
    private AlertGroups _alertGroups = null!;
    private MonitoringMeters _meters = null!;
    private DiskLog<SampleBatch> _log = null!;
    private DiskLog<EvaluationRecord> _evaluationLog = null!;
    private ProcessTimer _evaluationTimer = null!;
    private ProcessTimer _notificationTimer = null!;
    private long _scrapeCount;

    /// <summary>The age of the oldest sample that any query can read, in milliseconds.</summary>
    private long _reachMs;

    /// <summary>The time on the server's clock, in milliseconds.</summary>
    private long NowMs => ToMilliseconds(Now - SimTime.Zero);

    /// <inheritdoc/>
    public override string Describe()
    {
        string[] firing = [.. _rules.Alerts.Where(alert => alert.IsFiring).Select(alert => alert.Name)];
        return $"{_store.Count} series, {(firing.Length == 0 ? "no alert" : string.Join(" ", firing))}";
    }

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _meters = new MonitoringMeters(World.Metrics, name);
        _rules = new RuleEvaluator(options, _store) { OnFailed = OnQueryFailed };
        long lookback = ToMilliseconds(options.Lookback);
        _reachMs = _queries
            .All.Select(one => one.Query)
            .Concat(externalQueries.Select(ParseCached))
            .Aggregate(Math.Max(lookback, ReachMinMs), (reach, query) =>
                Math.Max(reach, query.Reach(lookback))
            );
        _alertGroups = new AlertGroups(
            options.Notify.GroupBy,
            new NotificationTiming(
                ToMilliseconds(options.Notify.Wait),
                ToMilliseconds(options.Notify.Interval),
                ToMilliseconds(options.Notify.Repeat)
            )
        );
        _log = Disk.OpenLog<SampleBatch>("samples", size: batch => (long)SampleBytes * batch.Values.Count);
        foreach (SampleBatch batch in _log.Sound())
        {
            _store.Add(batch);
        }

        _evaluationLog = Disk.OpenLog<EvaluationRecord>("evaluations");
        foreach (EvaluationRecord record in _evaluationLog.Sound())
        {
            _rules.Replay(record);
        }

        _meters.Series.Set(_store.Count);
        foreach (Component job in jobs)
        {
            foreach (ProcessRef replica in job.Replicas)
            {
                AddTarget(job, replica);
            }
        }

        _notificationTimer = CreateTimer("notice", Notify);
        _evaluationTimer = CreateTimer("evaluation", Evaluate);
        _evaluationTimer.Set(UntilNextTick(name, options.Evaluate));
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is QueryRequest request)
        {
            AnswerQuery(source, request);
            return;
        }

        if (message is not Scraped answer)
        {
            throw new InvariantViolation($"a monitoring server understands {message}");
        }

        if (_pendingScrapes.Remove(answer.Number, out ScrapeTarget? target))
        {
            target.TimeoutTimer.Cancel();
            answer = label.AddSeries(answer);
            if (answer.Values.Count > options.SampleLimit)
            {
                OnScrapeFailed(target);
                return;
            }

            _meters.Samples.Add(answer.Values.Count);
            IReadOnlyList<SeriesName> before = target.SeriesNames;
            SampleBatch batch = target.OnSuccess(answer);
            if (
                !ReferenceEquals(before, batch.Names)
                && before.Except(batch.Names).ToArray() is { Length: > 0 } ended
            )
            {
                Store(new SampleBatch(batch.Time, ended, [.. ended.Select(_ => StoredSeries.StaleMarker)]));
            }

            Store(batch);
        }
    }

    /// <inheritdoc/>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (message is Scrape scrape && _pendingScrapes.TryGetValue(scrape.Number, out ScrapeTarget? refused))
        {
            refused.TimeoutTimer.Cancel();
            OnScrapeFailed(refused);
        }
    }

    /// <inheritdoc/>
    protected override void OnSynced(long ticket) { }

    private void AddTarget(Component job, ProcessRef replica)
    {
        ScrapeTarget target = null!;
        target = new ScrapeTarget(job, replica)
        {
            ScrapeTimer = CreateTimer("scrape", () => StartScrape(target)),
            TimeoutTimer = CreateTimer("scrape-timeout", () => OnScrapeFailed(target)),
        };
        target.ScrapeTimer.Set(UntilNextTick(replica.Name, options.Scrape));
    }

    /// <summary>
    /// Returns the delay until a name's next tick. Each name has a fixed, hashed offset in the interval.
    /// </summary>
    private SimDuration UntilNextTick(string of, SimDuration every)
    {
        long turn = (long)(KeyHash.Of(of) % (ulong)ToMilliseconds(every)) * 1.Milliseconds.Nanoseconds;
        long since = (Now - SimTime.Zero).Nanoseconds % every.Nanoseconds;
        return new SimDuration((turn - since + every.Nanoseconds) % every.Nanoseconds);
    }

    private void StartScrape(ScrapeTarget target)
    {
        if (_pendingScrapes.ContainsKey(target.LastScrapeId))
        {
            OnScrapeFailed(target);
        }

        target.ScrapeTimer.Set(options.Scrape);
        target.ScrapedAt = NowMs;
        if (!target.IsDiscovered)
        {
            if (target.SeriesNames.Count > 0)
            {
                Store(target.OnRemoved());
            }

            return;
        }

        target.LastScrapeId = ++_scrapeCount;
        _pendingScrapes.Add(_scrapeCount, target);
        target.TimeoutTimer.Set(options.EffectiveTimeout);
        _meters.Scrapes.Add();
        Send(target.Replica, new Scrape(_scrapeCount));
    }

    private void OnScrapeFailed(ScrapeTarget target)
    {
        _pendingScrapes.Remove(target.LastScrapeId);
        _meters.ScrapeFailures.Add();
        MechanismLog
            .Record(Address, "failed-scrape", Symptoms.Metrics)
            ?.Text =
                $"a scrape of {target.Replica.Name} failed, so only 'up' showed it; "
                + "a replica that is down reports no errors";
        Store(target.OnFailure());
    }

    private void Store(SampleBatch batch)
    {
        _meters.RejectedSamples.Add(_store.Add(batch));
        _meters.Series.Set(_store.Count);
        if (_store.Count * SeriesBytes > options.Memory?.Bytes)
        {
            Announce(Service.OutOfMemory, FormattableString.Invariant($"{_store.Count} series"));
            Abort(10.Seconds);
            return;
        }

        _log.Append(batch);
    }

    private void Evaluate()
    {
        _evaluationTimer.Set(options.Evaluate);
        long time = NowMs;
        _evaluationLog.Append(_rules.Evaluate(time, OnAlertEvaluated));
        TrimOldSamples(time);
        Disk.Sync();
    }

    private void OnQueryFailed(string rule, string cause, bool isFirst)
    {
        _meters.RuleFailures.Add();
        if (isFirst)
        {
            Announce(Monitoring.RuleFailed, $"{rule}: {cause}");
        }
    }

    /// <summary>Answers an analysis. The measurement passes only if every series of the result does.</summary>
    private void AnswerQuery(ProcessRef source, QueryRequest request)
    {
        var evaluator = new QueryEvaluator(_store, NowMs, ToMilliseconds(options.Lookback));
        bool? isGood = null;
        try
        {
            LabelSet[] all = [.. evaluator.Evaluate(ParseCached(request.Text)).Select(one => one.Labels)];
            IEnumerable<LabelSet> good = evaluator
                .Evaluate(ParseCached(request.GoodText))
                .Select(one => one.Labels);
            isGood = all.Length == 0 ? null : !all.Except(good).Any();
        }
        catch (QueryFailedException failure)
        {
            OnQueryFailed(request.Text, failure.Message, isFirst: true);
        }

        Send(source, new QueryResponse(request.Number, isGood));
    }

    private Query ParseCached(string text)
    {
        if (!_externalQueries.TryGetValue(text, out Query? query))
        {
            query = QueryParser.Parse(
                text,
                _queries.AvailableSeries,
                out _,
                defaultStepMs: _queries.DefaultStepMs
            );
            Invariant.That(query is not null);
            _externalQueries.Add(text, query);
        }

        return query;
    }

    private void OnAlertEvaluated(AlertRule alert, bool wasFiring, IReadOnlyList<AlertChange> changes)
    {
        long time = NowMs;
        foreach (AlertChange change in changes)
        {
            _alertGroups.Update(time, change);
        }

        if (alert.IsFiring != wasFiring)
        {
            Announce(wasFiring ? AlertEvents.Resolved : AlertEvents.Fired, alert.Name);
        }

        if (alert.IsFiring && !wasFiring)
        {
            AlertingOptions rule = options.Alerts.First(one => one.Name == alert.Name);
            MechanismLog
                .Record(
                    Address,
                    $"alert-{alert.Name}",
                    new Explained(Symptoms.Metrics) { Alert = alert.Name }
                )
                ?.Text =
                    $"alert '{alert.Name}' fired"
                    + (rule.Expr is { Length: < ShownQueryMax } query ? $" on {query}" : "")
                    + $", delayed by a scrape every {options.Scrape}, an evaluation every {options.Evaluate} "
                    + $"and 'for: {rule.For}'";
            foreach ((string key, string text) in rule.Annotations)
            {
                Announce(Monitoring.Annotation, $"{alert.Name} {key}: {text.ReplaceLineEndings(" ").Trim()}");
            }
        }

        ScheduleNotification(time);
    }

    private void Notify()
    {
        long time = NowMs;
        foreach (Notification notice in _alertGroups.Flush(time))
        {
            if (notice.Firing.Count > 0)
            {
                _meters.Pages.Add();
                Announce(Monitoring.Paged, string.Join(" ", notice.Firing));
            }
        }

        ScheduleNotification(time);
    }

    private void ScheduleNotification(long time)
    {
        if (_alertGroups.NextFlushAt is { } due)
        {
            _notificationTimer.Set(new SimDuration((due - time) * 1.Milliseconds.Nanoseconds));
        }
    }

    /// <summary>Deletes samples that are past retention or that no query can reach.</summary>
    private void TrimOldSamples(long time)
    {
        long until = time - Math.Min(_reachMs, ToMilliseconds(options.Retention));
        _store.Trim(until);
        TrimLog(_log, batch => batch.Time <= until);
        TrimLog(_evaluationLog, record => record.Time <= until);
    }

    private void TrimLog<T>(DiskLog<T> log, Func<T, bool> isOld)
    {
        long first = log.First;
        while (Disk.MayCompact && first < log.End && isOld(log[first]))
        {
            first++;
        }

        log.TrimBefore(first);
    }
}
