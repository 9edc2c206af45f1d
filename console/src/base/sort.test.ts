import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sortedBy } from './sort';

test('text sorts by its numbers and without regard to case', () => {
  const names = ['node10', undefined, 'Node9', 'H100', 'H20', 'node2'];
  const sorted = ['H20', 'H100', 'node2', 'Node9', 'node10'];
  assert.deepEqual(
    sortedBy(names, (one) => one),
    [...sorted, undefined],
  );
  assert.deepEqual(
    sortedBy(names, (one) => one, true),
    [...sorted.reverse(), undefined],
  );
});

test('the largest fleet sorts as with a stable comparison, with one key for each row', () => {
  const rows = Array.from({ length: 200_000 }, (_, i) => i);
  for (const [distinct, sign] of [
    [1, 1],
    [3, -1],
    [200_000, 1],
  ] as const) {
    const keyOf = (row: number) => (row * 7919) % distinct;
    let calls = 0;
    const sorted = sortedBy(rows, (row) => (calls++, keyOf(row)), sign < 0);
    assert.deepEqual(
      sorted,
      [...rows].sort((a, b) => sign * (keyOf(a) - keyOf(b))),
    );
    assert.equal(calls, rows.length);
  }
});
