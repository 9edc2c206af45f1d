// What a chip must attest after the orders of its bundle (docs/spec/log.md).
import { fromHex } from '../base/bytes';
import { must } from '../base/shape';
import type { Charter } from './charter';
import { chipId, taggedHash } from './crypto';
import type { Attestation, Link } from './grammar';
import type { ProvenOrder } from './order';

const start: Link = { count: 0, hash: '0'.repeat(64) };

const same = (a?: Link, b?: Link) => a?.count === b?.count && a?.hash === b?.hash;
const chained = (a: string, b: string) => taggedHash('daymark taken v1', fromHex(a + b));

export class History {
  readonly orders: string[] = [];
  private enrolment?: { key: string; edition: number; fleetHead: Link };
  /** The charter that the chip is under. */
  private held?: Charter;
  private readonly heads = { fleet: start, own: start };
  /** Every value of the hash chain of orders. The first edition has none. */
  private chain: Link[] = [];
  private hasGap = false;

  get chipKey(): string {
    must(this.enrolment, 'no enrolment');
    return this.enrolment.key;
  }

  take(proven: ProvenOrder) {
    if (proven.enrolledKey) {
      this.enrol(proven, proven.enrolledKey);
    } else {
      if (this.enrolment && !this.isSuperseded(proven.charter)) this.comeUnder(proven.charter);
      this.advance(proven);
    }
    this.orders.push(proven.hash);
    const last = this.chain.at(-1);
    if (last) this.chain.push({ count: last.count + 1, hash: chained(last.hash, proven.hash) });
  }

  checkAttested({ edition, heads, taken }: Attestation, charter?: Charter) {
    const wasAlwaysChained = edition === 2 && (this.enrolment?.edition ?? 1) >= 2;
    must(!this.hasGap || wasAlwaysChained, 'an order is missing');
    if (charter) this.comeUnder(charter);
    if (edition === 2) {
      must(
        charter && charter.edition >= 2 && same(taken, this.chain.at(-1)),
        'the GPU accepted different orders',
      );
      return;
    }
    const handedNone =
      same(heads.fleet, start) && same(this.heads.fleet, this.enrolment?.fleetHead);
    const followed = handedNone || same(heads.fleet, this.heads.fleet);
    must(followed && same(heads.own, this.heads.own), 'the GPU applied different orders');
  }

  passedThrough(taken?: Link): boolean {
    return this.chain.some((link) => same(link, taken));
  }

  private enrol({ charter, hash }: ProvenOrder, key: string) {
    must(!this.enrolment, 'two enrolments');
    this.enrolment = { key, edition: charter.edition, fleetHead: this.heads.fleet };
    this.held = charter;
    this.heads.own = { count: 1, hash };
    if (charter.edition >= 2) this.chain = [{ count: 0, hash: chained(start.hash, start.hash) }];
  }

  /** Under the third edition, a chip may still obey an order of the charter that was amended. */
  private isSuperseded({ fleet, revision }: Charter): boolean {
    const { held } = this;
    return held?.fleet === fleet && held.edition >= 3 && revision < held.revision;
  }

  private comeUnder(charter: Charter) {
    if (charter.edition === 1) {
      this.chain = [];
    } else if (this.chain.length === 0) {
      this.chain = [{ count: 0, hash: chained(this.heads.fleet.hash, this.heads.own.hash) }];
    }
    if (charter.fleet !== this.held?.fleet) this.heads.fleet = start;
    this.held = charter;
  }

  private advance({ order, targets, hash }: ProvenOrder) {
    const stream = order.prev ? 'fleet' : 'own';
    const place = order.prev ? order : targets?.find(({ chip }) => chip === chipId(this.chipKey));
    must(place, 'an order is for a different GPU');
    const head = this.heads[stream];
    const follows = place.seq === head.count + 1 && place.prev === head.hash;
    this.hasGap ||= !follows && this.chain.length === 0;
    if (place.seq > head.count) this.heads[stream] = { count: place.seq, hash };
  }
}
