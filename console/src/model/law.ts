// The charter that the user trusts, those that follow from it, and what is proven under them.
import { sha256 } from '@noble/hashes/sha2.js';
import { type Bytes, fromHex, toHex } from '../base/bytes';
import { bytes, list, must, text, tuple } from '../base/shape';
import type { Appeal, Charter, Head, Order } from '../core/questions';
import { Refusal, type Verifier } from '../core/verifier';
import { say } from '../words/language';
import type { Api } from './api';
import { type CharterRules, rulesOf } from './charter-rules';

type HeldCharter = Charter & CharterRules;

export class Law {
  /** From the first on, each with the time from which it binds. */
  readonly charters: HeldCharter[] = [];
  private turn = 0;

  /** Every verifier learns every charter. */
  constructor(
    private readonly api: Api,
    readonly verifiers: [Verifier, Verifier],
  ) {}

  /** Each in its turn. */
  get verifier(): Verifier {
    return this.verifiers[this.turn++ % 2 === 0 ? 0 : 1];
  }

  /** Without a fingerprint it takes the server's word for the first charter. */
  async open(trust: string) {
    const encoded = await this.api.bytes('/charter?hash=first');
    const found = toHex(sha256(encoded));
    must(!trust || trust === found, say('otherCharter', found));
    await this.learn('trustCharter', encoded, 0);
  }

  inForce(now: number): HeldCharter {
    const charter = this.charters.findLast(({ binds }) => binds <= now);
    must(charter, say('loading'));
    return charter;
  }

  /** When the next charter takes this one's place. */
  endOf(charter: string): number {
    return (
      this.charters[this.charters.findIndex(({ hash }) => hash === charter) + 1]?.binds ?? Infinity
    );
  }

  message(order: string): Promise<Bytes> {
    return this.api.bytes(`/orders/${encodeURIComponent(order)}/message`);
  }

  async prove(hash: string, message?: Bytes): Promise<Order> {
    const order = await this.verifier.ask('proveOrder', message ?? (await this.message(hash)));
    must(order.hash === hash, say('otherAnswer'));
    return order;
  }

  /** For amendments in the order of the log. One that came second changes nothing. */
  async amend(hash: string): Promise<Order> {
    const message = await this.message(hash);
    const order = await this.prove(hash, message);
    if (order.charter === this.charters.at(-1)?.hash)
      await this.learn('takeAmendment', message, order.binds);
    return order;
  }

  async proveAppeal(order: Order): Promise<Appeal> {
    const shape = list(tuple({ envelope: bytes(), proof: text }));
    const [first] = await this.api.cbor(`/orders/${order.hash}/appeals`, shape);
    must(first, say('otherAnswer'));
    const appeal = await this.verifier.ask(
      'proveAppeal',
      fromHex(order.charter),
      first.envelope,
      first.proof,
    );
    must(appeal.order === order.hash, say('otherAnswer'));
    return appeal;
  }

  /** Cosignatures count under a charter only while it was not replaced. */
  async verifyHead(note: string): Promise<Head> {
    let signed: Head | undefined;
    let refusal: unknown;
    for (const { hash } of this.charters) {
      try {
        signed = await this.verifier.ask('verifyHead', fromHex(hash), note);
        signed.cosigned &&= signed.time <= this.endOf(hash);
        if (signed.cosigned) break;
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        refusal = error;
      }
    }
    if (!signed) throw refusal;
    return signed;
  }

  private async learn(question: 'trustCharter' | 'takeAmendment', encoded: Bytes, binds: number) {
    const [one, other] = this.verifiers;
    // The first question starts a worker. Two that start together would slow the page down.
    const charter = await one.ask(question, encoded);
    await other.ask(question, encoded);
    this.charters.push({ ...charter, ...rulesOf(fromHex(charter.encoded), charter.hash, binds) });
  }
}
