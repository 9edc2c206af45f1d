// Order: who ordered what, when does it bind, what can I do?
import { useState } from 'preact/hooks';
import { timeText } from '../base/time';
import type { Appeal, Order } from '../core/questions';
import { type Basis, basisInLog } from '../model/basis';
import { suspendedBy } from '../model/enforcement';
import type { OrderBook } from '../model/orders';
import { statedEnd } from '../model/restorations';
import { isSuspension } from '../model/suspensions';
import { BasisLine, Fact } from '../parts/basis';
import { Card, Field, Headline, Progress } from '../parts/blocks';
import { Confirm } from '../parts/confirm';
import { useLoaded, useSession, useSnapshot, useTask } from '../parts/hooks';
import { partyText, say, spanText } from '../words/language';
import { GateReports, UseSince } from './enforcement';
import { KeyHint } from './key';
import { Effect, FullText, Targets } from './order-content';
import { endOf, kindText, phaseOf, phaseTones, scopeText } from './orders';

function Life({ order }: { order: Order }) {
  const snapshot = useSnapshot();
  const ends = endOf(order, snapshot);
  const events = [
    ['issued', order.issued],
    ['logged', order.logged],
    ['appealed', snapshot.watch.book.appeals.get(order.hash)?.logged ?? 0],
    ['binds', ends > order.binds ? order.binds : 0],
    ['ends', ends],
  ] as const;
  const [issued, ...later] = events.filter(([, time]) => timeText(time));
  return (
    <ol class="life">
      {[issued ?? events[0], ...later.sort((a, b) => a[1] - b[1])].map(([name, time]) => (
        <li key={name} class={time <= snapshot.now || name === 'issued' ? 'past' : ''}>
          <b>{say(name)}</b> {timeText(time)}
        </li>
      ))}
    </ol>
  );
}

function termText({ until }: Order, term: number): string {
  return term < until ? say('term', timeText(term)) : say('appeal.endsFirst');
}

function Appealing({ order }: { order: Order }) {
  const {
    party,
    watch: { law, now },
  } = useSession();
  const [typed, setTyped] = useState('');
  const appealing = useTask<boolean>();
  if (!party?.entry?.isOwner)
    return (
      <>
        <p class="quiet">{say('appeal.ownerOnly')}</p>
        {!party && <KeyHint />}
      </>
    );
  if (appealing.value) return <p role="status">{say('appeal.sent')}</p>;
  const text = typed.trim().replace(/\s+/g, ' ');
  return (
    <>
      <Field label={say('appeal.text')}>
        <textarea rows={3} value={typed} onInput={(event) => setTyped(event.currentTarget.value)} />
      </Field>
      <Confirm
        label={say('appeal.sign')}
        disabled={!text || appealing.busy}
        onConfirm={() => appealing.run(() => party.appeal(order.hash, text).then(() => true))}
      >
        <h2>{say('kind.appeal')}</h2>
        <p>
          <bdi>{text}</bdi>
        </p>
        <p>
          {say('appeal.isPublic')} {termText(order, now + law.inForce(now).appealPeriod)}
        </p>
      </Confirm>
      <Progress of={appealing} />
    </>
  );
}

function isConfirmed({ hash, term }: Appeal, { proven }: OrderBook): boolean {
  return [...proven.values()].some(({ confirms, logged }) => confirms === hash && logged <= term);
}

function Remedies({ order }: { order: Order }) {
  const { book } = useSnapshot().watch;
  const appeal = book.appeals.get(order.hash);
  const scope = order.wholeFleet ? 'fleet=yes' : `chips=${order.chips.join(',')}`;
  return (
    <Card title={say('remedies')}>
      <p class="actions">
        <a class="button" href={`#/draft?kind=resume&${scope}`}>
          {say('draftResume')}
        </a>
        {appeal && !isConfirmed(appeal, book) && (
          <a class="button" href={`#/draft?confirms=${appeal.hash}&${scope}`}>
            {say('draftConfirmation')}
          </a>
        )}
      </p>
      {!appeal && <Appealing order={order} />}
    </Card>
  );
}

function HostReports({ order }: { order: Order }) {
  const { outlooks, now } = useSnapshot();
  const gpus = suspendedBy(order, outlooks);
  if (gpus.length === 0) return null;
  return (
    <Card title={say('hostReports')}>
      {order.binds <= now && <UseSince order={order} gpus={gpus} />}
      <GateReports gpus={gpus} />
    </Card>
  );
}

function Facts({ order, basis }: { order: Order; basis: Basis }) {
  const { book } = useSnapshot().watch;
  const appeal = book.appeals.get(order.hash);
  return (
    <dl>
      <Fact name={say('signers')} basis={basis}>
        {order.signers.map(partyText).join(', ')}
      </Fact>
      {order.reason && (
        <Fact name={say('reason')} basis={basis}>
          <bdi>{order.reason}</bdi>
        </Fact>
      )}
      <Fact name={say('scope')} basis={basis}>
        <Targets order={order} />
      </Fact>
      {appeal && (
        <Fact name={say('kind.appeal')} basis={basisInLog(appeal)}>
          <bdi>{appeal.text}</bdi>
          <p class="quiet">
            {isConfirmed(appeal, book) ? say('appeal.rejected') : termText(order, appeal.term)}
          </p>
        </Fact>
      )}
    </dl>
  );
}

export function OrderScreen({ subject }: { subject: string }) {
  const snapshot = useSnapshot();
  const { law, log, book } = snapshot.watch;
  const loaded = useLoaded(
    () => (law.charters.length > 0 ? law.prove(subject) : undefined),
    [law.charters.length, log.head?.size],
  );
  const order = book.proven.get(subject) ?? loaded.value;
  if (!order) return <Progress of={{ ...loaded, busy: true }} />;
  const phase = phaseOf(order, snapshot);
  const basis = { ...basisInLog(order), asOf: order.logged || order.issued };
  const state =
    phase === 'announced'
      ? say('bindsIn', spanText(order.binds - snapshot.now))
      : say(`phase.${phase}`);
  return (
    <>
      <Headline
        tone={phaseTones[phase]}
        text={`${kindText(order)} · ${scopeText(order)} · ${state}`}
      >
        <Life order={order} />
        {endOf(order, snapshot) < statedEnd(order) && (
          <p>{say('order.endedEarly', timeText(order.until))}</p>
        )}
        <BasisLine {...basis} />
      </Headline>
      <div class="pair">
        <Card title={say('whoAndWhat')}>
          <Facts order={order} basis={basis} />
        </Card>
        <div>
          <Card title={say('inWords')}>
            <Effect order={order} charter={order.charter} />
            <FullText order={order} />
          </Card>
          <HostReports order={order} />
          {isSuspension(order) && phase !== 'ended' && <Remedies order={order} />}
        </div>
      </div>
    </>
  );
}
