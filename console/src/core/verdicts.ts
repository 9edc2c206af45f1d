// A bundle before both verifiers.
import { type Bytes, fromHex } from '../base/bytes';
import { encode } from '../base/cbor';
import { type SecondVerdict, verifyBundle } from '../second/verify';
import type { Instance } from './instance';

/** What `daymark verify bundle --json` prints. */
export interface CoreVerdict {
  verdict: 'verified' | 'consistent' | 'refused';
  reason: { name: string; text: string };
  part: string | null;
  charter: string;
  trial: boolean;
  metering_only?: boolean;
  summary: string;
  statements: { text: string; level: string; as_of: string | null; forgeable: boolean }[];
}

export interface Verdicts {
  core: CoreVerdict;
  second: SecondVerdict;
  /** `deviceOnly`: the core refuses a device's parts, which the second does not judge. */
  agreement: 'agree' | 'deviceOnly' | 'disagree';
}

export function agreementOf(core: CoreVerdict, second: SecondVerdict): Verdicts['agreement'] {
  if (second.verdict === 'refused') return core.verdict === 'refused' ? 'agree' : 'disagree';
  if (core.verdict === second.verdict && core.charter === second.charter) return 'agree';
  return core.part?.startsWith('device ') ? 'deviceOnly' : 'disagree';
}

export function judgeBundle(
  instance: Instance,
  bundle: Bytes,
  trust?: string,
  language = 'en',
): Verdicts {
  const answer = instance(
    encode(['verifyBundle', language, [bundle, trust ? fromHex(trust) : null]]),
  );
  const core = JSON.parse(JSON.parse(answer) as string) as CoreVerdict;
  const second = verifyBundle(bundle, trust);
  return { core, second, agreement: agreementOf(core, second) };
}
