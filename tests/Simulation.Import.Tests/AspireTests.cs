using Simulation.Import.Aspire;
using Simulation.Import.Input;

namespace Simulation.Import.Tests;

/// <summary>Imports Aspire manifests, which are written here with single quotes.</summary>
public sealed class AspireTests : ImportTestBase
{
    private const string Servers = """
        'pw': {'type': 'parameter.v0', 'inputs': {'value': {'secret': true, 'default': {'value': 'hunter2'}}}},
        'pw-uri': {'type': 'annotated.string', 'value': '{pw.value}', 'filter': 'uri'},
        'login': {'type': 'parameter.v0'},
        'size': {'type': 'parameter.v0', 'inputs': {'value': {'type': 'string'}}},
        'PG': {'type': 'container.v1', 'image': 'docker.io/pgvector/pgvector:pg17', 'bindings': {'tcp': {}}},
        'orders': {'type': 'value.v0', 'connectionString': '{PG.connectionString};Database=orders'},
        'auth': {'type': 'value.v0', 'connectionString': '{PG.connectionString};Database=auth'},
        'cache': {'type': 'container.v0', 'image': 'redis:8', 'bindings': {'tcp': {}},
          'env': {'REDIS_PASSWORD': '{login.value}', 'REDIS_ARGS': '--appendonly yes'},
          'args': ['-c', 'redis-server --requirepass hunter2 --save 60 1 --masterauth hunter2']},
        'api': {'type': 'project.v1', 'path': 'A.csproj', 'bindings': {'https': {'scheme': 'https'}}}
        """;

    private static readonly AspireOptions Options = new("it", "")
    {
        FindAssembly = _ => typeof(AspireTests).Assembly.Location,
    };

    [Theory]
    [InlineData("{orders.connectionString}", "Host={pg.host};Username=app;Database=orders")]
    [InlineData("{auth.connectionString}", "Host={pg.host};Username=app;Database=auth")]
    [InlineData("{cache.bindings.tcp.host},password={login.value},ssl=false", "{cache.host},ssl=false")]
    [InlineData("{cache.connectionString}", "{cache}")]
    [InlineData("redis://:{pw-uri.value}@{cache.bindings.tcp.host}", "redis://{cache.host}")]
    [InlineData("postgresql://postgres:{pw.value}@{PG.bindings.tcp.host}", "postgresql://app@{pg.host}")]
    [InlineData("{api.bindings.https.url}/a", "http://api-1:8080/a")]
    [InlineData("--auth={api.bindings.https.url}", "--auth=http://api-1:8080")]
    [InlineData("{size.value} of {cache}", "12 of {{cache}}")]
    public void A_reference_becomes_an_address_in_the_simulation(string written, string expected)
    {
        Write("appsettings.json", """{"Parameters": {"size": 12}}""");

        Assert.Contains($"X: \"{expected}\"\n", ScenarioOf($"'env': {{'X': '{written}'}}"));
    }

    [Theory]
    [InlineData("databases: [\"orders\"]")]
    [InlineData("extensions: [vector]")]
    [InlineData("save: \"60 1\"")]
    [InlineData("services__api__http__0: \"http://api-1:8080\"")]
    public void Servers_and_service_discovery_keep_their_configuration(string expected) =>
        Assert.Contains(
            expected,
            ScenarioOf(
                "'env': {'A': '{orders.connectionString}', 'services__api__https__0': '{api.bindings.https.url}'}"
            )
        );

