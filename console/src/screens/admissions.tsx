// GPUs that ask to join the fleet and wait for the same signatures.
import { useMemo, useState } from 'preact/hooks';
import type { Admission } from '../core/signing';
import { carriedText } from '../model/carried';
import { Mark } from '../parts/basis';
import { Badge, Progress, Row } from '../parts/blocks';
import { Confirm } from '../parts/confirm';
import { useSession, useSnapshot, useTask } from '../parts/hooks';
import { listText, partyText, say } from '../words/language';
import { ItemProblem, SignerRows } from './proposal';

export type AdmissionGroup = [Admission, ...Admission[]];

function CarriedRestrictions({ serial, carried = [] }: Admission) {
  const { now } = useSnapshot();
  return carried.map((one, i) => (
    <p key={i} class="notice warn">
      <bdi>{serial}</bdi>: {carriedText(one, now)} <code>{one.hash.slice(0, 12)}</code>
    </p>
  ));
}

function AdmissionActions({ chosen, first }: { chosen: Admission[]; first: Admission }) {
  const { party, inbox } = useSession();
  const acting = useTask();
  if (!party?.canSign(first)) return null;
  const act = (action: 'admit' | 'decline') => () =>
    acting.run(async () => {
      for (const one of chosen) await party[action](one);
      await inbox.refresh();
    });
  const disabled = chosen.length === 0 || acting.busy;
  return (
    <>
      <div class="actions">
        <Confirm label={say('sign')} disabled={disabled} onConfirm={act('admit')}>
          <h2>{say('title.enrol', say('chipCount', chosen.length))}</h2>
          <p>
            {chosen.map(({ id, serial }) => (
              <bdi key={id}>{serial} </bdi>
            ))}
          </p>
          {chosen.map((one) => (
            <CarriedRestrictions key={one.id} {...one} />
          ))}
        </Confirm>
        {party.isAmong(first.waitsFor) && (
          <button disabled={disabled} onClick={act('decline')}>
            {say('sign.decline')}
          </button>
        )}
      </div>
      <Progress of={acting} />
    </>
  );
}

export function AdmissionCard({ group }: { group: AdmissionGroup }) {
  const { outlooks } = useSnapshot();
  const serials = useMemo(() => new Set(outlooks.map(({ serial }) => serial)), [outlooks]);
  // Nothing is selected for the user, so a GPU that arrives later is never signed unseen.
  const [ids, setIds] = useState<string[]>([]);
  const toggle = (id: string) =>
    setIds(ids.includes(id) ? ids.filter((one) => one !== id) : [...ids, id]);
  const [first] = group;
  const canSign = useSession().party?.canSign(first);
  return (
    <article class="card">
      <h2>{say('title.enrol', say('chipCount', group.length))}</h2>
      <ItemProblem item={first} />
      <p>{say('effect.enrol')}</p>
      <dl>
        <Row name={say('chips')}>
          {group.map(({ id, chip, model, serial, signers }) => (
            <label key={id} class="check">
              {canSign && (
                <input type="checkbox" checked={ids.includes(id)} onChange={() => toggle(id)} />
              )}{' '}
              <bdi>{serial}</bdi> · <bdi>{model}</bdi>{' '}
              <Mark by={signers.length > 0 ? 'signed' : 'server'} asOf={0} />{' '}
              <code>{chip.slice(0, 12)}</code>{' '}
              {serials.has(serial) && <Badge tone="warn">{say('admission.knownSerial')}</Badge>}
            </label>
          ))}
          {canSign && (
            <button class="link" onClick={() => setIds(group.map(({ id }) => id))}>
              {say('admission.selectAll')}
            </button>
          )}
        </Row>
        <SignerRows item={first} />
        {first.state === 'open' && (
          <Row name={say('admission.next')}>
            {listText(first.waitsFor.map(partyText), 'disjunction')}
          </Row>
        )}
      </dl>
      {group.map((one) => (
        <CarriedRestrictions key={one.id} {...one} />
      ))}
      <AdmissionActions first={first} chosen={group.filter(({ id }) => ids.includes(id))} />
    </article>
  );
}
