using System.ComponentModel;
using System.Data.Common;
using System.IO.Compression;
using System.Net;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using System.Transactions;

namespace Corpus;

/// <summary>Process-wide settings and registries of the class libraries.</summary>
public static class RegistryPrograms
{
    public static void EncodingProvider()
    {
        WriteLine(Outcome(() => Encoding.GetEncoding("windows-1252")));
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        Pause();
        WriteLine(Convert.ToHexString(Encoding.GetEncoding("windows-1252").GetBytes("€ä")));
    }

    public static void TruncatedGzip()
    {
        using var stream = new GZipStream(new MemoryStream([0x1F, 0x8B, 8]), CompressionMode.Decompress);
        WriteLine(Outcome(() => stream.CopyTo(Stream.Null)));
    }

    public static void TypeAttributes()
    {
        static string Description() =>
            TypeDescriptor
                .GetAttributes(typeof(Version))
                .OfType<DescriptionAttribute>()
                .FirstOrDefault()
                ?.Description;
        WriteLine($"described: {Description() is not null}");
        var owner = Unique();
        TypeDescriptor.AddAttributes(typeof(Version), new DescriptionAttribute(owner));
        Pause();
        WriteLine($"own: {Description() == owner}");
    }

    public static void ProviderFactories()
    {
        WriteLine($"providers: {DbProviderFactories.GetProviderInvariantNames().Count()}");
        var factory = new Factory();
        DbProviderFactories.RegisterFactory("Corpus", factory);
        Pause();
        WriteLine($"own: {DbProviderFactories.GetFactory("Corpus") == factory}");
    }

    public static void CryptoNames()
    {
        WriteLine($"known: {CryptoConfig.CreateFromName("corpus-mac") is not null}");
        CryptoConfig.AddAlgorithm(typeof(HMACSHA256), "corpus-mac");
        Pause();
        WriteLine(CryptoConfig.CreateFromName("corpus-mac").GetType().Name);
    }

    public static async Task DefaultProxy()
    {
        WriteLine($"replaced: {HttpClient.DefaultProxy is WebProxy}");
        await using var origin = await ServeText("origin");
        await using var proxy = await ServeText("proxy");
        HttpClient.DefaultProxy = new WebProxy(proxy.Address());
        Pause();
        WriteLine(await origin.Client().GetStringAsync("/"));
    }

    public static void ServicePoints()
    {
        WriteLine($"{ServicePointManager.DefaultConnectionLimit} {ServicePointManager.Expect100Continue}");
        var limit = Random.Shared.Next(10, 1_000_000);
        (ServicePointManager.DefaultConnectionLimit, ServicePointManager.Expect100Continue) = (limit, false);
        Pause();
        WriteLine($"own: {ServicePointManager.DefaultConnectionLimit == limit}");
    }

    public static void PrincipalSelector()
    {
        WriteLine($"anonymous: {ClaimsPrincipal.Current is null}");
        var user = new ClaimsPrincipal(new ClaimsIdentity("test"));
        ClaimsPrincipal.ClaimsPrincipalSelector = () => user;
        Pause();
        WriteLine($"own: {ClaimsPrincipal.Current == user}");
    }

    public static void UriScheme()
    {
        WriteLine($"known: {UriParser.IsKnownScheme("corpus")}");
        UriParser.Register(new GenericUriParser(GenericUriParserOptions.Default), "corpus", 4242);
        Pause();
        WriteLine(
            $"default port: {new Uri("corpus://shop/").IsDefaultPort}; known: {UriParser.IsKnownScheme("corpus")}"
        );
    }

    public static void RegexCache()
    {
        WriteLine($"size: {Regex.CacheSize}");
        var size = Regex.CacheSize = Random.Shared.Next(100, 1_000_000);
        Pause();
        WriteLine($"own: {Regex.CacheSize == size}; {Regex.Match("order 66", @"\d+")}");
    }

    public static void RegexTimeout()
    {
        // Without the timeout, this match backtracks for seconds.
        var regex = new Regex(@"^(\w+\s?)+$", RegexOptions.None, TimeSpan.FromMilliseconds(20));
        WriteLine(Outcome(() => regex.IsMatch(new string('a', 25) + "!")));
    }

    public static async Task TransactionTimeout()
    {
        using var scope = new TransactionScope(
            TransactionScopeOption.Required,
            TimeSpan.FromMilliseconds(50),
            TransactionScopeAsyncFlowOption.Enabled
        );
        var transaction = Transaction.Current.TransactionInformation;
        await Eventually(() => transaction.Status != TransactionStatus.Active);
        WriteLine(transaction.Status);
    }

    public static void TransactionSettings()
    {
        WriteLine($"{TransactionManager.DefaultTimeout} {TransactionManager.MaximumTimeout}");
        var timeout = TimeSpan.FromMilliseconds(Random.Shared.Next(100_000, 500_000));
        TransactionManager.DefaultTimeout = timeout;
        Pause();
        WriteLine($"own: {TransactionManager.DefaultTimeout == timeout}");
    }

    private sealed class Factory : DbProviderFactory;
}
