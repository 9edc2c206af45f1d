// An unlocked key. It lives in a worker of its own, and only signatures come back from there.
import type { Bytes } from '../base/bytes';
import { must } from '../base/shape';
import { minute } from '../base/time';
import type { PublicKey } from '../core/signing';
import { Refusal, Verifier } from '../core/verifier';
import { say } from '../words/language';
import { isPageChecked } from './release';

export class SigningKey {
  private constructor(
    readonly core: Verifier,
    readonly publicKey: PublicKey,
  ) {}

  static async load(text: string): Promise<SigningKey> {
    must(isPageChecked(), say('key.notHere'));
    const core = new Verifier();
    try {
      return new SigningKey(core, await core.ask('loadKey', text));
    } catch (error) {
      core.close();
      throw error instanceof Refusal ? new Error(say('key.damaged')) : error;
    }
  }

  /** A source of key logins. They use this machine's clock, so a server cannot postdate them. */
  logins(charter: Bytes): () => Promise<string> {
    let latest: { issued: number; token: Promise<string> } | undefined;
    return () => {
      const now = Date.now();
      if (!latest || Math.abs(now - latest.issued) > minute) {
        latest = { issued: now, token: this.core.ask('signLogin', charter, now) };
      }
      return latest.token;
    };
  }
}
