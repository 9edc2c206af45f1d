// The questions of console/core/usage.cc. The core keeps the sums between them.
import type { Bytes } from '../base/bytes';

export interface AccountSums {
  /** Empty for time outside any job, and "?" if the job's account was not recorded. */
  account: string;
  chipMillis: number;
  joules: number;
}

/** GPUs are given by their chip IDs. */
export interface UsageReport {
  /** Empty if the proofs cover all time. */
  month: string;
  accounts: AccountSums[];
  counted: number;
  /** Up to when all the counted GPUs have signed their records. */
  asOf: number;
  /** Jobs whose account the sender could have changed. */
  unsignedJobs: number;
  isSimulated: boolean;
  missing: string[];
  partial: string[];
  proofs: { file: string; isRefused: boolean; duplicates: string[]; others: string[] }[];
}

export interface UsageQuestions {
  beginUsage: [[gpus: [chip: Bytes, model: string][]], null];
  /** Refused as `usage_wrong` if the proof is for another period than the first. */
  addUsageProof: [[name: string, file: Bytes], null];
  reportUsage: [[], UsageReport];
}
