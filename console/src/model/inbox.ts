// Keeps the list of proposals and of GPUs that ask to join up to date.
import { sha256 } from '@noble/hashes/sha2.js';
import { concat, fromHex, toHex } from '../base/bytes';
import { bytes, list } from '../base/shape';
import { minute, second, sleep } from '../base/time';
import type { Inbox } from '../core/signing';
import { type Api, ApiError } from './api';
import type { Watch } from './watch';

const pause = 2 * second;

/** The credential is valid, but its role does not allow the request. */
export const isForbidden = (error: unknown) => error instanceof ApiError && error.status === 403;

export class InboxWatch {
  value?: Inbox;
  error?: Error;
  private isStopped = false;
  /** Identifies the inputs of `value`, so that an unchanged inbox is not verified again. */
  private version = '';
  private reading = Promise.resolve();

  constructor(
    private readonly watch: Watch,
    /** It has the party's permissions once a key has signed in. */
    readonly api: Api,
    private readonly changed: () => void,
  ) {}

  async start() {
    while (!this.isStopped && !isForbidden(this.error)) {
      // Only the log tells which charter is in force. Without it, a later charter's items are invalid.
      const { law, log, troubles } = this.watch;
      const isReady = log.head !== undefined || (law.charters.length > 0 && troubles.has('log'));
      if (isReady) await this.refresh();
      await sleep(isReady ? pause : second / 10);
    }
  }

  stop() {
    this.isStopped = true;
  }

  /** Reads one at a time, so that an older answer never replaces a newer one. */
  refresh(): Promise<void> {
    return (this.reading = this.reading
      .then(() => this.read())
      .catch((error: unknown) => {
        this.error = error as Error;
        this.changed();
      }));
  }

  private async read() {
    const proposals = await this.api.bytes('/proposals');
    const admissions = await this.api.cbor('/admissions', list(bytes())).catch((error: unknown) => {
      if (isForbidden(error)) return [];
      throw error;
    });
    const { law, now } = this.watch;
    const charter = fromHex(law.inForce(now).hash);
    const version = `${Math.floor(now / minute)} ${toHex(sha256(concat(charter, proposals, ...admissions)))}`;
    if (version === this.version && !this.error) return;
    this.value = await law.verifier.ask('readInbox', charter, now, proposals, admissions);
    this.version = version;
    this.error = undefined;
    this.changed();
  }
}
