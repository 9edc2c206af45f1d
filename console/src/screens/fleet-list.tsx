// The fleet's list of GPUs: its columns, its groups, and the orders for a selection.
import { timeText } from '../base/time';
import type { Basis } from '../model/basis';
import { targetsMax } from '../model/drafts';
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
  basis: (row) => nameBasis(row) ?? labelBasis(row),
};
const serial: Column<Outlook> = {
  title: say('serial'),
  text: (row) => row.serial,
  basis: labelBasis,
};
const model: Column<Outlook> = { title: say('model'), text: (row) => row.model, basis: labelBasis };
const asOf: Column<Outlook> = { title: say('asOf'), text: ({ time }) => timeText(time) };
const distance: Column<Outlook> = {
  title: say('fromBeacon'),
  text: ({ ranging }) => (ranging ? `≤ ${numberText(radiusKm(ranging))} km` : say('unknown')),
  basis: rangingBasis,
};
const place: Column<Outlook> = {
  title: say('where'),
  text: ({ ranging }) =>
    ranging ? say('withinPlace', kmFromSite(ranging), siteOf(ranging).name) : say('unknown'),
  basis: rangingBasis,
};

function columnsOf(snapshot: Snapshot): Record<'columns' | 'csvColumns', Column<Outlook>[]> {
  const standing: Column<Outlook> = {
    title: say('standing'),
    text: standingText,
    basis: standingBasis,
    view: (row) => <Badge tone={toneOf(row.concern, snapshot)}>{standingText(row)}</Badge>,
  };
  const next: Column<Outlook> = {
    title: say('nextEvent'),
    text: (row) => nextEvent(row, snapshot.now)?.text ?? '',
    basis: (row) => nextEvent(row, snapshot.now),
  };
  const allowance = allowanceColumn(snapshot);
  return {
    columns: [
      { ...name, below: serial },
      { ...standing, below: asOf },
      model,
      place,
      next,
      allowance,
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
const bySite: Grouping<Outlook> = {
  name: 'site',
  title: say('siteByBeacon'),
  keyOf: ({ ranging }) => (ranging ? siteOf(ranging).key : ''),
  describe: (rows) => {
    const summary = <Summary rows={rows} />;
    const rangings = rows.flatMap(({ ranging }) => ranging ?? []);
    if (!rangings[0]) return { title: say('siteUnknown'), summary };
    const km = rangings.reduce((most, one) => Math.max(most, kmFromSite(one)), 0);
    const oldest = rangings.reduce((least, { time }) => Math.min(least, time), Infinity);
    const title = say('withinPlace', km, siteOf(rangings[0]).name);
    return { title, basis: { by: 'signed', asOf: oldest }, summary };
  },
};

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
      groupings={[byHost, bySite]}
      searched={searchedAt(snapshot.now)}
      chipsOf={(rows) => rows.map(({ chip }) => chip.id)}
      selectable={{ idOf: ({ chip }) => chip.id, actions: (rows) => <OrderLinks rows={rows} /> }}
    />
  );
}
