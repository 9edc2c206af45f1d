// Keeps log, orders and chips of one authority up to date while the page is open.
import { flag, list, object, text } from '../base/shape';
import { second, sleep } from '../base/time';
import { Verifier } from '../core/verifier';
import type { Access } from './access';
import { Api, ApiError } from './api';
import { Fleet } from './fleet';
import { Law } from './law';
import { Log } from './log';
import { OrderBook } from './orders';

const firstViewTime = 250;
const logPause = 2 * second;
const fleetPause = 4 * second;
/** A large fleet is read less often, so that an open page takes a fifth of a core at most. */
const pausePerWork = 4;
const askedPerRound = 50;
const healthShape = object({
  problems: list(object({ code: text, message: text, fix: text })),
  issues_licences: flag,
});

type Part = 'log' | 'fleet' | 'health';

export class Watch {
  readonly law: Law;
  readonly log: Log;
  readonly book: OrderBook;
  readonly fleet: Fleet;
  /** What went wrong in the last round of each. */
  readonly troubles = new Map<Part, Error>();
  /** The answer of GET /problems, once it has arrived. */
  health?: Partial<ReturnType<typeof healthShape>>;
  /** Enrolments in the log of which the server shows no chip. */
  hiddenChips = 0;
  /** Chips that relied on a longer or another log than the server shows (PROTOCOL §6.3). */
  chipsAhead = 0;
  /** Whether the chips' heads were held against the log at all. */
  isCompared = false;
  private readonly repeatedEnrolments = new Set<string>();
  private readonly verifiers: [Verifier, Verifier] = [new Verifier(), new Verifier()];
  private isStopped = false;

  /** `changed` is called whenever there is something new to show. */
  constructor(
    readonly access: Access,
    private readonly changed: () => void,
    readonly api = new Api(access.address, access.credential),
  ) {
    this.law = new Law(this.api, this.verifiers);
    this.log = new Log(this.api, this.law, changed);
    this.book = new OrderBook(this.law);
    this.fleet = new Fleet(this.api, this.law, changed);
  }

  /** The browser's clock, unless witnesses have signed a later time. */
  get now(): number {
    return Math.max(Date.now(), this.log.head?.time ?? 0);
  }

  /** The list of chips comes first: verifying would take the processor from it. */
  async start() {
    if (!this.access.address) return;
    if (this.access.credential) {
      await this.attempt('fleet', () => this.fleet.list());
      await sleep(firstViewTime);
      void this.followFleet();
      void this.followHealth();
    }
    while (!this.isStopped) {
      await this.attempt('log', () => this.updateLog());
      await sleep(logPause);
    }
  }

  /** Ends the polling and frees the verifiers. A stopped watch cannot be started again. */
  stop() {
    this.isStopped = true;
    for (const verifier of this.verifiers) verifier.close();
  }

  private async updateLog() {
    if (this.law.charters.length === 0) await this.law.open(this.access.trust);
    // Taken first: what a chip knew by then, the log that is read afterwards must hold.
    const heads = [...this.fleet.chips.values()].flatMap(
      (chip) => (chip.enrolment && chip.statement?.head) ?? [],
    );
    const hasChecked = this.fleet.checked >= this.fleet.chips.size;
    await this.log.update();
    if (this.access.credential) await this.book.update(this.log.entries);
    this.chipsAhead = await this.log.countForeign(heads);
    this.isCompared ||= hasChecked;
  }

  private async followHealth() {
    while (!this.isStopped) {
      await this.attempt('health', async () => {
        this.health = await this.api.json('/problems', healthShape).catch((error: unknown) => {
          // An authority of an earlier release does not have this route.
          if (error instanceof ApiError && error.status === 404) return {};
          throw error;
        });
      });
      await sleep(fleetPause);
    }
  }

  private async followFleet() {
    // Chips may have been enrolled under charters that only the log brings.
    while (!this.log.head && !this.isStopped) await sleep(second / 10);
    while (!this.isStopped) {
      const began = Date.now();
      await this.attempt('fleet', () => this.updateFleet());
      await sleep(
        Math.max(fleetPause, this.troubles.has('fleet') ? 0 : pausePerWork * (Date.now() - began)),
      );
    }
  }

  private async updateFleet() {
    const enrolments = this.log.entries.filter(({ kind, refused }) => kind === 'enrol' && !refused);
    await this.fleet.list();
    await this.fleet.check();
    const shown = new Set([...this.fleet.chips.values()].map((chip) => chip.enrolment?.order));
    const missing = () =>
      enrolments.filter(({ order }) => !shown.has(order) && !this.repeatedEnrolments.has(order));
    this.hiddenChips = missing().length;
    for (const { order } of missing().slice(0, askedPerRound)) await this.noteIfRepeated(order);
    this.hiddenChips = missing().length;
  }

  /** A chip whose enrolment was interrupted stands in the log twice. */
  private async noteIfRepeated(hash: string) {
    const order = await this.law.prove(hash).catch(() => undefined);
    if (order?.chips.every((chip) => this.fleet.chips.has(chip))) this.repeatedEnrolments.add(hash);
  }

  private async attempt(part: Part, work: () => Promise<void>) {
    try {
      await work();
      this.troubles.delete(part);
    } catch (error) {
      this.troubles.set(part, error as Error);
    }
    // Drawing a large fleet is expensive, so problems appear with the next round of the log.
    if (part !== 'health') this.changed();
  }
}
