// A long list: sorted, filtered, grouped, in pages, and saved as CSV or as the bundles of its chips.
import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { toCsv } from '../base/csv';
import { sortedBy } from '../base/sort';
import { chosenZone, inUtc, timeText } from '../base/time';
import type { Basis } from '../model/basis';
import { collectBundles } from '../model/bundles';
import type { Snapshot } from '../model/snapshot';
import '../style/list.css';
import { say } from '../words/language';
import { trueBasis } from './basis';
import { Card, Empty, Progress } from './blocks';
import { download } from './files';
import { useSnapshot, useTask } from './hooks';
import { filterOf, setFilters, setSearch, updateAddress } from './route';
import { searchIn, type TextOf } from './search';
import { type Selection, useSelection } from './selection';
import { type Column, type Group, type Grouping, type Line, type Sorting, Table } from './table';

export type { Column };

/** A filter by one of a few values; `name` is what the address calls it. */
export interface Facet<Row> {
  name: string;
  title: string;
  options: (readonly [value: string, label: string])[];
  of: (row: Row) => string;
}

interface ListProps<Row> {
  /** Of the files that are saved. */
  name: string;
  title: string;
  rows: Row[];
  columns: Column<Row>[];
  /** The columns of the CSV, if they differ from those on the screen. */
  csvColumns?: Column<Row>[];
  facets: Facet<Row>[];
  groupings?: Grouping<Row>[];
  /** What a search looks through. Separate values are faster to search than joined ones. */
  searched: TextOf<Row> | TextOf<Row>[];
  /** A word also finds a value that equals its normal form. */
  normalForm?: (word: string) => string;
  chipsOf?: (rows: Row[]) => string[] | Promise<string[]>;
  /** Gives the rows checkboxes. An ID contains no white space. */
  selectable?: { idOf: (row: Row) => string; actions: (selected: Row[]) => ComponentChildren };
  /** Replaces the general message of a list without rows. */
  empty?: ComponentChildren;
}

/** Two usual hosts, which fill a screen. Drawing the rows is most of the time that a filter takes. */
const pageSize = 16;

/** A value that is not an option, as in an old bookmark, hides nothing. */
function choiceOf(name: string, options: Facet<unknown>['options']): string {
  const chosen = filterOf(name);
  return options.some(([value]) => value === chosen) ? chosen : '';
}

/** The address has `sort=NAME`, or `sort=-NAME` for descending order. */
function currentSorting(): Sorting {
  const value = filterOf('sort');
  const isDescending = value.startsWith('-');
  const name = value.slice(Number(isDescending));
  const reversed = isDescending ? '' : `-${name}`;
  const toggle = (next: string) => setFilters({ sort: next === name ? reversed : next, page: '' });
  return { name, isDescending, toggle };
}

/** The rows are sorted before they are filtered, so that typing a search does not sort again. */
function useSorted<Row>({ rows, columns }: ListProps<Row>, { name, isDescending }: Sorting): Row[] {
  const keyOf = columns.find(({ sort }) => sort?.name === name)?.sort?.keyOf;
  return useMemo(
    () => (keyOf ? sortedBy(rows, keyOf, isDescending) : rows),
    [rows, name, isDescending],
  );
}

function useFiltered<Row>({ rows, facets, searched, normalForm }: ListProps<Row>): Row[] {
  const query = filterOf('q');
  const chosen = facets.map(({ name, options }) => choiceOf(name, options));
  const search = useMemo(() => searchIn(rows, [searched].flat(), normalForm), [rows, chosenZone()]);
  const fits = (row: Row) => facets.every(({ of }, i) => !chosen[i] || of(row) === chosen[i]);
  return useMemo(
    () => (chosen.some(Boolean) ? search(query).filter(fits) : search(query)),
    [search, query, ...chosen],
  );
}

/** Each group takes the position of its first row, and is closed until the user opens it. */
function useGroupedLines<Row>(rows: Row[], groupings?: Grouping<Row>[]): Line<Row>[] | undefined {
  const [opened, setOpened] = useState<string[]>([]);
  const grouping = groupings?.find(({ name }) => name === filterOf('group'));
  if (!grouping) return undefined;
  const groups = new Map<string, Group<Row>['rows']>();
  for (const row of rows) {
    const key = grouping.keyOf(row);
    const members = groups.get(key);
    if (members) members.push(row);
    else groups.set(key, [row]);
  }
  return [...groups].flatMap(([key, members]) => {
    const isOpen = opened.includes(key);
    const toggle = () => setOpened(isOpen ? opened.filter((one) => one !== key) : [...opened, key]);
    return [
      { grouping, rows: members, isOpen, toggle },
      ...(isOpen ? members.map((row) => ({ row })) : []),
    ];
  });
}

function csvOf<Row>(snapshot: Snapshot, all: Column<Row>[], rows: Row[]): string {
  const columns = all.filter(({ text }) => text);
  const header = columns.flatMap(({ title, basis }) =>
    basis ? [title, `${title}: ${say('vouchedBy')}`, `${title}: ${say('asOf')}`] : [title],
  );
  const basisCells = (basis?: Basis) =>
    basis ? [say(`by.${trueBasis(snapshot, basis).by}`), timeText(basis.asOf)] : ['', ''];
  const cells = (row: Row) =>
    columns.flatMap(({ text, basis }) => [
      text?.(row) ?? '',
      ...(basis ? basisCells(basis(row)) : []),
    ]);
  return toCsv([header, ...rows.map(cells)]);
}

