// Charters (docs/spec/charter.md).
import type { Bytes } from '../base/bytes';
import { must, parse } from '../base/shape';
import { hashOf } from './crypto';
import * as grammar from './grammar';
import { Policy } from './policy';

export type Charter = ReturnType<typeof readCharter>;
type Party = ReturnType<typeof grammar.charter>['parties'][number];

export function keysOf(...parties: Party[]): string[] {
  return parties.flatMap(({ key, spare }) => (key === spare ? [key] : [key, spare]));
}

export function partyOf(charter: Charter, key: string): string {
  const party = charter.parties.find((one) => keysOf(one).includes(key));
  must(party, 'the signing key is not one of the expected keys');
  return party.name;
}

export function readCharter(encoded: Bytes) {
  must(encoded.length <= 4096, 'the charter is too long');
  const charter = parse(grammar.charter, encoded);
  must(
    (charter.edition === 1) === (charter.trial === undefined) &&
      (charter.edition === 3) === (charter.ends !== undefined),
    "the charter's fields do not match its edition",
  );
  const [owner, secondOwner] = charter.parties.filter(({ role }) => role === 'owner');
  must(owner && !secondOwner, 'a charter must have exactly one owner');
  const keys = keysOf(...charter.parties);
  must(new Set(keys).size === keys.length, 'two parties share a key');
  const names = charter.parties.map(({ name }) => name);
  return {
    ...charter,
    hash: hashOf(encoded),
    owner,
    keys,
    quorums: new Map(charter.quorums.map(({ kind, policy }) => [kind, new Policy(policy, names)])),
    witnesses: new Policy(charter.logPolicy),
    mirrors: new Policy(charter.mirrorPolicy),
  };
}

/** Whether the charter permits no restriction (docs/spec/charter.md). Action 0 is `observe`. */
function onlyMeters({ quorums, silence }: Charter): boolean {
  const restricting = ['license', 'policy', 'firmware', 'suspend', 'transfer'] as const;
  return silence.action === 0 && !restricting.some((kind) => quorums.has(kind));
}

/** A charter that an order brings. PROTOCOL §1.2: no way to a stop is shorter than the notice. */
export function readNextCharter(encoded: Bytes, binds: number): Charter {
  const next = readCharter(encoded);
  if (next.edition === 1 || next.trial) return next;
  const { notice, grace, licenceLongest, renewal, timeAge, fenceAge } = next.bounds;
  must(next.silence.sunset > binds + notice, "the charter's end date is too early");
  if (onlyMeters(next)) return next;
  must(
    Math.min(licenceLongest - renewal, timeAge, fenceAge) + grace >= notice,
    'GPUs could stop before the notice period ends',
  );
  must(2 * renewal < licenceLongest + grace, 'one missed renewal would stop GPUs');
  const operators = new Set(next.beacons.map(({ operator }) => operator));
  must(next.faults >= 1 && operators.size > 3 * next.faults, 'there are too few beacon operators');
  return next;
}
