using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Shop.Experiment;

/// <summary>One copy of a sample, as processes on loopback.</summary>
/// <param name="condition">The condition under which the copy runs.</param>
/// <param name="traceFolder">The folder for one trace file per process, or null to record no traces.</param>
internal sealed class RunningSample(Sample sample, Condition condition, string? traceFolder)
    : IAsyncDisposable
{
    private static readonly TimeSpan StartAndStopTimeout = TimeSpan.FromMinutes(2);

    private readonly List<Process> _processes = [];
    private readonly List<(string Service, string Url)> _replicas = [];
    private readonly Socket _reservation = new(
        AddressFamily.InterNetwork,
        SocketType.Stream,
        ProtocolType.Tcp
    );

    public Sample Sample => sample;

    public Condition Condition => condition;

    /// <summary>The URL of the web service.</summary>
    public string Url => _replicas[^1].Url;

    public async Task Start()
    {
        foreach (string service in sample.Stores.Concat(sample.Services))
        {
            var start = new ProcessStartInfo(sample.Command.Program, ArgumentsOf(service))
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            };
            _processes.Add(Process.Start(start)!);
            string? url = await _processes[^1].StandardOutput.ReadLineAsync().WaitAsync(StartAndStopTimeout);
            _replicas.Add((service, url ?? throw new InvalidOperationException($"{service} did not start")));
        }
    }

    /// <summary>Kills or pauses the replica that the condition names, if any.</summary>
    public async Task InjectFault()
    {
        int index = _replicas.FindIndex(replica => replica.Service == (condition.Killed ?? condition.Paused));
        if (condition.Paused is not null)
        {
            await _processes[index].StandardInput.WriteLineAsync("pause");
        }
        else if (condition.Killed is not null)
        {
            if (sample.Stores.Contains(condition.Killed))
            {
                _processes[index].StandardInput.Close();
            }
            else
            {
                _processes[index].Kill();
            }

            await _processes[index].WaitForExitAsync();

            // A bound socket that does not listen refuses connections, and keeps other programs off the port.
            _reservation.Bind(new IPEndPoint(IPAddress.Loopback, new Uri(_replicas[index].Url).Port));
        }
    }

    /// <summary>Stops the services, callers first, and waits until they have written their traces.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (Process process in Enumerable.Reverse(_processes))
        {
            process.StandardInput.Close();
            await process.WaitForExitAsync().WaitAsync(StartAndStopTimeout);
            process.Dispose();
        }

        _reservation.Dispose();
    }

    private List<string> ArgumentsOf(string service)
    {
        string instance = $"{service}-{_replicas.Count(replica => replica.Service == service) + 1}";
        return
        [
            sample.Command.File,
            $"--service={service}",
            $"--instance={instance}",
            $"--add-ms={(service == condition.Slowed ? condition.AddedMs : 0)}",
            .. traceFolder is null ? [] : new[] { $"--traces={Path.Combine(traceFolder, instance)}.jsonl" },
            .. _replicas
                .GroupBy(replica => replica.Service, replica => replica.Url)
                .Select(urls => $"--{urls.Key}={string.Join(',', urls)}"),
        ];
    }
}