    [Theory]
    [InlineData("'env': {'X': '{pw.value} {pw.inputs.value} {pw-uri.value}'}")]
    [InlineData("'env': {'Stripe__ApiKey': 'hunter2', 'DB_PASS': 'hunter2', 'ApiKeys__0': 'hunter2'}")]
    [InlineData("'env': {'Jwt__Key': 'hunter2{pw.value}'}")]
    [InlineData("'env': {'X': '{orders.connectionString};Password=a hunter2;Timeout=3'}")]
    [InlineData("'env': {'X': 'https://me:hunter2@example.test/?sig=hunter2'}")]
    [InlineData("'env': {'X': 'http://me:hunter2@{api.bindings.https.host}'}")]
    [InlineData("'env': {'X': 'Bearer hunter2', 'Y': 'sk_hunter2abcdefghijklm345'}")]
    [InlineData(@"'env': {'X': '{\'password\': \'hunter2\'}'}")]
    [InlineData("'args': ['--token', 'hunter2', '--password=hunter2']")]
    [InlineData("'env': {'Stripe__ApiKey': '{size.value}'}")]
    [InlineData("'env': {'X': 'User=me;Password={size.value}'}")]
    [InlineData("'env': {'X': 'smtp://{pw.value}:hunter2@example.test'}")]
    [InlineData("'env': {'X': 'Password=a{b.c}hunter2'}")]
    [InlineData("'args': ['--token', '{size.value}']")]
    [InlineData(
        "'env': {'DB_PASSWORD_PROD': 'hunter2', 'API_KEY_OPENAI': 'hunter2', 'X': 'A=b;PWD={a;hunter2}'}"
    )]
    public void No_secret_is_copied(string keys)
    {
        Write("appsettings.json", """{"Parameters": {"pw": "hunter2", "size": "hunter2"}}""");

        Assert.DoesNotContain("hunter2", ScenarioOf(keys));
    }

    [Theory]
    [InlineData("OpenAI__MaxTokens", "4096")]
    [InlineData("Rabbit__RoutingKey", "orders.created")]
    public void An_ordinary_setting_is_not_taken_for_a_secret(string name, string value) =>
        Assert.Contains($"{name}: \"{value}\"", ScenarioOf($"'env': {{'{name}': '{value}'}}"));

    [Theory]
    [InlineData("'type': 'container.v0', 'image': 'mongo:8'")]
    [InlineData("'type': 'container.v1', 'build': {'context': '.'}")]
    [InlineData("'type': 'container.v0', 'image': 'postgres', 'bindMounts': [{'target': '/init'}]")]
    [InlineData("'type': 'azure.bicep.v1'")]
    [InlineData("'type': 'executable.v0'")]
    [InlineData("'type': 'parameter.v0', 'connectionString': '{x.value}'")]
    [InlineData("'type': 'value.v0', 'connectionString': 'Host=example.test'")]
    [InlineData("'error': 'not supported'")]
    public void An_unsupported_resource_marks_the_projects_that_reach_it_unless_it_is_optional(string keys)
    {
        string resources = $$"""
            'x': { {{keys}} },
            'a': {'type': 'project.v0', 'path': 'a', 'bindings': {'h': {} },
              'env': {'ConnectionStrings__x': '{x.connectionString}', 'B': '{b.bindings.h.url}'} },
            'b': {'type': 'project.v0', 'path': 'b', 'bindings': {'h': {} }, 'args': ['{a.bindings.h.url}']},
            'c': {'type': 'project.v0', 'path': 'c'}
            """;

        AspireApplication application = ImportManifest(resources, Options);

        Assert.Equal(["a", "b"], application.Incomplete.Select(one => one.Name));
        Assert.StartsWith("x (", Assert.Single(application.Log.NotModelled));
        Assert.Empty(ImportManifest(resources, Options with { Omitted = ["x"] }).Incomplete);
    }

    [Fact]
    public void Init_scripts_are_loaded_in_order_unless_one_needs_a_shell()
    {
        const string Resources = """
            'db': {'type': 'container.v0', 'image': 'postgres', 'env': {'POSTGRES_DB': 'shop'}, 'bindMounts': [
              {'source': 'init', 'target': '/docker-entrypoint-initdb.d'},
              {'source': 'z.sql', 'target': '/docker-entrypoint-initdb.d/1.sql'}]},
            'a': {'type': 'project.v0', 'path': 'a', 'args': ['{db.connectionString}']}
            """;
        Array.ForEach(["init/2.sql", "init/README.md", "z.sql"], name => Write(name, "select 1"));

        Assert.Matches(
            """init:\n.*z.sql", database: "shop"}\n.*2.sql", database: "shop"}\n    locale:""",
            new AspireWriter(ImportManifest(Resources, Options), Options).Write().Text.ToString()
        );

        AppHostModel generated = new() { GeneratedFolders = { ("db", "/docker-entrypoint-initdb.d") } };
        Assert.Contains(
            "init scripts are generated",
            Assert.Single(ImportManifest(Resources, Options with { Model = generated }).Log.NotModelled)
        );

        Write("init/3.sh", "true");
        Assert.Contains(
            "3.sh is not plain SQL",
            Assert.Single(ImportManifest(Resources, Options).Log.NotModelled)
        );
    }

