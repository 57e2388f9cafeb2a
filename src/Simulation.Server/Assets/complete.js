// Finds the keys and values that the JSON Schema allows at a position in unfinished scenario text.

// Splits a line into marks. "- " starts a list item, and "key:" is a key followed by its value.
const marksOf = (line, row) => {
  const marks = [];
  let column = line.length - line.trimStart().length;
  let rest = line.slice(column);
  while (/^-(\s|$)/.test(rest)) {
    marks.push({ row, column });
    const gap = rest.length - rest.slice(1).trimStart().length;
    column += gap;
    rest = rest.slice(gap);
  }
  const key = /^(["']?)([\w.-]+)\1:(?:\s+(.*))?$/.exec(rest);
  if (key) marks.push({ row, column, key: key[2], value: (key[3] ?? "").trim() });
  else if (rest && !rest.startsWith("#")) marks.push({ row, column, key: "", value: /^[[{]/.test(rest) ? rest : "" });
  return marks;
};

// A list item may have the same indentation as its parent key.
const isAbove = (parent, child) =>
  parent.column < child.column || (child.key === undefined && parent.key !== undefined && parent.column === child.column);

const parentOf = (marks, place) => {
  for (let at = place - 1; at >= 0; at--) if (isAbove(marks[at], marks[place])) return at;
  return -1;
};

const siblingsOf = (marks, place) => {
  const parent = parentOf(marks, place);
  const found = new Map();
  for (let at = parent + 1; at < marks.length && (parent < 0 || isAbove(marks[parent], marks[at])); at++)
    if (at !== place && marks[at].key && marks[at].column === marks[place].column) found.set(marks[at].key, marks[at].value);
  return found;
};

// Returns the flow maps and lists that are still open at the end of a value such as "{a: 1, b: [{c".
const openWithin = value => {
  const steps = [];
  let word = "";
  let quote = "";
  const take = () => {
    const top = steps.at(-1);
    if (top?.siblings && top.key !== null) top.siblings.set(top.key, word.trim());
    if (top) top.key = null;
    word = "";
  };
  for (const letter of value) {
    if (quote) quote = letter === quote ? "" : quote;
    else if (letter === "\"" || letter === "'") quote = letter;
    else if (letter === "{" || letter === "[") {
      steps.push(letter === "{" ? { siblings: new Map(), key: null } : { key: null });
      word = "";
    } else if (letter === "}" || letter === "]") {
      steps.pop();
      word = "";
    } else if (letter === ",") take();
    else if (letter === ":" && steps.at(-1)?.siblings && steps.at(-1).key === null) {
      steps.at(-1).key = word.trim();
      word = "";
    } else word += letter;
  }
  return quote ? null : steps;
};

const flat = schemas => schemas.flatMap(one => (one?.anyOf ? flat(one.anyOf) : one && typeof one === "object" ? [one] : []));

const casesOf = (schema, siblings) => [...siblings].flatMap(([key, value]) => schema["x-cases"]?.[key]?.[value.toLowerCase()] ?? []);

// Keeps only the alternative schemas that match the sibling keys, such as "kind" and "product".
const fitting = (schemas, siblings, but) => {
  const all = flat(schemas).filter(one =>
    [...siblings].every(([key, value]) => key === but || !one.properties?.[key]?.const || !value || one.properties[key].const === value));
  const ofProduct = all.filter(one => but !== "product" && one["x-cases"]?.product?.[siblings.get("product")?.toLowerCase()]);
  return ofProduct.length > 0 ? ofProduct : all;
};

const below = (schemas, siblings, key) =>
  fitting([...schemas, ...itemsOf(schemas)], siblings, key).flatMap(one =>
    casesOf(one, siblings).find(other => other.properties?.[key])?.properties[key] ?? one.properties?.[key] ?? one.additionalProperties ?? []);

// Returns the items of a list, which inherit its words.
const itemsOf = schemas => [...flat(schemas).flatMap(one => one.items ?? []), ...schemas.filter(one => one.examples).map(({ examples }) => ({ examples }))];

// Returns the keys of a map with their schemas. A key without a description is a vendor's other name for an option.
const keysOf = (schemas, siblings) => {
  // A single map may take the place of a list of them.
  const maps = fitting([...schemas, ...itemsOf(schemas)], siblings).filter(one => one.properties);
  const keys = maps.map(one => {
    const cases = casesOf(one, siblings);
    const own = Object.entries(one.properties).filter(([name, value]) => value.description && !cases.some(other => other.hides.includes(name)));
    return new Map([...own, ...cases.flatMap(other => Object.entries(other.properties ?? {}))]);
  });
  // Until a kind is chosen, only the keys that all kinds share are valid, and those that choose one.
  const isOpen = maps.length > 1 && !maps.some(one => casesOf(one, siblings).length > 0) && maps.some(one => one.properties.kind?.const ?? one.properties.inject?.const);
  return keys.flatMap(one => [...one]).filter(([name]) => !isOpen || name === "product" || keys.every(one => one.has(name)));
};

// Returns the schema in which a design has the same keys as the scenario that it overrides.
const withDesigns = schema => {
  const { designs } = schema.properties;
  const properties = Object.fromEntries(designs.additionalProperties.propertyNames.enum.map(key => [key, schema.properties[key]]));
  return { ...schema, properties: { ...schema.properties, designs: { ...designs, additionalProperties: { properties } } } };
};

// Returns the word before a position and its completions as {word, offers: [{name, what, isKey}]}, or null.
export const completionsAt = (schema, text, position) => {
  const before = text.slice(0, position);
  const row = before.split("\n").length - 1;
  const line = before.slice(before.lastIndexOf("\n") + 1);
  const word = /[\w.-]*$/.exec(line)[0];
  if (/(^|\s)#/.test(line)) return null;
  const lines = text.split("\n");
  lines[row] = line;
  const marks = lines.flatMap((one, at) => {
    const found = marksOf(one, at);
    return at === row && found.at(-1)?.key === undefined ? [...found, { row, column: line.length, key: "", value: "" }] : found;
  });
  const own = marks.findLastIndex(mark => mark.row === row);
  const path = [];
  for (let at = own; at >= 0; at = parentOf(marks, at)) path.unshift(at);

  let schemas = [withDesigns(schema)];
  for (const at of path.slice(0, -1))
    schemas = marks[at].key === undefined ? itemsOf(schemas) : below(schemas, siblingsOf(marks, at), marks[at].key);
  const within = openWithin(marks[own].value);
  if (!within) return null;

  // The key whose value is being typed. Null while typing a key, and undefined in a list item.
  let siblings = siblingsOf(marks, own);
  let key = marks[own].key || (marks[own].value ? undefined : null);
  for (const step of within) {
    schemas = key === undefined ? schemas : below(schemas, siblings, key);
    if (!step.siblings) schemas = itemsOf(schemas);
    siblings = step.siblings ?? new Map();
    key = step.siblings ? step.key : undefined;
  }

  const found = new Map();
  const offer = (name, what, isKey) => {
    if (!found.has(name)) found.set(name, { name: String(name), what: what ?? "", isKey });
  };
  if (key === null) {
    for (const [name, value] of keysOf(schemas, siblings)) if (!siblings.has(name)) offer(name, value.description, true);
  }
  // An item of a list may be a word instead of a map.
  if (key !== null || (within.length === 0 && marks[path.at(-2)]?.key === undefined && siblings.size === 0)) {
    const values = key ? below(schemas, siblings, key) : schemas;
    for (const one of [...values, ...flat(values)]) {
      for (const name of one.examples ?? []) offer(name, "", false);
      if (one.const !== undefined) offer(one.const, one.description, false);
      for (const name of one.enum ?? []) offer(name, "", false);
      if (one.type === "boolean") [true, false].forEach(name => offer(name, "", false));
    }
  }
  return { word, offers: [...found.values()] };
};
