// The fleet's usage as the authority derives it from attestations (GET /usage) and from summaries
// (GET /usage/hours). None of it is signed.
import { flag, list, must, object, optional, type Shape, text, unsigned } from '../base/shape';
import { hour, second } from '../base/time';
import type { Api } from './api';

const pagesMax = 2000;
const time: Shape<number> = (value) => unsigned(Date.parse(text(value)));
const decimal: Shape<number> = (value) => unsigned(Number(text(value)));
const intervalShape = object({ start: time, gpu_ms: unsigned, joules: unsigned });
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

const hoursShape = object({
  items: list(
    object({
      start: time,
      gpu_ms: unsigned,
      joules: unsigned,
      longest_ms: unsigned,
      known_ms: unsigned,
      busy_ms: unsigned,
    }),
    1000,
  ),
  until: time,
  collecting: flag,
  next: optional(decimal),
});

export interface Interval extends ReturnType<typeof intervalShape> {
  /** The time for which drivers reported a utilisation, and that time multiplied by its mean. */
  known_ms?: number;
  busy_ms?: number;
  /** The time for which any of the GPUs was metered, roughly. */
  longest_ms?: number;
}

export interface Series {
  intervals: Interval[];
  step: number;
  /** The last interval may end early. */
  until: number;
  isCollecting?: boolean;
}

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

/** Adds up the intervals that begin within the same step. They are simultaneous if it is an hour. */
export function regroup(intervals: Interval[], step: number): Interval[] {
  const sums = new Map<number, Required<Interval>>();
  const none = { gpu_ms: 0, joules: 0, known_ms: 0, busy_ms: 0, longest_ms: 0 };
  for (const { longest_ms = 0, ...one } of intervals) {
    const start = one.start - (one.start % step);
    const sum = sums.get(start) ?? { start, ...none };
    for (const name of ['gpu_ms', 'joules', 'known_ms', 'busy_ms'] as const)
      sum[name] += one[name] ?? 0;
    sum.longest_ms =
      step === hour ? Math.max(sum.longest_ms, longest_ms) : sum.longest_ms + longest_ms;
    sums.set(start, sum);
  }
  return [...sums.values()].sort((a, b) => a.start - b.start);
}

/** The last `days` days in UTC, including today, of these GPUs or else of the whole fleet. */
export async function fetchHours(api: Api, days: number, chips?: string[]): Promise<Series> {
  const all: Series = { intervals: [], step: hour, until: 0 };
  for (const filter of chips?.map((chip) => `&chip=${chip}`) ?? ['']) {
    for (let after = 0, pages = 0; ; pages++) {
      must(pages < pagesMax, 'a list is too long');
      const path = `/usage/hours?days=${days}${filter}&after=${after}`;
      const { items, until, collecting, next } = await api.json(path, hoursShape);
      all.intervals = regroup([...all.intervals, ...items], hour);
      all.until = Math.max(all.until, until);
      all.isCollecting = collecting;
      if (next === undefined) break;
      after = next;
    }
  }
  return all;
}
