using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions;

/// <content>Interactive transactions.</content>
internal partial class DatabaseClient
{
    /// <summary>
    /// Runs an application's statements. Until the call ends, either a request is in flight or a pause is running, so
    /// the timeout always fires. The first statement also begins the transaction on the server.
    /// </summary>
    private sealed class InteractiveConnection(
        DatabaseClient client,
        OpenTransaction transaction,
        IInteractiveTransaction application
    ) : ITransactionConnection
    {
        private KeyStatement? _statement;
        private bool _hasOpened;

        public ProcessRef Server => client._server;

        private KvReply Success =>
            KvReply.Done(transaction.Request.Operation) with
            {
                ChangedNothing = !transaction.HasWrites,
            };

        public void Execute(KvRequest statement, bool forUpdate)
        {
            _statement = new KeyStatement(statement, forUpdate, client._rules, client._isIndexed);
            Send(_statement.Steps, TransactionEnd.None);
        }

        public void End(bool commits) => Send([], commits ? TransactionEnd.Commit : TransactionEnd.Abort);

        public void OnPauseEnded()
        {
            if (_hasOpened)
            {
                TimeOut();
                return;
            }

            _hasOpened = true;
            client.Pause(transaction, client.TimeLeftOf(transaction));
            application.OnOpened(this);
        }

        /// <summary>Handles the latest results. Returns the call's reply, or null if it continues.</summary>
        public KvReply? Continue(IReadOnlyList<Value> results)
        {
            if (transaction.End == TransactionEnd.Commit)
            {
                return Success;
            }

            switch (_statement!.Advance(results, transaction.Coordinator!, transaction.LastSource))
            {
                case null:
                    Send(_statement.Steps, TransactionEnd.None);
                    return null;
                case { Status: KvStatus.Refused } failure:
                    return failure;
                case var reply:
                    client.Pause(transaction, client.TimeLeftOf(transaction));
                    application.OnResult(reply);
                    return null;
            }
        }

        private void Send(IReadOnlyList<TransactionStep> steps, TransactionEnd end)
        {
            if (transaction.IsClosed)
            {
                // The call layer has cancelled the call, and is about to notify the application.
                return;
            }

            if (client.TimeLeftOf(transaction) == SimDuration.Zero)
            {
                TimeOut();
            }
            else if (transaction.StepCount + steps.Count == 0)
            {
                client.Complete(transaction, Success);
            }
            else
            {
                client.Send(
                    transaction,
                    transaction.CreateRequest(steps, end) with
                    {
                        IsConnectedTo = IsConnectedTo,
                    }
                );
            }
        }

        private bool IsConnectedTo(ProcessRef coordinator) =>
            !transaction.IsClosed && ReferenceEquals(coordinator, transaction.Coordinator);

        private void TimeOut() =>
            client.Complete(
                transaction,
                KvReply.Refused(
                    transaction.Request.Operation,
                    "the transaction timed out between statements"
                ) with
                {
                    FailedIn = client._callerName,
                }
            );
    }
}
