// The orders that restrict or relieve. The log says which there are, so a server can't leave one out.
import { second } from '../base/time';
import type { Appeal, Order } from '../core/questions';
import { Unreachable } from './api';
import type { Law } from './law';
import type { LogEntry } from './log';

const routine = ['enrol', 'license', 'finding', 'usage', 'unreadable'];
const retryAfter = 10 * second;

export class OrderBook {
  readonly proven = new Map<string, Order>();
  /** By the order that they are against. */
  readonly appeals = new Map<string, Appeal>();
  /** Entries for which the server gave no proof that holds, by their index. */
  readonly unproven = new Map<number, { entry: LogEntry; why: string; asked: number }>();
  /** So many entries of the log were looked at. */
  seen = 0;

  constructor(private readonly law: Law) {}

  async update(entries: LogEntry[]) {
    for (const { entry, asked } of [...this.unproven.values()]) {
      if (Date.now() - asked > retryAfter) await this.take(entry);
    }
    for (const entry of entries.slice(this.seen)) {
      if (!entry.refused && !routine.includes(entry.kind)) await this.take(entry);
      this.seen++;
    }
  }

  private async take(entry: LogEntry) {
    try {
      const order = await (entry.kind === 'amend'
        ? this.law.amend(entry.order)
        : this.law.prove(entry.order));
      this.proven.set(order.hash, order);
      if (entry.kind === 'appeal') this.appeals.set(order.hash, await this.law.proveAppeal(order));
      this.unproven.delete(entry.index);
    } catch (error) {
      if (error instanceof Unreachable) throw error;
      this.unproven.set(entry.index, { entry, why: (error as Error).message, asked: Date.now() });
    }
  }
}
