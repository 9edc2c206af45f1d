import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Appeal, Order } from '../core/questions';
import { endByAmendment } from './amendments';
import type { CharterRules } from './charter-rules';
import { statedEnd, variantOf } from './restorations';
import { Suspensions } from './suspensions';

const ofFleet: Order = {
  hash: 'b',
  kind: 'suspend',
  charter: 'c',
  signers: [],
  wholeFleet: true,
  chips: [],
  reason: '',
  confirms: '',
  issued: 10,
  logged: 11,
  binds: 40,
  until: 90,
  words: '',
};
const forChip = (order: Order): Order => ({ ...order, wholeFleet: false, chips: ['x'] });
const resume: Order = {
  ...ofFleet,
  hash: 'r',
  kind: 'resume',
  issued: 20,
  logged: 21,
  binds: 21,
  until: 0,
};

/** The charter 'c', and then 'd', which is of the third edition and takes effect at time 50. */
function amended(changes: Partial<CharterRules> = {}): CharterRules[] {
  const rules = {
    edition: 3,
    ends: [],
    notice: 3,
    suspensionLongest: 99,
    lapsedLongest: 99,
    waivesStops: false,
  };
  return [
    { ...rules, hash: 'c', binds: 0, edition: 2 },
    { ...rules, hash: 'd', binds: 50, ...changes },
  ];
}

/** For chips x and y at time 30. */
function ends(orders: Order[], appeal?: Appeal, charters: CharterRules[] = []) {
  const appeals = new Map(appeal && [[appeal.order, appeal]]);
  const all = new Suspensions({ orders, appeals, charters }, 30);
  return ['x', 'y'].map((chip) =>
    all
      .of(chip)
      .map((one) => one.ends)
      .join(),
  );
}

test('a suspension holds for whom it names, until its end', () => {
  assert.deepEqual(ends([ofFleet]), ['90', '90']);
  assert.deepEqual(ends([forChip(ofFleet)]), ['90', '']);
  assert.deepEqual(ends([{ ...ofFleet, binds: 20, until: 30 }]), ['', '']);
});

test("a chip's resume lifts both scopes, the fleet's only its own, and neither a later order", () => {
  assert.deepEqual(ends([ofFleet, forChip(resume)]), ['', '90']);
  assert.deepEqual(ends([ofFleet, resume]), ['', '']);
  assert.deepEqual(ends([forChip(ofFleet), resume]), ['90', '']);
  assert.deepEqual(ends([ofFleet, { ...resume, issued: 9 }]), ['90', '90']);
});

test('the latest issued counts, and within a second the greater hash', () => {
  const other = { ...ofFleet, hash: 'a', until: 70 };
  assert.deepEqual(ends([ofFleet, other]), ['90', '90']);
  assert.deepEqual(ends([ofFleet, { ...other, issued: 11 }]), ['70', '70']);
  assert.deepEqual(ends([ofFleet, forChip({ ...other, issued: 11 })]), ['90,70', '90']);
});

test('an appeal sets a term, which only a confirmation in time lifts', () => {
  const appeal = { hash: 'p', order: 'b', text: '', logged: 15, term: 60 };
  const confirmation = (logged: number) => ({
    ...ofFleet,
    hash: 'z',
    confirms: 'p',
    until: 0,
    logged,
  });
  assert.deepEqual(ends([ofFleet], appeal), ['60', '60']);
  assert.deepEqual(ends([ofFleet, confirmation(60)], appeal), ['90', '90']);
  assert.deepEqual(ends([ofFleet, confirmation(61)], appeal), ['60', '60']);
});

test('a next charter of the second edition and a release end it', () => {
  assert.deepEqual(ends([ofFleet], undefined, amended({ edition: 2 })), ['50', '50']);
  assert.deepEqual(ends([ofFleet, forChip({ ...resume, kind: 'release' })]), ['', '90']);
});

test('a charter of the third edition ends only what it names or what exceeds its limit', () => {
  const under = (changes: Partial<CharterRules>) => ends([ofFleet], undefined, amended(changes))[0];
  assert.equal(under({ ends: ['other'] }), '90');
  assert.equal(under({ ends: ['other', 'b'] }), '50');
  assert.equal(under({ suspensionLongest: 20 }), '60');
  assert.equal(under({ suspensionLongest: 5 }), '50');
  const policy = { ...ofFleet, kind: 'policy' } as const;
  assert.equal(endByAmendment(amended({ suspensionLongest: 5 }), policy), Infinity);
  assert.equal(endByAmendment(amended({ ends: ['b'] }), policy), 50);
  assert.equal(endByAmendment(amended({ edition: 2 }), policy), 50);
});

test("the next charter's quorum can lift a suspension, but not the previous charter's", () => {
  const late = { ...resume, issued: 55, logged: 56, binds: 56 };
  assert.deepEqual(ends([ofFleet, { ...late, charter: 'd' }], undefined, amended()), ['56', '56']);
  assert.deepEqual(ends([{ ...ofFleet, charter: 'd' }, late], undefined, amended()), ['90', '90']);
});

test('a restoration lifts no suspension and has no end time', () => {
  for (const restoration of [
    { ...resume, until: 1000 },
    { ...resume, restoration: true },
  ]) {
    assert.deepEqual(ends([ofFleet, restoration, forChip(restoration)]), ['90', '90']);
    assert.deepEqual([variantOf(restoration), statedEnd(restoration)], ['restoration', 0]);
  }
  assert.deepEqual([variantOf(resume), statedEnd(ofFleet)], ['resume', 90]);
});
