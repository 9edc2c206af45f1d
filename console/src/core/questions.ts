// What the core answers (console/core). Times are milliseconds since 1970, 0 where there is none.
import type { Bytes } from '../base/bytes';
import type { Item } from '../base/cbor';
import type { DossierQuestions } from './dossier';
import type { EvidenceQuestions } from './evidence';
import type { SigningQuestions } from './signing';
import type { StocktakeQuestions } from './stocktake';
import type { UsageQuestions } from './usage';

export interface Refused {
  refused: { name: string; text: string };
}

export function isRefused(answer: unknown): answer is Refused {
  return typeof answer === 'object' && answer !== null && 'refused' in answer;
}

export const orderKinds = [
  'enrol',
  'license',
  'policy',
  'firmware',
  'suspend',
  'resume',
  'transfer',
  'amend',
  'release',
] as const;
export type OrderKind = (typeof orderKinds)[number];

export const standings = [
  'unprovisioned',
  'observing',
  'licensed',
  'grace',
  'lapsed',
  'suspended',
  'released',
] as const;
export type Standing = (typeof standings)[number];

export interface Charter {
  hash: string;
  encoded: string;
  name: string;
  trial: boolean;
  meteringOnly: boolean;
  parties: { name: string; isOwner: boolean; keys: string[] }[];
  notice: number;
  appealPeriod: number;
  suspensionLongest: number;
}

export interface Order {
  hash: string;
  kind: OrderKind;
  charter: string;
  signers: string[];
  wholeFleet: boolean;
  chips: string[];
  reason: string;
  /** The appeal after which this order confirms a suspension, or empty. */
  confirms: string;
  issued: number;
  logged: number;
  binds: number;
  /** This is not a time if the order is a restoration. */
  until: number;
  restoration?: boolean;
  /** What `daymark order show` prints. */
  words: string;
}

export interface Appeal {
  hash: string;
  order: string;
  text: string;
  logged: number;
  /** The suspension ends here unless it is confirmed. */
  term: number;
}

export interface Enrolment {
  chip: string;
  order: string;
  model: string;
  serial: string;
  logged: number;
}

export interface Ranging {
  beacon: string;
  latitudeE7: number;
  longitudeE7: number;
  roundTripNanos: number;
  time: number;
}

/** What a chip signed of itself, and beacons of it. */
export interface Statement {
  chip: string;
  standing: Standing;
  reason: string;
  time: number;
  licence: number;
  fence: 'none' | 'inside' | 'outside' | 'stale';
  firmware: string;
  refusals: number;
  chipMillis: number;
  joules: number;
  teraOpsLow: number;
  teraOpsHigh: number;
  rangings: Ranging[];
  /** The newest that the chip relied on, where the fleet has one log. */
  head?: TreeHead;
}

export interface Leaf {
  chip: string;
  batch: string;
  logged: number;
  denied: boolean;
  reason: string;
  notBefore: number;
  notAfter: number;
  allowance: number;
  clusterMax: number;
}

export interface Cosigner {
  name: string;
  time: number;
}

export interface TreeHead {
  size: number;
  root: string;
}

/** A checkpoint that the log signed. */
export interface Head extends TreeHead {
  note: string;
  origin: string;
  /** Whether witnesses and mirrors fill their quorums. */
  cosigned: boolean;
  time: number;
  witnesses: Cosigner[];
  mirrors: Cosigner[];
}

/** The public part of an entry of the log. */
export interface Entry extends Partial<Refused> {
  kind: OrderKind | 'appeal' | 'finding' | 'usage' | 'unreadable';
  /** The order that it is, or appeals against. */
  order: string;
  issued: number;
  count: number;
  signers: string[];
}

/** A `message` is an order with its proof, as GET /orders/HASH/message gives it. */
export interface Questions
  extends
    DossierQuestions,
    EvidenceQuestions,
    SigningQuestions,
    StocktakeQuestions,
    UsageQuestions {
  /** The JSON of `daymark verify bundle`, as text. */
  verifyBundle: [[bundle: Bytes, trust: Bytes | null], string];
  makeBundle: [
    [attestation: Bytes, messages: Bytes[], receipts: Bytes[], rangings: Bytes[], leaf: Item],
    string,
  ];
  verifySignature: [[key: Bytes, message: Bytes, signature: Bytes], null];
  verifyInclusion: [[leaf: Bytes, index: number, size: number, path: Bytes[], root: Bytes], null];
  trustCharter: [[charter: Bytes], Charter];
  takeAmendment: [[message: Bytes], Charter];
  proveOrder: [[message: Bytes], Order];
  proveAppeal: [[charter: Bytes, envelope: Bytes, proof: string], Appeal];
  draftOrder: [
    [
      charter: Bytes,
      kind: OrderKind,
      content: Bytes,
      issued: number,
      expires: number,
      notBefore: number,
      until: number,
      fleetSeq: number,
      fleetHead: Bytes,
    ],
    string,
  ];
  readAppealFile: [[charter: Bytes, file: Bytes], { order: string; text: string }];
  proveEnrolments: [[messages: Bytes[]], (Enrolment | Refused)[]];
  verifyStatements: [
    [statements: [attestation: Bytes, rangings: Bytes[]][]],
    (Statement | Refused)[],
  ];
  proveLeaves: [[batch: Bytes, leaves: Item[]], (Leaf | Refused)[]];
  verifyHead: [[charter: Bytes, note: string], Head];
  judgeEntries: [[tile: Bytes, width: number], Entry[]];
  appendEntries: [[tile: Bytes, width: number, first: number], null];
  rootAt: [[size: number], string];
}

export type Question = keyof Questions;
export type Arguments<Name extends Question> = Questions[Name][0];
export type Answer<Name extends Question> = Questions[Name][1];
