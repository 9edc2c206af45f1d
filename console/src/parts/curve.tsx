// A quantity over time, as a line.
import { timeText } from '../base/time';

export interface Point {
  start: number;
  value: number;
}

interface CurveProps {
  /** Each lasts `step`. The line has a gap where one is missing. */
  points: Point[];
  step: number;
  from: number;
  to: number;
  /** The top of the scale, if it is fixed. */
  top?: number;
  /** Without it, the chart has no axes. */
  scaleText?: (value: number) => string;
  label: string;
  /** The start of the interval that the user points at. */
  cursor?: number;
  onCursor: (start?: number) => void;
}

/** A round number with some room above `most`. */
function roundTop(most: number): number {
  const unit = 10 ** Math.floor(Math.log10(most || 1));
  return unit * ([1.2, 1.6, 2, 3, 4, 6, 8, 10].find((one) => one * unit > most * 1.05) ?? 12);
}

function unbrokenRuns(points: Point[], step: number): Point[][] {
  const runs: Point[][] = [];
  points.forEach((point, i) => {
    if (points[i - 1]?.start !== point.start - step) runs.push([]);
    runs.at(-1)?.push(point);
  });
  return runs;
}

function Shapes({ points, step, from, to, cursor, most }: CurveProps & { most: number }) {
  const x = (time: number) => (100 * (time - from)) / (to - from);
  // The line passes through the middle of each interval, and goes on to both ends of its run.
  const line = (run: Point[], value: (point: Point) => number) =>
    run.flatMap((point, i) =>
      [i === 0 ? 0 : 0.5, 0.5, i === run.length - 1 ? 1 : 0.5].map(
        (part) => `${x(point.start + part * step)},${100 - (100 * value(point)) / most}`,
      ),
    );
  return (
    <>
      {unbrokenRuns(points, step).map((run, i) => {
        const upper = line(run, ({ value }) => value);
        return (
          <g key={i}>
            <polygon points={[...upper, ...line(run, () => 0).reverse()].join(' ')} />
            <polyline points={upper.join(' ')} />
          </g>
        );
      })}
      {cursor && <path class="curve-cursor" d={`M${x(cursor + step / 2)} 0V100`} />}
    </>
  );
}

export function Curve(props: CurveProps) {
  const { points, step, from, to, top, scaleText, label, cursor, onCursor } = props;
  const most = top ?? roundTop(Math.max(0, ...points.map(({ value }) => value)));
  const moveTo = (time: number) =>
    onCursor(Math.max(from, Math.min(to - step, time - (time % step))));
  const follow = ({ clientX, currentTarget }: { clientX: number; currentTarget: Element }) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    moveTo(from + Math.round(((to - from) * (clientX - left)) / width));
  };
  const onKey = ({ key }: KeyboardEvent) => {
    const direction = { ArrowLeft: -1, ArrowRight: 1 }[key];
    if (direction) moveTo((cursor ?? to) + direction * step);
  };
  return (
    <div
      class={scaleText ? 'curve large' : 'curve'}
      role="img"
      aria-label={label}
      tabIndex={scaleText && 0}
      onKeyDown={onKey}
      onBlur={() => onCursor()}
    >
      {scaleText && (
        <div class="curve-scale">
          {[most, most / 2, 0].map((value) => (
            <span key={value}>{scaleText(value)}</span>
          ))}
        </div>
      )}
      <svg
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        onPointerDown={follow}
        onPointerMove={follow}
        onMouseLeave={() => onCursor()}
      >
        <path class="curve-grid" d={scaleText ? 'M0 0H100M0 50H100M0 100H100' : 'M0 100H100'} />
        <Shapes {...props} most={most} />
      </svg>
      {scaleText && (
        <div class="curve-times">
          {(to - from < 4 * step ? [0, 1] : [0, 0.25, 0.5, 0.75, 1]).map((part) => (
            <span key={part}>{timeText(from + part * (to - from)).slice(5, 16)}</span>
          ))}
        </div>
      )}
    </div>
  );
}
