// An order proves no stop (PROTOCOL §13.13). These are the hosts' reports about what followed it.
import { day, hour } from '../base/time';
import type { Order } from '../core/questions';
import type { GateState } from './fleet';
import { type Concern, type Outlook, silentAfter } from './outlook';
import type { Series } from './usage';

export type Gate = GateState | 'unknown';

/** GET /usage/hours returns at most this many days. */
const daysMax = 32;
const restricted = new Set<Concern>(['suspended', 'lapsed', 'suspending', 'lapsing']);

/** Whether the GPU may not run now, or soon. Only then does a gate have something to block. */
export const isRestricted = ({ concern }: Outlook) => restricted.has(concern);

/** A host reports only changes, so its last report says nothing once it is out of contact. */
export function gateOf({ chip, time }: Outlook, now: number): Gate {
  return chip.gate && now - time <= silentAfter ? chip.gate : 'unknown';
}

/** The states that occur, each with its number of GPUs. The least protected come first. */
export function countGates(gpus: Outlook[], now: number): [Gate, number][] {
  const counts = { none: 0, open: 0, stale: 0, unknown: 0, closed: 0 };
  for (const gpu of gpus) counts[gateOf(gpu, now)]++;
  return (Object.entries(counts) as [Gate, number][]).filter(([, count]) => count > 0);
}

/** The GPUs that the order suspends, or is going to. */
export function suspendedBy({ hash }: Order, outlooks: Outlook[]): Outlook[] {
  return outlooks.filter(
    ({ suspensions, concern }) =>
      concern !== 'working' && suspensions.some(({ order }) => order.hash === hash),
  );
}

export interface UsePeriod {
  from: number;
  /** The days to request, with one to spare in case the authority's date is ahead. */
  days: number;
}

/** Usage is reported by the hour, and the hour in which a suspension began has permitted work. */
export function periodSince(binds: number, now: number): UsePeriod {
  const today = Math.floor(now / day);
  const from = Math.max(Math.ceil(binds / hour) * hour, (today + 2 - daysMax) * day);
  return { from, days: Math.max(1, today - Math.floor(from / day) + 2) };
}

export interface Use {
  /** Rounded up to hundredths, so that no use appears as 0. */
  busyHours: number;
  /** The share of the GPUs' time for which a utilisation was reported, rounded down. */
  coveredPercent: number;
}

/** The use of `gpuCount` GPUs from `from` until now. It is undefined if nothing was measured. */
export function reportedUse(
  { intervals }: Series,
  { from, now, gpuCount }: { from: number; now: number; gpuCount: number },
): Use | undefined {
  let [busy, known] = [0, 0];
  for (const { start, busy_ms = 0, known_ms = 0 } of intervals) {
    if (start < from) continue;
    busy += busy_ms;
    known += known_ms;
  }
  if (known === 0) return undefined;
  return {
    busyHours: Math.ceil((100 * busy) / hour) / 100,
    coveredPercent: Math.floor((100 * known) / Math.max(known, gpuCount * (now - from))),
  };
}
