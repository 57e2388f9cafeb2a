using Simulation.Language.Matrix;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Results.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Guards;

/// <summary>Secrets stay registered in the process, so each case plants a new one in place of <c>%</c>.</summary>
public sealed class RedactionTests
{
    private static int _plantedCount;

    [Theory]
    [InlineData("env: {DB_PASSWORD_PROD: '%'}")]
    [InlineData("env: {API_KEY_OPENAI: '%'}")]
    [InlineData("env: {Smtp__Password__Primary: 'a\"b\\%'}")]
    [InlineData("env: {PGPASSWORD: '%'}")]
    [InlineData("env: {Jwt__Key: \"first line of it\\n%\"}")]
    [InlineData("env: {DB: 'Host=a;Password=%;Port=1'}")]
    [InlineData("env: {DB: 'Host=a; Password = \"x;%\"'}")]
    [InlineData("env: {DB: 'Driver=x;PWD={a;%}'}")]
    [InlineData("env: {DB: 'host=a password=% port=1'}")]
    [InlineData("env: {DB: 'redis://:%@cache'}")]
    [InlineData("env: {DB: 'amqp://me:a/b@%@broker/v'}")]
    [InlineData("args: [--token, '%']")]
    [InlineData("args: ['--Db:Password=%']")]
    [InlineData("args: [\"create role a password '%'\"]")]
    [InlineData("settings: {requirepass: '%'}")]
    [InlineData("headers: {Authorization: 'Bearer %'}")]
    [InlineData("headers: {X-Api-Key: '%'}")]
    [InlineData("headers: {Cookie: 'lang=en; sid=%'}")]
    [InlineData("cookies: {sid: '%'}")]
    [InlineData("body: {user: me, password: '%'}")]
    [InlineData("body: '{\"password\":\"%\"}'")]
    [InlineData("read: 'GET /a?access_token=%&b=1'")]
    [InlineData("script: \"const apiKey = '%';\"")]
    [InlineData("params: {p: '%'}\nenv: {DB: 'Host=a;Password=${p}'}")]
    public void A_secret_is_masked_in_the_resolved_scenario(string yaml)
    {
        string secret = NewSecret();
        YamlMap map = Read(yaml.Replace("%", secret));
        Assert.Contains(secret, VisibleText.Of(ResolvedYamlWriter.Write(map)));

        Register(map);

        Assert.DoesNotContain(secret, VisibleText.Of(ResolvedYamlWriter.Write(map)));
    }

    [Theory]
    [InlineData("env: {OpenAI__MaxTokens: 4096, Rabbit__RoutingKey: orders.created, Auth__Mode: open-id}")]
    [InlineData("env: {DB_PASSWORD_FILE: /run/db1, TokenLifetime: '00:05:00', UseApiKey: true, VALKEY: a-1}")]
    [InlineData("env: {DB: 'postgresql://app@{pg.host}', URL: 'http://a:80/b@c', Q: 'amqp://guest:guest@q'}")]
    [InlineData("env: {DB_PASSWORD: placeholderplaceholderplaceholderplaceholder}")]
    [InlineData("settings: {password_encryption: scram-sha-256}")]
    [InlineData("args: [\"select 1 where key = 'cart-1234'\"]")]
    [InlineData("key: cart-1234\npassword-from: DB_PW1\ntitle: 'Reset password: the basic flow'")]
    [InlineData("components: {settings: {key: cart-1234}, cookies: {kind: kv-store}}")]
    [InlineData("headers: {Authorization: 'Bearer {token}', Idempotency-Key: order-1}")]
    public void Ordinary_settings_are_not_secrets(string yaml) => Assert.False(Register(Read(yaml)));

    [Fact]
    public void No_bundled_scenario_has_a_secret() =>
        Assert.DoesNotContain(
            Directory.GetFiles(Repository.PathOf("scenarios"), "*.yaml", SearchOption.AllDirectories),
            file => Register(Read(File.ReadAllText(file)))
        );

