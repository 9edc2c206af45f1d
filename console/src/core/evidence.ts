// The question of console/core/evidence.cc. It reads files that putFiles has passed in.
import type { Bytes } from '../base/bytes';
import type { MissingAlgorithm } from './dossier';

export type EvidenceVerdict = 'genuine' | 'undecided' | 'refused';

export interface VirtualMachine {
  verdict: EvidenceVerdict;
  processor: string | null;
  image: string | null;
  measurements: Record<string, string>;
  keys: Record<string, string>;
  tcb: { status: string | null; advisories: string[]; versions: Record<string, number> };
  quote: { file: string; verdict: EvidenceVerdict };
}

/** The members of `daymark verify evidence --json` that the page shows. */
export interface EvidenceJson {
  verdict: EvidenceVerdict;
  answer?: {
    fresh: boolean;
    vms: VirtualMachine[];
    unchecked: string[];
  };
}

/** Except in `json`, sentences are in the page's language. */
export interface EvidenceResult {
  json: string;
  summary: string;
  reason: string;
  notes: string[];
  parts: { file: string; verdict: EvidenceVerdict; text: string }[];
  /** The files in a collateral directory that are not collateral. */
  skipped: string[];
}

export interface EvidenceQuestions {
  /** `evidence` has names below evidence/, and the other strings are paths. Empty means omitted. */
  verifyEvidence: [
    [
      evidence: string[],
      collateral: string[],
      nonce: Bytes,
      asOf: number,
      eventLog: string,
      policy: string,
    ],
    EvidenceResult | MissingAlgorithm,
  ];
}
