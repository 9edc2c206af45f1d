// The rules that the third edition adds, on documents that this file signs.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ed25519 } from '@noble/curves/ed25519.js';
import { shipped } from '../../test/paths';
import { type Bytes, fromHex, toHex, utf8 } from '../base/bytes';
import { encode, type Item, Tagged } from '../base/cbor';
import { item, list, parse } from '../base/shape';
import { type Charter, readCharter } from './charter';
import { checkContent } from './content';
import { hashOf, keyId, taggedHash } from './crypto';
import * as grammar from './grammar';
import { History } from './history';
import { type ProvenOrder, proveOrder } from './order';
import { readParts } from './parts';

const day = 86400;
const issued = 1_800_000_000;
const zeros = (size: number) => new Uint8Array(size);
const secretOf = (name: string) => fromHex(hashOf(utf8(name)));
const keyOf = (name: string) => ed25519.getPublicKey(secretOf(name));
const parts = readParts(readFileSync(shipped.bundle), () => undefined);
const shippedPart = (wanted: string) =>
  parts.find(({ kind }) => kind === wanted)?.content ?? assert.fail();

/** The shipped charter with other parties. `tail` is what follows the first edition's items. */
function charterWith(edition: number, tail: Item[]): Charter {
  const fields = parse(list(item), shippedPart('charter')).slice(0, 13);
  fields[0] = edition;
  fields[3] = edition;
  fields[4] = ['owner', 'maker', 'regulator'].map((name, i) => [
    name,
    i + 1,
    keyOf(name),
    keyOf(name),
    zeros(32),
    0,
  ]);
  fields[5] = [[6, 'quorum owner\n']];
  fields[11] = [1, 50 * day, issued];
  return readCharter(encode([...fields, ...tail]));
}

const first = charterWith(1, []);
const second = charterWith(2, [false]);
const third = charterWith(3, [false, zeros(0)]);

function headerOf(name: string): Bytes {
  const id = fromHex(keyId(toHex(keyOf(name))));
  return encode(
    new Map<Item, Item>([
      [1, -8],
      [4, id],
    ]),
  );
}

function statementBy(name: string, purpose: string, fields: Item[]): Bytes {
  const [header, payload] = [headerOf(name), encode(fields)];
  const covered = encode(['Signature1', header, utf8(`daymark ${purpose} v1`), payload]);
  return encode(
    new Tagged(18, [header, new Map(), payload, ed25519.sign(covered, secretOf(name))]),
  );
}

/** Verifies an unlogged order for the whole fleet that the owner has signed. */
function proveResume(charter: Charter, until: number) {
  const content = encode([[], 'settled', null]);
  const commitment = fromHex(taggedHash('daymark content v1', zeros(32), content));
  const place = [fromHex(charter.fleet), fromHex(charter.hash), 1, zeros(32)];
  const payload = encode([1, 6, ...place, issued, 0, 0, until, 0, commitment, null, zeros(72), []]);
  const header = headerOf('owner');
  const covered = encode(['Signature', zeros(0), header, utf8('daymark order v1'), payload]);
  const signer = [header, new Map(), ed25519.sign(covered, secretOf('owner'))];
  const envelope = encode(new Tagged(98, [zeros(0), new Map(), payload, [signer]]));
  return proveOrder(encode([envelope, '', zeros(32), content]), new Map([[charter.hash, charter]]));
}

function checkEnrolment(charter: Charter, tail: Item[], signers = ['owner']) {
  const [chip, owner, hash, nonce] = [
    keyOf('chip'),
    keyOf('owner'),
    fromHex(charter.hash),
    zeros(32),
  ];
  const content = encode([
    chip,
    owner,
    statementBy('maker', 'voucher', [chip, owner, 'model', 'serial']),
    statementBy('owner', 'consent', [chip, hash, nonce]),
    nonce,
    statementBy('chip', 'enrol answer', [nonce, hash]),
    ...tail,
  ]);
  const order = { kind: 'enrol', issued, count: 1 } as grammar.Order;
  return checkContent({ order, charter, content, signers, noticeEnd: 0 });
}

function carried(kind: number, from: number, until: number, since = issued): Item {
  return [kind, zeros(32), since, from, until, zeros(32), 0, 0];
}

