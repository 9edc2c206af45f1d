// The list of orders that restrict or relieve.
import { timeText } from '../base/time';
import { type Order, orderKinds } from '../core/questions';
import { endByAmendment } from '../model/amendments';
import { basisInLog } from '../model/basis';
import { chipsOfOrders } from '../model/bundles';
import { chipName } from '../model/fleet';
import { statedEnd, variantOf } from '../model/restorations';
import type { Snapshot } from '../model/snapshot';
import { isSuspension } from '../model/suspensions';
import { Mark } from '../parts/basis';
import { Badge, IdLink } from '../parts/blocks';
import { useSnapshot } from '../parts/hooks';
import { type Column, List } from '../parts/list';
import { partyText, say } from '../words/language';

const phases = ['announced', 'binding', 'bound', 'ended'] as const;
export const phaseTones = {
  announced: 'warn',
  binding: 'bad',
  bound: 'plain',
  ended: 'plain',
} as const;

/** Infinity for an order without an end. */
export function endOf(order: Order, { suspensions, watch }: Snapshot): number {
  if (order.kind === 'policy')
    return Math.min(order.until || Infinity, endByAmendment(watch.law.charters, order));
  return isSuspension(order) ? suspensions.endOf(order) : statedEnd(order) || Infinity;
}

/** `binding` is for suspensions that hold; of other orders the page says that they came to bind. */
export function phaseOf(order: Order, snapshot: Snapshot): (typeof phases)[number] {
  if (endOf(order, snapshot) <= Math.max(snapshot.now, order.binds)) return 'ended';
  if (order.binds > snapshot.now) return 'announced';
  return isSuspension(order) ? 'binding' : 'bound';
}

export function kindText(order: Order): string {
  return say(`kind.${variantOf(order)}`);
}

export function scopeText({ wholeFleet, chips }: Pick<Order, 'wholeFleet' | 'chips'>): string {
  return wholeFleet ? say('wholeFleet') : say('chipCount', chips.length);
}

function columnsOf(snapshot: Snapshot): Column<Order>[] {
  const phase = (order: Order) => phaseOf(order, snapshot);
  return [
    {
      title: say('screen.order'),
      text: ({ hash }) => hash,
      view: ({ hash }) => <IdLink to="order" id={hash} />,
      basis: basisInLog,
    },
    { title: say('kind'), text: kindText },
    { title: say('scope'), text: scopeText },
    {
      title: say('phase'),
      text: (order) => say(`phase.${phase(order)}`),
      view: (order) => (
        <Badge tone={phaseTones[phase(order)]}>{say(`phase.${phase(order)}`)}</Badge>
      ),
    },
    {
      title: say('binds'),
      text: ({ binds }) => timeText(binds),
      view: (order) =>
        endOf(order, snapshot) > order.binds ? timeText(order.binds) : say('order.never'),
    },
    {
      title: say('signers'),
      text: ({ signers }) => signers.join(', '),
      view: ({ signers }) => signers.map(partyText).join(', '),
    },
    {
      title: say('reason'),
      text: ({ reason }) => reason,
      view: ({ reason }) => <span class="prose">{reason}</span>,
    },
  ];
}

export function OrderList({ orders }: { orders: Order[] }) {
  const snapshot = useSnapshot();
  const phase = (order: Order) => phaseOf(order, snapshot);
  const kinds = orderKinds.filter((kind) => kind !== 'enrol' && kind !== 'license');
  const columns = columnsOf(snapshot);
  const namesOf = (id: string) => {
    const chip = snapshot.watch.fleet.chips.get(id);
    return chip ? `${id} ${chipName(chip)} ${chip.listed.serial}` : id;
  };
  return (
    <List
      name="orders"
      title={say('restrictions')}
      rows={[...orders].sort((a, b) => b.issued - a.issued)}
      columns={columns}
      facets={[
        {
          name: 'kind',
          title: say('kind'),
          options: kinds.map((kind) => [kind, say(`kind.${kind}`)]),
          of: ({ kind }) => kind,
        },
        {
          name: 'phase',
          title: say('phase'),
          options: phases.map((one) => [one, say(`phase.${one}`)]),
          of: phase,
        },
      ]}
      searched={[
        ...columns.flatMap(({ text }) => text ?? []),
        ({ chips }) => chips.map(namesOf).join(' '),
      ]}
      chipsOf={(rows) => chipsOfOrders(snapshot.watch, rows)}
    />
  );
}

/** Licences are too many to list, but terms that are still to begin restrict as an order does. */
export function WaitingTerms() {
  const waiting = useSnapshot().outlooks.filter(({ termsBegin }) => termsBegin > 0);
  const [first] = waiting.sort((a, b) => a.termsBegin - b.termsBegin);
  const leaf = first?.chip.leaf;
  if (!leaf) return null;
  return (
    <p>
      {say('termsWaiting', waiting.length, timeText(first.termsBegin))}{' '}
      <IdLink to="order" id={leaf.batch} /> <Mark {...basisInLog(leaf)} />
    </p>
  );
}

export function OrdersScreen() {
  const { book, log } = useSnapshot().watch;
  return (
    <>
      <p class="actions">
        <a class="button primary" href="#/draft">
          {say('screen.draft')}
        </a>
        <a class="button" href="#/submit">
          {say('screen.submit')}
        </a>
      </p>
      {[...book.unproven.values()].map(({ entry, why }) => (
        <p key={entry.index} class="notice bad">
          #{entry.index} {say(`kind.${entry.kind}`)} <IdLink to="order" id={entry.order} /> {why}
        </p>
      ))}
      <WaitingTerms />
      {log.head ? (
        <OrderList orders={[...book.proven.values()]} />
      ) : (
        <p role="status">{say('loading')}</p>
      )}
    </>
  );
}
