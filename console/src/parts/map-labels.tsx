// Writes as many place names on a map as fit without overlapping.
import type { GeoProjection } from 'd3-geo';
import { cities, countries, type Place } from './places';

export const [mapWidth, mapHeight] = [440, 210];
/** In the map's units, as in fleet.css. */
const fontSize = 12;
const lineHeight = 15;
const labelsMax = { site: Infinity, country: 7, city: 5 };

interface Label {
  kind: keyof typeof labelsMax;
  name: string;
  /** The place itself. */
  x: number;
  y: number;
  /** The text is left of the place (-1), centred on it (0) or right of it (1). */
  side: number;
  left: number;
  right: number;
}

/** An estimate that is generous enough for wide fonts. */
function textWidth(text: string): number {
  const wide = text.match(/[\p{Script=Han}MWmw]/gu)?.length ?? 0;
  return fontSize * (wide + 0.64 * (text.length - wide));
}

function fits({ name, left, right, y }: Label, placed: Label[]): boolean {
  const isInside = left > 0 && right < mapWidth && y > fontSize && y < mapHeight - fontSize;
  const collides = (other: Label) =>
    other.name === name ||
    (Math.abs(other.y - y) < lineHeight && other.left < right && left < other.right);
  return isInside && !placed.some(collides);
}

function layOut(projection: GeoProjection, sites: Place[]): Label[] {
  const placed: Label[] = [];
  const add = (kind: Label['kind'], places: Place[], sides: number[]) => {
    const limit = placed.length + labelsMax[kind];
    for (const { name, point } of places) {
      const [x, y] = projection(point) ?? [NaN, NaN];
      const half = textWidth(name) / 2 + 8;
      const label = sides
        .map((side) => {
          const middle = x + side * (half - 4);
          return { kind, name, x, y, side, left: middle - half, right: middle + half };
        })
        .find((one) => fits(one, placed));
      if (label && placed.push(label) >= limit) return;
    }
  };
  add('site', sites, [1, -1]);
  add('country', countries, [0]);
  add(
    'city',
    cities.filter((city) => city.isWellKnown),
    [1, -1],
  );
  return placed;
}

/** `sites` take precedence over countries, and countries over other cities. */
export function MapLabels({ projection, sites }: { projection: GeoProjection; sites: Place[] }) {
  return layOut(projection, sites).map(({ kind, name, x, y, side }) => (
    <g key={name} class={kind}>
      {kind === 'city' && <circle cx={x} cy={y} r={1.5} />}
      <text x={x + 6 * side} y={y + 4} text-anchor={['end', 'middle', 'start'][side + 1]}>
        {name}
      </text>
    </g>
  ));
}
