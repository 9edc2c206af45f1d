// What the core answers about proposals and keys (console/core/inbox.cc and signing.cc).
import type { Bytes } from '../base/bytes';
import type { Order, OrderKind } from './questions';

export interface InboxItem {
  id: string;
  /** The bytes that everything else was derived from, and that would be signed. */
  encoded: string;
  state: 'open' | 'blocked' | 'overtaken' | 'invalid';
  /** Why it is not open, in English. */
  problem: string;
  signers: string[];
  decliners: string[];
  waitsFor: string[];
}

export type OrderContent = Pick<
  Order,
  | 'kind'
  | 'wholeFleet'
  | 'chips'
  | 'reason'
  | 'confirms'
  | 'issued'
  | 'until'
  | 'restoration'
  | 'words'
>;

export interface ProposedOrder extends OrderContent {
  /** Each group of parties that would complete the quorum. It is [[]] once the quorum is met. */
  needed: string[][];
  deadline: number;
  /** When it takes effect if the quorum is met now, or 0 for immediately. */
  starts: number;
  hasFixedStart: boolean;
  /** What an amendment changes. */
  changes: { member: string; before: string; after: string }[];
}

export interface Proposal extends InboxItem {
  kind: OrderKind;
  charter: string;
  /** Absent if the proposal is invalid. */
  order?: ProposedOrder;
}

/** A restriction that an enrolment carries over from an earlier chip ID with the same serial. */
export interface Carried {
  kind: 'policy' | 'suspension' | 'denial';
  hash: string;
  /** Both times are milliseconds since 1970, or RFC 3339 as in an order's JSON. */
  from: number | string;
  until: number | string;
}

export interface Admission extends InboxItem {
  chip: string;
  model: string;
  serial: string;
  carried?: Carried[];
}

export interface Inbox {
  proposals: Proposal[];
  admissions: Admission[];
}

export interface PublicKey {
  name: string;
  id: string;
  key: string;
  /** The content of NAME.pub. */
  file: string;
}

type Signs<Subject extends unknown[]> = [[charter: Bytes, now: number, ...Subject], string];

export interface SigningQuestions {
  readOrderFile: [[charter: Bytes, now: number, file: Bytes], Proposal];
  readInbox: [[charter: Bytes, now: number, proposals: Bytes, admissions: Bytes[]], Inbox];
  loadKey: [[text: string], PublicKey];
  signLogin: Signs<[]>;
  signOrder: Signs<[shownId: Bytes, file: Bytes]>;
  /** The answer is empty if this key has nothing to add. */
  signAdmission: Signs<[admission: Bytes]>;
  signDecline: Signs<[item: Bytes]>;
  signAppeal: Signs<[order: Bytes, text: string]>;
}
