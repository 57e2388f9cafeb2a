using Simulation.Language.Shrinking;
using Simulation.Scenarios.Loading;
using static Simulation.Scripts.Tests.Loading.ScriptedScenario;

namespace Simulation.Scripts.Tests.Loading;

public sealed class ScriptSourceTests
{
    private const string User = "export const user = () => api.placeOrder();";
    private const string Place = "export const place = () => dbb.get(`k${1}`);";

    [Theory]
    [InlineData($"script: |\n  {User}\n  {Place}\n")]
    [InlineData($"script: |- # code\n\n       {User}\n\n         {Place}")]
    [InlineData($"script: |2+\n      {User}\n  \t{Place}\n\n")]
    [InlineData($"script: |\r\n {User}\r\n {Place}\r\n")]
    [InlineData($"script: >\n  {User}\n  {Place}\n")]
    [InlineData($"script: {User} {Place}")]
    [InlineData($"script:\n  {User}\n  {Place}")]
    [InlineData($"script: '/* it''s */ {User}\n  {Place}'")]
    [InlineData($"script: \"// \\\"\\u00e9\\U0001F600\\n{User}\\n\\t{Place}\"")]
    [InlineData($"x-code: &code |\n  {User}\n  {Place}\nscript: *code")]
    [InlineData($"designs:\n  only:\n    script: |\n      {User}\n      {Place}\n")]
    [InlineData($"script:\n  file: old.js\n  line: 40\n  indent: 6\n  source: |\n    {User}\n    {Place}\n")]
    public void An_error_in_inline_code_has_its_position_in_the_yaml_file(string script)
    {
        string yaml = Yaml + script;
        string[] before = yaml[..yaml.IndexOf("dbb", StringComparison.Ordinal)].Split('\n');

        Load(yaml)
            .AssertProblem($"test.yaml:{before.Length}:{before[^1].Length + 1}: Error", "did you mean 'db'?");
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("\n\n   ", "  \n\n")]
    [InlineData("\t// \u00e9 \U0001F600 ${x}\n \n\t\n", "\t// #: |")]
    [InlineData("/* \u2028 \u0085 \uFEFF */", "")]
    public void The_resolved_scenario_needs_no_other_file(string before, string after)
    {
        ScenarioCell cell = Load(
                WithFile + "params: {max-count: 3}",
                before + Code("await db.put(`k${1}`, params.maxCount);") + after,
                "max-count=4"
            )
            .Valid()[0];

        ScenarioCell again = Load(cell.Resolved).Valid()[0];

        Assert.Equal(cell.Resolved, again.Resolved);
        Assert.Equal(cell.Script!.Script.Source, again.Script!.Script.Source);
        Assert.Equal("""{"maxCount":4}""", again.Script.Parameters);
        Assert.DoesNotContain("steps", cell.Resolved, StringComparison.Ordinal);
    }

    [Fact]
    public void Line_endings_do_not_change_the_run() =>
        Assert.Equal(
            Load(WithFile, Code()).Valid()[0].Resolved,
            Load(WithFile, Code().ReplaceLineEndings("\r\n")).Valid()[0].Resolved
        );

    [Fact]
    public void A_script_is_relative_to_the_included_file_that_names_it()
    {
        LoadOptions options = Options(null) with
        {
            ReadFile = path =>
                path.Replace('\\', '/') switch
                {
                    "lib/part.yaml" => "script: ${file}",
                    "lib/b.js" => Code(),
                    _ => null,
                },
            Sets = ["file=b.js"],
        };

        Assert.Single(
            ScenarioLoader
                .Load("test.yaml", Yaml + "include: lib/part.yaml\nparams: {file: a.js}", options)
                .Valid()
        );
    }

    [Theory]
    [InlineData("1.50", "1.5")]
    [InlineData("-2", "-2")]
    [InlineData("false", "false")]
    [InlineData("007", "\"007\"")]
    [InlineData("1s", "\"1s\"")]
    [InlineData("NaN", "\"NaN\"")]
    public void A_parameter_has_the_type_of_its_text(string value, string json) =>
        Assert.Equal(
            $"{{\"p\":{json}}}",
            Load(WithFile + $"params: {{p: {value}}}", Code("await db.put('k', params.p);"))
                .Valid()[0]
                .Script!.Parameters
        );

    [Fact]
    public void A_substitution_in_inline_code_does_not_use_a_parameter() =>
        Load(Yaml + $"params: {{p: 1}}\nscript: |\n  {User}\n  export const place = () => db.get('${{p}}');")
            .AssertProblem("'p' is never used");

    [Fact]
    public void Only_a_trusted_script_loads_if_user_code_is_refused()
    {
        LoadOptions refusing = Options(Code()) with { ExtensionsRefused = "untrusted" };

        ScenarioLoader
            .Load("test.yaml", WithFile, refusing)
            .AssertProblem("test.yaml:8:9: Error: scripts are refused");
        Assert.Single(
            ScenarioLoader
                .Load("test.yaml", WithFile, refusing with { IsScriptTrusted = code => code == Code() })
                .Valid()
        );
        Assert.True(Load(WithFile, Code()).NamesUserCode);
    }

    [Fact]
    public void Shrinking_keeps_the_functions_and_parameters()
    {
        string resolved = Load(WithFile + "params: {stock: 64}", Code("await db.put('k', params.stock);"))
            .Valid()[0]
            .Resolved;
        int trials = 0;

        string shrunk = new ScenarioShrinker(_ => true, () => ++trials > 2000).Shrink(resolved);

        Assert.DoesNotContain("patroni", shrunk, StringComparison.Ordinal);
        Assert.Contains("run: user", shrunk, StringComparison.Ordinal);
        Assert.Contains("run: place", shrunk, StringComparison.Ordinal);
        Assert.EndsWith(
            resolved[resolved.IndexOf("script:", StringComparison.Ordinal)..],
            shrunk,
            StringComparison.Ordinal
        );
    }
}
