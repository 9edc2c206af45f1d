// Collects a chip's bundle, as `daymark evidence bundle` does. The verifiers say what it is worth.
import { zipSync } from 'fflate';
import { type Bytes, fromHex, utf8 } from '../base/bytes';
import { decode, encode, Tagged } from '../base/cbor';
import {
  bytes,
  item,
  list,
  must,
  optional,
  parse,
  type Shape,
  tuple,
  unsigned,
} from '../base/shape';
import type { Order } from '../core/questions';
import { chipId } from '../second/crypto';
import * as grammar from '../second/grammar';
import { say } from '../words/language';
import { type Api, ApiError } from './api';
import type { Watch } from './watch';

const bundlesMax = 2000;
const partsMax = 16384;
const feedShape = tuple({
  messages: list(item),
  next: optional(tuple({ fleet: unsigned, own: unsigned })),
});

/** What a signed message claims: enough to know what else to ask for. */
function claimOf<T>(shape: Shape<T>, message: Bytes): T {
  const signed = decode(message);
  must(signed instanceof Tagged, say('otherAnswer'));
  return parse(shape, bytes()(list(item)(signed.item)[2]));
}

async function feedOf(api: Api, chip: string): Promise<Bytes[]> {
  const all: Bytes[] = [];
  for (let from = { fleet: 0, own: 0 }; ;) {
    const { messages, next } = await api.cbor(
      `/feed?chip=${chip}&fleet=${from.fleet}&own=${from.own}`,
      feedShape,
    );
    all.push(...messages.map(encode));
    if (!next || messages.length === 0 || all.length > partsMax) return all;
    from = next;
  }
}

export async function collectBundle({ api, law }: Watch, chip: string): Promise<Bytes> {
  // The attestation comes first: what follows it is left out.
  const attestation = await api.bytes(`/chips/${chip}/attestation`);
  const { licence, ueid } = claimOf(grammar.attestation, attestation);
  must(chipId(ueid.slice(2)) === chip, say('otherAnswer'));
  const receipts = await api.cbor(`/chips/${chip}/receipts`, list(bytes(), partsMax));
  const messages = await feedOf(api, chip);
  for (const receipt of receipts)
    messages.push(await law.message(claimOf(grammar.receipt, receipt).order));
  const rangings = await api.cbor(`/chips/${chip}/ranging`, list(bytes()));
  const leaf = licence === 0 ? null : await api.cbor(`/leaves/${chip}/${licence}`, item);
  return fromHex(
    await law.verifier.ask('makeBundle', attestation, messages, receipts, rangings, leaf),
  );
}

export function checkBundleCount(count: number) {
  must(count <= bundlesMax, say('tooManyBundles', bundlesMax));
}

/** A ZIP file. A chip that never attested has a note in it instead of a bundle. */
export async function collectBundles(watch: Watch, chips: string[]): Promise<Bytes> {
  const distinct = new Set(chips);
  must(distinct.size > 0, say('noChipsNamed'));
  checkBundleCount(distinct.size);
  const files: Record<string, Bytes> = {};
  for (const chip of distinct) {
    try {
      files[`${chip}.bundle`] = await collectBundle(watch, chip);
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 404)) throw error;
      files[`${chip}.missing.txt`] = utf8(error.message);
    }
  }
  return zipSync(files, { level: 0 });
}

export function chipsOfOrders({ fleet }: Watch, orders: Order[]): string[] {
  return orders.some((order) => order.wholeFleet)
    ? [...fleet.chips.keys()]
    : orders.flatMap((order) => order.chips);
}