    [Fact]
    public void A_creation_script_keeps_its_lines_but_not_its_password()
    {
        const string Resources = """
            'db': {'type': 'container.v0', 'image': 'postgres', 'env': {'POSTGRES_DB': 'made'}},
            'a': {'type': 'project.v0', 'path': 'a', 'args': ['{db.connectionString}']}
            """;
        AppHostModel model = new()
        {
            CreationScripts =
            {
                ("db", "made", "create database made"),
                ("db", "shop", "-- note\r\ncreate database \"shop\"; create user u password 'made-up-1'"),
            },
        };
        AspireOptions options = Options with { Model = model };

        Assert.Matches(
            """init:\n +- {sql: "-- note\\ncreate database \\"shop\\"; .* '(placeholder)+'", database: postgres}""",
            new AspireWriter(ImportManifest(Resources, options), options).Write().Text.ToString()
        );
    }

    [Theory]
    [InlineData("'image': 'postgres:17', 'env': {'POSTGRES_INITDB_ARGS': '--auth-host=scram-sha-256'}", true)]
    [InlineData("'image': 'postgres:17', 'env': {'POSTGRES_INITDB_ARGS': '--locale=C'}", false)]
    [InlineData("'image': 'postgres:17-alpine'", false)]
    [InlineData("'image': 'redis'", false)]
    public void A_server_has_the_locale_of_its_image(string container, bool isEnglish)
    {
        string resources =
            $"'db': {{'type': 'container.v0', {container}}}, "
            + "'a': {'type': 'project.v0', 'path': 'a', 'args': ['{db.connectionString}']}";

        string text = new AspireWriter(ImportManifest(resources, Options), Options).Write().Text.ToString();

        Assert.Equal(isEnglish, text.Contains("locale: en-US", StringComparison.Ordinal));
    }

    [Fact]
    public void Callers_reach_all_replicas_of_a_project()
    {
        AspireOptions options = Options with { Model = new() { Replicas = { ["api"] = 3 } } };
        const string Web =
            ", 'web': {'type': 'project.v0', 'path': 'a', 'args': ['{api.bindings.https.url}']}";

        Assert.Matches(
            "(?s)replicas: 3.*http://api:8080",
            new AspireWriter(ImportManifest(Servers + Web, options), options).Write().Text.ToString()
        );
    }

    [Fact]
    public void A_project_needs_its_Dapr_sidecar() =>
        Assert.Equal(
            ["api"],
            ImportManifest(Servers + ", 'side': {'type': 'dapr.v0', 'dapr': {'application': 'api'}}", Options)
                .Incomplete.Select(one => one.Name)
        );

    [Theory]
    [InlineData("'services__mail__https__0': 'https://example.test'")]
    [InlineData("'X': '{mail.connectionString}'")]
    public void A_resource_that_the_manifest_only_mentions_can_be_omitted(string variable) =>
        Assert.Empty(
            ImportManifest(
                $"'a': {{'type': 'project.v0', 'path': 'a', 'env': {{{variable}}} }}",
                Options with
                {
                    Omitted = ["mail"],
                }
            ).Incomplete
        );

    [Fact]
    public void An_unknown_resource_cannot_be_omitted() =>
        Assert.Contains(
            "did you mean 'cache'?",
            Assert
                .Throws<ImportException>(() => ImportManifest(Servers, Options with { Omitted = ["cach"] }))
                .Message
        );