    [Fact]
    public void A_password_that_is_a_word_is_masked_only_after_its_name()
    {
        Register(Read("env: {ZOO_PASSWORD: walrus}"));

        Assert.Equal("ZOO_PASSWORD: ***, kind: walrus", VisibleText.Of("ZOO_PASSWORD: walrus, kind: walrus"));
    }

    [Theory]
    [InlineData("env: {ZOO_PASSWORD: wombatpouch}", "wombatpouch", "***")]
    [InlineData("params: {zoo_secret: platypus}", "platypus", "***")]
    [InlineData("env: {ZOO_PASSWORD: postgres}", "postgres", "postgres")]
    [InlineData("env: {ZOO_PASSWORD_RULE: stringent}", "stringent", "stringent")]
    [InlineData("env: {ZOO_KEY: zoo-north-1}\nregions: {zoo-north-1: {}}", "zoo-north-1", "zoo-north-1")]
    public void A_word_is_masked_everywhere_only_if_it_is_a_password_and_names_nothing(
        string yaml,
        string word,
        string shown
    )
    {
        Register(Read(yaml));

        Assert.Equal($"got {shown}", VisibleText.Of($"got {word}"));
    }

    [Fact]
    public void No_part_of_a_secret_is_left_in_a_shortened_step()
    {
        string output = InProcessCli
            .Run(
                """
                duration: 1s
                warmup: 0s
                components: {db: {product: patroni}}
                workload: [{name: users, run: visit, target: db, rate: 5/s}]
                script: |
                  const apiKey = "qz1-qz2-qz3-qz4-qz5-qz6-qz7-qz8-qz9-qz1-qz2-qz3-qz4-qz5";
                  export async function visit() {
                    await db.put("a", apiKey);
                    check("none", await db.get("a") === null);
                  }
                """,
                "run",
                "-",
                "--no-report"
            )
            .Output;

        Assert.Contains("db.put(\"a\", \"***", output);
        Assert.DoesNotContain("qz", output);
    }

    [Fact]
    public void A_secret_is_masked_outside_the_name_that_contains_it_and_where_it_is_cut_off()
    {
        Register(Read("env: {ZOO_PASSWORD: okapi-stripe}"));
        Redaction.RegisterNames(["no-okapi-stripe"]);

        Assert.Equal(
            "no-okapi-stripe *** \"***...",
            VisibleText.Of("no-okapi-stripe okapi-stripe \"okap...")
        );
    }

    [Fact]
    public void A_repeated_or_shortened_secret_is_masked_and_matrix_values_stay_distinct()
    {
        Register(
            Read(
                "params: {password: old-made-up-key}\nmatrix: {password: [old-made-up-key, new-made-up-key]}"
            )
        );

        Assert.Equal("***1 ***2 ***...", VisibleText.Of("old-made-up-key new-made-up-key new-made-u..."));
    }

    [Theory]
    [InlineData("env: {Jwt__Key: %, a: [}")]
    [InlineData("components: {a: {kind: nothing, env: {DB: 'Host=a;Password=%'}}}")]
    [InlineData(
        "duration: 1s\nparams: {password: %}\ncomponents: {db: {product: patroni, ttl: '${password}'}}\n"
            + "workload: [{name: users, target: db, rate: 1/s}]"
    )]
    public void A_diagnostic_does_not_quote_a_secret(string yaml)
    {
        string secret = NewSecret();
        string error = InProcessCli.Run(yaml.Replace("%", secret), "validate", "-").Error;

        Assert.Contains("***", error);
        Assert.DoesNotContain(secret, error);
    }

    private static string NewSecret() => $"planted-{Interlocked.Increment(ref _plantedCount):000}";

    private static YamlMap Read(string yaml) => (YamlMap)YamlReader.Read("a", yaml, new ProblemList())!;

    private static bool Register(YamlMap map) =>
        ScenarioSecrets.Register(map, Parameter.Declared(map, new ProblemList()));
}
