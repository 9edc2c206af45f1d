// This tab's connection to an authority, with the user's key and inbox. A key is never stored, so
// signing in with one replaces the connection without reloading the page.
import { sha256 } from '@noble/hashes/sha2.js';
import { toHex } from '../base/bytes';
import { must } from '../base/shape';
import { say } from '../words/language';
import { isSaved, keepAccess, readAccess } from './access';
import { Api, firstContactError, isDenied } from './api';
import { InboxWatch } from './inbox';
import { Party } from './party';
import type { SigningKey } from './signing-key';
import { Watch } from './watch';

async function logIn(key: SigningKey, address: string, trust: string): Promise<Api> {
  const charter = await new Api(address).bytes(`/charter?hash=${trust}`).catch((error: unknown) => {
    throw isDenied(error)
      ? new Error(say('connect.otherFleet'))
      : firstContactError(address, error);
  });
  must(toHex(sha256(charter)) === trust, say('connect.otherFleet'));
  const api = new Api(address, '', key.logins(charter));
  const first = await api.bytes('/charter?hash=first');
  must(toHex(sha256(first)) === trust, say('connect.laterCharter'));
  return api;
}

export class Session {
  watch: Watch;
  inbox: InboxWatch;
  key?: SigningKey;
  /** The encrypted file of a key that was created or imported in this tab. */
  newKeyFile?: string;
  /** Set once the authority has accepted the key. */
  party?: Party;

  constructor(private readonly changed: () => void) {
    const access = readAccess();
    if (isSaved && !access.credential) access.address = '';
    this.watch = new Watch(access, changed);
    this.inbox = new InboxWatch(this.watch, this.watch.api, changed);
  }

  start() {
    void this.watch.start();
    if (this.watch.access.credential) void this.inbox.start();
  }

  useKey(key: SigningKey, newKeyFile?: string) {
    this.key = key;
    this.newKeyFile = newKeyFile;
    this.changed();
  }

  /** A credential for the same authority stays in use for reading, because it may show more. */
  async connect(key: SigningKey, address: string, trust: string) {
    const api = await logIn(key, address, trust);
    const before = readAccess();
    const access = {
      address,
      trust,
      credential: before.address === address ? before.credential : '',
    };
    await keepAccess(access);
    const watch = access.credential
      ? new Watch(access, this.changed)
      : new Watch({ ...access, credential: await api.bearer() }, this.changed, api);
    this.watch.stop();
    this.inbox.stop();
    this.watch = watch;
    this.inbox = new InboxWatch(watch, api, this.changed);
    this.party = new Party(key, watch, api);
    this.start();
    this.changed();
  }
}
