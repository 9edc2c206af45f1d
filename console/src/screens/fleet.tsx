// Fleet: is anything restricting my chips, or about to?
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { chosenZone } from '../base/time';
import type { Order } from '../core/questions';
import { basisInLog, basisOfHead } from '../model/basis';
import { isRestricted, suspendedBy } from '../model/enforcement';
import { type Concern, concerns, countConcerns } from '../model/outlook';
import type { Snapshot } from '../model/snapshot';
import { BasisLine, Mark } from '../parts/basis';
import { Card, Empty, Headline, type Tone } from '../parts/blocks';
import { Forecast } from '../parts/forecast';
import { useSnapshot } from '../parts/hooks';
import { DiscMap } from '../parts/map';
import { numberText, say, spanText } from '../words/language';
import { toneOf } from './chip-facts';
import { GateReports, UseSince } from './enforcement';
import { FleetList } from './fleet-list';
import { Problems, problemsOf } from './fleet-problems';
import { phaseOf, scopeText, WaitingTerms } from './orders';
import { FleetUsage } from './usage';

type Counts = Record<Concern | 'problems', number>;

const ordersShown = 5;

function answerOf({ isSure, watch }: Snapshot, counts: Counts, announced: number): [Tone, string] {
  const unknown = counts.silent + counts.unchecked;
  if (counts.faulty) return ['bad', say('fleet.faulty', counts.faulty)];
  if (counts.suspended) return ['bad', say('fleet.suspended', counts.suspended)];
  if (counts.lapsed) return ['bad', say('fleet.lapsed', counts.lapsed)];
  if (counts.suspending) return ['warn', say('fleet.suspending', counts.suspending)];
  if (counts.lapsing) return ['warn', say('fleet.lapsing', counts.lapsing)];
  if (counts.waived) return ['warn', say('fleet.waived', counts.waived)];
  if (counts.problems) return ['warn', say('fleet.problems', counts.problems)];
  if (!isSure || !watch.health || watch.fleet.checked === 0) return ['plain', say('fleet.unsure')];
  if (announced || counts.restricting) return ['warn', say('fleet.announced')];
  if (unknown && watch.fleet.areStatementsWithheld) return ['plain', say('fleet.withheld')];
  return unknown ? ['plain', say('fleet.unknown', unknown)] : ['good', say('fleet.fine')];
}

/** The check mark belongs to the order. What followed from it is the hosts' report. */
function OrderLine({ order }: { order: Order }) {
  const { now, outlooks } = useSnapshot();
  const isBinding = order.binds <= now;
  return (
    <>
      <p>
        <a href={`#/order/${order.hash}`}>
          {say(`kind.${order.kind}`)} · {scopeText(order)}
        </a>{' '}
        · {isBinding ? say('phase.binding') : say('bindsIn', spanText(order.binds - now))}{' '}
        {order.reason && (
          <q>
            <bdi>{order.reason}</bdi>
          </q>
        )}{' '}
        <Mark {...basisInLog(order)} />
      </p>
      {isBinding && <UseSince order={order} gpus={suspendedBy(order, outlooks)} />}
    </>
  );
}

function Answer({ counts }: { counts: Counts }) {
  const snapshot = useSnapshot();
  const { book, log, fleet } = snapshot.watch;
  const ordersIn = (phase: ReturnType<typeof phaseOf>) =>
    [...book.proven.values()].filter((order) => phaseOf(order, snapshot) === phase);
  const announced = ordersIn('announced');
  const orders = [...ordersIn('binding'), ...announced];
  const restricted = snapshot.outlooks.filter(isRestricted);
  const [tone, text] = answerOf(snapshot, counts, announced.length);
  // Under any other answer, the log's check mark would seem to vouch for what hosts report.
  const isQuiet = orders.length === 0 && restricted.length === 0 && !counts.problems;
  return (
    <Headline tone={tone} text={text}>
      {orders.slice(0, ordersShown).map((order) => (
        <OrderLine key={order.hash} order={order} />
      ))}
      {orders.length > ordersShown && <a href="#/orders">{say('all')}</a>}
      <GateReports gpus={restricted} />
      <WaitingTerms />
      <p class="quiet">
        {say(
          fleet.areStatementsWithheld ? 'checkedWithoutStates' : 'checkedSoFar',
          fleet.checked,
          fleet.chips.size,
          log.progress?.read ?? log.entries.length,
        )}
      </p>
      {snapshot.isSure && isQuiet && log.head && <BasisLine {...basisOfHead(log.head)} />}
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
        <pre class="command">daymark fleet token</pre>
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
      <div class="fleet-details">
        <div class="fleet-charts">
          <FleetUsage />
          {whereAndWhen}
        </div>
        <FleetList />
      </div>
    </>
  );
}
