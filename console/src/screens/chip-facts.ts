// What the fleet's list and a chip's own screen both say of a chip.
import { timeText } from '../base/time';
import { type Basis, basisInLog } from '../model/basis';
import type { Concern, Outlook } from '../model/outlook';
import type { Snapshot } from '../model/snapshot';
import type { Tone } from '../parts/blocks';
import { say } from '../words/language';

const tones: Record<Concern, Tone> = {
  faulty: 'bad',
  stopped: 'bad',
  stopping: 'warn',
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

/** The next thing that proven orders do to the chip. */
export function nextEvent(
  { chip: { leaf }, standing, suspensions: [first], denial, termsBegin }: Outlook,
  now: number,
): (Basis & { text: string }) | undefined {
  if (denial && (!first || denial.starts < first.order.binds)) {
    const { reason } = denial.leaf;
    const text =
      denial.starts > now && standing !== 'lapsed'
        ? say('deniedFrom', reason, timeText(denial.starts))
        : say('deniedUntil', reason, timeText(denial.ends));
    return { ...basisInLog(denial.leaf), text };
  }
  if (first) {
    const { binds } = first.order;
    const text =
      binds > now
        ? say('suspendedFrom', timeText(binds))
        : say('suspendedUntil', timeText(first.ends));
    return { ...basisInLog(first.order), text };
  }
  if (!leaf) return undefined;
  if (termsBegin) return { ...basisInLog(leaf), text: say('termsFrom', timeText(termsBegin)) };
  const text = leaf.denied
    ? say('denied', leaf.reason)
    : say('licenceUntil', timeText(leaf.notAfter));
  return { ...basisInLog(leaf), text };
}
