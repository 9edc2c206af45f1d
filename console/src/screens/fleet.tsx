// Fleet: is anything stopping my chips, or about to?
import { useMemo } from 'preact/hooks';
import { timeText } from '../base/time';
import { basisInLog, basisOfHead } from '../model/basis';
import { type Concern, concerns, nearestRanging, type Outlook, radiusKm } from '../model/outlook';
import type { Snapshot } from '../model/snapshot';
import { BasisLine, Mark } from '../parts/basis';
import { Badge, Card, Headline, IdLink, type Tone } from '../parts/blocks';
import { Forecast } from '../parts/forecast';
import { useSnapshot } from '../parts/hooks';
import { type Column, List } from '../parts/list';
import { DiscMap } from '../parts/map';
import { numberText, say, spanText } from '../words/language';
import { labelBasis, nextEvent, standingBasis, standingText, toneOf } from './chip-facts';
import { phaseOf, scopeText, WaitingTerms } from './orders';

type Counts = Record<Concern, number>;

const announcedShown = 5;

function countsOf(outlooks: Outlook[]): Counts {
  const counts = {
    faulty: 0,
    stopped: 0,
    stopping: 0,
    restricting: 0,
    silent: 0,
    unchecked: 0,
    working: 0,
  };
  for (const { concern } of outlooks) counts[concern]++;
  return counts;
}

function answerOf({ isSure, watch }: Snapshot, counts: Counts, announced: number): [Tone, string] {
  const unknown = counts.silent + counts.unchecked;
  if (counts.faulty) return ['bad', say('fleet.faulty', counts.faulty)];
  if (counts.stopped) return ['bad', say('fleet.stopped', counts.stopped)];
  if (counts.stopping) return ['warn', say('fleet.stopping', counts.stopping)];
  if (!isSure || watch.fleet.checked === 0) return ['plain', say('fleet.unsure')];
  if (announced || counts.restricting) return ['warn', say('fleet.announced')];
  return unknown ? ['plain', say('fleet.unknown', unknown)] : ['good', say('fleet.fine')];
}

function Answer({ counts }: { counts: Counts }) {
  const snapshot = useSnapshot();
  const { book, log, fleet } = snapshot.watch;
  const announced = [...book.proven.values()].filter(
    (order) => phaseOf(order, snapshot) === 'announced',
  );
  const [tone, text] = answerOf(snapshot, counts, announced.length);
  return (
    <Headline tone={tone} text={text}>
      {announced.slice(0, announcedShown).map((order) => (
        <p key={order.hash}>
          <a href={`#/order/${order.hash}`}>
            {say(`kind.${order.kind}`)} · {scopeText(order)}
          </a>{' '}
          · {say('bindsIn', spanText(order.binds - snapshot.now))}{' '}
          {order.reason && (
            <q>
              <bdi>{order.reason}</bdi>
            </q>
          )}{' '}
          <Mark {...basisInLog(order)} />
        </p>
      ))}
      <WaitingTerms />
      {announced.length > announcedShown && <a href="#/orders?phase=announced">{say('all')}</a>}
      <p class="quiet">
        {say(
          'checkedSoFar',
          fleet.checked,
          fleet.chips.size,
          log.progress?.read ?? log.entries.length,
        )}
      </p>
      {snapshot.isSure && announced.length === 0 && log.head && (
        <BasisLine {...basisOfHead(log.head)} />
      )}
    </Headline>
  );
}

function columnsOf(snapshot: Snapshot): Column<Outlook>[] {
  return [
    {
      title: say('chip'),
      text: ({ chip }) => chip.id,
      view: ({ chip }) => <IdLink to="chip" id={chip.id} />,
    },
    {
      title: say('standing'),
      text: standingText,
      basis: standingBasis,
      view: (row) => <Badge tone={toneOf(row.concern, snapshot)}>{standingText(row)}</Badge>,
    },
    { title: say('serial'), text: ({ serial }) => serial, basis: labelBasis },
    { title: say('model'), text: ({ model }) => model, basis: labelBasis },
    {
      title: say('nextEvent'),
      text: (row) => nextEvent(row, snapshot.now)?.text ?? '',
      basis: (row) => nextEvent(row, snapshot.now),
    },
    {
      title: say('fromBeacon'),
      text: ({ chip }) => {
        const ranging = nearestRanging(chip);
        return ranging ? `≤ ${numberText(radiusKm(ranging))} km` : say('unknown');
      },
      basis: ({ chip }) => {
        const ranging = nearestRanging(chip);
        return ranging && { by: 'signed', asOf: ranging.time };
      },
    },
    { title: say('asOf'), text: ({ time }) => timeText(time) },
  ];
}

export function FleetScreen() {
  const snapshot = useSnapshot();
  const { outlooks } = snapshot;
  const counts = useMemo(() => countsOf(outlooks), [outlooks]);
  const rangings = useMemo(
    () => outlooks.flatMap(({ chip }) => (chip.enrolment && nearestRanging(chip)) ?? []),
    [outlooks],
  );
  const options = concerns.map((concern) => [concern, say(`concern.${concern}`)] as const);
  return (
    <>
      <Answer counts={counts} />
      <div class="counts">
        {options.map(([concern, label]) => (
          <a
            key={concern}
            class={counts[concern] ? toneOf(concern, snapshot) : 'none'}
            href={`#/fleet?concern=${concern}`}
          >
            <b>{numberText(counts[concern])}</b> {label}
          </a>
        ))}
      </div>
      <div class="pair">
        <Card title={say('where')}>
          <DiscMap rangings={rangings} counted />
        </Card>
        <Card title={say('forecast')}>
          <Forecast outlooks={outlooks} />
        </Card>
      </div>
      <List
        name="chips"
        title={say('chips')}
        rows={outlooks}
        columns={columnsOf(snapshot)}
        facets={[{ name: 'concern', title: say('show'), options, of: ({ concern }) => concern }]}
        searched={(row) => `${row.chip.id} ${row.serial} ${row.model} ${standingText(row)}`}
        chipsOf={(rows) => rows.map(({ chip }) => chip.id)}
      />
    </>
  );
}
