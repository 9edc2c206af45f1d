// Verifies the proof of a usage statement. It reads the file in pieces, so any size fits in memory.
import { equal, utf8 } from '../base/bytes';
import type { Damage, UsageStatement } from '../core/usage';
import { Verifier } from '../core/verifier';

const magic = utf8('\x78\x1adaymark-usage-statement-v1');
const pieceSize = 1 << 20;

const read = async (file: Blob, start: number, size: number) =>
  new Uint8Array(await file.slice(start, start + size).arrayBuffer());

export async function isStatement(file: Blob): Promise<boolean> {
  return equal(await read(file, 0, magic.length), magic);
}

/** Whose fleet signed the result is for the caller to check. */
export async function verifyStatement(file: Blob): Promise<UsageStatement | Damage> {
  const verifier = new Verifier();
  try {
    for (let start = magic.length; start < file.size; start += pieceSize) {
      const damage = await verifier.ask('addStatementBytes', await read(file, start, pieceSize));
      if (damage) return damage;
    }
    return await verifier.ask('finishStatement');
  } finally {
    verifier.close();
  }
}
