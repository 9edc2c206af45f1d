// GPU hours by account, from the files of `daymark usage export`. They never leave the page.
import { type Bytes, fromHex } from '../base/bytes';
import { Verifier } from '../core/verifier';
import { say } from '../words/language';
import type { Chip } from './fleet';

/** Reads one file at a time. `skipped` says why files that the report does not list were left out. */
export async function sumAccounts(
  chips: Chip[],
  files: File[],
  read: (file: File) => Promise<Bytes>,
) {
  const verifier = new Verifier();
  const skipped: string[] = [];
  try {
    await verifier.ask(
      'beginUsage',
      chips.map(({ id, listed }): [Bytes, string] => [fromHex(id), listed.model]),
    );
    for (const file of files) {
      const content = await read(file).catch(
        (error: unknown) => void skipped.push((error as Error).message),
      );
      if (!content) continue;
      await verifier.ask('addUsageProof', file.name, content).catch((error: unknown) => {
        if ((error as Error).name !== 'usage_wrong') throw error;
        skipped.push(say('accounts.otherPeriod', file.name));
      });
    }
    return { ...(await verifier.ask('reportUsage')), skipped };
  } finally {
    verifier.close();
  }
}
