// From when to when proven suspensions hold (PROTOCOL §2). A chip may stop later or for less: it
// counts its yearly budget, and lets no notice run while it is suspended.
import type { Appeal, Order } from '../core/questions';
import { chartersAfter, endByAmendment } from './amendments';
import type { CharterRules } from './charter-rules';
import { isRestoration } from './restorations';

export interface Suspension {
  order: Order;
  ends: number;
}

export interface Proven {
  orders: Order[];
  /** By the order that they are against. */
  appeals: Map<string, Appeal>;
  /** From the fleet's first on. */
  charters: CharterRules[];
}

export const isSuspension = (order: Order) => order.kind === 'suspend' && !order.confirms;

function isLater(a: Order, b: Order): boolean {
  return a.issued === b.issued ? a.hash > b.hash : a.issued > b.issued;
}

/** When `other` ends the suspension on a chip that both are about. */
function endBy(other: Order, suspension: Order): number {
  if (other.kind === 'release' || other.kind === 'transfer') return other.binds;
  if (other.kind === 'resume' && !isRestoration(other)) {
    const covers = suspension.wholeFleet || !other.wholeFleet;
    return covers && other.issued >= suspension.issued ? other.binds : Infinity;
  }
  const samePlace = isSuspension(other) && other.wholeFleet === suspension.wholeFleet;
  return samePlace && isLater(other, suspension) ? other.logged : Infinity;
}

export class Suspensions {
  private readonly fleetOrders: Order[];
  private readonly chipOrders = new Map<string, Order[]>();
  private readonly ofFleet: Suspension[];

  constructor(
    private readonly proven: Proven,
    private readonly now: number,
  ) {
    this.fleetOrders = proven.orders.filter((order) => order.wholeFleet);
    for (const order of proven.orders) {
      for (const chip of order.chips)
        this.chipOrders.set(chip, [...(this.chipOrders.get(chip) ?? []), order]);
    }
    this.ofFleet = this.among(this.fleetOrders);
  }

  ordersFor(chip: string): Order[] {
    return [...this.fleetOrders, ...(this.chipOrders.get(chip) ?? [])];
  }

  /** Those that hold or are announced, the earliest first. */
  of(chip: string): Suspension[] {
    return this.chipOrders.has(chip) ? this.among(this.ordersFor(chip)) : this.ofFleet;
  }

  /** When a suspension ends for the last of its chips. */
  endOf(order: Order): number {
    if (order.wholeFleet) return this.endAmong(this.fleetOrders, order);
    return Math.max(...order.chips.map((chip) => this.endAmong(this.ordersFor(chip), order)));
  }

  private among(orders: Order[]): Suspension[] {
    return orders
      .filter((order) => isSuspension(order) && order.until > this.now)
      .map((order) => ({ order, ends: this.endAmong(orders, order) }))
      .filter(({ order, ends }) => ends > Math.max(this.now, order.binds))
      .sort((a, b) => a.order.binds - b.order.binds);
  }

  private endAmong(orders: Order[], suspension: Order): number {
    const appeal = this.proven.appeals.get(suspension.hash);
    const confirmed = orders.some(
      ({ confirms, logged }) => confirms === appeal?.hash && logged <= appeal.term,
    );
    const term = appeal && !confirmed ? appeal.term : Infinity;
    const { charters } = this.proven;
    const stated = Math.min(suspension.until, term, endByAmendment(charters, suspension));
    // A suspension that outlives its charter can be lifted or replaced under a later one.
    const later = chartersAfter(charters, suspension.charter).map(({ hash }) => hash);
    return orders
      .filter(({ charter }) => charter === suspension.charter || later.includes(charter))
      .reduce((end, other) => Math.min(end, endBy(other, suspension)), stated);
  }
}
