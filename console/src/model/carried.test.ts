import assert from 'node:assert/strict';
import { test } from 'node:test';
import { day } from '../base/time';
import { carriedText } from './carried';

test('a carried restriction shows its start only while that lies ahead', () => {
  assert.equal(
    carriedText({ kind: 'suspension', hash: '', from: day, until: 3 * day }, day),
    'This GPU starts with a suspension until 1970-01-04 00:00Z.',
  );
  const [from, until] = ['1970-01-03T00:00:00Z', '1970-01-04T00:00:00Z'];
  assert.equal(
    carriedText({ kind: 'denial', hash: '', from, until }, day),
    'This GPU starts with a denial that takes effect on 1970-01-03 00:00Z and lasts until 1970-01-04 00:00Z.',
  );
});
