// The questions of console/core/usage.cc. The core keeps its sums between them.
import type { Bytes } from '../base/bytes';

export interface HoursTable {
  /** What is covered, what is not, and who measured it. */
  summary: string;
  /** The heading, the lines and the total. */
  rows: string[][];
  /** The other columns have numbers. */
  nameColumns: number;
}

export interface UsageStatement extends HoursTable {
  notes: string[];
  isComplete: boolean;
  /** The fingerprints of the fleet's charters. */
  charters: string[];
}

/** It names the entry of the proof that is wrong. */
export interface Damage {
  damage: string;
}

export interface UsageQuestions {
  addStatementBytes: [[piece: Bytes], Damage | null];
  finishStatement: [[], UsageStatement | Damage];
  /** Answers with the body for POST /usage/summaries. */
  beginAccounts: [[month: string, now: number, keys: Bytes[]], string];
  /** Answers with the start of the next page. */
  addSummaries: [[page: Bytes], number | null];
  reportAccounts: [[], HoursTable & { lacksKey: boolean }];
}
