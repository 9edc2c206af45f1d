// A long list: filtered, in pages, and to be taken away as CSV or as the bundles of its chips.
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { toCsv } from '../base/csv';
import { timeText } from '../base/time';
import type { Basis } from '../model/basis';
import { collectBundles } from '../model/bundles';
import type { Snapshot } from '../model/snapshot';
import { say } from '../words/language';
import { Mark, trueBasis } from './basis';
import { Field, Progress } from './blocks';
import { download } from './files';
import { useSnapshot, useTask } from './hooks';
import { filterOf, setFilters } from './route';

export interface Column<Row> {
  title: string;
  /** Without it the column holds a button, and stays out of the CSV. */
  text?: (row: Row) => string;
  view?: (row: Row) => ComponentChildren;
  basis?: (row: Row) => Basis | undefined;
}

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
  facets: Facet<Row>[];
  /** What a search looks through. */
  searched: (row: Row) => string;
  chipsOf?: (rows: Row[]) => string[] | Promise<string[]>;
}

const pageSize = 25;

function useFiltered<Row>({ rows, facets, searched }: ListProps<Row>): Row[] {
  const words = filterOf('q').toLowerCase().split(/\s+/).filter(Boolean);
  const chosen = facets.map(({ name }) => filterOf(name));
  const fits = (row: Row) =>
    facets.every(({ of }, i) => !chosen[i] || of(row) === chosen[i]) &&
    words.every((word) => searched(row).toLowerCase().includes(word));
  return useMemo(() => rows.filter(fits), [rows, words.join(' '), ...chosen]);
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

function Filters<Row>({ facets }: { facets: Facet<Row>[] }) {
  const change = (name: string) => (event: { currentTarget: { value: string } }) =>
    setFilters({ [name]: event.currentTarget.value, page: '' });
  return (
    <>
      <Field label={say('search')}>
        <input type="search" value={filterOf('q')} onInput={change('q')} />
      </Field>
      {facets.map(({ name, title, options }) => (
        <Field key={name} label={title}>
          <select value={filterOf(name)} onChange={change(name)}>
            <option value="">{say('all')}</option>
            {options.map(([value, label]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </Field>
      ))}
    </>
  );
}

function Cell<Row>({ column, row }: { column: Column<Row>; row: Row }) {
  const basis = column.basis?.(row);
  return (
    <td>
      <bdi>{(column.view ?? column.text)?.(row)}</bdi>
      {basis && (
        <>
          &nbsp;
          <Mark {...basis} />
        </>
      )}
    </td>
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
  const { name, title, columns, facets, chipsOf } = props;
  const snapshot = useSnapshot();
  const saving = useTask();
  const rows = useFiltered(props);
  const pages = Math.max(1, Math.ceil(rows.length / pageSize));
  const page = Math.min(pages, Math.max(1, parseInt(filterOf('page')) || 1));
  const saveBundles = async () =>
    download(
      `${name}-bundles.zip`,
      await collectBundles(snapshot.watch, (await chipsOf?.(rows)) ?? []),
    );
  return (
    <section class="card">
      <h2>{title}</h2>
      <div class="toolbar">
        <Filters facets={facets} />
        <button onClick={() => download(`${name}.csv`, csvOf(snapshot, columns, rows))}>
          {say('saveCsv')}
        </button>
        {chipsOf && snapshot.watch.access.credential && (
          <button onClick={() => !saving.busy && saving.run(saveBundles)}>
            {say('saveBundles')}
          </button>
        )}
      </div>
      <Progress of={saving} />
      <div class="scroll" role="region" aria-label={title} tabIndex={0}>
        <table>
          <thead>
            <tr>
              {columns.map((column) => (
                <th key={column.title} scope="col">
                  {column.title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.slice((page - 1) * pageSize, page * pageSize).map((row, i) => (
              <tr key={i}>
                {columns.map((column) => (
                  <Cell key={column.title} column={column} row={row} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Pager page={page} pages={pages} count={rows.length} />
    </section>
  );
}
