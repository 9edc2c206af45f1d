// Sorts long lists by a key.

/** The keys of one list are all text or all numbers. Undefined means that the value is unknown. */
export type SortKey = string | number | undefined;

/** Orders node2 before Node10. Comparing padded numbers as text is faster than Intl.Collator. */
export function naturalKey(text: string): string {
  return text.replace(/\d+/g, (digits) => digits.padStart(10, '0')).toLowerCase();
}

/**
 * Returns a sorted copy. In both directions, rows with equal keys keep their order, and rows
 * without a key come last. `keyOf` is called once for each row, and only distinct keys are compared.
 */
export function sortedBy<Row>(
  rows: Row[],
  keyOf: (row: Row) => SortKey,
  isDescending = false,
): Row[] {
  const groups = new Map<SortKey, Row[]>();
  for (const row of rows) {
    const key = keyOf(row);
    const group = groups.get(key);
    if (group) group.push(row);
    else groups.set(key, [row]);
  }
  const known = [];
  for (const [key, group] of groups) {
    if (key !== undefined)
      known.push({ key: typeof key === 'string' ? naturalKey(key) : key, group });
  }
  const sign = isDescending ? -1 : 1;
  known.sort((a, b) => (a.key < b.key ? -sign : sign * Number(a.key > b.key)));
  const sorted: Row[] = [];
  for (const { group } of known) for (const row of group) sorted.push(row);
  return sorted.concat(groups.get(undefined) ?? []);
}
