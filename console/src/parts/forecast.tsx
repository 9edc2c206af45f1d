// A bar for each of the next days, with the GPUs that will be suspended or without a licence.
import { useMemo } from 'preact/hooks';
import { day, timeText, zoneOffset } from '../base/time';
import { type Prospect, prospectOf, prospects } from '../model/forecast';
import type { Outlook } from '../model/outlook';
import { numberText, say } from '../words/language';
import { Mark } from './basis';
import { useSnapshot } from './hooks';

const daysAhead = 10;

function daysOf(outlooks: Outlook[], now: number) {
  const midnight = (days: number) => {
    const wallClock = (Math.floor((now + zoneOffset(now)) / day) + days) * day;
    return wallClock - zoneOffset(wallClock - zoneOffset(now));
  };
  const affected = outlooks.filter((outlook) => prospectOf(outlook, now, Infinity) !== 'clear');
  return Array.from({ length: daysAhead }, (_, i) => {
    const [from, to] = [Math.max(now, midnight(i)), midnight(i + 1)];
    const counts = { suspended: 0, unlicensed: 0, clear: outlooks.length - affected.length };
    for (const outlook of affected) counts[prospectOf(outlook, from, to)]++;
    return { date: timeText((from + to) / 2).slice(5, 10), counts };
  });
}

export function Forecast({ outlooks }: { outlooks: Outlook[] }) {
  const { now, watch, isSure } = useSnapshot();
  const days = useMemo(() => daysOf(outlooks, now), [outlooks, zoneOffset(now)]);
  const shown = prospects.filter((prospect) => days.some(({ counts }) => counts[prospect]));
  const rangeOf = (prospect: Prospect) => {
    const all = days.map(({ counts }) => counts[prospect]);
    return [...new Set([Math.min(...all), Math.max(...all)])].map(numberText).join('–');
  };
  const isCounted = outlooks.length > 1;
  const isSigned = isSure && outlooks.every((outlook) => outlook.isSigned);
  const isManual =
    watch.health?.issues_licences === false && outlooks.some(({ chip }) => chip.leaf);
  return (
    <>
      <div class="forecast">
        {days.map(({ date, counts }) => {
          const present = prospects.filter((prospect) => counts[prospect]);
          const parts = present.map(
            (one) => `${say(`prospect.${one}`)} ${numberText(counts[one])}`,
          );
          const label = [date, ...parts].join(' · ');
          const restricted = outlooks.length - counts.clear;
          return (
            <div key={date} role="img" aria-label={label} title={label}>
              <b>{isCounted && restricted > 0 && numberText(restricted)}</b>
              {present.map((one) => (
                <i key={one} class={one} style={{ flexGrow: counts[one] }} />
              ))}
              <span>{date}</span>
            </div>
          );
        })}
      </div>
      <p class="forecast-key">
        {shown.map((one) => (
          <span key={one}>
            <i class={one} /> {say(`prospect.${one}`)} <b>{isCounted && rangeOf(one)}</b>
          </span>
        ))}
      </p>
      <p class="caption">
        {say(isManual ? 'assumesManualRenewal' : 'assumesRenewal')}{' '}
        <Mark by={isSigned ? 'signed' : 'server'} asOf={watch.log.head?.time ?? 0} />
      </p>
    </>
  );
}
