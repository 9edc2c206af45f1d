// Times are milliseconds since 1970. They are shown in UTC unless the user chooses the local zone.
export const second = 1000;
export const minute = 60 * second;
export const hour = 60 * minute;
export const day = 24 * hour;

const zoneKey = 'daymark-zone';
let isLocal = typeof document !== 'undefined' && localStorage.getItem(zoneKey) === 'local';

export const chosenZone = () => (isLocal ? 'local' : 'utc');

/** The browser remembers the choice. */
export function chooseZone(zone: string) {
  localStorage.setItem(zoneKey, zone);
  isLocal = zone === 'local';
}

/** Runs synchronous `work` with all times in UTC, for files that other people read. */
export function inUtc<T>(work: () => T): T {
  const before = isLocal;
  isLocal = false;
  try {
    return work();
  } finally {
    isLocal = before;
  }
}

/** By how many milliseconds the chosen zone is ahead of UTC at that time. */
export function zoneOffset(time: number): number {
  return isLocal ? -new Date(time).getTimezoneOffset() * minute : 0;
}

function format(time: number): string {
  const offset = zoneOffset(time);
  const date = new Date(time + offset);
  if (!time || Number.isNaN(date.getTime())) return '';
  const zone = offset
    ? (offset < 0 ? '-' : '+') + new Date(Math.abs(offset)).toISOString().slice(11, 16)
    : 'Z';
  return date.toISOString().slice(0, 16).replace('T', ' ') + zone;
}

/** Neighbours in a long list mostly share their minute, and a search reads all of them. */
let last = { minutes: 0, isLocal, text: '' };

/** "2026-03-01 12:00Z" or "2026-03-01 20:00+08:00"; empty for 0 and for an invalid time. */
export function timeText(time: number): string {
  const minutes = Math.floor(time / minute);
  if (minutes !== last.minutes || isLocal !== last.isLocal)
    last = { minutes, isLocal, text: format(minutes * minute) };
  return last.text;
}

export function sleep(span: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, span));
}
