// The fleet's list of GPUs: its columns, its groups, and the orders for a selection.
import { timeText } from '../base/time';
import { standings } from '../core/questions';
import type { Basis } from '../model/basis';
import { targetsMax } from '../model/drafts';
import { gateOf, isRestricted } from '../model/enforcement';
import { chipName } from '../model/fleet';
import { concerns, countConcerns, type Outlook, radiusKm } from '../model/outlook';
import type { Snapshot } from '../model/snapshot';
import { allowanceColumn } from '../parts/allowance';
import { Badge } from '../parts/blocks';
import { useSnapshot } from '../parts/hooks';
import { List } from '../parts/list';
import { kmFromSite, siteOf } from '../parts/places';
import type { TextOf } from '../parts/search';
import type { Column, Grouping } from '../parts/table';
import { numberText, say } from '../words/language';
import {
  labelBasis,
  nameBasis,
  nextEvent,
  standingBasis,
  standingText,
  toneOf,
  upcoming,
} from './chip-facts';

const rangingBasis = ({ ranging }: Outlook): Basis | undefined =>
  ranging && { by: 'signed', asOf: ranging.time };

const name: Column<Outlook> = {
  title: say('hostAndGpu'),
  text: ({ chip }) => chipName(chip),
  view: ({ chip }) => (
    <a class="gpu-name" href={`#/chip/${chip.id}`}>
      {chipName(chip)}
    </a>
  ),
  sort: { name: 'name', keyOf: ({ chip }) => chip.position },
};
const serial: Column<Outlook> = {
  title: say('serial'),
  text: (row) => row.serial,
  basis: labelBasis,
};
const model: Column<Outlook> = {
  title: say('model'),
  text: (row) => row.model,
  basis: labelBasis,
  sort: { name: 'model', keyOf: (row) => row.model },
};
const asOf: Column<Outlook> = { title: say('asOf'), text: ({ time }) => timeText(time) };
const distance: Column<Outlook> = {
  title: say('fromBeacon'),
  text: ({ ranging }) => (ranging ? `≤ ${numberText(radiusKm(ranging))} km` : say('unknown')),
  basis: rangingBasis,
};

const noPlace = ({ watch }: Snapshot, otherwise: 'unknown' | 'siteUnknown') =>
  say(watch.fleet.areLocationsWithheld ? 'noPermission' : otherwise);

const placeColumn = (snapshot: Snapshot): Column<Outlook> => ({
  title: say('where'),
  text: ({ ranging }) =>
    ranging
      ? say('withinPlace', kmFromSite(ranging), siteOf(ranging).name)
      : noPlace(snapshot, 'unknown'),
  basis: rangingBasis,
  sort: {
    name: 'place',
    keyOf: ({ ranging }) => ranging && `${siteOf(ranging).name} ${kmFromSite(ranging)}`,
  },
});

const gateColumn = ({ now }: Snapshot): Column<Outlook> => ({
  title: say('gate.title'),
  text: (row) => say(`gate.${gateOf(row, now)}`),
  view: (row) => isRestricted(row) && say(`gate.${gateOf(row, now)}`),
  basis: ({ chip }) => chip.gate && { by: 'server', asOf: 0 },
});

/** On the screen, only the state has a mark. The CSV and the GPU's page have the others. */
const unmarked = (column: Column<Outlook>) => ({ ...column, basis: undefined });

function columnsOf(snapshot: Snapshot): Record<'columns' | 'csvColumns', Column<Outlook>[]> {
  const standing: Column<Outlook> = {
    title: say('standing'),
    text: standingText,
    basis: standingBasis,
    view: (row) => <Badge tone={toneOf(row.concern, snapshot)}>{standingText(row)}</Badge>,
    sort: {
      name: 'state',
      keyOf: (row) =>
        concerns.indexOf(row.concern) * standings.length + standings.indexOf(row.standing),
    },
  };
  const next: Column<Outlook> = {
    title: say('nextEvent'),
    text: (row) => nextEvent(row, snapshot.now)?.text ?? '',
    basis: (row) => nextEvent(row, snapshot.now),
    sort: { name: 'next', keyOf: (row) => upcoming(row, snapshot.now)?.time },
  };
  const allowance = allowanceColumn(snapshot);
  const place = placeColumn(snapshot);
  const gate = gateColumn(snapshot);
  return {
    columns: [
      { ...name, below: unmarked(serial) },
      { ...standing, below: asOf },
      unmarked(model),
      unmarked(place),
      { ...unmarked(next), below: unmarked(gate) },
      unmarked(allowance),
    ],
    // Released columns keep their positions, so new ones go at the end.
    csvColumns: [
      { title: say('chip'), text: ({ chip }) => chip.id },
      standing,
      serial,
      model,
      next,
      distance,
      asOf,
      { title: say('hostName'), text: ({ chip }) => chip.name?.host ?? '', basis: nameBasis },
      { title: say('gpuName'), text: ({ chip }) => chip.name?.gpu ?? '', basis: nameBasis },
      place,
      allowance,
      gate,
    ],
  };
}

