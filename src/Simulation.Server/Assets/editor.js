// The scenario editor, which is CodeMirror with completion from the JSON Schema and inline problems.
import {
  acceptCompletion, autocompletion, bracketMatching, defaultKeymap, EditorState, EditorView, highlightSpecialChars,
  HighlightStyle, history, historyKeymap, keymap, lineNumbers, lintGutter, lintKeymap, searchKeymap, setDiagnostics,
  syntaxHighlighting, tags, yamlLanguage,
} from "./codemirror.min.js";
import { completionsAt } from "./complete.js";

// The editor appears only once it can complete what the user types.
const [schema, usage] = await Promise.all(["/new/schema", "/new/usage"].map(path => fetch(path).then(answer => answer.json()).catch(() => null)));
const ranks = new Map(usage?.keys.map((key, rank) => [key, rank]));

const complete = ({ state, pos, explicit }) => {
  const found = schema && completionsAt(schema, state.doc.toString(), pos);
  if (!found || (!explicit && !found.word)) return null;
  // After a complete value, Enter starts a new line.
  if (!explicit && found.offers.some(one => one.name === found.word && !one.isKey)) return null;
  const hasColon = /^\s*:/.test(state.sliceDoc(pos, state.doc.lineAt(pos).to));
  return {
    from: pos - found.word.length,
    options: found.offers.map((one, place) => ({
      label: one.name, detail: one.what, apply: one.name + (one.isKey && !hasColon ? ": " : ""),
      // The most used keys come first, and values keep their order.
      sortText: String(one.isKey ? ranks.get(one.name) ?? ranks.size : place).padStart(5, "0") + one.name,
    })),
    // Without this, each keystroke disables the open list until a delayed query has run, and Tab leaves the editor.
    update: (_current, _from, _to, context) => complete(context),
  };
};

const highlighting = HighlightStyle.define([
  { tag: tags.definition(tags.propertyName), color: "var(--link)" },
  { tag: tags.comment, color: "var(--quiet)" },
  { tag: tags.string, color: "var(--good)" },
  { tag: [tags.labelName, tags.typeName], color: "var(--d3)" },
]);

const underline = colour => ({ backgroundImage: "none", textDecoration: `underline wavy ${colour}`, textUnderlineOffset: "3px" });
const theme = EditorView.theme({
  "&": { height: "100%" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { font: "13px/20px ui-monospace, SFMono-Regular, Menlo, Consolas, monospace" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-gutters, .cm-panels, .cm-tooltip": { background: "var(--soft)", color: "var(--ink)", borderColor: "var(--line)" },
  ".cm-lineNumbers": { color: "var(--quiet)" },
  ".cm-button, .cm-textfield": { background: "var(--paper)", color: "var(--ink)" },
  ".cm-tooltip": { fontSize: "13px" },
  ".cm-tooltip-lint": { maxWidth: "min(600px, 90vw)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": { background: "var(--link)", color: "var(--paper)" },
  ".cm-completionLabel": { fontWeight: "600" },
  ".cm-completionDetail": { fontStyle: "normal" },
  ".cm-lintRange-error": underline("var(--bad)"),
  ".cm-lintRange-warning": underline("var(--doubtful)"),
});

// Converts the one-based line and column of a problem to offsets in the text.
const rangeOf = (text, problem) => {
  const line = text.line(Math.min(problem.line, text.lines));
  const from = Math.min(line.from + Math.max(0, problem.column - 1), line.to);
  return { from, to: Math.min(from + Math.max(1, problem.length), line.to) };
};

export const createEditor = (host, { onChange, onRun }) => {
  const extensions = [
    lintGutter(), lineNumbers(), history(), highlightSpecialChars(), bracketMatching(),
    yamlLanguage, syntaxHighlighting(highlighting), theme,
    autocompletion({ override: [complete], icons: false, interactionDelay: 0 }),
    // Tab only accepts a completion, so that it can also move the focus out of the editor.
    keymap.of([
      { key: "Tab", run: acceptCompletion },
      { key: "Mod-Enter", run: () => { onRun(); return true; } },
      ...defaultKeymap, ...historyKeymap, ...searchKeymap, ...lintKeymap,
    ]),
    EditorView.contentAttributes.of({ "aria-label": "Scenario" }),
    EditorView.updateListener.of(update => { if (update.docChanged) onChange(); }),
  ];
  // In a shadow root, CodeMirror adopts its style sheets. The content security policy would block a style element.
  const root = host.attachShadow({ mode: "open" });
  const view = new EditorView({ parent: root, root, extensions });
  return {
    text: () => view.state.doc.toString(),
    open: doc => {
      view.setState(EditorState.create({ doc, extensions }));
      view.scrollDOM.scrollTo(0, 0);
    },
    replace: insert => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert }, userEvent: "input.replace" }),
    showProblems: problems =>
      view.dispatch(setDiagnostics(view.state, problems.filter(one => one.line > 0).map(one => ({
        ...rangeOf(view.state.doc, one), severity: one.warning ? "warning" : "error", message: one.message,
      })))),
    select: problem => {
      const { from, to } = rangeOf(view.state.doc, problem);
      view.dispatch({ selection: { anchor: from, head: to }, effects: EditorView.scrollIntoView(from, { y: "center" }) });
      view.focus();
    },
  };
};
