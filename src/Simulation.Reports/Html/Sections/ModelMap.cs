using Simulation.Checkers;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Results.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>
/// Draws the hierarchy of consistency models, strongest first, with satisfied models in green and violated
/// ones in red. Designs with the same verdicts share a diagram.
/// </summary>
internal static class ModelMap
{
    private const string Satisfied = "held";
    private const string Violated = "violated";
    private const string Unknown = "unknown";

    public static void Write(HtmlText html, Report report)
    {
        IReadOnlyList<string> workloads = ClientView.Workloads(report);
        List<(string Workload, List<ModelStates> All)> judgements =
        [
            .. workloads
                .Select(workload => (workload, KnownModelStates(report, workload)))
                .Where(one => one.Item2.Count > 0),
        ];

        // Expand the first diagram that has a violation.
        ModelStates? shown = judgements.SelectMany(one => one.All).FirstOrDefault(HasViolation);
        bool isFirst = true;
        foreach ((string workload, List<ModelStates> all) in judgements)
        {
            if (isFirst)
            {
                html.Element(
                    "p",
                    "Consistency models, strongest first. Each implies the models below it that it "
                        + "is connected to. ✓ green: satisfied. ✗ red: violated. Grey: not checked or "
                        + "undecided.",
                    "quiet"
                );
            }

            string workloadSuffix = workloads.Count == 1 ? "" : $", {workload}";
            foreach (
                IGrouping<string, ModelStates> alike in all.GroupBy(modelStates => modelStates.Signature)
            )
            {
                string title =
                    string.Join(", ", alike.Select(modelStates => modelStates.Design.Title)) + workloadSuffix;
                bool isOpen = shown is null ? isFirst : alike.Contains(shown);
                html.Raw(isOpen ? "<details class=\"map\" open>" : "<details class=\"map\">")
                    .Element("summary", $"Consistency models: {title}");
                Draw(html, title, alike.First());
                html.Raw("</details>\n");
                isFirst = false;
            }

            WriteTable(html, all, workloadSuffix);
        }
    }

    private static List<ModelStates> KnownModelStates(Report report, string workload) =>
        [
            .. report
                .Designs.Select(design => ModelStates.Of(design, workload))
                .Where(modelStates => modelStates.States.Values.Any(state => state != Unknown)),
        ];

    private static bool HasViolation(ModelStates modelStates) => modelStates.States.Values.Contains(Violated);

    private static void Draw(HtmlText html, string title, ModelStates modelStates)
    {
        var layout = new ModelLayout(modelStates.Models);
        html.WideSvg("lattice", layout.Width, layout.Height);
        html.Element("title", $"Consistency models: {title}");
        foreach (ConsistencyModel model in modelStates.Models)
        {
            foreach (
                ConsistencyModel below in modelStates.Models.Where(other =>
                    model.Implies.Contains(other.Name)
                )
            )
            {
                DrawEdge(html, layout, model, below);
            }
        }

        foreach (ConsistencyModel model in modelStates.Models)
        {
            DrawBox(html, model, layout.PositionOf(model), modelStates.States[model.Name]);
        }

        html.Raw("</svg></div>\n");
    }

    private static void DrawEdge(
        HtmlText html,
        ModelLayout layout,
        ConsistencyModel above,
        ConsistencyModel below
    )
    {
        (int x1, int y1) = layout.PositionOf(above);
        (int x2, int y2) = layout.PositionOf(below);
        html.Raw($"<line x1=\"{x1 + (ModelLayout.BoxWidth(above) / 2)}\" y1=\"{y1 + ModelLayout.BoxHeight}\"")
            .Raw($" x2=\"{x2 + (ModelLayout.BoxWidth(below) / 2)}\" y2=\"{y2}\"/>");
    }

