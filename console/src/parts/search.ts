// Finds the rows of a list that contain every word of a query, in any letter case.

export type TextOf<Row> = (row: Row) => string;

const escaped = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Each text is computed once, and only if the earlier fields of its row do not match. */
export function searchIn<Row>(
  rows: Row[],
  fields: TextOf<Row>[],
  normalForm?: (word: string) => string,
): (query: string) => Row[] {
  const columns = fields.map((textOf) => ({
    textOf,
    texts: new Array<string | undefined>(rows.length),
  }));

  function contains(row: Row, at: number, word: RegExp): boolean {
    return columns.some(({ textOf, texts }) => word.test((texts[at] ??= textOf(row))));
  }

  function patternOf(word: string): RegExp {
    const normal = normalForm?.(word);
    return new RegExp(escaped(word) + (normal ? `|^${escaped(normal)}$` : ''), 'i');
  }

  return (query) => {
    const words = query.match(/\S+/g)?.map(patternOf);
    return words ? rows.filter((row, at) => words.every((word) => contains(row, at, word))) : rows;
  };
}
