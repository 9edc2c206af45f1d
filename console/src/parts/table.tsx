// One page of a list, with its groups and checkboxes. On a phone, each row is a card (list.css).
import type { ComponentChildren } from 'preact';
import type { SortKey } from '../base/sort';
import type { Basis } from '../model/basis';
import { say } from '../words/language';
import { Mark } from './basis';
import { Checkbox, type Selection } from './selection';

export interface Column<Row> {
  title: string;
  /** Without it the column holds a button, and stays out of the CSV. */
  text?: (row: Row) => string;
  view?: (row: Row) => ComponentChildren;
  basis?: (row: Row) => Basis | undefined;
  /** A second value, in small print below the first. */
  below?: Column<Row>;
  /** Makes the column sortable; `name` is what the address calls it. */
  sort?: { name: string; keyOf: (row: Row) => SortKey };
}

/** A way to group rows; `name` is what the address calls it. */
export interface Grouping<Row> {
  name: string;
  title: string;
  keyOf: (row: Row) => string;
  describe: (rows: [Row, ...Row[]]) => { title: string; basis?: Basis; summary: ComponentChildren };
}

export interface Group<Row> {
  grouping: Grouping<Row>;
  rows: [Row, ...Row[]];
  isOpen: boolean;
  toggle: () => void;
}

export type Line<Row> = Group<Row> | { row: Row };

export interface Sorting {
  /** Of the column. It is empty if the rows have their default order. */
  name: string;
  isDescending: boolean;
  /** Goes from ascending to descending, and then back to the default order. */
  toggle: (name: string) => void;
}

interface TableProps<Row> {
  columns: Column<Row>[];
  lines: Line<Row>[];
  /** The rows of all pages. */
  matching: Row[];
  selection?: Selection<Row>;
  sorting: Sorting;
}

function Value<Row>({ column, row }: { column: Column<Row>; row: Row }) {
  const basis = column.basis?.(row);
  return (
    <div class="value">
      <bdi>{(column.view ?? column.text)?.(row)}</bdi>
      {basis && <Mark {...basis} />}
    </div>
  );
}

function GroupRow<Row>({ group, columns, selection }: TableProps<Row> & { group: Group<Row> }) {
  const { title, basis, summary } = group.grouping.describe(group.rows);
  return (
    <tr class="group">
      {selection && (
        <td class="picker">
          <Checkbox selection={selection} rows={group.rows} label={say('selectRow', title)} />
        </td>
      )}
      <td colSpan={columns.length}>
        <div class="group-summary">
          <div class="value">
            <button aria-expanded={group.isOpen} onClick={group.toggle}>
              <bdi>{title}</bdi>
            </button>
            {basis && <Mark {...basis} />}
          </div>
          {summary}
        </div>
      </td>
    </tr>
  );
}

function PlainRow<Row>({ row, columns, selection }: TableProps<Row> & { row: Row }) {
  return (
    <tr>
      {selection && (
        <td class="picker">
          <Checkbox
            selection={selection}
            rows={[row]}
            label={say('selectRow', columns[0]?.text?.(row) ?? '')}
          />
        </td>
      )}
      {columns.map((column) => (
        <td key={column.title} data-title={column.title}>
          <Value column={column} row={row} />
          {column.below && (
            <div class="below" title={column.below.title}>
              <Value column={column.below} row={row} />
            </div>
          )}
        </td>
      ))}
    </tr>
  );
}

function Heading<Row>({ column, sorting }: { column: Column<Row>; sorting: Sorting }) {
  const { title, sort } = column;
  if (!sort) return <th scope="col">{title}</th>;
  const direction = sorting.isDescending ? 'descending' : 'ascending';
  return (
    <th scope="col" class="sortable" aria-sort={sorting.name === sort.name ? direction : undefined}>
      <button onClick={() => sorting.toggle(sort.name)}>{title}</button>
    </th>
  );
}

export function Table<Row>(props: TableProps<Row>) {
  const { columns, lines, matching, selection, sorting } = props;
  return (
    <table class="cards">
      <thead>
        <tr>
          {selection && (
            <th scope="col" class="picker">
              <Checkbox selection={selection} rows={matching} label={say('selectMatching')} />
            </th>
          )}
          {columns.map((column) => (
            <Heading key={column.title} column={column} sorting={sorting} />
          ))}
        </tr>
      </thead>
      <tbody>
        {lines.map((line, i) =>
          'row' in line ? (
            <PlainRow key={i} {...props} row={line.row} />
          ) : (
            <GroupRow key={i} {...props} group={line} />
          ),
        )}
      </tbody>
    </table>
  );
}
