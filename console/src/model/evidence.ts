// Verifies a cloud's attestation as `daymark verify evidence` does.
import { fromHex } from '../base/bytes';
import { must } from '../base/shape';
import type { EvidenceJson, EvidenceResult } from '../core/evidence';
import type { NamedFile } from '../core/stocktake';
import type { Verifier } from '../core/verifier';
import { say } from '../words/language';
import { putFiles } from './core-files';
import { withKnownAlgorithms } from './dossier';
import { withVerifier } from './stocktake';

const filesMax = 16;

export interface EvidenceInput {
  evidence: NamedFile[];
  /** The name of a file from a directory starts with that directory. */
  collateral: NamedFile[];
  eventLog?: NamedFile;
  policy?: NamedFile;
  nonce: string;
  /** A local time. Empty means now. */
  asOf: string;
}

export interface VerifiedEvidence extends EvidenceResult, EvidenceJson {
  asOf: number;
}

async function putOption(verifier: Verifier, option: string, file?: NamedFile): Promise<string> {
  if (!file) return '';
  await putFiles(verifier, `given/${option}`, [file]);
  return `given/${option}/${file[0]}`;
}

/** The core's advice names the command's options, which are fields here. */
function withLabels(advice: string): string {
  return advice.replace(
    /`--(collateral|as-of|nonce)`/g,
    (_, option: 'collateral' | 'as-of' | 'nonce') => `“${say(`evidence.${option}`)}”`,
  );
}

export function verifyEvidence(input: EvidenceInput): Promise<VerifiedEvidence> {
  const { evidence, collateral } = input;
  const nonce = input.nonce.trim().replace(/^0x(?=.)/i, '');
  must(evidence.length > 0 && evidence.length <= filesMax, say('evidence.needsFiles', filesMax));
  must(/^(([0-9a-f]{2}){8,64})?$/i.test(nonce), say('evidence.badNonce'));
  const asOf = input.asOf ? Date.parse(input.asOf) : Date.now();
  const directory = 'given/collateral';
  return withVerifier(async (verifier) => {
    await putFiles(verifier, 'evidence', evidence);
    await putFiles(verifier, directory, collateral);
    const result = withKnownAlgorithms(
      await verifier.ask(
        'verifyEvidence',
        evidence.map(([name]) => name),
        [...new Set(collateral.map(([name]) => `${directory}/${name.replace(/\/.*/s, '')}`))],
        fromHex(nonce),
        asOf,
        await putOption(verifier, 'log', input.eventLog),
        await putOption(verifier, 'policy', input.policy),
      ),
    );
    const { verdict, answer } = JSON.parse(result.json) as EvidenceJson;
    const skipped = result.skipped.map((path) => path.slice(directory.length + 1));
    return { ...result, verdict, answer, asOf, skipped, reason: withLabels(result.reason) };
  });
}
