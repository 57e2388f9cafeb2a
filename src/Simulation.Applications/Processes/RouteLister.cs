using System.Collections;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using System.Text.RegularExpressions;
using Route = (string Method, string Template, bool NeedsInput);

namespace Simulation.Applications.Processes;

/// <summary>
/// Reads the routing table of an ASP.NET Core application when it has started. It uses reflection, because each
/// application has its own copy of the framework.
/// </summary>
internal sealed partial class RouteLister(AssemblyLoadContext context, Action<Route[]> report)
    : IObserver<object>,
        IObserver<KeyValuePair<string, object?>>
{
    /// <summary>The environment variable that turns the listing on.</summary>
    public const string Variable = "SIMLAB_LIST_ROUTES";

    /// <summary>Waits for the hosts of the current process.</summary>
    public static void Attach(Assembly application, Action<Route[]> report)
    {
        AssemblyLoadContext context = AssemblyLoadContext.GetLoadContext(application)!;
        PropertyInfo listeners = context
            .LoadFromAssemblyName(new("System.Diagnostics.DiagnosticSource"))
            .GetType(typeof(DiagnosticListener).FullName!)!
            .GetProperty(nameof(DiagnosticListener.AllListeners))!;
        _ = ((IObservable<object>)listeners.GetValue(null)!).Subscribe(new RouteLister(context, report));
    }

    public void OnNext(object value)
    {
        if (Get(value, nameof(DiagnosticListener.Name)) is "Microsoft.Extensions.Hosting")
        {
            _ = ((IObservable<KeyValuePair<string, object?>>)value).Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value.Key != "HostBuilt" || Get(value.Value, "Services") is not IServiceProvider services)
        {
            return;
        }

        object? Service(string space, string name, string assembly) =>
            services.GetService(context.LoadFromAssemblyName(new(assembly)).GetType($"{space}.{name}")!);

        const string Hosting = "Microsoft.Extensions.Hosting";
        const string Routing = "Microsoft.AspNetCore.Routing";
        object? lifetime = Service(Hosting, "IHostApplicationLifetime", Hosting + ".Abstractions");
        _ = ((CancellationToken)Get(lifetime, "ApplicationStarted")!).Register(() =>
            report([
                .. Items(Service(Routing, "EndpointDataSource", Routing), "Endpoints").SelectMany(RoutesOf),
            ])
        );
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    private static object? Get(object? target, string property) =>
        target?.GetType().GetProperty(property)?.GetValue(target);

    private static IEnumerable<object> Items(object? target, string property) =>
        (Get(target, property) as IEnumerable)?.Cast<object>() ?? [];

    /// <summary>
    /// Returns an endpoint's routes, unless it is a fallback, a static file or a page of the framework.
    /// </summary>
    private static IEnumerable<Route> RoutesOf(object endpoint)
    {
        object[] metadata = [.. Items(endpoint, "Metadata")];
        object[] Named(params string[] types) =>
            Array.FindAll(metadata, one =>
                one.GetType().GetInterfaces().Append(one.GetType()).Any(type => types.Contains(type.Name))
            );

        object? pattern = Get(endpoint, "RoutePattern");
        bool isPage =
            Named(
                "ControllerActionDescriptor",
                "CompiledPageActionDescriptor",
                "ComponentTypeMetadata"
            ).Length > 0;
        string[] methods =
        [
            .. Items(Named("IHttpMethodMetadata").LastOrDefault(), "HttpMethods").Cast<string>(),
        ];
        bool isOwn = metadata.OfType<MethodInfo>().FirstOrDefault() is { } handler
            ? !Framework().IsMatch(handler.Module.ScopeName)
            : methods.Length > 0;
        if (
            Get(pattern, "RawText") is not string template
            || !(isPage || isOwn)
            || template.TrimStart('/').StartsWith('_')
            || Get(endpoint, "Order") is int.MaxValue
            || Named("ISuppressMatchingMetadata", "StaticAssetDescriptor").Length > 0
        )
        {
            return [];
        }

        var required = (IReadOnlyDictionary<string, object?>)Get(pattern, "RequiredValues")!;
        string path = Parameter()
            .Replace(template, one =>
                required.GetValueOrDefault(one.Groups["name"].Value) as string ?? one.Value
            );
        bool needsInput =
            (Named("IAuthorizeData").Length > 0 && Named("IAllowAnonymous").Length == 0)
            || Named("IParameterBindingMetadata")
                .Any(one =>
                    Get(one, "IsOptional") is false
                    && (
                        Get(one, "HasTryParse") is true
                        || (Get(one, "ParameterInfo") as ParameterInfo)?.ParameterType == typeof(string)
                    )
                );
        return methods
            .DefaultIfEmpty("GET")
            .Where(method => !isPage || method == "GET" || !methods.Contains("GET"))
            .Select(method => (method, path, needsInput));
    }

    [GeneratedRegex(@"^(?:Microsoft\.AspNetCore|Swashbuckle|Scalar)\.")]
    private static partial Regex Framework();

    [GeneratedRegex(@"\{(?<name>\w+)[^{}]*\}")]
    private static partial Regex Parameter();
}
