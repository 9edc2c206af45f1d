// The selected rows of a list. The tab remembers them by their IDs.
import { useMemo, useState } from 'preact/hooks';

export interface Selection<Row> {
  /** The selected rows, including those that a filter hides. */
  rows: Row[];
  has: (row: Row) => boolean;
  set: (rows: Row[], isSelected: boolean) => void;
}

const storageKey = (name: string) => `daymark-selected-${name}`;

export function clearSelection(name: string) {
  sessionStorage.removeItem(storageKey(name));
}

/** Without `idOf`, nothing can be selected. */
export function useSelection<Row>(
  name: string,
  all: Row[],
  idOf?: (row: Row) => string,
): Selection<Row> | undefined {
  const key = storageKey(name);
  const [ids, setIds] = useState(() => new Set(sessionStorage.getItem(key)?.match(/\S+/g)));
  const rows = useMemo(() => (idOf ? all.filter((row) => ids.has(idOf(row))) : []), [all, ids]);
  if (!idOf) return undefined;
  const set = (changed: Row[], isSelected: boolean) => {
    const next = new Set(ids);
    for (const row of changed) next[isSelected ? 'add' : 'delete'](idOf(row));
    setIds(next);
    try {
      sessionStorage.setItem(key, [...next].join(' '));
    } catch {
      // The selection exceeds the browser's quota. An older one must not return after a reload.
      sessionStorage.removeItem(key);
    }
  };
  return { rows, has: (row) => ids.has(idOf(row)), set };
}

/** Selects all of `rows`, and shows a dash while only some of them are selected. */
export function Checkbox<Row>(props: { selection: Selection<Row>; rows: Row[]; label: string }) {
  const { selection, rows, label } = props;
  const isChecked = rows.every(selection.has);
  return (
    <label class="pick" title={label}>
      <input
        type="checkbox"
        checked={isChecked}
        indeterminate={!isChecked && selection.rows.length > 0 && rows.some(selection.has)}
        onChange={() => selection.set(rows, !isChecked)}
      />
      <span>{label}</span>
    </label>
  );
}
