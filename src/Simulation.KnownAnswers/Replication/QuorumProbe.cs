using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Replication;

/// <summary>
/// A client that repeatedly writes the next version of its key through one coordinator, and reads it through
/// another at fixed delays after the acknowledgement.
/// </summary>
/// <param name="number">The client id, unique in the world.</param>
/// <param name="key">A key that no other client uses.</param>
/// <param name="trial">The trial's settings.</param>
/// <param name="findings">Collects the measurements.</param>
/// <param name="coordinators">The coordinators of writes and reads.</param>
internal sealed class QuorumProbe(
    int number,
    string key,
    QuorumTrial trial,
    QuorumFindings findings,
    (ProcessRef Writer, ProcessRef Reader) coordinators
) : Process
{
    private readonly Dictionary<int, (int Point, int Version, SimTime At)> _pendingReads = [];
    private ProcessTimer _timer = null!;
    private int _version;
    private int _writeOperation;
    private SimTime _writeSentAt;
    private SimTime _writeAckedAt;
    private int _nextReadIndex;

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _timer = CreateTimer("next");
        BeginTrial();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        var reply = (KvReply)message;
        Invariant.That(reply.Status == KvStatus.Done);
        if (reply.Operation == _writeOperation)
        {
            findings.WriteLatencies.Add(MillisecondsSince(_writeSentAt));
            _writeAckedAt = Now;
            SendDueReads();
            return;
        }

        bool isKnown = _pendingReads.Remove(reply.Operation, out (int Point, int Version, SimTime At) read);
        Invariant.That(isKnown);
        long found = reply.Result.IsNil ? 0 : reply.Result.AsNumber;
        findings.ReadLatencies.Add(MillisecondsSince(read.At));
        findings.VersionLags[read.Point].Add((int)(read.Version - found));
    }

    /// <inheritdoc/>
    protected override void OnTimer(ProcessTimer timer)
    {
        if (_nextReadIndex < trial.ReadDelays.Count)
        {
            SendDueReads();
        }
        else
        {
            BeginTrial();
        }
    }

    private void BeginTrial()
    {
        trial.QuorumRule?.DrawQuorums();
        _nextReadIndex = 0;
        _version++;
        _writeOperation = findings.NextOperation();
        _writeSentAt = Now;
        Send(coordinators.Writer, CreateRequest(_writeOperation, KvFunction.Write, Value.Of(_version)));
    }

    private void SendDueReads()
    {
        while (
            _nextReadIndex < trial.ReadDelays.Count && _writeAckedAt + trial.ReadDelays[_nextReadIndex] <= Now
        )
        {
            int operation = findings.NextOperation();
            _pendingReads.Add(operation, (_nextReadIndex, _version, Now));
            _nextReadIndex++;
            Send(coordinators.Reader, CreateRequest(operation, KvFunction.Read, Value.Nil));
        }

        SimDuration left =
            _nextReadIndex < trial.ReadDelays.Count
                ? _writeAckedAt + trial.ReadDelays[_nextReadIndex] - Now
                : trial.PauseBeforeWrite;
        _timer.Set(left);
    }

    private KvRequest CreateRequest(int operation, KvFunction function, Value argument) =>
        new(operation, number, operation, function, key, argument, Value.Nil);

    private double MillisecondsSince(SimTime since) => (Now - since).Nanoseconds / 1e6;
}

/// <summary>The measurements of all probes.</summary>
/// <param name="points">The number of delays at which each version is read.</param>
internal sealed class QuorumFindings(int points)
{
    private int _operationCount;

    /// <summary>The write latencies in milliseconds.</summary>
    public List<double> WriteLatencies { get; } = [];

    /// <summary>The read latencies in milliseconds.</summary>
    public List<double> ReadLatencies { get; } = [];

    /// <summary>
    /// For each delay, the number of versions by which each read lagged the acknowledged write.
    /// </summary>
    public IReadOnlyList<List<int>> VersionLags { get; } =
    [.. Enumerable.Range(0, points).Select(_ => new List<int>())];

    /// <summary>
    /// Returns the fraction of reads at a delay that returned one of the latest <paramref name="versions"/>
    /// versions.
    /// </summary>
    public Estimate FractionWithinVersions(int point, int versions) =>
        Estimate.MeanOfBatches([.. VersionLags[point].Select(lag => lag < versions ? 1.0 : 0.0)]);

    /// <summary>Returns a unique operation id.</summary>
    public int NextOperation() => _operationCount++;
}
