// Is anything restricting this chip, or about to?
import { hour } from '../base/time';
import type { Entry, Ranging, Standing } from '../core/questions';
import type { CharterRules } from './charter-rules';
import type { Denial } from './denials';
import type { Chip } from './fleet';
import type { Suspension } from './suspensions';

/** The most urgent first. `working` is for chips of which everything is known. */
export const concerns = [
  'faulty',
  'suspended',
  'lapsed',
  'suspending',
  'lapsing',
  'silent',
  'waived',
  'restricting',
  'unchecked',
  'working',
] as const;
export type Concern = (typeof concerns)[number];

export interface Outlook {
  chip: Chip;
  model: string;
  serial: string;
  standing: Standing;
  /** Of the standing; 0 where the chip never attested. */
  time: number;
  /** Whether the standing is signed by a chip whose enrolment is proven. */
  isSigned: boolean;
  suspensions: Suspension[];
  /** The denial of the third edition that stops the chip or is going to. */
  denial?: Denial;
  /** Whether it has such a denial, or its renewal was denied and nothing has ended that since. */
  isDenied: boolean;
  /** The earliest time at which licence terms can begin to bind the chip; 0 unless that lies ahead. */
  termsBegin: number;
  /** Whether its licence should have been renewed by now. */
  isOverdue: boolean;
  /** Of the nearest beacon, if the chip's enrolment is proven. */
  ranging?: Ranging;
  concern: Concern;
}

/** What the log says about a chip. */
export interface Circumstances {
  suspensions: Suspension[];
  /** It may have ended. */
  denial?: Denial;
  /** The charter in force, once the page has it. */
  charter?: Pick<CharterRules, 'edition' | 'waivesStops'>;
  /** The notice period that applies to the chip's newest leaf. */
  notice: number;
  /** The first batch of licences after the chip's enrolment. */
  firstBatch?: Entry;
}

export const silentAfter = 6 * hour;
const lightKmPerNano = 0.000299792458;

/**
 * PROTOCOL §14.3: `observe` waives the stop for an expired licence and for a geofence, and the
 * chip stays in `grace`. Otherwise `grace` may mean a used-up allowance, which does stop it.
 */
function isStopWaived({ leaf, statement }: Chip, standing: Standing, now: number): boolean {
  if (standing !== 'grace') return true;
  const missesFence = statement?.fence === 'outside' || statement?.fence === 'stale';
  return missesFence || (leaf !== undefined && (leaf.denied || leaf.notAfter <= now));
}

function concernOf(known: Omit<Outlook, 'concern'>, now: number, mayWaive: boolean): Concern {
  const { chip, standing, time, isSigned, suspensions, denial, termsBegin } = known;
  const { leaf, statement, faults } = chip;
  if (Object.values(faults).some(Boolean)) return 'faulty';
  if (standing === 'released' && isSigned) return 'working';
  if (standing === 'suspended' || suspensions.some(({ order }) => order.binds <= now))
    return 'suspended';
  if (standing === 'lapsed' || (denial && denial.starts <= now)) return 'lapsed';
  if (suspensions.length > 0) return 'suspending';
  const isWaived = mayWaive && isStopWaived(chip, standing, now);
  if (denial || (standing === 'grace' && !isWaived)) return 'lapsing';
  if (now - time > silentAfter) return 'silent';
  const willExpire = standing === 'licensed' && (known.isDenied || known.isOverdue);
  if (standing === 'grace' || willExpire) return isWaived ? 'waived' : 'lapsing';
  if (termsBegin) return 'restricting';
  const leafWithheld = statement?.licence !== 0 && !leaf;
  return isSigned && !leafWithheld ? 'working' : 'unchecked';
}

/** PROTOCOL §2.4: for a chip that only observes, any terms are narrower, and wait for the notice. */
function beginOfTerms({ leaf }: Chip, standing: Standing, notice: number): number {
  if (!leaf || leaf.denied || standing !== 'observing') return 0;
  return Math.max(leaf.notBefore, leaf.logged + notice);
}

/** As in `daymark status`: a licence is renewed by its half, so its last quarter means trouble. */
function isRenewalOverdue(
  { leaf, statement }: Chip,
  standing: Standing,
  now: number,
  edition: number,
): boolean {
  if (leaf?.denied || standing === 'released' || statement?.licence === 0) return false;
  // Under the third edition, a chip that misses its geofence stays in grace while licences arrive.
  if (standing === 'grace' && (edition < 3 || !leaf)) return true;
  return leaf !== undefined && leaf.notAfter - now < (leaf.notAfter - leaf.notBefore) / 4;
}

export function outlookOf(chip: Chip, now: number, circumstances: Circumstances): Outlook {
  const { suspensions, charter, notice, firstBatch } = circumstances;
  const { edition = 1, waivesStops = false } = charter ?? {};
  const denialEnds = circumstances.denial?.ends ?? 0;
  const denial = denialEnds > now ? circumstances.denial : undefined;
  const { model, serial } = chip.enrolment ?? chip.listed;
  const { standing, time } = chip.statement ?? chip.listed;
  const isSigned = Boolean(chip.statement && chip.enrolment);
  const begin = beginOfTerms(chip, standing, notice);
  // The notice runs from the first licence that the GPU took, and the page has only the newest.
  const earliest =
    firstBatch && firstBatch.order !== chip.leaf?.batch
      ? Math.min(begin, firstBatch.issued + notice)
      : begin;
  const termsBegin = begin > now ? Math.max(earliest, now) : 0;
  const known = {
    chip,
    model,
    serial,
    standing,
    time,
    isSigned,
    suspensions,
    denial,
    isDenied: denial !== undefined || Boolean(chip.leaf?.denied && chip.leaf.logged >= denialEnds),
    termsBegin,
    isOverdue: isRenewalOverdue(chip, standing, now, edition),
    ranging: chip.enrolment && nearestRanging(chip),
  };
  return Object.assign(known, { concern: concernOf(known, now, edition >= 3 && waivesStops) });
}

export function countConcerns(outlooks: Outlook[]): Record<Concern, number> {
  const counts = Object.fromEntries(concerns.map((one) => [one, 0])) as Record<Concern, number>;
  for (const { concern } of outlooks) counts[concern]++;
  return counts;
}

/** PROTOCOL §9.4: at the speed of light, rounded outward, at the time of the ranging. */
export function radiusKm({ roundTripNanos }: Ranging): number {
  return Math.ceil((roundTripNanos * lightKmPerNano) / 2);
}

function nearestRanging({ statement }: Chip): Ranging | undefined {
  return statement?.rangings.reduce<Ranging | undefined>(
    (best, one) => (best && best.roundTripNanos <= one.roundTripNanos ? best : one),
    undefined,
  );
}
