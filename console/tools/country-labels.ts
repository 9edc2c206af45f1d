// Converts data/borders/countries.txt, on standard input, to src/parts/country-labels.json: the
// points (LAT,LON) at which the map may write each country's name, the largest country first.
//   esbuild tools/country-labels.ts --bundle --platform=node --outfile=../build/labels.cjs
//   node ../build/labels.cjs <../data/borders/countries.txt | prettier --parser json
import { readFileSync } from 'node:fs';
import { geoArea, geoCentroid, geoContains } from 'd3-geo';

/** In steradians, about 60,000 km². A name would cover a smaller area, so only its cities are named. */
const areaMin = 0.0015;
/** Antarctica, Western Sahara and the areas without an ISO code, whose status is disputed. */
const unnamed = /^(AQ|EH|X.)$/;

function polygonOf(line: string) {
  const [count = 0, ...offsets] = line.split(' ').map(Number);
  let [east, north] = [0, 0];
  const ring = Array.from({ length: count }, (_, i) => [
    (east += offsets[2 * i] ?? 0) / 1e5,
    (north += offsets[2 * i + 1] ?? 0) / 1e5,
  ]);
  ring.push(...ring.slice(0, 1));
  const polygon = { type: 'Polygon' as const, coordinates: [ring] };
  if (geoArea(polygon) > 2 * Math.PI) ring.reverse();
  return polygon;
}

/** A regional map may not show the middle of a huge country, so it gets more points, far inland. */
function inlandPoints(polygon: ReturnType<typeof polygonOf>): number[][] {
  if (geoArea(polygon) < 100 * areaMin) return [];
  const grid = Array.from({ length: 45 * 16 }, (_, i): [number, number] => [
    (i % 45) * 8 - 176,
    Math.floor(i / 45) * 6 - 33,
  ]);
  return grid.filter(([east, north]) =>
    [-3, 3].every((x) => [-2, 2].every((y) => geoContains(polygon, [east + x, north + y]))),
  );
}

function labelOf(entry: string) {
  const code = entry.slice(0, 2);
  const [largest] = (entry.match(/^\d.*/gm) ?? [])
    .map(polygonOf)
    .sort((a, b) => geoArea(b) - geoArea(a));
  if (!largest || geoArea(largest) < areaMin || unnamed.test(code)) return [];
  // The centroid of a curved country can be abroad.
  const [east, north] = geoCentroid(largest);
  const point = [0, 1, -1, 2, -2]
    .map((shift): [number, number] => [Number((east + shift).toFixed(1)), Number(north.toFixed(1))])
    .find((one) => geoContains(largest, one));
  if (!point) return [];
  const points = [point, ...inlandPoints(largest)].map((one) => one.reverse().join()).join(' ');
  return [{ code, points, area: geoArea(largest) }];
}

const labels = readFileSync(0, 'utf8').split('\ncountry ').flatMap(labelOf);
labels.sort((a, b) => b.area - a.area);
console.log(JSON.stringify(Object.fromEntries(labels.map(({ code, points }) => [code, points]))));
