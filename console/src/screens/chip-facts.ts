// What the fleet's list and a chip's own screen both say of a chip.
import { timeText } from '../base/time';
import type { Leaf, Order } from '../core/questions';
import { type Basis, basisInLog } from '../model/basis';
import type { Concern, Outlook } from '../model/outlook';
import type { Snapshot } from '../model/snapshot';
import type { Tone } from '../parts/blocks';
import { say } from '../words/language';

const tones: Record<Concern, Tone> = {
  faulty: 'bad',
  suspended: 'bad',
  lapsed: 'bad',
  suspending: 'warn',
  lapsing: 'warn',
  waived: 'warn',
  restricting: 'warn',
  silent: 'plain',
  unchecked: 'plain',
  working: 'good',
};

/** While the page is not sure of the log, an order may be missing: nothing is green then. */
export function toneOf(concern: Concern, { isSure }: Snapshot): Tone {
  return concern === 'working' && !isSure ? 'plain' : tones[concern];
}

export function standingText({ standing, time }: Outlook): string {
  return time ? say(`standing.${standing}`) : say('unknown');
}

export function standingBasis({ isSigned, time }: Outlook): Basis {
  return { by: isSigned ? 'signed' : 'server', asOf: time };
}

export function nameBasis({ chip }: Outlook): Basis | undefined {
  return chip.name && { by: 'server', asOf: 0 };
}

/** The log proves that a maker vouched for model and serial, not that such a chip exists. */
export function labelBasis({ chip: { enrolment } }: Outlook): Basis {
  return { by: enrolment ? 'signed' : 'server', asOf: enrolment?.logged ?? 0 };
}

interface Upcoming {
  phrase:
    | 'deniedFrom'
    | 'deniedUntil'
    | 'denied'
    | 'suspendedFrom'
    | 'suspendedUntil'
    | 'termsFrom'
    | 'licenceUntil';
  source: Leaf | Order;
  time?: number;
}

/** The next thing that proven orders do to the chip. Sorting uses it because it formats no text. */
export function upcoming(
  { chip: { leaf }, standing, suspensions: [first], denial, termsBegin }: Outlook,
  now: number,
): Upcoming | undefined {
  if (denial && (!first || denial.starts < first.order.binds)) {
    return denial.starts > now && standing !== 'lapsed'
      ? { phrase: 'deniedFrom', source: denial.leaf, time: denial.starts }
      : { phrase: 'deniedUntil', source: denial.leaf, time: denial.ends };
  }
  if (first) {
    return first.order.binds > now
      ? { phrase: 'suspendedFrom', source: first.order, time: first.order.binds }
      : { phrase: 'suspendedUntil', source: first.order, time: first.ends };
  }
  if (!leaf) return undefined;
  if (termsBegin) return { phrase: 'termsFrom', source: leaf, time: termsBegin };
  return leaf.denied
    ? { phrase: 'denied', source: leaf }
    : { phrase: 'licenceUntil', source: leaf, time: leaf.notAfter };
}

export function nextEvent(outlook: Outlook, now: number): (Basis & { text: string }) | undefined {
  const next = upcoming(outlook, now);
  if (!next) return undefined;
  const { phrase, source, time = 0 } = next;
  const reason = phrase.startsWith('denied') ? [source.reason] : [];
  return { ...basisInLog(source), text: say(phrase, ...reason, timeText(time)) };
}
