// Usage over time: a row of small charts for the fleet's screen, and a screen of its own.
import { useMemo, useState } from 'preact/hooks';
import { chosenZone, day, hour, minute, second, timeText } from '../base/time';
import { ApiError } from '../model/api';
import { type Chip, chipName } from '../model/fleet';
import { type Interval, regroup, type Series, type Usage } from '../model/usage';
import { AllowanceBar, shareText } from '../parts/allowance';
import { Mark } from '../parts/basis';
import { Empty } from '../parts/blocks';
import { Curve } from '../parts/curve';
import { useSnapshot } from '../parts/hooks';
import { filterOf, setFilters } from '../parts/route';
import { useHours, useUsage } from '../parts/use-usage';
import { language, numberText, say } from '../words/language';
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
  /** The value in an interval of that length, if it is known. */
  of: (interval: Interval, length: number) => number | undefined;
  text: (value: number) => string;
  top?: number;
}

const rounded = (value: number) =>
  numberText(value < 100 ? Number(value.toPrecision(3)) : Math.round(value));

function powerText(watts: number): string {
  if (watts >= 1e6) return `${rounded(watts / 1e6)} MW`;
  return watts >= 1e3 ? `${rounded(watts / 1e3)} kW` : `${rounded(watts)} W`;
}

const utilisation: Metric = {
  name: 'utilisation',
  of: ({ known_ms, busy_ms = 0 }) => (known_ms ? busy_ms / known_ms : undefined),
  text: (share) => `${Math.round(100 * share)}%`,
  top: 1,
};

const amounts: Metric[] = [
  {
    name: 'power',
    of: ({ joules, longest_ms }, length) =>
      joules ? (joules * second) / (longest_ms ?? length) : undefined,
    text: powerText,
  },
  { name: 'hours', of: ({ gpu_ms }, length) => gpu_ms / length, text: rounded },
];

/** The last day, unless the fleet is so new that only minutes make a curve. */
function usualRange(usage?: Usage): Range {
  const [short, usual] = ranges;
  const count = ({ step }: Range) => usage?.history.get(step)?.length ?? 0;
  return count(usual) < 12 && count(short) > 0 ? short : usual;
}

