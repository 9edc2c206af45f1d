// When a denial stops a GPU under the third edition (PROTOCOL §14.5).
import type { Bytes } from '../base/bytes';
import { parse } from '../base/shape';
import type { Leaf, Order } from '../core/questions';
import * as grammar from '../second/grammar';
import { chartersAfter } from './amendments';
import type { CharterRules } from './charter-rules';
import { isRestoration } from './restorations';

/** The earliest leaf that the page has seen with this finding. */
export interface SeenDenial {
  leaf: Leaf;
  finding: string;
}

/** Both times are upper bounds, because an earlier leaf may have cited the same finding. */
export interface Denial {
  leaf: Leaf;
  starts: number;
  ends: number;
}

/**
 * Returns the denial to remember after a proven `leaf`, whose bytes are `encoded`. A later licence
 * does not end a denial, and a repetition does not postpone it.
 */
export function rememberDenial(held: SeenDenial | undefined, leaf: Leaf, encoded: Bytes) {
  if (!leaf.denied) return held;
  const finding = parse(grammar.leaf, encoded).denial?.finding ?? '';
  const hasFinding = /[^0]/.test(finding);
  return hasFinding && finding !== held?.finding ? { leaf, finding } : held;
}

/** `orders` are those for the GPU and for its fleet. The denial may have ended already. */
export function denialOf(
  { denial, leaf: newest }: { denial?: SeenDenial; leaf?: Leaf },
  orders: Order[],
  charters: CharterRules[],
): Denial | undefined {
  const charter = denial && charters.findLast(({ binds }) => binds <= denial.leaf.logged);
  if (!denial || !charter) return undefined;
  const { leaf, finding } = denial;
  const starts = leaf.logged + charter.notice;
  const amended = chartersAfter(charters, charter.hash).map(({ binds, ends, lapsedLongest }) =>
    ends.includes(finding) ? binds : Math.max(starts, binds) + lapsedLongest,
  );
  // The page cannot tell whether the finding is about the whole fleet. It therefore counts a
  // restoration of the fleet only after the GPU has been given a licence again.
  const restored = orders
    .filter((order) => isRestoration(order) && order.issued >= leaf.logged)
    .filter(({ wholeFleet }) => !wholeFleet || !newest?.denied)
    .map(({ binds }) => binds);
  return { leaf, starts, ends: Math.min(starts + charter.lapsedLongest, ...amended, ...restored) };
}
