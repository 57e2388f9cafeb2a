// A gRPC server. With the setting Backend, it is instead a web service that calls that server for each request.
using System.Text;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Server.Kestrel.Core;

var builder = WebApplication.CreateBuilder(args);
builder.Logging.SetMinimumLevel(LogLevel.Warning);
if (builder.Configuration["Backend"] is not { } backend)
{
    builder.WebHost.ConfigureKestrel(kestrel =>
        kestrel.ConfigureEndpointDefaults(endpoint => endpoint.Protocols = HttpProtocols.Http2)
    );
    builder.Services.AddGrpc();
    var server = builder.Build();
    server.MapGrpcService<Greeter>();
    server.Run();
    return;
}

var handler = new SocketsHttpHandler
{
    ConnectTimeout = TimeSpan.FromSeconds(5),
    KeepAlivePingDelay = TimeSpan.FromSeconds(10),
    KeepAlivePingTimeout = TimeSpan.FromSeconds(5),
};
using var channel = GrpcChannel.ForAddress(backend, new GrpcChannelOptions { HttpHandler = handler });
var app = builder.Build();
app.MapPost("/greetings/{name}", async (string name) =>
{
    try
    {
        var options = new CallOptions(deadline: DateTime.UtcNow.AddSeconds(2));
        return Results.Ok(
            await channel.CreateCallInvoker().AsyncUnaryCall(Greeter.Hello, null, options, name)
        );
    }
    catch (RpcException failure)
    {
        app.Logger.LogWarning("The call failed: {Status}", failure.StatusCode);
        return Results.StatusCode(StatusCodes.Status502BadGateway);
    }
});
app.Run();

/// <summary>A gRPC service that is defined in code, so that the sample needs no protobuf compiler.</summary>
[BindServiceMethod(typeof(Greeter), nameof(Bind))]
public class Greeter
{
    private static readonly Marshaller<string> Text = Marshallers.Create(
        text => Encoding.UTF8.GetBytes(text),
        bytes => Encoding.UTF8.GetString(bytes)
    );

    public static readonly Method<string, string> Hello = new(
        MethodType.Unary,
        "Greeter",
        nameof(SayHello),
        Text,
        Text
    );

    public static void Bind(ServiceBinderBase binder, Greeter? service) =>
        binder.AddMethod(
            Hello,
            service is null ? null : new UnaryServerMethod<string, string>(service.SayHello)
        );

    public virtual Task<string> SayHello(string name, ServerCallContext context) =>
        Task.FromResult("Hello, " + name);
}