    private static void DrawBox(HtmlText html, ConsistencyModel model, (int X, int Y) place, string state)
    {
        int width = ModelLayout.BoxWidth(model);
        html.Raw($"<g class=\"{state}\"><title>")
            .Text(
                $"{model.Name}: {(state == Satisfied ? "satisfied" : state)}. {model.Summary}. {model.Source}"
            )
            .Raw($"</title><rect x=\"{place.X + 1}\" y=\"{place.Y}\" width=\"{width}\"")
            .Raw($" height=\"{ModelLayout.BoxHeight}\" rx=\"6\"/>")
            .Raw($"<text x=\"{place.X + (width / 2)}\" y=\"{place.Y + 19}\">")
            .Text(SymbolOf(state) + model.Name)
            .Raw("</text></g>");
    }

    private static void WriteTable(HtmlText html, List<ModelStates> all, string workloadSuffix)
    {
        html.Raw("<details>").Element("summary", $"Table of models and their guarantees{workloadSuffix}");
        html.Table(
            "",
            ["model", .. all.Select(modelStates => modelStates.Design.Title), "guarantee"],
            all[0]
                .Models.Select(model =>
                    (IReadOnlyList<HtmlCell>)
                        [
                            model.Name,
                            .. all.Select(modelStates =>
                                StateCell(modelStates.States.GetValueOrDefault(model.Name, ""))
                            ),
                            new HtmlCell(model.Summary, "quiet"),
                        ]
                )
        );
        html.Raw("</details>\n");
    }

    private static HtmlCell StateCell(string state) =>
        state switch
        {
            Satisfied => new HtmlCell("✓ satisfied", "good"),
            Violated => new HtmlCell("✗ violated", "bad"),
            _ => new HtmlCell(Unknown, "quiet"),
        };

    /// <summary>Returns a symbol for the state, so that the diagram does not rely on colour alone.</summary>
    private static string SymbolOf(string state) =>
        state switch
        {
            Satisfied => "✓ ",
            Violated => "✗ ",
            _ => "",
        };

    /// <summary>The state of each model for one design's history.</summary>
    private sealed record ModelStates(
        Design Design,
        IReadOnlyList<ConsistencyModel> Models,
        IReadOnlyDictionary<string, string> States
    )
    {
        /// <summary>A key that is equal for designs with the same verdicts.</summary>
        public string Signature => string.Join('|', Models.Select(model => States[model.Name]));

        public static ModelStates Of(Design design, string workload)
        {
            List<ModelOutcome> outcomes =
            [
                .. design.Runs.SelectMany(run => run.Models).Where(outcome => outcome.Workload == workload),
            ];
            if (outcomes.Count == 0)
            {
                return new ModelStates(design, [], new Dictionary<string, string>());
            }

            ModelScope scope = ConsistencyModels.Find(outcomes[0].Model)!.Scope;
            List<ConsistencyModel> models =
            [
                .. ConsistencyModels.All.Where(model => model.Scope == scope && IsOnMap(model)),
            ];
            return new ModelStates(
                design,
                models,
                models.ToDictionary(
                    model => model.Name,
                    model => StateOf(model, outcomes, ClientView.OutcomesOf(design, workload))
                )
            );
        }

        /// <summary>Excludes the models of special workloads, which are not part of the hierarchy.</summary>
        private static bool IsOnMap(ConsistencyModel model) =>
            model.Implies.Count > 0
            || ConsistencyModels.All.Any(other => other.Implies.Contains(model.Name, StringComparer.Ordinal));

        private static string StateOf(
            ConsistencyModel model,
            List<ModelOutcome> outcomes,
            List<WorkloadOutcome> workloads
        )
        {
            bool Any(Judgement judgement, Func<ConsistencyModel, bool> follows) =>
                outcomes.Exists(outcome =>
                    outcome.Judgement == judgement && follows(ConsistencyModels.Find(outcome.Model)!)
                );
            if (Any(Judgement.Failed, failed => ConsistencyModels.Implies(model, failed)))
            {
                return Violated;
            }

            bool isObserved =
                workloads.Count > 0
                && workloads.TrueForAll(workload =>
                    !ClientView.IsWriteOnly(workload)
                    && ObservedConsistency
                        .ModelsIn(workload.ObservedModels)
                        .Any(observed => ConsistencyModels.Implies(observed, model))
                );
            return isObserved || Any(Judgement.Held, held => ConsistencyModels.Implies(held, model))
                ? Satisfied
                : Unknown;
        }
    }
}
