// Describes a restriction that an enrolment carries over to a new chip ID (PROTOCOL §14.4).
import { timeText } from '../base/time';
import type { Carried } from '../core/signing';
import { say } from '../words/language';

export function carriedText({ kind, from, until }: Carried, now: number): string {
  const [starts, ends] = [new Date(from).getTime(), new Date(until).getTime()];
  const what = say(`carried.${kind}`);
  return starts > now
    ? say('carried.later', what, timeText(starts), timeText(ends))
    : say('carried.now', what, timeText(ends));
}
