// The fleet's usage over time: a row of small charts for the fleet's screen, and a screen of its own.
import { useMemo, useState } from 'preact/hooks';
import { chosenZone, day, hour, minute, second, timeText } from '../base/time';
import { ApiError } from '../model/api';
import type { Interval, Usage } from '../model/usage';
import { AllowanceBar, shareText } from '../parts/allowance';
import { Mark } from '../parts/basis';
import { Empty } from '../parts/blocks';
import { Curve } from '../parts/curve';
import { type Outcome, useSnapshot } from '../parts/hooks';
import { filterOf, setFilters } from '../parts/route';
import { useUsage } from '../parts/use-usage';
import { numberText, say } from '../words/language';
import { Accounts } from './usage-accounts';

const ranges = [
  { name: '3h', span: 3 * hour, step: minute },
  { name: '24h', span: day, step: 10 * minute },
  { name: '7d', span: 7 * day, step: hour },
  { name: '30d', span: 30 * day, step: 4 * hour },
] as const;
type Range = (typeof ranges)[number];

interface Metric {
  name: 'utilisation' | 'power' | 'hours';
  /** The value in an interval, or its lower and upper bound. It is empty if that is unknown. */
  of: (interval: Interval, step: number) => number[];
  text: (value: number) => string;
  top?: number;
}

const rounded = (value: number) =>
  numberText(value < 100 ? Number(value.toPrecision(3)) : Math.round(value));

function powerText(watts: number): string {
  if (watts >= 1e6) return `${rounded(watts / 1e6)} MW`;
  return watts >= 1e3 ? `${rounded(watts / 1e3)} kW` : `${rounded(watts)} W`;
}

const metrics: Metric[] = [
  {
    name: 'utilisation',
    of: ({ teraops_low, teraops_high, teraops_peak }) =>
      teraops_peak ? [teraops_low / teraops_peak, teraops_high / teraops_peak] : [],
    text: (share) => `${Math.round(100 * share)}%`,
    top: 1,
  },
  {
    name: 'power',
    of: ({ joules }, step) => (joules ? [(joules * second) / step] : []),
    text: powerText,
  },
  { name: 'hours', of: ({ gpu_ms }, step) => [gpu_ms / step], text: rounded },
];

/** The last day, unless the fleet is so new that only minutes make a curve. */
function usualRange(usage?: Usage): Range {
  const [short, usual] = ranges;
  const count = ({ step }: Range) => usage?.history.get(step)?.length ?? 0;
  return count(usual) < 12 && count(short) > 0 ? short : usual;
}

function Charts({
  intervals,
  step,
  isLarge,
}: {
  intervals: Interval[];
  step: number;
  isLarge: boolean;
}) {
  const [cursor, setCursor] = useState<number>();
  const from = intervals[0]?.start ?? 0;
  const to = (intervals.at(-1)?.start ?? 0) + step;
  const shown = cursor ?? to - step;
  const current = intervals.find(({ start }) => start === shown);
  const totalHours = intervals.reduce((sum, { gpu_ms }) => sum + gpu_ms, 0) / hour;
  const chart = ({ name, of, text, top }: Metric) => {
    const points = intervals.flatMap((one) => {
      const [low, high] = of(one, step);
      return low === undefined ? [] : [{ start: one.start, low, high: high ?? low }];
    });
    const value = [...new Set(current && of(current, step).map(text))]
      .join('–')
      .replace(/^0%–/, '≤ ');
    const isTotal = name === 'hours' && !cursor;
    const figure = name === 'hours' && value ? say('usage.perHour', value) : value;
    return (
      <section key={name} class="card usage-tile">
        <h2>{isLarge ? say(`usage.${name}`) : <a href="#/usage">{say(`usage.${name}`)}</a>}</h2>
        <p class="usage-figure" aria-live={cursor ? 'polite' : 'off'}>
          <b>{isTotal ? rounded(totalHours) : figure || say('unknown')}</b>{' '}
          <Mark by="server" asOf={shown + step} />
          <small>{isTotal ? say('usage.since', timeText(from)) : timeText(shown + step)}</small>
        </p>
        <Curve
          {...{ points, step, from, to, top, cursor }}
          onCursor={setCursor}
          scaleText={isLarge ? text : undefined}
          label={say('usage.chart', say(`usage.${name}`), timeText(from), timeText(to))}
        />
        {isLarge && <p class="usage-note">{say(`usage.${name}.means`)}</p>}
      </section>
    );
  };
  return <>{metrics.map(chart)}</>;
}

function AllowanceTile({
  usage: { total, fullest, allowances },
  isLarge,
}: {
  usage: Usage;
  isLarge: boolean;
}) {
  return (
    <section class="card usage-tile">
      <h2>{say('usage.allowance')}</h2>
      {fullest ? (
        <>
          <p class="usage-figure">
            <b>{shareText(total)}</b> <Mark by="server" asOf={total.asOf} />
            <small>{say('usage.sinceRenewal', allowances.size)}</small>
          </p>
          <AllowanceBar of={total} />
          <p class="usage-note">{say('usage.fullest', shareText(fullest))}</p>
        </>
      ) : (
        <p class="usage-note">{say('usage.noAllowance')}</p>
      )}
      {isLarge && <p class="usage-note">{say('usage.allowance.means')}</p>}
    </section>
  );
}

function absenceText(error?: Error): string {
  if (error instanceof ApiError && error.status === 403) return say('usage.denied');
  if (error instanceof ApiError && error.status === 404) return say('usage.tooOld');
  return error ? say('usage.failed', error.message) : say('loading');
}

function Tiles({
  value: usage,
  error,
  range,
  isLarge,
}: Outcome<Usage> & { range: Range; isLarge: boolean }) {
  const { now } = useSnapshot();
  // Filtering the list of GPUs does not draw the charts again.
  return useMemo(() => {
    if (!usage) return <p class="card quiet">{absenceText(error)}</p>;
    const intervals =
      usage.history.get(range.step)?.filter(({ start }) => start + range.step > now - range.span) ??
      [];
    const isNew = [...usage.history.values()].every(({ length }) => length === 0);
    return (
      <div class={isLarge ? 'usage-grid' : 'usage-row'}>
        {intervals.length > 0 ? (
          <Charts intervals={intervals} step={range.step} isLarge={isLarge} />
        ) : (
          <div class="card usage-none">
            <Empty title={say(isNew ? 'usage.none' : 'usage.noneInRange')}>
              <p>{say(isNew ? 'usage.none.hint' : 'usage.noneInRange.hint')}</p>
            </Empty>
          </div>
        )}
        <AllowanceTile usage={usage} isLarge={isLarge} />
      </div>
    );
  }, [usage, error, range, chosenZone()]);
}

export function FleetUsage() {
  const usage = useUsage();
  return <Tiles {...usage} range={usualRange(usage.value)} isLarge={false} />;
}

export function UsageScreen() {
  const usage = useUsage();
  const range = ranges.find(({ name }) => name === filterOf('range')) ?? usualRange(usage.value);
  return (
    <>
      {usage.value && (
        <div class="usage-head">
          <p class="quiet">{usage.error ? absenceText(usage.error) : say('usage.delay')}</p>
          <select
            aria-label={say('usage.range')}
            value={range.name}
            onChange={({ currentTarget }) => setFilters({ range: currentTarget.value })}
          >
            {ranges.map(({ name }) => (
              <option key={name} value={name}>
                {say(`usage.range.${name}`)}
              </option>
            ))}
          </select>
        </div>
      )}
      <Tiles {...usage} range={range} isLarge />
      <Accounts />
    </>
  );
}
