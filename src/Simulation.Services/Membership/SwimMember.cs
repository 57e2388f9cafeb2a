using System.Numerics;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Membership;

/// <summary>
/// A SWIM member. Each period it probes one member, indirectly through others if there is no reply. It
/// suspects a member that has not replied by the end of the period, and declares it dead unless the suspicion
/// is refuted. Updates are piggybacked on probes. Clients can read the member list.
/// </summary>
internal sealed class SwimMember(
    SwimOptions options,
    int selfIndex,
    IReadOnlyList<ProcessRef> peers,
    SwimMeters meters
) : Process
{
    private readonly MemberTable _table = new(peers.Count);
    private readonly NewsQueue _updates = new(
        int.CreateSaturating(options.NewsRepeats * (1L + BitOperations.Log2((uint)Math.Max(1, peers.Count))))
    );
    private readonly SortedDictionary<int, SimTime> _suspicionDeadlines = [];
    private readonly SortedDictionary<long, IndirectProbe> _indirectProbes = [];
    private readonly Queue<int> _probeOrder = new();
    private ProcessTimer _periodTimer = null!;
    private ProcessTimer _probeTimer = null!;
    private long _periodCount;
    private long _lastSequenceNumber;
    private long _probeNumber;
    private int? _probeTarget;

    /// <inheritdoc/>
    public override string Describe() =>
        $"{_table.Present.Count} members, {_suspicionDeadlines.Count} suspected";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("member");
        _periodTimer = CreateTimer("period", BeginPeriod);
        _probeTimer = CreateTimer("probe timeout", ProbeIndirectly);
        var incarnation = new MemberUpdate(
            selfIndex,
            MemberState.Alive,
            new LifeNumber(Address.Incarnation, 0)
        );
        if (_table.Take(incarnation))
        {
            _updates.Add(incarnation);
        }

        _periodTimer.Set(options.Aligned ? options.Period : options.Period.Scale(selfIndex + 1, peers.Count));
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest request:
                Serve(source, request);
                break;
            case Probe probe:
                ApplyUpdates(probe.Updates);
                SendCounted(source, new ProbeAck(probe.Number, UpdatesFor(probe.Source)));
                break;
            case ProbeFor request:
                ApplyUpdates(request.Updates);
                _indirectProbes.Add(
                    ++_lastSequenceNumber,
                    new IndirectProbe(source, request.Number, Monotonic + options.Period)
                );
                SendCounted(peers[request.Target], new Probe(selfIndex, _lastSequenceNumber, NextUpdates()));
                break;
            case ProbeAck answer:
                ApplyUpdates(answer.Updates);
                OnAck(answer);
                break;
            default:
                throw new InvariantViolation($"a SWIM member received an unexpected message: {message}");
        }
    }

    private void BeginPeriod()
    {
        _periodTimer.Set(options.Period);
        EndProbe();
        foreach (
            long number in _indirectProbes
                .TakeWhile(indirect => indirect.Value.Until <= Monotonic)
                .Select(one => one.Key)
                .ToArray()
        )
        {
            _indirectProbes.Remove(number);
        }

        BeginProbe();
    }

    private void Serve(ProcessRef client, KvRequest request) =>
        Send(
            client,
            request.Function == KvFunction.ReadSet
                ? KvReply.Done(
                    request.Operation,
                    Value.Of([.. _table.Present.Select(member => Value.Of(peers[member].Node.Name))])
                )
                : KvReply.Refused(request.Operation, "a group tells who is in it, and nothing else")
        );

    private void BeginProbe()
    {
        _probeTarget = NextTarget();
        if (_probeTarget is { } target)
        {
            _probeNumber = ++_lastSequenceNumber;
            SendCounted(peers[target], new Probe(selfIndex, _probeNumber, NextUpdates()));
            _probeTimer.Set(options.ProbeTimeout);
        }
    }

    /// <summary>
    /// Ends a period by suspecting an unresponsive target and declaring expired suspects dead.
    /// </summary>
    private void EndProbe()
    {
        if (_probeTarget is { } unresponsive && _table[unresponsive].State == MemberState.Alive)
        {
            meters.RecordSuspicion(peers[unresponsive]);
            Announce(SwimGroup.Suspected, peers[unresponsive].Node.Name);
            ApplyUpdate(_table[unresponsive] with { State = MemberState.Suspect });
        }

        int[] overdue =
        [
            .. _suspicionDeadlines.Where(suspicion => suspicion.Value <= Monotonic).Select(one => one.Key),
        ];
        foreach (int member in overdue)
        {
            Announce(SwimGroup.DeclaredDead, peers[member].Node.Name);
            ApplyUpdate(_table[member] with { State = MemberState.Dead });
        }
    }

    private int? NextTarget()
    {
        _periodCount++;
        IReadOnlyList<int> dead = _table.Absent;
        if (dead.Count > 0 && options.ReconnectEvery is { } every && _periodCount % every == 0)
        {
            return dead[Random.NextBelow(dead.Count)];
        }

        // The list includes this member.
        int others = _table.Present.Count - 1;
        return others == 0 ? null
            : options.Order == ProbeOrder.Random ? OtherMemberAt(Random.NextBelow(others))
            : NextRoundRobin();
    }

    /// <summary>Returns the live member at an index, skipping this member.</summary>
    private int OtherMemberAt(int index)
    {
        int member = _table.Present[index];
        return member < selfIndex ? member : _table.Present[index + 1];
    }

    private int NextRoundRobin()
    {
        while (_probeOrder.TryDequeue(out int member))
        {
            if (_table[member].State != MemberState.Dead)
            {
                return member;
            }
        }

        int[] others = [.. _table.Present.Where(member => member != selfIndex)];
        for (int last = others.Length - 1; last > 0; last--)
        {
            int drawn = Random.NextBelow(last + 1);
            (others[last], others[drawn]) = (others[drawn], others[last]);
        }

        foreach (int member in others.Skip(1))
        {
            _probeOrder.Enqueue(member);
        }

        return others[0];
    }

    private void ProbeIndirectly()
    {
        if (_probeTarget is not { } unresponsive)
        {
            return;
        }

        List<int> others = [.. _table.Present.Where(member => member != selfIndex && member != unresponsive)];
        for (int asked = 0; asked < options.IndirectProbes && others.Count > 0; asked++)
        {
            int drawn = Random.NextBelow(others.Count);
            SendCounted(peers[others[drawn]], new ProbeFor(_probeNumber, unresponsive, NextUpdates()));
            others.RemoveAt(drawn);
        }
    }

    private void OnAck(ProbeAck answer)
    {
        if (_indirectProbes.Remove(answer.Number, out IndirectProbe indirect))
        {
            SendCounted(indirect.Sender, answer with { Number = indirect.Number, Updates = NextUpdates() });
        }
        else if (answer.Number == _probeNumber)
        {
            _probeTarget = null;
            _probeTimer.Cancel();
        }
    }

    private void ApplyUpdates(MemberUpdate[] news)
    {
        foreach (MemberUpdate update in news)
        {
            if (update.Member == selfIndex)
            {
                Refute(update);
            }
            else if (ApplyUpdate(update) && update.State != MemberState.Alive)
            {
                meters.RecordDissemination(peers[update.Member]);
            }
        }
    }

    /// <summary>
    /// Refutes a suspicion about this member, or rejoins if it was declared dead, by raising its incarnation
    /// number.
    /// </summary>
    private void Refute(MemberUpdate report)
    {
        LifeNumber own = _table[selfIndex].Number;
        bool isDead = report.State == MemberState.Dead;
        bool isCurrent = isDead ? report.Number.Start >= own.Start : report.Number.CompareTo(own) >= 0;
        if (report.State == MemberState.Alive || !isCurrent)
        {
            return;
        }

        LifeNumber incarnation = isDead
            ? new LifeNumber(report.Number.Start + 1, 0)
            : report.Number with
            {
                Refutation = report.Number.Refutation + 1,
            };
        Announce(isDead ? SwimGroup.Rejoined : SwimGroup.Refuted);
        ApplyUpdate(new MemberUpdate(selfIndex, MemberState.Alive, incarnation));
    }

    private bool ApplyUpdate(MemberUpdate update)
    {
        if (!_table.Take(update))
        {
            return false;
        }

        _updates.Add(update);
        if (update.State == MemberState.Suspect)
        {
            _suspicionDeadlines[update.Member] = Monotonic + options.Period * options.SuspicionPeriods;
        }
        else
        {
            _suspicionDeadlines.Remove(update.Member);
        }

        return true;
    }

    private MemberUpdate[] NextUpdates() => _updates.Next(options.NewsPerMessage);

    /// <summary>
    /// Returns the updates for a member, including its own death notice if it is considered dead.
    /// </summary>
    private MemberUpdate[] UpdatesFor(int member) =>
        _table[member].State == MemberState.Dead ? [_table[member], .. NextUpdates()] : NextUpdates();

    private void SendCounted(ProcessRef target, object message)
    {
        meters.CountMessage();
        Send(target, message);
    }
}
