// The next days, if nothing more is ordered and no licence is renewed.
import { useEffect, useMemo, useRef } from 'preact/hooks';
import uPlot from 'uplot';
import { day, hour, timeText } from '../base/time';
import { basisOfHead } from '../model/basis';
import type { Outlook } from '../model/outlook';
import { say } from '../words/language';
import { BasisLine } from './basis';
import { useSnapshot } from './hooks';

type Span = [from: number, to: number];

const hoursAhead = 10 * 24;
const height = 215;

/** How many of the spans cover each hour from `start` on. */
function coverage(spans: Span[], start: number): number[] {
  const changes = new Map<number, number>();
  const change = (time: number, by: number) => {
    const at = Math.max(0, Math.ceil((time - start) / hour));
    changes.set(at, (changes.get(at) ?? 0) + by);
  };
  for (const [from, to] of spans) {
    change(from, 1);
    change(to, -1);
  }
  let count = 0;
  return Array.from({ length: hoursAhead }, (_, at) => (count += changes.get(at) ?? 0));
}

/** Without overlap, so that a chip counts once. */
function suspendedSpans({ suspensions }: Outlook): Span[] {
  let reached = 0;
  return suspensions.map(({ order, ends }) => [
    Math.max(reached, order.binds),
    (reached = Math.max(reached, ends)),
  ]);
}

function seriesOf(outlooks: Outlook[], start: number): uPlot.AlignedData {
  const licensed = outlooks.flatMap(({ chip: { leaf } }): Span[] =>
    leaf && !leaf.denied ? [[0, leaf.notAfter]] : [],
  );
  const times = Array.from({ length: hoursAhead }, (_, at) => start + at * hour);
  return [times, coverage(licensed, start), coverage(outlooks.flatMap(suspendedSpans), start)];
}

function optionsFor(box: HTMLElement): uPlot.Options {
  const colour = (name: string) => () => getComputedStyle(box).getPropertyValue(name);
  const axis = {
    stroke: colour('--quiet'),
    grid: { stroke: colour('--line'), width: 1 },
    ticks: { show: false },
  };
  const line = { width: 2, paths: uPlot.paths.stepped?.({ align: 1 }), points: { show: false } };
  const wholeNumbers = [1, 10, 100, 1e3, 1e4, 1e5].flatMap((power) => [
    power,
    2 * power,
    5 * power,
  ]);
  return {
    width: box.clientWidth,
    height,
    cursor: { show: false },
    legend: { live: false },
    scales: {
      x: { time: false },
      y: { range: (_plot, _least, most) => [0, Math.max(1, most) * 1.1] },
    },
    axes: [
      {
        ...axis,
        size: 30,
        incrs: [day, 2 * day, 5 * day],
        values: (_, times) => times.map((time) => timeText(time).slice(5, 10)),
      },
      { ...axis, incrs: wholeNumbers },
    ],
    series: [
      {},
      { ...line, label: say('withLicence'), stroke: colour('--accent') },
      {
        ...line,
        label: say('standing.suspended'),
        stroke: colour('--bad'),

        dash: [6, 3],
      },
    ],
  };
}

export function Forecast({ outlooks }: { outlooks: Outlook[] }) {
  const { now, watch, isSure } = useSnapshot();
  const box = useRef<HTMLDivElement>(null);
  const start = now - (now % hour);
  const data = useMemo(() => seriesOf(outlooks, start), [outlooks, start]);
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches;
  useEffect(() => {
    const element = box.current;
    if (!element) return;
    const plot = new uPlot(optionsFor(element), data, element);
    const sizes = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height }));
    sizes.observe(element);
    return () => {
      sizes.disconnect();
      plot.destroy();
    };
  }, [data.join(), isDark]);
  const isEmpty = data.slice(1).every((counts) => !Array.from(counts).some(Boolean));
  if (isEmpty) return <p class="quiet">{say('noForecast')}</p>;
  return (
    <>
      <div class="plot" ref={box} role="img" aria-label={say('forecastNote')} />
      <p class="quiet">{say('forecastNote')}</p>
      {isSure && watch.log.head && <BasisLine {...basisOfHead(watch.log.head)} />}
    </>
  );
}
