// Discs of verified rangings over the land. No border is drawn: the page judges none.
import {
  geoAzimuthalEqualArea,
  geoCentroid,
  geoCircle,
  geoEqualEarth,
  geoDistance,
  geoPath,
} from 'd3-geo';
import { useMemo } from 'preact/hooks';
import { feature } from 'topojson-client';
import type { GeometryCollection, Topology } from 'topojson-specification';
import atlas from 'world-atlas/land-110m.json';
import type { Ranging } from '../core/questions';
import { radiusKm } from '../model/outlook';
import { say } from '../words/language';
import { BasisLine } from './basis';
import { Empty } from './blocks';
import { useSnapshot } from './hooks';
import { mapHeight as height, MapLabels, mapWidth as width } from './map-labels';
import { beaconPoint, type Point, type Site, siteOf } from './places';

interface Disc {
  beacon: string;
  site: Site;
  centre: Point;
  /** The time of the oldest ranging. */
  asOf: number;
  km: number;
  chips: number;
}

const margin = 14;
/** Along a meridian at the equator, where a degree is shortest: discs are drawn no smaller than they are. */
const kmPerDegree = 110.5;
const surroundingsKm = 900;
const topology = atlas as unknown as Topology<{ land: GeometryCollection }>;
const land = feature(topology, topology.objects.land);

/** Discs of one beacon within a factor of two are one, as wide as the widest. */
function discsOf(rangings: Ranging[]): Disc[] {
  const discs = new Map<string, Disc>();
  for (const ranging of rangings) {
    const { beacon, time } = ranging;
    const km = radiusKm(ranging);
    const key = `${beacon} ${Math.ceil(Math.log2(Math.max(km, 100)))}`;
    const disc = discs.get(key) ?? {
      beacon,
      site: siteOf(ranging),
      centre: beaconPoint(ranging),
      asOf: time,
      km,
      chips: 0,
    };
    discs.set(key, {
      ...disc,
      asOf: Math.min(time, disc.asOf),
      km: Math.max(km, disc.km),
      chips: disc.chips + 1,
    });
  }
  return [...discs.values()].sort((a, b) => a.km - b.km);
}

function circle(centre: Disc['centre'], km: number) {
  return geoCircle()
    .center(centre)
    .radius(Math.min(179, km / kmPerDegree))();
}

function projectionFor(discs: Disc[]) {
  const middle = geoCentroid({
    type: 'MultiPoint',
    coordinates: discs.map(({ centre }) => centre),
  });
  const farEdge = ({ centre, km }: Disc) =>
    km + ((geoDistance(middle, centre) * 180) / Math.PI) * kmPerDegree;
  const reach = Math.max(surroundingsKm, ...discs.map(farEdge));
  const isRegional = reach < 60 * kmPerDegree;
  const projection = isRegional
    ? geoAzimuthalEqualArea().rotate([-middle[0], -middle[1]])
    : geoEqualEarth();
  return projection
    .fitExtent(
      [
        [margin, margin],
        [width - margin, height - margin],
      ],
      isRegional ? circle(middle, reach) : { type: 'Sphere' },
    )
    .clipExtent([
      [0, 0],
      [width, height],
    ]);
}

function drawing(discs: Disc[]) {
  const projection = projectionFor(discs);
  const path = geoPath(projection).pointRadius(3);
  return (
    <svg class="map" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={say('mapLabel')}>
      <path class="land" d={path(land) ?? ''} />
      {discs.map(({ centre, km }, i) => (
        <path key={i} class="disc" d={path(circle(centre, km)) ?? ''} />
      ))}
      <path
        class="beacon"
        d={path({ type: 'MultiPoint', coordinates: discs.map(({ centre }) => centre) }) ?? ''}
      />
      <MapLabels projection={projection} sites={discs.map(({ site }) => site)} />
    </svg>
  );
}

/** `counted`: each ranging is of another chip. */
export function DiscMap({ rangings, counted }: { rangings: Ranging[]; counted?: boolean }) {
  const discs = useMemo(() => discsOf(rangings), [rangings]);
  const picture = useMemo(() => discs.length > 0 && drawing(discs), [JSON.stringify(discs)]);
  const { areLocationsWithheld } = useSnapshot().watch.fleet;
  if (!picture && areLocationsWithheld)
    return (
      <Empty title={say('noPermission')}>
        <p>{say('locationsWithheld')}</p>
      </Empty>
    );
  if (!picture)
    return (
      <Empty title={say('siteUnknown')}>
        <p>{say('noBeaconReceipt')}</p>
      </Empty>
    );
  return (
    <div class="located">
      {picture}
      <div>
        <ul class="discs">
          {discs.map(({ km, beacon, site, chips }, i) => (
            <li key={i} title={say('within', km, beacon)}>
              {counted && <b>{say('chipCount', chips)} </b>}
              {say('withinPlace', km + site.kmFromBeacon, site.name)}
            </li>
          ))}
        </ul>
        <BasisLine by="signed" asOf={Math.min(...discs.map(({ asOf }) => asOf))} />
        <p class="caption">
          {say('discNote')} {say('mapCredit')}
        </p>
      </div>
    </div>
  );
}
