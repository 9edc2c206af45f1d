// Credentials are made here; the authority is told their hashes.
import { sha256 } from '@noble/hashes/sha2.js';
import { randomBytes } from '@noble/hashes/utils.js';
import { fromHex, toHex } from '../base/bytes';
import { list, object, oneOf, optional, text } from '../base/shape';
import type { Api } from './api';

export const roles = ['auditor', 'signer', 'operator', 'admin', 'agent', 'monitor'] as const;

const prefix = 'daymark-credential-';
const grantShape = object({
  id: text,
  role: oneOf([...roles, 'newcomer'] as const),
  chip: optional(text),
  granted: text,
});

export type Grant = ReturnType<typeof grantShape>;

export function isCredential(typed: string): boolean {
  return new RegExp(`^${prefix}[0-9a-f]{64}$`).test(typed);
}

function hashOf(credential: string): string {
  return toHex(sha256(fromHex(credential.slice(prefix.length))));
}

export function idOf(credential: string): string {
  return hashOf(credential).slice(0, 16);
}

export async function listGrants(api: Api): Promise<Grant[]> {
  const { grants } = await api.json('/grants', object({ grants: list(grantShape) }));
  return grants.sort((a, b) => b.granted.localeCompare(a.granted));
}

/** The new credential. `chip` is for agents: an id, or "any". */
export async function grant(api: Api, role: string, chip?: string): Promise<string> {
  const credential = prefix + toHex(randomBytes(32));
  await api.bytes('/grants', JSON.stringify({ role, chip, sha256: hashOf(credential) }));
  return credential;
}

export async function revoke(api: Api, id: string) {
  await api.bytes('/revocations', JSON.stringify({ id }));
}
