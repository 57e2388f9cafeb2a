using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.ModelRegistry;

/// <summary>
/// Serves alias reads and updates, answers model server polls and monitors drift. Aliases are kept in a
/// store. All other state is in memory and is lost in a crash.
/// </summary>
internal sealed class RegistryServer(
    Component store,
    RegistryOptions options,
    ModelEnvironment data,
    RegistryMeters meters
) : Process
{
    private static readonly SimDuration RetryPause = 1.Seconds;

    /// <summary>
    /// The challenger alias's value after a trial. With nil, a restart would set the initial version again.
    /// </summary>
    private static readonly Value NoVersion = Value.Of("");

    private AliasClient _aliasClient = null!;
    private DriftMonitor _monitor = null!;
    private ProcessTimer _trainingTimer = null!;
    private ProcessTimer _aliasMoveTimer = null!;
    private string? _champion;
    private Value _challenger;
    private string? _failedVersion;
    private ChallengerTrial? _trial;
    private SimTime _nextEvaluationAt;

    /// <summary>The numbers of started and completed alias updates by this server.</summary>
    private (int Begun, int Ended) _replacements;

    private bool IsReplacing => _replacements.Begun > _replacements.Ended;

    private int NextRun => data.ReleasedRuns.Count + 1;

    /// <inheritdoc/>
    public override string Describe() => $"champion {_champion ?? "unknown"}";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _aliasClient = new AliasClient(World, callContext, Random, store, options);
        _monitor = new DriftMonitor(options.Drift, data, meters);
        _trainingTimer = CreateTimer("training", () => ReleaseVersion(NextRun, () => { }));
        _aliasMoveTimer = CreateTimer("move", () => MoveAlias(options.Moves[data.AliasMoveCount]));
        foreach ((string alias, string version) in options.InitialAliases)
        {
            InitializeAlias(alias, version);
        }

        ScheduleNextMove(SimDuration.Zero);
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case AliasPoll question:
                _monitor.AddInputs(question.Inputs);
                _failedVersion = question.Failed ?? _failedVersion;
                ReadAliases(source);
                break;
            case RegisterVersion trained:
                ReleaseVersion(trained.Run, () => Send(source, new VersionRegistered(trained.Run)));
                break;
            case KvRequest { Function: KvFunction.Read or KvFunction.Cas } request:
                _aliasClient.Serve(request, reply => Send(source, reply ?? CreateUnknownReply(request)));
                break;
            case KvRequest request:
                Send(source, KvReply.To(request, KvStatus.Refused, "an alias is moved by compare-and-set"));
                break;
            default:
                _aliasClient.OnMessage(source, message);
                break;
        }
    }

    private static KvReply CreateUnknownReply(KvRequest request) =>
        KvReply.To(request, KvStatus.Unknown, "the store did not answer");

    /// <summary>Sets an alias to its initial version, unless it already has a value.</summary>
    private void InitializeAlias(string alias, string version) =>
        _aliasClient.MoveAlias(alias, Value.Nil, Value.Of(version), reply =>
        {
            if (reply is not { Status: KvStatus.Done or KvStatus.Mismatch })
            {
                CreateTimer("retry", () => InitializeAlias(alias, version)).Set(RetryPause);
            }
        });

    /// <summary>
    /// Reads the challenger first. A promotion clears it last, so the promoted version is never missed.
    /// </summary>
    private void ReadAliases(ProcessRef server)
    {
        int ended = _replacements.Ended;
        if (!options.HasTrials)
        {
            ReadChampion(Value.Nil);
            return;
        }

        _aliasClient.Read(RegistryOptions.Challenger, reply =>
        {
            if (reply is { Status: KvStatus.Done })
            {
                ReadChampion(reply.Result);
            }
        });

        void ReadChampion(Value challenger) =>
            _aliasClient.Read(RegistryOptions.Champion, reply =>
                ReplyToPoll(server, reply, challenger, isCurrent: _replacements.Begun == ended)
            );
    }

    /// <summary>
    /// Replies to a poll. Makes no decision from aliases that were read during an update by this server.
    /// </summary>
    private void ReplyToPoll(ProcessRef server, KvReply? reply, Value challenger, bool isCurrent)
    {
        if (
            reply is not { Status: KvStatus.Done, Result.AsText: { } champion }
            || data.NumberOf(champion) < 0
        )
        {
            return;
        }

        (_champion, _challenger) = (champion, challenger);
        int challengerIndex = challenger.AsText is { } name ? data.NumberOf(name) : -1;
        Send(server, new AliasPollReply(champion, challengerIndex < 0 ? null : challenger.AsText));
        if (isCurrent && Monotonic >= _nextEvaluationAt)
        {
            _nextEvaluationAt = Monotonic + options.Poll;
            Evaluate(data.NumberOf(champion), challengerIndex);
        }
    }

    private void Evaluate(int number, int challenger)
    {
        if (_trial?.Versions != (number, challenger))
        {
            _trial =
                challenger >= 0 && options.Promotion is { } rule
                    ? new ChallengerTrial(rule, number, challenger)
                    : null;
        }

        SimTime now = World.Loop.Now;
        ModelVersion champion = data.VersionOf(number);
        if (_monitor.DetectAccuracyLoss(number, now, _trial))
        {
            Announce(Registry.QualityLost, champion.Name);
            Explain("accuracy-loss", champion.Name)?.Text =
                $"labels, which arrive late, showed that {champion.Name} had lost accuracy";
        }

        if (_monitor.DetectDrift(champion, now))
        {
            Announce(Registry.DriftDetected, champion.Name);
            Explain("input-drift", champion.Name)?.Text =
                $"the inputs had drifted away from the training data of {champion.Name}";
            if (options.Drift.Then == DriftAnswer.Rollback && number > 0)
            {
                CompareAndSetAlias(
                    RegistryOptions.Champion,
                    Value.Of(champion.Name),
                    Value.Of(data.VersionOf(number - 1).Name)
                );
                return;
            }
        }

        if (challenger >= 0)
        {
            EndTrial(champion.Name, data.VersionOf(challenger).Name);
        }
        else if (options.Drift.Then == DriftAnswer.Retrain && _monitor.IsDrifting)
        {
            Retrain();
        }
    }

    /// <summary>Promotes or rolls back the challenger once the trial has a result.</summary>
    private void EndTrial(string champion, string challenger)
    {
        if (challenger == champion)
        {
            CompareAndSetAlias(RegistryOptions.Challenger, _challenger, NoVersion);
        }
        else if (challenger == _failedVersion || _trial?.HasPassed == false)
        {
            meters.Rollbacks.Add();
            Announce(Registry.ChallengerRolledBack, challenger);
            Explain("challenger-rollback", challenger)?.Text =
                $"the challenger {challenger} was rolled back, because "
                + (
                    challenger == _failedVersion
                        ? "it failed to load"
                        : $"labels showed that it was less accurate than {champion}"
                );
            CompareAndSetAlias(RegistryOptions.Challenger, _challenger, NoVersion);
        }
        else if (_trial?.HasPassed == true)
        {
            meters.Promotions.Add();
            CompareAndSetAlias(RegistryOptions.Champion, Value.Of(champion), _challenger);
        }
    }

    private void Retrain()
    {
        if (data.Trainer is { } trainer)
        {
            Send(trainer, new TrainVersion(NextRun));
        }
        else if (!_trainingTimer.IsSet)
        {
            _trainingTimer.Set(options.Drift.Training);
        }
    }

    /// <summary>Registers the version of a run and assigns its alias. This is idempotent.</summary>
    private void ReleaseVersion(int run, Action onEnd)
    {
        if (data.ReleasedRuns.Contains(run))
        {
            onEnd();
            return;
        }

        if (_champion is null || IsReplacing)
        {
            return;
        }

        if (!data.TrainedVersionsByRun.TryGetValue(run, out ModelVersion? version))
        {
            ModelVersion champion = data.VersionOf(data.NumberOf(_champion));
            ModelVersionOptions template = options
                .Trained.Take(data.TrainedVersionsByRun.Count + 1)
                .LastOrDefault(champion.Options);
            version = data.Register(template, _monitor.FitDistribution() ?? champion.TrainedOn);
            data.TrainedVersionsByRun.Add(run, version);
            meters.VersionsTrained.Add();
        }

        CompareAndSetAlias(
            options.HasTrials ? RegistryOptions.Challenger : RegistryOptions.Champion,
            options.HasTrials ? _challenger : Value.Of(_champion),
            Value.Of(version.Name),
            () =>
            {
                data.ReleasedRuns.Add(run);
                onEnd();
            }
        );
    }

    /// <summary>Moves an alias by compare-and-set, retrying until the store responds.</summary>
    private void CompareAndSetAlias(string alias, Value expected, Value version, Action? onEnd = null)
    {
        _replacements.Begun++;
        Try();

        void Try() => _aliasClient.MoveAlias(alias, expected, version, OnReply);

        void OnReply(KvReply? reply)
        {
            OnAliasMoved(reply, alias, version);
            if (reply is not { Status: KvStatus.Done or KvStatus.Mismatch })
            {
                CreateTimer("retry", Try).Set(RetryPause);
                return;
            }

            _replacements.Ended++;
            onEnd?.Invoke();
        }
    }

    private void OnAliasMoved(KvReply? reply, string alias, Value version)
    {
        if (reply is not { Status: KvStatus.Done })
        {
            return;
        }

        if (alias == RegistryOptions.Champion)
        {
            _champion = version.AsText;
            Announce(Registry.ChampionMoved, version.AsText!);
            Explain("new-champion", _champion!)?.Text = DescribeChampion(_champion!);
        }
        else if (alias == RegistryOptions.Challenger)
        {
            _challenger = version;
            if (version != NoVersion)
            {
                Announce(Registry.ChallengerMoved, version.AsText!);
            }
        }
    }

    private MechanismLog.Episode? Explain(string name, string version) =>
        MechanismLog.Record(Address, $"{name}-{version}", Symptoms.Metrics);

    private string DescribeChampion(string name)
    {
        string moved = $"{name} became the champion" + (options.HasTrials ? "" : " without a trial");
        return data.NumberOf(name) is >= 0 and int number && data.VersionOf(number) is var version
            ? $"{moved}; it is {version.Options.Quality} accurate on its training data"
                + (data.HasDrifted(version) ? ", which the inputs no longer match" : "")
            : moved;
    }

    private void ScheduleNextMove(SimDuration pause)
    {
        if (data.AliasMoveCount < options.Moves.Count)
        {
            SimDuration left = SimTime.Zero + options.Moves[data.AliasMoveCount].At - World.Loop.Now;
            _aliasMoveTimer.Set(left > pause ? left : pause);
        }
    }

    /// <summary>
    /// Performs a scheduled alias move by read and compare-and-set, retrying until it succeeds.
    /// </summary>
    private void MoveAlias(AliasMove move) => _aliasClient.Read(move.Alias, found =>
        {
            if (found is not { Status: KvStatus.Done })
            {
                ScheduleNextMove(RetryPause);
                return;
            }

            _aliasClient.MoveAlias(move.Alias, found.Result, Value.Of(move.To), reply =>
            {
                data.AliasMoveCount += reply is { Status: KvStatus.Done } ? 1 : 0;
                OnAliasMoved(reply, move.Alias, Value.Of(move.To));
                ScheduleNextMove(RetryPause);
            });
        });
}
