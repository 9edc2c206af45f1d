// What the page says about denials and waived stops under the third edition.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { shipped } from '../../test/paths';
import { fromHex } from '../base/bytes';
import { encode } from '../base/cbor';
import { item, list, parse } from '../base/shape';
import { day } from '../base/time';
import type { Leaf, Order, Standing, Statement } from '../core/questions';
import * as grammar from '../second/grammar';
import { readParts } from '../second/parts';
import { type CharterRules, rulesOf } from './charter-rules';
import { denialOf, rememberDenial } from './denials';
import type { Chip } from './fleet';
import { prospectOf } from './forecast';
import { outlookOf } from './outlook';

const finding = 'f1'.repeat(32);
const charter: CharterRules = {
  hash: 'c',
  binds: 0,
  edition: 3,
  ends: [],
  notice: 3 * day,
  suspensionLongest: 30 * day,
  lapsedLongest: 20 * day,
  waivesStops: false,
};
const observing = { ...charter, waivesStops: true };
const licence = { denied: false, logged: 2 * day, notBefore: 0, notAfter: 100 * day } as Leaf;
const refusal = { ...licence, denied: true, logged: day };
const denied = { leaf: refusal, denial: { leaf: refusal, finding } };
const relicensed = { ...denied, leaf: licence };
const restoration = { kind: 'resume', until: 1000, issued: 2 * day, binds: 2 * day } as Order;

function shippedPart(wanted: string) {
  const parts = readParts(readFileSync(shipped.bundle), () => undefined);
  return parts.find(({ kind }) => kind === wanted)?.content ?? assert.fail();
}

interface Situation extends Pick<Chip, 'leaf' | 'denial'> {
  fence?: Statement['fence'];
  orders?: Order[];
  rules?: CharterRules;
}

function outlookOn(days: number, standing: Standing, situation: Situation) {
  const { leaf, denial, fence = 'none', orders = [], rules = charter } = situation;
  const statement = { standing, time: days * day, licence: 1, fence, rangings: [] };
  const chip = { enrolment: {}, statement, leaf, denial, faults: {} } as unknown as Chip;
  return outlookOf(chip, days * day, {
    suspensions: [],
    denial: denialOf(chip, orders, [rules]),
    charter: rules,
    notice: rules.notice,
  });
}

test('a denial is remembered from its first leaf, and only if it cites a finding', () => {
  const fields = parse(list(item), parse(grammar.leafFile, shippedPart('leaf')).leaf);
  const citing = (hash: string) =>
    encode([...fields.slice(0, 19), ['why', fromHex(hash), 0], ...fields.slice(20)]);
  const first = rememberDenial(undefined, refusal, citing(finding));
  assert.deepEqual(first, denied.denial);
  const later = { ...refusal, logged: 5 * day };
  assert.equal(rememberDenial(first, later, citing(finding)), first);
  assert.equal(rememberDenial(first, licence, encode(fields)), first);
  assert.equal(rememberDenial(first, later, citing('f2'.repeat(32)))?.leaf, later);
  assert.equal(rememberDenial(undefined, refusal, citing('00'.repeat(32))), undefined);
});

test('a denial stops a GPU after the notice for a limited time, whatever its licence', () => {
  for (const rules of [charter, observing]) {
    const concernOn = (days: number) =>
      outlookOn(days, 'licensed', { ...relicensed, rules }).concern;
    assert.deepEqual([3, 4, 23, 24].map(concernOn), ['lapsing', 'lapsed', 'lapsed', 'working']);
  }
  const outlook = outlookOn(5, 'lapsed', relicensed);
  assert.equal(prospectOf(outlook, 23 * day, 24 * day), 'unlicensed');
  assert.equal(prospectOf(outlook, 24 * day, 25 * day), 'clear');
});

test('a later restoration ends a denial, and a resume does not', () => {
  const concernAfter = (order: Order, chip = denied) =>
    outlookOn(3, 'licensed', { ...chip, orders: [order] }).concern;
  assert.equal(concernAfter(restoration), 'working');
  assert.equal(concernAfter({ ...restoration, until: 0 }), 'lapsing');
  assert.equal(concernAfter({ ...restoration, issued: 0 }), 'lapsing');
  assert.equal(concernAfter({ ...restoration, wholeFleet: true }), 'lapsing');
  assert.equal(concernAfter({ ...restoration, wholeFleet: true }, relicensed), 'working');
});

test('an amendment ends a denial only by naming its finding or lowering the limit', () => {
  const endUnder = (changes: Partial<CharterRules>) =>
    denialOf(denied, [], [charter, { ...charter, hash: 'd', binds: 10 * day, ...changes }])?.ends;
  assert.equal(endUnder({}), 24 * day);
  assert.equal(endUnder({ ends: [finding] }), 10 * day);
  assert.equal(endUnder({ lapsedLongest: 2 * day }), 12 * day);
});

test('grace announces no stop where the third edition waives it', () => {
  const outside = { leaf: licence, fence: 'outside' } as const;
  const concernOf = (days: number, standing: Standing, situation: Situation) =>
    [observing, charter, { ...observing, edition: 2 }]
      .map((rules) => outlookOn(days, standing, { ...situation, rules }).concern)
      .join();
  assert.equal(concernOf(101, 'grace', { leaf: licence }), 'waived,lapsing,lapsing');
  assert.equal(concernOf(90, 'licensed', { leaf: licence }), 'waived,lapsing,lapsing');
  assert.equal(concernOf(5, 'grace', outside), 'waived,lapsing,lapsing');
  // With a valid licence and no geofence, the allowance may be used up.
  assert.equal(concernOf(5, 'grace', { leaf: licence }), 'lapsing,lapsing,lapsing');
  assert.equal(outlookOn(5, 'grace', outside).isOverdue, false);
  assert.equal(outlookOn(101, 'grace', outside).isOverdue, true);
});

test("a charter's rules are read from its bytes", () => {
  const fields = parse(list(item), shippedPart('charter')).slice(1, 11);
  const encoded = encode([3, ...fields, [0, 86400, 0], 0, false, fromHex(finding)]);
  const { edition, ends, lapsedLongest, waivesStops } = rulesOf(encoded, 'c', 0);
  assert.deepEqual([edition, ends, lapsedLongest, waivesStops], [3, [finding], day, true]);
});
