// The names of countries and cities, from the table that `daymark locate` uses (data/places/README.md).
import { geoDistance } from 'd3-geo';
import table from '../../../data/places/names.tsv';
import type { Ranging } from '../core/questions';
import { radiusKm } from '../model/outlook';
import { language } from '../words/language';
import labelPoints from './country-labels.json';

export type Point = [longitude: number, latitude: number];

export interface Place {
  name: string;
  point: Point;
}

/** The city nearest to a beacon, or the beacon itself if no city is near. */
export interface Site extends Place {
  kmFromBeacon: number;
  /** Unlike the name, it is unique. */
  key: string;
}

const nearKm = 100;
/** The Earth's largest radius of curvature, so that no distance is understated. */
const earthKm = 6400;
const column = { en: 2, 'zh-Hans': 3, 'zh-Hant': 4 }[language];
const rows = table.split('\n').map((line) => line.split('\t'));
const countryRows = new Map(
  rows.filter(([kind]) => kind === 'country').map((row) => [row[1], row]),
);

const pointOf = (latLon = '') => latLon.split(',').map(Number).reverse() as Point;

/** The largest first. A huge country appears at several points, of which a map uses one. */
export const countries = Object.entries(labelPoints).flatMap(([code, points]) =>
  points
    .split(' ')
    .map((one): Place => ({ name: countryRows.get(code)?.[column] ?? '', point: pointOf(one) })),
);

/** The largest first. A city is never assigned to a country on the screen. */
export const cities = rows
  .filter(([kind]) => kind === 'city')
  .map((row) => {
    // A city state may have its Chinese name only as a country.
    const country = countryRows.get(row[1]);
    const name = (country?.[2] === row[column] ? country : row)?.[column] ?? '';
    // Districts and obscure entries seldom have a translated name.
    const isWellKnown = row[2] !== row[3] || row[2] === country?.[2];
    return { name, isWellKnown, point: pointOf(row[5]) };
  });

export function beaconPoint({ longitudeE7, latitudeE7 }: Ranging): Point {
  return [longitudeE7 / 1e7, latitudeE7 / 1e7];
}

function findSite(ranging: Ranging): Site {
  const point = beaconPoint(ranging);
  const [nearest] = cities
    .map((city) => ({ ...city, kmFromBeacon: Math.ceil(geoDistance(point, city.point) * earthKm) }))
    .filter(({ kmFromBeacon }) => kmFromBeacon <= nearKm)
    .sort((a, b) => a.kmFromBeacon - b.kmFromBeacon);
  const site = nearest ?? { name: ranging.beacon, point, kmFromBeacon: 0 };
  return { ...site, key: site.point.join() };
}

const known: { at: Ranging; site: Site }[] = [];

/** Each beacon is looked up once, because a filter calls this for every GPU. */
export function siteOf(ranging: Ranging): Site {
  const { beacon, longitudeE7, latitudeE7 } = ranging;
  const found = known.find(
    ({ at }) =>
      at.longitudeE7 === longitudeE7 && at.latitudeE7 === latitudeE7 && at.beacon === beacon,
  );
  const site = found?.site ?? findSite(ranging);
  if (!found) known.push({ at: ranging, site });
  return site;
}

/** The round trip bounds the distance from the beacon, so the way from there to the city is added. */
export function kmFromSite(ranging: Ranging): number {
  return radiusKm(ranging) + siteOf(ranging).kmFromBeacon;
}