    [Fact]
    public void Dropped_settings_and_external_URLs_are_reported() =>
        Assert.Equivalent(
            (string[])
                [
                    "a: X has a URL that refers to no simulated resource",
                    "cache: the setting REDIS_ARGS is left out",
                    "cache: the setting masterauth is left out",
                ],
            ImportManifest(
                Servers + ", 'a': {'type': 'project.v0', 'path': 'a', 'env': {'X': 'https://example.test'}}",
                Options with
                {
                    Pages = ["api/"],
                }
            )
                .Log.Warnings.ToArray(),
            strict: true
        );

    [Fact]
    public void A_parameter_without_a_value_is_not_invented() =>
        Assert.Contains("web depends on size", ScenarioOf("'args': ['{size.value}']"));

    [Theory]
    [InlineData("'args': ['{order.value}']", ":2:10: there is no resource 'order'; did you mean 'orders'?")]
    [InlineData("'args': ['{api.bindings.grpc.url}']", ":2:10: 'api' has no 'bindings.grpc.url'")]
    [InlineData("'args': ['{orders.conectionString}']", ":2:10: 'orders' has no 'conectionString'")]
    [InlineData("'value': '{web.value}', 'args': ['{web.value}']", "cycle: web.value -> web.value")]
    [InlineData("'args' []", ":2:8: malformed JSON")]
    [InlineData("'env': ['A=1']", "'web' needs an object as its 'env'")]
    public void A_mistake_is_reported_with_its_position(string keys, string expected) =>
        Assert.Contains(expected, Assert.Throws<ImportException>(() => ScenarioOf(keys)).Message);

    [Fact]
    public void An_expansion_that_doubles_at_each_level_is_refused()
    {
        string levels = string.Concat(
            Enumerable
                .Range(0, 30)
                .Select(level =>
                    $"'v{level + 1}': {{'type': 'value.v0', 'value': '{{v{level}.value}}{{v{level}.value}}'}},"
                )
        );
        const string Project =
            "'v0': {'type': 'project.v0', 'path': 'a', 'value': 'x', 'args': ['{v30.value}']}";

        Assert.Contains(
            "expands to more than",
            Assert.Throws<ImportException>(() => ImportManifest(levels + Project, Options)).Message
        );
    }

    [Theory]
    [InlineData("A/bin/Release/net11.0/Shop")]
    [InlineData("artifacts/bin/A/debug/Shop")]
    public void A_project_must_be_built(string output)
    {
        const string Project = "'a': {'type': 'project.v0', 'path': 'A/A.csproj'}";
        Write(
            "A/A.csproj",
            "<Project><PropertyGroup><AssemblyName>Shop</AssemblyName></PropertyGroup></Project>"
        );
        Assert.Contains(
            "no build of 'a'",
            Assert.Throws<ImportException>(() => ImportManifest(Project, new("it", ""))).Message
        );

        Write(output + ".runtimeconfig.json", "{}");
        string assembly = Path.GetFullPath(Write(output + ".dll", ""));

        Assert.Equal(assembly, ImportManifest(Project, new("it", "")).Components[0].Assembly);
    }

    [Theory]
    [InlineData("/cart", "write a project and a path")]
    [InlineData("cache/", "not a simulated project")]
    [InlineData("api/items/{id}", "replace {id} with a value")]
    public void An_invalid_page_is_refused(string page, string expected) =>
        Assert.Contains(
            expected,
            Assert
                .Throws<ImportException>(() => ImportManifest(Servers, Options with { Pages = [page] }))
                .Message
        );

    private string ScenarioOf(string keys)
    {
        string resources = $"'web': {{'type': 'project.v0', 'path': 'W.csproj',\n{keys} }},\n{Servers}";
        return new AspireWriter(ImportManifest(resources, Options), Options).Write().Text.ToString();
    }

    private AspireApplication ImportManifest(string resources, AspireOptions options) =>
        AspireApplication.Import(
            Write("m.json", $"{{'resources': {{{resources}}} }}".Replace('\'', '"')),
            options
        );
}
