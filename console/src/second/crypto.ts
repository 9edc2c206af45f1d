// Hashes and signatures of the second verifier, by another library than the core's.
import { ed25519 } from '@noble/curves/ed25519.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { type Bytes, concat, fromHex, toHex, utf8 } from '../base/bytes';

const rememberedMax = 4096;
/** Signatures that held: checkpoints and beacons' roots recur, within a bundle and across them. */
const remembered = new Set<string>();

export function hashOf(...parts: Bytes[]): string {
  return toHex(sha256(concat(...parts)));
}

export function taggedHash(purpose: string, ...parts: Bytes[]): string {
  return hashOf(utf8(`${purpose}\0`), ...parts);
}

export function keyId(key: string): string {
  return hashOf(fromHex(key)).slice(0, 16);
}

export function chipId(key: string): string {
  return taggedHash('daymark chip v1', fromHex(key)).slice(0, 32);
}

/**
 * Ed25519 without non-canonical or low-order points. The library's equation has the cofactor and
 * the core's has not: a signer can craft what this alone takes, and the page then shows both.
 */
export function isSigned(key: string, message: Bytes, signature: Bytes): boolean {
  if (signature.length !== 64) return false;
  const all = hashOf(fromHex(key), signature, message);
  if (remembered.has(all)) return true;
  if (!ed25519.verify(signature, message, fromHex(key), { zip215: false })) return false;
  if (ed25519.Point.fromBytes(signature.subarray(0, 32)).isSmallOrder()) return false;
  if (remembered.size === rememberedMax) remembered.clear();
  remembered.add(all);
  return true;
}
