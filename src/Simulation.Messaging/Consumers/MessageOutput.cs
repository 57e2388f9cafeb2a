using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Records;
using Simulation.Messaging.LogTransactions;
using Simulation.Messaging.Producers;

namespace Simulation.Messaging.Consumers;

/// <summary>
/// Forwards a consumer's output to another log, either record by record or in one transaction per poll. A
/// transaction commits the output records and the consumed offsets atomically. Without a transaction, a failed
/// record is sent again, unless its offset was committed before processing.
/// </summary>
internal sealed class MessageOutput : ISendListener
{
    private readonly GroupConfig _groupConfig;
    private readonly LogLayout _outputLog;
    private readonly EffectLog _effects;
    private readonly Action<bool> _onTransactionEnded;
    private readonly ProcessRef _self;
    private readonly CallIdAllocator _callIds;
    private readonly WriteRecorder _writes;

    /// <summary>The records in flight, by write number.</summary>
    private readonly Dictionary<int, Forwarded> _inFlight = [];

    /// <summary>The failed records by position. They are sent again in order when none is in flight.</summary>
    private readonly SortedDictionary<long, Message> _failed = [];
    private long _sentCount;
    private bool _isTransactionOpen;

    /// <summary>Creates the output and its producer.</summary>
    /// <param name="outputLog">The destination log.</param>
    /// <param name="producerContext">The consumer's connections, timers and clock.</param>
    /// <param name="self">The consumer.</param>
    /// <param name="effects">Records each send in the history.</param>
    /// <param name="ended">Called when a transaction ends, with true if it committed.</param>
    public MessageOutput(
        GroupConfig groupConfig,
        LogLayout outputLog,
        ProducerContext producerContext,
        ProcessRef self,
        EffectLog effects,
        Action<bool> ended
    )
    {
        _groupConfig = groupConfig;
        _outputLog = outputLog;
        _effects = effects;
        _self = self;
        _callIds = CallIdAllocator.Of(self.World);
        _writes = groupConfig.Effects!.Into!.Writes;
        _onTransactionEnded = ended;
        IsTransactional = groupConfig.CommitMode == CommitRule.Transaction;
        Sender = new RecordSender(
            outputLog,
            new ProducerOptions { Transaction = IsTransactional ? new TransactionOptions() : null },
            producerContext,
            ((long)self.Index << 20) | (uint)self.Incarnation,
            this,
            IsTransactional ? self.Name : null
        );
        Sender.Begin(self.Index);
    }

    /// <summary>Whether records are sent in transactions.</summary>
    public bool IsTransactional { get; }

    /// <summary>The producer. The consumer routes the producer's responses and timers to it.</summary>
    public RecordSender Sender { get; }

    /// <summary>The number of records that are in flight or waiting to be sent again.</summary>
    public int InFlightCount => _inFlight.Count + _failed.Count;

    /// <summary>Whether the output can accept the records of a new poll.</summary>
    public bool IsReady =>
        IsTransactional ? Sender.Transaction!.IsReady && !_isTransactionOpen : _failed.Count == 0;

    /// <summary>Forwards a message to the destination log.</summary>
    public void Send(in Message message)
    {
        int effect = _effects.Begin(message);
        if (_isTransactionOpen && !Sender.Transaction!.IsReady)
        {
            // The transaction has failed, and the whole poll will be processed again.
            _effects.End(effect, Outcome.Refused, Functions.Aborted);
            return;
        }

        _isTransactionOpen = IsTransactional;
        int write = _callIds.Next();
        _inFlight.Add(write, new Forwarded(message, effect, _sentCount++));
        _writes.Sent(write, message.Write);
        Sender.Send(
            Sender.PartitionOf(message.Key),
            new LogRecord(message.Key, message.Value, write)
            {
                Identity = message.KeyOfEffect(_groupConfig.Effects!.Number),
            },
            new SentRecord(write, 0, _self.World.Loop.Now)
        );
    }

    /// <summary>Sends the failed records again, once every other record has completed.</summary>
    public void ResendFailed()
    {
        if (_failed.Count > 0 && _inFlight.Count == 0)
        {
            Message[] messages = [.. _failed.Values];
            _failed.Clear();
            Array.ForEach(messages, message => Send(message));
        }
    }

    /// <summary>
    /// Adds the consumed offsets to the transaction, which ends when the coordinator responds.
    /// </summary>
    public void Commit(GroupCoordinatorClient link, long number, IReadOnlyList<FetchPosition> offsets)
    {
        _isTransactionOpen = true;
        ProducerTransaction transaction = Sender.Transaction!;
        transaction.AddForeignPartition(
            new PartitionName(_groupConfig.Log.Component, _groupConfig.Log.OffsetsPartition),
            () => link.Commit(number, offsets, transaction.ProducerId, transaction.Epoch)
        );
    }

    /// <summary>
    /// Commits the transaction if the coordinator accepted the offsets, and aborts it otherwise.
    /// </summary>
    public void OnOffsetsCommitted(bool wereAccepted)
    {
        if (wereAccepted)
        {
            Sender.Transaction!.End();
        }
        else
        {
            Sender.Transaction!.Abort("the group has gone on");
        }
    }

    /// <summary>Aborts the open transaction after the member was removed from the group.</summary>
    public void AbortOpenTransaction()
    {
        if (_isTransactionOpen)
        {
            Sender.Transaction!.Abort("the group has gone on");
        }
    }

    void ISendListener.OnSent(in SentRecord record, Outcome outcome, long offset, string? reason)
    {
        _inFlight.Remove(record.Operation, out Forwarded sent);
        _writes.Completed(record.Operation, outcome);
        _effects.End(sent.Effect, outcome, reason);
        if (outcome != Outcome.Succeeded && _groupConfig.CommitMode is CommitRule.After or CommitRule.Auto)
        {
            _failed.Add(sent.Position, sent.Message);
        }
    }

    void ISendListener.OnReady(bool wasCommitted)
    {
        if (_isTransactionOpen)
        {
            _isTransactionOpen = false;
            MechanismLog
                .Record(_self, "consumer-transaction", Symptoms.Difference)
                ?.Text = "a transaction committed or aborted the output together with the consumed offsets";
            _onTransactionEnded(wasCommitted);
        }
    }

    /// <summary>A record in flight, with its effect's index in the history and its position in send order.</summary>
    private readonly record struct Forwarded(Message Message, int Effect, long Position);
}
