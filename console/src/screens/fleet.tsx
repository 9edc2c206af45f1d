// Fleet: is anything stopping my chips, or about to?
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { chosenZone } from '../base/time';
import { basisInLog, basisOfHead } from '../model/basis';
import { type Concern, concerns, countConcerns } from '../model/outlook';
import type { Snapshot } from '../model/snapshot';
import { BasisLine, Mark } from '../parts/basis';
import { Card, Empty, Headline, type Tone } from '../parts/blocks';
import { Forecast } from '../parts/forecast';
import { useSnapshot } from '../parts/hooks';
import { DiscMap } from '../parts/map';
import { numberText, say, spanText } from '../words/language';
import { toneOf } from './chip-facts';
import { FleetList } from './fleet-list';
import { Problems, problemsOf } from './fleet-problems';
import { phaseOf, scopeText, WaitingTerms } from './orders';
import { FleetUsage } from './usage';

type Counts = Record<Concern | 'problems', number>;

const announcedShown = 5;

function answerOf({ isSure, watch }: Snapshot, counts: Counts, announced: number): [Tone, string] {
  const unknown = counts.silent + counts.unchecked;
  if (counts.faulty) return ['bad', say('fleet.faulty', counts.faulty)];
  if (counts.stopped) return ['bad', say('fleet.stopped', counts.stopped)];
  if (counts.stopping) return ['warn', say('fleet.stopping', counts.stopping)];
  if (counts.waived) return ['warn', say('fleet.waived', counts.waived)];
  if (counts.problems) return ['warn', say('fleet.problems', counts.problems)];
  if (!isSure || !watch.health || watch.fleet.checked === 0) return ['plain', say('fleet.unsure')];
  if (announced || counts.restricting) return ['warn', say('fleet.announced')];
  if (unknown && watch.fleet.areStatementsWithheld) return ['plain', say('fleet.withheld')];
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
      {snapshot.isSure && announced.length === 0 && !counts.problems && log.head && (
        <BasisLine {...basisOfHead(log.head)} />
      )}
    </Headline>
  );
}

/** Only the states that occur have a count. Each count filters or groups the list. */
function CountLinks({ counts }: { counts: Counts }) {
  const snapshot = useSnapshot();
  const { outlooks } = snapshot;
  const hosts = useMemo(
    () => new Set(outlooks.flatMap(({ chip }) => chip.name?.host ?? [])).size,
    [outlooks],
  );
  const showList = () => document.querySelector('.toolbar')?.scrollIntoView();
  const link = (query: string, count: number, label: ComponentChildren, tone?: Tone) =>
    count > 0 && (
      <a key={query} class={tone} href={`#/fleet${query}`} onClick={showList}>
        <b>{numberText(count)}</b> {label}
      </a>
    );
  return (
    <div class="counts">
      {link('', outlooks.length, say('gpuTotal', outlooks.length))}
      {link(
        '?group=host',
        hosts,
        <>
          {say('hostTotal', hosts)} <Mark by="server" asOf={0} />
        </>,
      )}
      {concerns.map((one) =>
        link(`?concern=${one}`, counts[one], say(`concern.${one}`), toneOf(one, snapshot)),
      )}
    </div>
  );
}

function NoGpus() {
  const { fleet, troubles } = useSnapshot().watch;
  if (!fleet.isListed)
    return <p role="status">{say(troubles.has('fleet') ? 'fleet.unsure' : 'loading')}</p>;
  return (
    <Card title={say('chips')}>
      <Empty title={say('fleetEmpty')}>
        <p>{say('fleetEmptyHint')}</p>
        <pre class="command">daymark up token</pre>
        <pre class="command">daymark up --join TOKEN</pre>
      </Empty>
    </Card>
  );
}

export function FleetScreen() {
  const snapshot = useSnapshot();
  const { outlooks } = snapshot;
  const problems = useMemo(() => problemsOf(snapshot), [snapshot]);
  const counts = useMemo(
    () => ({ ...countConcerns(outlooks), problems: problems.length }),
    [problems],
  );
  // Filtering the list does not draw these again.
  const summary = useMemo(
    () => (
      <>
        <div class="overview">
          <Answer counts={counts} />
          <CountLinks counts={counts} />
        </div>
        <Problems problems={problems} />
      </>
    ),
    [counts, chosenZone()],
  );
  const whereAndWhen = useMemo(
    () => (
      <div class="overview">
        <Card title={say('where')}>
          <DiscMap rangings={outlooks.flatMap(({ ranging }) => ranging ?? [])} counted />
        </Card>
        <Card title={say('forecast')}>
          <Forecast outlooks={outlooks} />
        </Card>
      </div>
    ),
    [outlooks, chosenZone()],
  );
  if (outlooks.length === 0)
    return (
      <>
        <Problems problems={problems} />
        <NoGpus />
      </>
    );
  return (
    <>
      {summary}
      <FleetUsage />
      {whereAndWhen}
      <FleetList />
    </>
  );
}
