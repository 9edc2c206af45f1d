// What will restrict the GPUs, if no new order is issued and every renewal that is not overdue happens.
import type { Outlook } from './outlook';

export const prospects = ['suspended', 'unlicensed', 'clear'] as const;
export type Prospect = (typeof prospects)[number];

/** The worst that happens to the GPU at any time from `from` until just before `to`. */
export function prospectOf(outlook: Outlook, from: number, to: number): Prospect {
  const { chip, standing, isSigned, suspensions, denial, isDenied, isOverdue } = outlook;
  if (standing === 'released' && isSigned) return 'clear';
  if (suspensions.some(({ order, ends }) => order.binds < to && ends > from)) return 'suspended';
  // Without the order, the end of the suspension is unknown.
  if (standing === 'suspended' && suspensions.length === 0) return 'suspended';
  // The denial explains the stop, so a GPU that still gets licences runs again when it ends.
  const getsLicences = standing !== 'grace' && !chip.leaf?.denied && !isOverdue;
  if (denial && denial.ends <= from && getsLicences) return 'clear';
  if (standing === 'grace' || standing === 'lapsed' || isDenied) return 'unlicensed';
  return isOverdue && chip.leaf && chip.leaf.notAfter < to ? 'unlicensed' : 'clear';
}