function Filters<Row>({ facets, groupings }: ListProps<Row>) {
  const change = (name: string) => (event: { currentTarget: { value: string } }) =>
    setFilters({ [name]: event.currentTarget.value, page: '' });
  const choice = (name: string, title: string, options: Facet<Row>['options']) => (
    <label key={name}>
      <span class="quiet">{title}</span>
      <select value={choiceOf(name, options)} onChange={change(name)}>
        {options.map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </label>
  );
  const groups = groupings?.map(({ name, title }) => [name, title] as const);
  return (
    <>
      <input
        type="search"
        aria-label={say('search')}
        placeholder={say('search')}
        value={filterOf('q')}
        onInput={(event) => setSearch(event.currentTarget.value)}
        onBlur={updateAddress}
      />
      {facets.map(({ name, title, options }) =>
        choice(name, title, [['', say('all')], ...options]),
      )}
      {groups && choice('group', say('groupBy'), [['', say('ungrouped')], ...groups])}
    </>
  );
}

function NoMatch<Row>({ facets }: ListProps<Row>) {
  const names = ['q', 'page', ...facets.map(({ name }) => name)];
  return (
    <Empty title={say('listUnmatched')}>
      <p>{say('listUnmatchedHint')}</p>
      <button onClick={() => setFilters(Object.fromEntries(names.map((name) => [name, ''])))}>
        {say('clearFilters')}
      </button>
    </Empty>
  );
}

function SaveButtons<Row>({ name, rows, columns, csvColumns = columns, chipsOf }: ListProps<Row>) {
  const snapshot = useSnapshot();
  const saving = useTask();
  const csv = () => csvOf(snapshot, csvColumns, rows);
  const saveBundles = async () =>
    download(
      `${name}-bundles.zip`,
      await collectBundles(snapshot.watch, (await chipsOf?.(rows)) ?? []),
    );
  return (
    <>
      <button onClick={() => download(`${name}.csv`, inUtc(csv))}>{say('saveCsv')}</button>
      {chipsOf && snapshot.watch.access.credential && (
        <button onClick={() => !saving.busy && saving.run(saveBundles)}>
          {say('saveBundles')}
        </button>
      )}
      <Progress of={saving} />
    </>
  );
}

function SelectionBar<Row>(props: ListProps<Row> & { selection: Selection<Row>; matching: Row[] }) {
  const { rows, has, set } = props.selection;
  const hidden = rows.length - props.matching.filter(has).length;
  return (
    <div class="selection">
      <b role="status">
        {say(hidden ? 'selection.hidden' : 'selection.count', rows.length, hidden)}
      </b>
      {props.selectable?.actions(rows)}
      <SaveButtons {...props} rows={rows} />
      <button onClick={() => set(rows, false)}>{say('selection.clear')}</button>
    </div>
  );
}

function Pager({ page, pages, count }: { page: number; pages: number; count: number }) {
  // Not `disabled`, which would take the focus away on the last page.
  const turn = (to: number, label: string) => {
    const exists = to >= 1 && to <= pages;
    return (
      <button aria-disabled={!exists} onClick={() => exists && setFilters({ page: String(to) })}>
        {label}
      </button>
    );
  };
  return (
    <div class="pager">
      <span role="status">{say('pageOf', count, page, pages)}</span>
      {pages > 1 && [turn(page - 1, say('previous')), turn(page + 1, say('next'))]}
    </div>
  );
}

export function List<Row>(props: ListProps<Row>) {
  const { name, title, rows, columns, groupings, selectable, empty } = props;
  const sorting = currentSorting();
  const matching = useFiltered({ ...props, rows: useSorted(props, sorting) });
  const grouped = useGroupedLines(matching, groupings);
  const selection = useSelection(name, rows, selectable?.idOf);
  if (rows.length === 0)
    return <Card title={title}>{empty ?? <Empty title={say('listEmpty')} />}</Card>;
  const pages = Math.max(1, Math.ceil((grouped ?? matching).length / pageSize));
  const page = Math.min(pages, Math.max(1, parseInt(filterOf('page')) || 1));
  const [from, to] = [(page - 1) * pageSize, page * pageSize];
  const shown = grouped?.slice(from, to) ?? matching.slice(from, to).map((row) => ({ row }));
  const hasSelected = selection !== undefined && selection.rows.length > 0;
  return (
    <section class="card">
      <div class="toolbar">
        <h2>{title}</h2>
        <Filters {...props} />
        {!hasSelected && <SaveButtons {...props} rows={matching} />}
      </div>
      {matching.length === 0 ? (
        <NoMatch {...props} />
      ) : (
        <div class="scroll" role="region" aria-label={title} tabIndex={0}>
          <Table {...{ columns, matching, selection, sorting }} lines={shown} />
        </div>
      )}
      <Pager page={page} pages={pages} count={matching.length} />
      {hasSelected && <SelectionBar {...props} selection={selection} matching={matching} />}
    </section>
  );
}