function Summary({ rows }: { rows: Outlook[] }) {
  const snapshot = useSnapshot();
  const counts = countConcerns(rows);
  return (
    <>
      <span>{say('chipCount', rows.length)}</span>
      {concerns
        .filter((concern) => counts[concern])
        .map((concern) => (
          <Badge key={concern} tone={toneOf(concern, snapshot)}>
            {numberText(counts[concern])} {say(`concern.${concern}`)}
          </Badge>
        ))}
    </>
  );
}

const byHost: Grouping<Outlook> = {
  name: 'host',
  title: say('hostName'),
  keyOf: ({ chip }) => chip.name?.host ?? '',
  describe: (rows) => ({
    title: rows[0].chip.name?.host ?? say('hostUnknown'),
    basis: nameBasis(rows[0]),
    summary: <Summary rows={rows} />,
  }),
};

/** The authority knows no sites. GPUs share one if their nearest beacons are at the same city. */
const bySite = (snapshot: Snapshot): Grouping<Outlook> => ({
  name: 'site',
  title: say('siteByBeacon'),
  keyOf: ({ ranging }) => (ranging ? siteOf(ranging).key : ''),
  describe: (rows) => {
    const summary = <Summary rows={rows} />;
    const rangings = rows.flatMap(({ ranging }) => ranging ?? []);
    if (!rangings[0]) return { title: noPlace(snapshot, 'siteUnknown'), summary };
    const km = rangings.reduce((most, one) => Math.max(most, kmFromSite(one)), 0);
    const oldest = rangings.reduce((least, { time }) => Math.min(least, time), Infinity);
    const title = say('withinPlace', km, siteOf(rangings[0]).name);
    return { title, basis: { by: 'signed', asOf: oldest }, summary };
  },
});

function OrderLinks({ rows }: { rows: Outlook[] }) {
  const { outlooks, watch } = useSnapshot();
  const link = (kind: 'suspend' | 'resume' | 'release', scope: string) => (
    <a class="button" href={`#/draft?kind=${kind}&${scope}`}>
      {say(`selection.${kind}`)}
    </a>
  );
  if (rows.length <= targetsMax) {
    const scope = `chips=${rows.map(({ chip }) => chip.id).join()}`;
    return [link('suspend', scope), link('resume', scope), link('release', scope)];
  }
  const isWholeFleet = watch.fleet.isListed && rows.length === outlooks.length;
  return (
    <>
      {isWholeFleet && [link('suspend', 'fleet=yes'), link('resume', 'fleet=yes')]}
      <p>{say(isWholeFleet ? 'selection.wholeFleet' : 'selection.tooLarge', targetsMax)}</p>
    </>
  );
}

const searchedAt = (now: number): TextOf<Outlook>[] => [
  (row) => row.serial,
  (row) => row.model,
  ({ chip }) => chipName(chip),
  ({ chip }) => chip.id,
  standingText,
  (row) => (row.suspensions[0] && nextEvent(row, now)?.text) ?? '',
  ({ ranging }) => (ranging ? siteOf(ranging).name : ''),
];

export function FleetList() {
  const snapshot = useSnapshot();
  const options = concerns.map((concern) => [concern, say(`concern.${concern}`)] as const);
  return (
    <List
      name="chips"
      title={say('chips')}
      rows={snapshot.outlooks}
      {...columnsOf(snapshot)}
      facets={[{ name: 'concern', title: say('show'), options, of: ({ concern }) => concern }]}
      groupings={[byHost, bySite(snapshot)]}
      searched={searchedAt(snapshot.now)}
      chipsOf={(rows) => rows.map(({ chip }) => chip.id)}
      selectable={{ idOf: ({ chip }) => chip.id, actions: (rows) => <OrderLinks rows={rows} /> }}
    />
  );
}
