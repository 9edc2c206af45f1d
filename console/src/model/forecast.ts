// What will restrict the GPUs, if no new order is issued and every renewal that is not overdue happens.
import type { Outlook } from './outlook';

export const prospects = ['suspended', 'unlicensed', 'clear'] as const;
export type Prospect = (typeof prospects)[number];

/** The worst that happens to the GPU at any time from `from` until just before `to`. */
export function prospectOf(outlook: Outlook, from: number, to: number): Prospect {
  const { chip, standing, isSigned, suspensions, isOverdue } = outlook;
  if (standing === 'released' && isSigned) return 'clear';
  if (suspensions.some(({ order, ends }) => order.binds < to && ends > from)) return 'suspended';
  // Without the order, the end of the suspension is unknown.
  if (standing === 'suspended' && suspensions.length === 0) return 'suspended';
  if (standing === 'grace' || standing === 'lapsed' || chip.leaf?.denied) return 'unlicensed';
  return isOverdue && chip.leaf && chip.leaf.notAfter < to ? 'unlicensed' : 'clear';
}
