// Which authority this tab talks to, with which credential, and which charter it trusts.
// All of it ends with the tab.
import { fingerprintOf, fromHex, toHex } from '../base/bytes';
import { bytes, must } from '../base/shape';
import { say } from '../words/language';
import { Api } from './api';
import { grant, idOf, revoke } from './grants';

export interface Access {
  /** Empty in a saved page that talks to nobody. */
  address: string;
  credential: string;
  trust: string;
  /** Whether the credential was made for this tab, so that nobody misses it when it is revoked. */
  ownCredential?: boolean;
  /** The key that decrypts the names of accounts, in hexadecimal, if a link brought it. */
  usageKey?: string;
}

const storageKey = 'daymark-access';

export const isSaved = location.protocol === 'file:';

/** An authority's URL as people type it. Credentials leave this machine only over TLS. */
export function addressOf(typed: string): string {
  const text = typed.normalize('NFKC');
  must(/^https?:\/\//i.test(text) && URL.canParse(text), say('connect.addressForm'));
  const url = new URL(text);
  const isLocal = /^(localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname);
  must(url.protocol === 'https:' || isLocal, say('needsTls'));
  return (url.origin + url.pathname).replace(/\/$/, '');
}

export function readAccess(): Access {
  const address = isSaved ? '' : new URL('.', location.href).href.slice(0, -1);
  const kept = JSON.parse(sessionStorage.getItem(storageKey) ?? '{}') as Partial<Access>;
  return { address, credential: '', trust: '', ...kept };
}

/** Revokes a credential of the tab's own that it gives up, if the authority is there. */
export async function keepAccess(next: Access) {
  const { address, credential, ownCredential } = readAccess();
  const stays = next.credential === credential;
  const kept = stays
    ? { ...next, ownCredential }
    : { ...next, usageKey: next.ownCredential && next.credential ? next.usageKey : undefined };
  sessionStorage.setItem(storageKey, JSON.stringify(kept));
  if (ownCredential && !stays) {
    await revoke(new Api(address, credential), idOf(credential)).catch(() => undefined);
  }
}

/** The link has a secret, and the authority has the key encrypted with it. */
async function unwrapUsageKey(api: Api, secret: string): Promise<string> {
  const wrapped = await api.cbor('/usage/wrapped-key', bytes(32, 32));
  return toHex(fromHex(secret).map((byte, i) => byte ^ (wrapped[i] ?? 0)));
}

/** Takes what `daymark console` put into a link. The token is spent: it stays in the history. */
export async function acceptLink(trust: string, token: string, usage: string) {
  const access = readAccess();
  access.trust ||= fingerprintOf(trust) ?? '';
  await keepAccess(access);
  if (!token) return;
  const api = new Api(access.address, token);
  const credential = await grant(api, 'admin');
  const usageKey = usage ? await unwrapUsageKey(api, usage).catch(() => undefined) : undefined;
  await revoke(api, idOf(token));
  await keepAccess({
    ...access,
    credential,
    ownCredential: true,
    usageKey,
    trust: fingerprintOf(trust) ?? access.trust,
  });
}
