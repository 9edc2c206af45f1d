// Order: who ordered what, when does it bind, what can I do?
import { useState } from 'preact/hooks';
import { timeText } from '../base/time';
import type { Order } from '../core/questions';
import { type Basis, basisInLog } from '../model/basis';
import { isSuspension } from '../model/suspensions';
import { BasisLine, Fact } from '../parts/basis';
import { Card, Command, Field, Headline, IdLink, Progress } from '../parts/blocks';
import { useLoaded, useSnapshot } from '../parts/hooks';
import { say, spanText } from '../words/language';
import { endOf, kindText, phaseOf, phaseTones, scopeText } from './orders';
import { CharterButton, Submit } from './submit';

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

function Appealing({ order }: { order: Order }) {
  const [text, setText] = useState('');
  const words = [
    'order',
    'appeal',
    order.hash,
    '--charter',
    'fleet.charter',
    '--key',
    'owner.key',
    '--out',
    'owner.appeal',
    `--text=${text}`,
  ];
  return (
    <>
      <Field label={say('appealText')}>
        <input
          value={text}
          maxLength={512}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </Field>
      {text && (
        <>
          <p>{say('signElsewhere')}</p>
          <Command words={words} />
          <CharterButton />
          <Submit />
        </>
      )}
    </>
  );
}

function Remedies({ order }: { order: Order }) {
  const appeal = useSnapshot().watch.book.appeals.get(order.hash);
  const scope = order.wholeFleet ? 'fleet=yes' : `chips=${order.chips.join(',')}`;
  return (
    <Card title={say('remedies')}>
      <p class="actions">
        <a class="button" href={`#/draft?kind=resume&${scope}`}>
          {say('draftResume')}
        </a>
        {appeal && (
          <a class="button" href={`#/draft?confirms=${appeal.hash}&${scope}`}>
            {say('draftConfirmation')}
          </a>
        )}
      </p>
      {!appeal && <Appealing order={order} />}
    </Card>
  );
}

function Facts({ order, basis }: { order: Order; basis: Basis }) {
  const appeal = useSnapshot().watch.book.appeals.get(order.hash);
  return (
    <dl>
      <Fact name={say('signers')} basis={basis}>
        {order.signers.join(', ')}
      </Fact>
      {order.reason && (
        <Fact name={say('reason')} basis={basis}>
          <bdi>{order.reason}</bdi>
        </Fact>
      )}
      <Fact name={say('scope')} basis={basis}>
        {order.wholeFleet && say('wholeFleet')}
        {order.chips.map((chip) => [<IdLink key={chip} to="chip" id={chip} />, ' '])}
      </Fact>
      {appeal && (
        <Fact name={say('kind.appeal')} basis={basisInLog(appeal)}>
          <bdi>{appeal.text}</bdi>
          <br />
          {say('term', timeText(appeal.term))}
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
        <BasisLine {...basis} />
      </Headline>
      <div class="pair">
        <div>
          <Card title={say('whoAndWhat')}>
            <Facts order={order} basis={basis} />
          </Card>
          {isSuspension(order) && phase !== 'ended' && <Remedies order={order} />}
        </div>
        <Card title={say('inWords')}>
          <pre class="words">{order.words}</pre>
        </Card>
      </div>
    </>
  );
}
