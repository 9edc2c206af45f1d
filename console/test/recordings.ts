// The recordings of confidential VMs, which are not part of the repository.
import { existsSync } from 'node:fs';
import { readText } from './paths';

export const recordings = `${process.env.DAYMARK_VECTORS ?? ''}/evidence/cvm`;
export const skip = !existsSync(recordings) && 'DAYMARK_VECTORS has no evidence/cvm';

type Case = Record<'name' | 'evidence' | 'as_of' | 'verdict', string> &
  Partial<Record<'gpus' | 'collateral' | 'certificate' | 'crl' | 'event_log' | 'nonce', string>>;

export const readCases = () => JSON.parse(readText(`${recordings}/cases.json`)) as Case[];