test('only a charter of the third edition lists what it ends, and it always does', () => {
  assert.deepEqual(third.ends, []);
  assert.deepEqual(charterWith(3, [true, zeros(256)]).ends, Array(8).fill('00'.repeat(32)));
  for (const tail of [
    [false],
    [false, null],
    [null, zeros(0)],
    [false, zeros(33)],
    [false, zeros(288)],
  ])
    assert.throws(() => charterWith(3, tail));
  assert.throws(() => charterWith(2, [false, zeros(0)]), /do not match its edition/);
  assert.throws(() => charterWith(4, [false, zeros(0)]), /out of range/);
});

test('leaves and receipts have no version 3', () => {
  const [, ...fields] = parse(list(item), parse(grammar.leafFile, shippedPart('leaf')).leaf);
  assert.equal(grammar.leaf([2, ...fields]).edition, 2);
  assert.throws(() => grammar.leaf([3, ...fields]), /out of range/);
  const link = [0, zeros(32)];
  const receipt = [zeros(16), zeros(32), 1, 0, 0, 0, 0, link, link, null, 0, link, []];
  assert.equal(grammar.receipt([2, ...receipt]).edition, 2);
  assert.throws(() => grammar.receipt([3, ...receipt]), /out of range/);
});

test('a resume can be a restoration only under the third edition', () => {
  assert.equal(proveResume(third, 1).order.until, 1);
  assert.equal(proveResume(second, 0).order.until, 0);
  assert.throws(() => proveResume(second, 1), /cannot have an end time/);
});

test("carried restrictions need the third edition, the owner's signature and 1 to 8 entries", () => {
  const some = (count: number) => [Array<Item>(count).fill(carried(0, issued, issued + day))];
  assert.ok(checkEnrolment(third, [], ['maker']).enrolledKey);
  assert.ok(checkEnrolment(third, some(8)).enrolledKey);
  assert.throws(() => checkEnrolment(second, some(1)), /third edition/);
  assert.throws(() => checkEnrolment(third, some(1), ['maker']), /owner must sign/);
  for (const tail of [some(0), some(9), [null], [[carried(5, issued, issued)]]])
    assert.throws(() => checkEnrolment(third, tail));
});

test('each carried restriction stays within the limits of its kind', () => {
  const check = (entry: Item) => checkEnrolment(third, [[carried(0, 0, 0), entry]]);
  const [year, suspension] = [365 * day, third.bounds.suspensionLongest];
  for (const [kind, longest] of [year, suspension, suspension, 50 * day, 50 * day].entries()) {
    for (const from of [issued - day, issued + year]) {
      const last = Math.max(from, issued) + longest;
      check(carried(kind, from, last, issued + day));
      assert.throws(() => check(carried(kind, from, last + 1)), /lasts too long/);
    }
  }
  assert.throws(() => check(carried(0, issued + year + 1, issued)), /too far in the future/);
  assert.throws(() => check(carried(0, issued, issued, issued + day + 1)), /too far in the future/);
});

const link = (a: string, b: string) => taggedHash('daymark taken v1', fromHex(a + b));
const none = '00'.repeat(32);
const hashAt = (place: number) => hashOf(Uint8Array.of(place));

/** An enrolment under the first of `charters`, and then one order of the fleet under each other. */
function historyUnder(...charters: Charter[]): History {
  const history = new History();
  for (const [seq, charter] of charters.entries()) {
    const order = { seq, prev: seq > 1 ? hashAt(seq - 1) : none };
    const enrolledKey = seq === 0 ? toHex(keyOf('chip')) : undefined;
    history.take({ order, charter, hash: hashAt(seq), enrolledKey } as ProvenOrder);
  }
  return history;
}

function attesting(start: string, ...places: number[]) {
  const taken = { count: places.length, hash: places.map(hashAt).reduce(link, start) };
  return { edition: 2, taken } as grammar.Attestation;
}

test('an attestation of version 2 matches a charter of the second or third edition', () => {
  const claims = attesting(link(none, none), 0, 1);
  historyUnder(third, third).checkAttested(claims, third);
  historyUnder(second, second).checkAttested(claims, third);
  assert.throws(() => historyUnder(third).checkAttested(claims, third), /different orders/);
  assert.throws(
    () => historyUnder(second, second).checkAttested(claims, first),
    /different orders/,
  );
});

test('an order of the previous charter continues the chain of the third edition', () => {
  historyUnder(second, third, second).checkAttested(attesting(link(none, none), 0, 1, 2), third);
  const claims = attesting(link(none, hashAt(0)), 1, 2);
  historyUnder(first, third, first).checkAttested(claims, third);
  assert.throws(() => historyUnder(first, second, first).checkAttested(claims, second));
});
