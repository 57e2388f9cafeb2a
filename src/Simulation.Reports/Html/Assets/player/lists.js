// Helpers for arrays.

/** @type {(values: number[]) => number} */
export const sum = values => values.reduce((total, value) => total + value, 0);

/**
 * Returns the largest value, or 0 if none is positive.
 * @type {(values: (number | null)[]) => number}
 */
export const largest = values =>
  values.reduce((/** @type {number} */ most, value) => Math.max(most, value ?? 0), 0);

/** @type {<T>(items: T[]) => T[]} */
export const distinct = items => [...new Set(items)];

/** @type {(count: number) => number[]} */
export const range = count => Array.from({ length: count }, (_, index) => index);

/** @type {<T>(items: T[], size: number) => T[][]} */
export const chunks = (items, size) =>
  range(Math.ceil(items.length / size)).map(index => items.slice(index * size, (index + 1) * size));

/**
 * Returns the items with equal keys, in the order in which the keys first appear.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => unknown} keyOf
 * @returns {T[][]}
 */
export function groupBy(items, keyOf) {
  /** @type {Map<unknown, T[]>} */
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return [...groups.values()];
}

/**
 * Returns a copy in ascending order of a number. Items with the same number keep their order.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => number} rankOf
 * @returns {T[]}
 */
export function sortBy(items, rankOf) {
  const ranks = items.map(rankOf);
  return range(items.length)
    .sort((one, other) => ranks[one] - ranks[other] || one - other)
    .map(index => items[index]);
}

/**
 * Returns the total up to and including each value.
 * @param {number[]} values
 * @returns {number[]}
 */
export function runningTotals(values) {
  let total = 0;
  return values.map(value => (total += value));
}
