namespace Simulation.Services.Options;

/// <summary>Checks a service's connection pools against its calls and steps.</summary>
internal static class ServicePools
{
    /// <summary>Returns the path of each invalid key with an error message.</summary>
    public static IEnumerable<(string Key, string Message)> Validate(ServiceOptions options)
    {
        string[] pools = [.. options.Pools.Select(pool => pool.Key)];
        foreach (string pool in pools.Length == 0 ? [] : pools.Except(options.Dependencies))
        {
            yield return (
                $"pools/{pool}",
                $"the pool for '{pool}' has no effect, because the service never calls it: name a pool after the "
                    + "component in 'call' or 'calls'"
            );
        }

        foreach (
            (string path, string held) in options.Endpoints.SelectMany(one =>
                HoldsIn(one.Value.Steps, $"endpoints/{one.Key}/steps")
            )
        )
        {
            if (!pools.Contains(held))
            {
                yield return (
                    path,
                    $"the service has no pool for '{held}': add pools: {{{held}: {{size: 10}}}}"
                );
            }
        }
    }

    private static IEnumerable<(string Path, string Pool)> HoldsIn(
        IReadOnlyList<StepOptions> steps,
        string path
    ) =>
        steps.SelectMany(
            (step, index) =>
                HoldsIn(step.Group.Steps, $"{path}/{index}/{step.Group.Key}")
                    .Concat(step.Hold is { } pool ? [($"{path}/{index}/hold", pool)] : [])
        );
}
