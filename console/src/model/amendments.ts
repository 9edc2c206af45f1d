// What later charters do to the restrictions of an earlier one (PROTOCOL §2.2 and §14.4).
import type { Order } from '../core/questions';
import type { CharterRules } from './charter-rules';

export type Restriction = Pick<Order, 'hash' | 'kind' | 'charter' | 'binds'>;

/** The charters that follow the one with this hash. `charters` starts with the fleet's first. */
export function chartersAfter(charters: CharterRules[], hash: string): CharterRules[] {
  const place = charters.findIndex((one) => one.hash === hash);
  return place < 0 ? [] : charters.slice(place + 1);
}

/** When an amendment ends a suspension or policy, or Infinity if none does. */
export function endByAmendment(charters: CharterRules[], order: Restriction): number {
  const ends = chartersAfter(charters, order.charter).map((next) => {
    if (next.edition < 3 || next.ends.includes(order.hash)) return next.binds;
    if (order.kind !== 'suspend') return Infinity;
    return Math.max(next.binds, order.binds + next.suspensionLongest);
  });
  return Math.min(...ends);
}
