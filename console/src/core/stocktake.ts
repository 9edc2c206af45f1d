// The questions that console/core/stocktake.cc answers.
import type { Bytes } from '../base/bytes';

export type NamedFile = [name: string, content: Bytes];
export type FileKind = 'challenge' | 'list' | 'answer' | 'record';
/** The options of `daymark stocktake judge` that name a file. */
export const fileOptions = [
  'before',
  'tpm-key',
  'tpm-authorities',
  'ascend-root',
  'simulation-root',
] as const;
export type Role = FileKind | (typeof fileOptions)[number];

/** A column is FACT=NAME, such as "serial=SN". An empty encoding is detected. */
export type Reading = [
  file: NamedFile,
  columns: string[],
  sheets: string[],
  encoding: string,
  everyLine: boolean,
];
export type Beacon = [publicKey: NamedFile, location: string, address: string];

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
  createStocktake: [
    [...Reading, title: string, from: number, until: number, sites: string[], beacons: Beacon[]],
    { challenge: string; list: string; otherSites: string[]; farSites: string[] },
  ];
  stocktakeFileKind: [[file: NamedFile], FileKind | 'other'];
  /** File names must be unique. `json` is what `--json` prints, and `strengths` follows its GPUs. */
  judgeStocktake: [
    [files: [Role, NamedFile][], now: number],
    { json: string; strengths: Strength[] } | { missingAlgorithm: string },
  ];
  /** The next piece of the last judgement's record. It is empty at the end. */
  stocktakeRecord: [[offset: number], string];
  /** The last judgement as HTML. The numbers are in hundredths of a percent. */
  workingPaper: [[auditor: string, audited: string, confidence: number, tolerance: number], string];
}
