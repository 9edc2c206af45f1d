// The questions that console/core/stocktake.cc answers.
import type { Bytes } from '../base/bytes';

export type NamedFile = [name: string, content: Bytes];
export type FileKind = 'challenge' | 'list' | 'answer' | 'record';
/** The options of `daymark audit compare` that name a file. */
export const fileOptions = [
  'before',
  'tpm-key',
  'tpm-authorities',
  'ascend-root',
  'simulation-root',
] as const;
/** A `beacon` is the public key of one that the user trusts. */
export type Role = FileKind | 'beacon' | (typeof fileOptions)[number];

/** A column is FACT=NAME, such as "serial=SN". An empty encoding is detected. */
export type Reading = [
  file: NamedFile,
  columns: string[],
  sheets: string[],
  encoding: string,
  everyLine: boolean,
  mapping: string,
];

/** One table of a mapping file (docs/reference/inventory-files.md). */
export interface TableMapping {
  sheet?: string;
  header?: number;
  transposed?: boolean;
  columns?: Record<string, string[]>;
}

export interface TablePreview {
  mapping: TableMapping;
  names: string[];
  rows: string[][];
  readings: { gpus: number; arithmetic: string; doubt: string; mapping: TableMapping }[];
}

export type Beacon = [publicKey: NamedFile, location: string, address: string];

/** The values of --country, --not-country and --max-age. */
export type Countries = [included: string[], excluded: string[], maxAge: string];

export interface Inventory {
  gpus: number;
  servers: number;
  sites: string[];
  doubled: string[];
  isDoubtful: boolean;
  summary: string;
}

export type Strength = 'proved' | 'reported' | 'not_shown' | 'contradicted';

export interface StocktakeQuestions {
  readInventory: [Reading, Inventory];
  previewTables: [Reading, TablePreview[]];
  createStocktake: [
    [
      ...Reading,
      title: string,
      from: number,
      until: number,
      sites: string[],
      beacons: Beacon[],
      now: number,
    ],
    { challenge: string; list: string; otherSites: string[]; farSites: string[] },
  ];
  stocktakeFileKind: [[file: NamedFile], FileKind | 'other'];
  /**
   * File names must be unique. `json` is what `--json` prints, and `strengths` follows its GPUs. The
   * record is left in out/record. The name of an empty `fingerprint` is that of a trusted challenge.
   */
  judgeStocktake: [
    [files: [Role | 'fingerprint', NamedFile][], now: number, ...Countries],
    { json: string; strengths: Strength[] } | { missingAlgorithm: string },
  ];
  /** The last judgement as HTML. The numbers are in hundredths of a percent. */
  workingPaper: [[auditor: string, audited: string, confidence: number, tolerance: number], string];
}
