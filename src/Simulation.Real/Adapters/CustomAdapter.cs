using System.Diagnostics;
using System.Reflection;
using Simulation.Components.Extensions;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Language.Format;

namespace Simulation.Real.Adapters;

/// <summary>Runs operations through the user's <see cref="IRealClient"/>, which may throw or hang.</summary>
internal sealed class CustomAdapter(AdapterSettings setting) : Adapter
{
    private const string OptionKey = "adapter";
    private static readonly TimeSpan AdminTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly IRealClient _client = Create(setting.Options.Adapter!);
    private readonly RealTarget _target = new(setting.Address, setting.Prefix, setting.KeyCount)
    {
        User = setting.Options.User,
        PasswordFrom = setting.Options.PasswordFrom,
        Database = setting.Options.Database,
    };

    /// <summary>
    /// Returns why the class cannot be used and the key to report it at, or null if it is usable.
    /// </summary>
    public static (string Key, string Message)? Validate(RealAdapterOptions options)
    {
        try
        {
            return !File.Exists(options.Assembly)
                ? ("assembly", $"assembly '{options.Assembly}' not found")
                : UserClass<IRealClient>.Problem(options.Type, options.Assembly)
                    ?? (
                        Create(options).Functions.Count == 0
                            ? ("type", $"'{options.Type}' lists no functions")
                            : null
                    );
        }
        catch (TargetInvocationException failure)
        {
            return ("type", $"the constructor of '{options.Type}' failed: {failure.InnerException?.Message}");
        }
    }

    /// <summary>Returns the operations that the class supports.</summary>
    public static IReadOnlyList<KvFunction> FunctionsOf(RealOptions options) =>
        Create(options.Adapter!).Functions;

    /// <inheritdoc/>
    public override async Task<Answer> Execute(Demand demand)
    {
        using CancellationTokenSource timeoutSource = new((demand.Patience ?? setting.Timeout).ToTimeSpan());
        CancellationToken timeout = timeoutSource.Token;
        try
        {
            return await Task.Run(() => _client.Ask(_target, demand, timeout)).WaitAsync(timeout);
        }
        catch (Exception failure)
        {
            return timeout.IsCancellationRequested ? Answer.Late : Answer.Lost(failure.Message);
        }
    }

    /// <inheritdoc/>
    public override Task Prepare() => RunAdmin(nameof(Prepare), () => _client.Prepare(_target));

    /// <inheritdoc/>
    public override Task OpenConnections() => Task.CompletedTask;

    /// <inheritdoc/>
    public override Task Remove() => RunAdmin(nameof(Remove), () => _client.Remove(_target));

    /// <inheritdoc/>
    public override async Task<bool> IsAllowed()
    {
        bool isAllowed = false;
        await RunAdmin(nameof(IsAllowed), async () => isAllowed = await _client.IsAllowed(_target));
        return isAllowed;
    }

    /// <inheritdoc/>
    public override Task<IReadOnlyDictionary<string, Value>> ReadAll() =>
        KeyReader.ReadAll(this, setting, _client.Functions);

    /// <inheritdoc/>
    public override ValueTask DisposeAsync()
    {
        if (_client is IAsyncDisposable disposable)
        {
            return disposable.DisposeAsync();
        }

        (_client as IDisposable)?.Dispose();
        return default;
    }

    private static IRealClient Create(RealAdapterOptions options) =>
        UserClass<IRealClient>.Create(options.Type, options.Assembly);

    private async Task RunAdmin(string method, Func<Task> call)
    {
        long startedAt = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                await Task.Run(call).WaitAsync(AdminTimeout);
                return;
            }
            catch (Exception)
                when (setting.MayBeStarting && Stopwatch.GetElapsedTime(startedAt) < AdminTimeout)
            {
                await Task.Delay(RetryDelay);
            }
            catch (Exception failure)
            {
                throw new RealSystemException(
                    OptionKey,
                    $"{setting.Options.Adapter!.Type}.{method} failed: {failure.Message}"
                );
            }
        }
    }
}
