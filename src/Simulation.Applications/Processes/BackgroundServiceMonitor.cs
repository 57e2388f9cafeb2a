namespace Simulation.Applications.Processes;

/// <summary>
/// Detects that the generic host stops because a <c>BackgroundService</c> has thrown. With a hosting package before
/// version 11, the process then exits with code 0, so only its log shows the failure.
/// </summary>
internal sealed class BackgroundServiceMonitor
{
    private const string HostMessage = "BackgroundServiceExceptionBehavior is configured to StopHost";
    private const string Summary = "an exception in a BackgroundService";

    private bool _expectsException;

    /// <summary>The description of the failure, or null if no background service has stopped the host.</summary>
    public string? Failure { get; private set; }

    public void OnLineLogged(string text)
    {
        // Text loggers write the exception on the line after the message.
        if (_expectsException && text.Contains("Exception", StringComparison.Ordinal))
        {
            Failure = $"{Summary}: {text.Trim()}";
        }

        _expectsException = Failure is null && text.Contains(HostMessage, StringComparison.Ordinal);
        Failure = _expectsException ? Summary : Failure;
    }
}
