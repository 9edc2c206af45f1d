// Drafts orders, reads them from files, and posts them to the authority.
import { type Bytes, fromHex, utf8 } from '../base/bytes';
import { encode, type Item } from '../base/cbor';
import {
  bytes,
  item,
  list,
  must,
  object,
  optional,
  parse,
  text,
  tuple,
  unsigned,
} from '../base/shape';
import { day, hour, second } from '../base/time';
import type { Proposal } from '../core/signing';
import { Refusal } from '../core/verifier';
import { say } from '../words/language';
import type { Api } from './api';
import type { Chip } from './fleet';
import { looksLikeKey } from './key-file';
import type { Watch } from './watch';

export const draftKinds = ['suspend', 'resume', 'release'] as const;

export interface Wish {
  kind: (typeof draftKinds)[number];
  /** Ids; none for the whole fleet. */
  chips: string[];
  reason: string;
  /** Of a suspension. */
  length: number;
  /** The appeal after which a suspension shall stand, or empty. */
  confirms: string;
}

export interface AppealFile {
  bytes: Bytes;
  order: string;
  text: string;
}

export const targetsMax = 32;
const reasonSizeMax = 256;
const timeToSign = 7 * day;
export const timeToSignSuspension = day;
/** The first byte of a COSE_Sign1; an order's file is an array. */
const appealTag = 0xd2;

/** Chips as people name them: by host/name, by serial number, by ID or by its first digits. */
export function chipsMatching({ fleet }: Watch, typed: string): Chip[] {
  const name = typed.toLowerCase();
  // A serial number counts once its maker's voucher is proven.
  return [...fleet.chips.values()].filter(
    ({ id, enrolment, name: reported }) =>
      (reported !== undefined &&
        [`${reported.host}/${reported.gpu}`, reported.gpu].some(
          (one) => one.toLowerCase() === name,
        )) ||
      (name.length >= 6 && id.startsWith(name)) ||
      enrolment?.serial.toLowerCase() === name,
  );
}

export function chipsNamed(watch: Watch, typed: string): string[] {
  const names = typed
    .normalize('NFKC')
    .split(/[\s,;、]+/)
    .filter(Boolean);
  must(names.length > 0 && names.length <= targetsMax, say('nameChips', targetsMax));
  return names.map((name) => {
    const found = chipsMatching(watch, name);
    must(found[0] && !found[1], say('chipNotUnique', name, found.length));
    return found[0].id;
  });
}

async function contentOf({ api }: Watch, { chips, reason, confirms }: Wish): Promise<Bytes> {
  must(reason && utf8(reason).length <= reasonSizeMax, say('reasonSize', reasonSizeMax));
  const targets: Item[] = [];
  for (const chip of [...new Set(chips)].sort()) {
    const own = await api.json(`/chips/${chip}`, object({ own_seq: unsigned, own_head: text }));
    targets.push([fromHex(chip), own.own_seq + 1, fromHex(own.own_head)]);
  }
  return encode([targets, reason, null, ...(confirms ? [fromHex(confirms)] : [])]);
}

/** After the newest order, or it might have no effect; one that is far ahead is no measure. */
function issueTime(now: number, latest: number): number {
  return latest + second > now && latest < now + 23 * hour ? latest + second : now;
}

export async function draft(watch: Watch, wish: Wish): Promise<Proposal> {
  const { api, law, now } = watch;
  const charter = law.inForce(now);
  const content = await contentOf(watch, wish);
  const health = await api.json(
    '/healthz',
    object({ fleet_seq: unsigned, fleet_head: text, latest_issued: optional(text) }),
  );
  const issued = issueTime(now, Date.parse(health.latest_issued ?? ''));
  // A suspension starts a notice period after the deadline, so waiting for signatures costs it nothing.
  const suspends = wish.kind === 'suspend' && !wish.confirms;
  const expires = issued + (suspends ? timeToSignSuspension : timeToSign);
  const starts = suspends ? expires + charter.notice : 0;
  const file = await law.verifier.ask(
    'draftOrder',
    fromHex(charter.hash),
    wish.kind,
    content,
    issued,
    expires,
    starts,
    suspends ? starts + wish.length : 0,
    health.fleet_seq,
    fromHex(health.fleet_head),
  );
  return readOrder(watch, fromHex(file));
}

function readOrder({ law, now }: Watch, file: Bytes): Promise<Proposal> {
  return law.verifier.ask('readOrderFile', fromHex(law.inForce(now).hash), now, file);
}

export function hasQuorum({ order }: Proposal): boolean {
  return order?.needed[0]?.length === 0;
}

/** Returns the authority's copy, which has everybody's signatures. With a quorum, it is submitted. */
export async function propose(watch: Watch, api: Api, file: Bytes): Promise<Proposal> {
  const own = await readOrder(watch, file);
  if (hasQuorum(own)) {
    await api.bytes('/orders', file);
    return own;
  }
  const shape = tuple({
    posted: list(tuple({ file: bytes(), overtaken: text })),
    declines: item,
    amendment: item,
  });
  const [posted] = parse(shape, await api.bytes('/proposals', file)).posted;
  const merged = posted && (await readOrder(watch, posted.file));
  must(merged?.id === own.id, say('otherAnswer'));
  return merged;
}

/** Nothing is sent before it was read as an order or an appeal. */
export async function readSubmission(
  watch: Watch,
  name: string,
  file: Bytes,
): Promise<Proposal | AppealFile> {
  must(!looksLikeKey(file), say('isKey'));
  const { law, now } = watch;
  try {
    if (file[0] !== appealTag) return await readOrder(watch, file);
    return {
      bytes: file,
      ...(await law.verifier.ask('readAppealFile', fromHex(law.inForce(now).hash), file)),
    };
  } catch (error) {
    must(
      !(error instanceof Refusal && /^cbor_|_malformed$/.test(error.name)),
      say('submit.noOrder', name),
    );
    throw error;
  }
}