function Charts({
  series: { intervals, step, until },
  metrics,
  isLarge,
}: {
  series: Series;
  metrics: Metric[];
  isLarge: boolean;
}) {
  const [cursor, setCursor] = useState<number>();
  const from = intervals[0]?.start ?? 0;
  const to = (intervals.at(-1)?.start ?? 0) + step;
  const shown = cursor ?? to - step;
  const endOf = (start: number) => Math.min(start + step, until);
  const totalHours = intervals.reduce((sum, { gpu_ms }) => sum + gpu_ms, 0) / hour;
  const chart = ({ name, of, text, top }: Metric) => {
    const points = intervals.flatMap((one) => {
      const value = of(one, endOf(one.start) - one.start);
      return value === undefined ? [] : [{ start: one.start, value }];
    });
    const current = points.find(({ start }) => start === shown);
    const value = current ? text(current.value) : '';
    const isTotal = name === 'hours' && !cursor;
    const figure = name === 'hours' && value ? say('usage.perHour', value) : value;
    return (
      <section key={name} class="card usage-tile">
        <h2>{isLarge ? say(`usage.${name}`) : <a href="#/usage">{say(`usage.${name}`)}</a>}</h2>
        <p class="usage-figure" aria-live={cursor ? 'polite' : 'off'}>
          <b>{isTotal ? rounded(totalHours) : figure || say('unknown')}</b>{' '}
          <Mark by="server" asOf={endOf(shown)} />
          <small>{isTotal ? say('usage.since', timeText(from)) : timeText(endOf(shown))}</small>
        </p>
        {intervals.length === 0 ? (
          <p class="usage-note">{say('usage.noSummaries')}</p>
        ) : (
          <Curve
            {...{ points, step, from, to, top, cursor }}
            onCursor={setCursor}
            scaleText={isLarge ? text : undefined}
            label={say('usage.chart', say(`usage.${name}`), timeText(from), timeText(to))}
          />
        )}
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

function within({ span }: Range, now: number, series: Series): Series {
  const end = Math.max(now, series.intervals.at(-1)?.start ?? 0);
  const intervals = series.intervals.filter(({ start }) => start + series.step > end - span);
  return { ...series, intervals };
}

/** The charts that come from the hourly summaries of these GPUs, or else of all. */
function HourlyCharts(props: {
  range: Range;
  metrics: Metric[];
  isLarge: boolean;
  chips?: string[];
}) {
  const { range, chips, ...others } = props;
  const { now } = useSnapshot();
  const { value: hours, error } = useHours(Math.ceil(range.span / day) + 1, chips);
  if (!hours) return <p class="card quiet">{absenceText(error)}</p>;
  const step = Math.max(range.step, hour);
  const series = { ...hours, step, intervals: regroup(hours.intervals, step) };
  return <Charts {...others} series={within(range, now, series)} />;
}

function FleetTiles({ range, isLarge }: { range: Range; isLarge: boolean }) {
  const { now } = useSnapshot();
  const { value: usage, error } = useUsage();
  const { value: hours, error: hoursError } = useHours(Math.ceil(range.span / day) + 1);
  // Filtering the list of GPUs does not draw the charts again.
  return useMemo(() => {
    if (!usage) return <p class="card quiet">{absenceText(error)}</p>;
    const intervals = usage.history.get(range.step) ?? [];
    const series = within(range, now, { intervals, step: range.step, until: Infinity });
    const isNew = [...usage.history.values()].every(({ length }) => length === 0);
    return (
      <div class={isLarge ? 'usage-grid' : 'usage-row'}>
        <HourlyCharts {...{ range, isLarge }} metrics={[utilisation]} />
        {series.intervals.length > 0 ? (
          <Charts {...{ series, isLarge }} metrics={amounts} />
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
  }, [usage, error, hours, hoursError, range, chosenZone(), language]);
}

export function FleetUsage() {
  return <FleetTiles range={usualRange(useUsage().value)} isLarge={false} />;
}

/** `of` is a host's name or a chip ID. */
function ScopeChoice({ chips, of }: { chips: Chip[]; of: string }) {
  const host = chips.find(({ id }) => id === of)?.name?.host ?? of;
  const hosts = [...new Set(chips.flatMap(({ name }) => name?.host ?? []))];
  const gpus = chips.filter(({ id, name }) => id === of || name?.host === host);
  const inOrder = new Intl.Collator('en', { numeric: true });
  return (
    <select
      aria-label={say('usage.scope')}
      value={of}
      onChange={({ currentTarget }) => setFilters({ of: currentTarget.value })}
    >
      <option value="">{say('usage.wholeFleet')}</option>
      {gpus.map((chip) => (
        <option key={chip.id} value={chip.id}>
          {chipName(chip)}
        </option>
      ))}
      {hosts
        .sort((a, b) => inOrder.compare(a, b))
        .map((name) => (
          <option key={name}>{name}</option>
        ))}
    </select>
  );
}

export function UsageScreen() {
  const usage = useUsage();
  const range = ranges.find(({ name }) => name === filterOf('range')) ?? usualRange(usage.value);
  const all = [...useSnapshot().watch.fleet.chips.values()];
  const of = filterOf('of');
  const isOff = useHours(2).value?.isCollecting === false;
  const chips = all.filter(({ id, name }) => id === of || name?.host === of).map(({ id }) => id);
  return (
    <>
      {usage.value && (
        <div class="usage-head">
          <p class="quiet">{usage.error ? absenceText(usage.error) : say('usage.delay')}</p>
          <ScopeChoice chips={all} of={chips.length > 0 ? of : ''} />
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
      {isOff && <p class="notice warn">{say('usage.collectionOff')}</p>}
      {chips.length > 0 ? (
        <div class="usage-grid">
          <HourlyCharts {...{ range, chips }} metrics={[utilisation, ...amounts]} isLarge />
        </div>
      ) : (
        <FleetTiles range={range} isLarge />
      )}
      <Accounts />
    </>
  );
}
