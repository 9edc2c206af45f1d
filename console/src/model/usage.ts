// The fleet's usage as the authority derives it from attestations (GET /usage). None of it is signed.
import { flag, list, must, object, optional, type Shape, text, unsigned } from '../base/shape';
import { second } from '../base/time';
import type { Api } from './api';

const pagesMax = 100;
const time: Shape<number> = (value) => unsigned(Date.parse(text(value)));
const decimal: Shape<number> = (value) => unsigned(Number(text(value)));
const intervalShape = object({
  start: time,
  gpu_ms: unsigned,
  joules: unsigned,
  teraops_low: unsigned,
  teraops_high: unsigned,
  teraops_peak: unsigned,
});
const pageShape = object({
  history: list(object({ step_s: unsigned, intervals: list(intervalShape, 1000) }), 16),
  items: list(
    object({
      chip: text,
      as_of: time,
      allowance_teraops: decimal,
      used_teraops: decimal,
      is_upper_bound: flag,
    }),
  ),
  next: optional(decimal),
});

export type Interval = ReturnType<typeof intervalShape>;

export interface Allowance {
  used: number;
  whole: number;
  /** More may be left than the authority knows of. */
  isUpperBound: boolean;
  asOf: number;
}

export interface Usage {
  /** By the length of the intervals. Those without a report are absent. */
  history: Map<number, Interval[]>;
  /** By chip ID. */
  allowances: Map<string, Allowance>;
  total: Allowance;
  /** The GPU that has used the largest share. */
  fullest?: Allowance;
}

export const shareUsed = ({ used, whole }: Allowance) => Math.min(1, used / (whole || 1));

function addAllowance(usage: Usage, chip: string, one: Allowance) {
  const { allowances, total, fullest } = usage;
  allowances.set(chip, one);
  // One GPU's overdraft takes nothing from the others.
  total.used += Math.min(one.used, one.whole);
  total.whole += one.whole;
  total.isUpperBound ||= one.isUpperBound;
  total.asOf = Math.min(total.asOf || one.asOf, one.asOf);
  if (!fullest || shareUsed(one) > shareUsed(fullest)) usage.fullest = one;
}

export async function fetchUsage(api: Api): Promise<Usage> {
  const total = { used: 0, whole: 0, isUpperBound: false, asOf: 0 };
  const usage: Usage = { history: new Map(), allowances: new Map(), total };
  for (let after = 0, pages = 0; ; pages++) {
    must(pages < pagesMax, 'a list is too long');
    const { history, items, next } = await api.json(`/usage?after=${after}`, pageShape);
    for (const { step_s, intervals } of history) usage.history.set(step_s * second, intervals);
    for (const one of items) {
      addAllowance(usage, one.chip, {
        used: one.used_teraops,
        whole: one.allowance_teraops,
        isUpperBound: one.is_upper_bound,
        asOf: one.as_of,
      });
    }
    if (next === undefined) return usage;
    after = next;
  }
}
