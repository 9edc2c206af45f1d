// Under the third edition, a resume with a non-zero `until` ends denials instead of suspensions.
import type { Order } from '../core/questions';

type Marked = Pick<Order, 'kind' | 'until' | 'restoration'>;

export function isRestoration({ kind, until, restoration }: Marked): boolean {
  return restoration ?? (kind === 'resume' && until !== 0);
}

/** The end time that an order states, or 0 for none. A restoration's `until` is only a marker. */
export function statedEnd(order: Marked): number {
  return isRestoration(order) ? 0 : order.until;
}

/** The key under which the page words an order. */
export function variantOf(order: Marked & Pick<Order, 'confirms'>) {
  if (order.confirms) return 'confirmation';
  return isRestoration(order) ? 'restoration' : order.kind;
}
