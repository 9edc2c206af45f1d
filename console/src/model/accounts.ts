// GPU hours by account, from the summaries that the authority has collected. The page decrypts the
// names, and the usage key never leaves it.
import { type Bytes, fromHex, textOfFile } from '../base/bytes';
import { bytes, must, tuple, unsigned } from '../base/shape';
import { Verifier } from '../core/verifier';
import { say } from '../words/language';
import type { Api } from './api';

/** Returns the key that decrypts, in hexadecimal, from a file of `daymark charter keygen`. */
export function parseUsageKey(name: string, content: Bytes): string {
  const text = textOfFile(content).trim();
  const key = /^daymark-(?:secret|opening)-key [^]*^open ([0-9a-f]{64})\s*$/m.exec(text)?.[1];
  must(key, say('accounts.noKey', name));
  return key;
}

/** `month` is in UTC, such as "2027-03". */
export async function sumAccounts(api: Api, month: string, keys: string[]) {
  const verifier = new Verifier();
  try {
    const { now } = await api.cbor('/usage/charters', tuple({ now: unsigned, charters: bytes() }));
    const scope = fromHex(await verifier.ask('beginAccounts', month, now, keys.map(fromHex)));
    for (let after = 0; ;) {
      const page = await api.bytes(`/usage/summaries?after=${after}`, scope);
      const next = await verifier.ask('addSummaries', page);
      if (next === null) return { ...(await verifier.ask('reportAccounts')), asOf: now };
      must(next > after, say('otherAnswer'));
      after = next;
    }
  } finally {
    verifier.close();
  }
}
