// Drafts an order, and says what it does before anybody signs.
import { useState } from 'preact/hooks';
import { hour } from '../base/time';
import type { Proposal } from '../core/signing';
import {
  chipsMatching,
  chipsNamed,
  draft,
  draftKinds,
  timeToSignSuspension,
  type Wish,
} from '../model/drafts';
import { chipName } from '../model/fleet';
import type { Watch } from '../model/watch';
import { Card, Empty, Field, Form, Progress } from '../parts/blocks';
import { useSession, useSnapshot, useTask } from '../parts/hooks';
import { filterOf, setFilters } from '../parts/route';
import { say, spanText } from '../words/language';
import { KeyHint } from './key';
import { ProposalCard } from './proposal';
import { ProposalActions } from './proposal-actions';
import { SignElsewhere } from './submit';

function choices() {
  const kind = draftKinds.find((one) => one === filterOf('kind')) ?? 'suspend';
  return {
    kind,
    wholeFleet: filterOf('fleet') !== '' && kind !== 'release',
    confirms: kind === 'suspend' ? filterOf('confirms') : '',
  };
}

/** The GPUs in the link, by name where that is unambiguous. */
function linkedChips(watch: Watch): string {
  const nameOf = (id: string) => {
    const chip = watch.fleet.chips.get(id);
    return chip?.name && chipsMatching(watch, chipName(chip)).length === 1 ? chipName(chip) : id;
  };
  return filterOf('chips').split(',').map(nameOf).join(', ');
}

function Fields() {
  const { watch, now } = useSnapshot();
  const { kind, wholeFleet, confirms } = choices();
  const [linked] = useState(() => linkedChips(watch));
  return (
    <>
      <Field label={say('kind')}>
        <select value={kind} onInput={(event) => setFilters({ kind: event.currentTarget.value })}>
          {draftKinds.map((one) => (
            <option key={one} value={one}>
              {say(`kind.${one}`)}
            </option>
          ))}
        </select>
      </Field>
      {kind !== 'release' && (
        <label class="check">
          <input
            type="checkbox"
            checked={wholeFleet}
            onInput={() => setFilters({ fleet: wholeFleet ? '' : 'yes' })}
          />{' '}
          {say('wholeFleet')}
        </label>
      )}
      {!wholeFleet && (
        <Field label={say('chipNames')}>
          <textarea name="chips" required rows={3} defaultValue={linked} />
        </Field>
      )}
      <Field label={say('reason')}>
        <input name="reason" required />
      </Field>
      {kind === 'suspend' && !confirms && (
        <Field label={say('lengthHours')}>
          <input
            name="hours"
            type="number"
            required
            min={1}
            max={watch.law.inForce(now).suspensionLongest / hour}
            defaultValue="24"
          />
        </Field>
      )}
      {kind === 'suspend' && !confirms && (
        <p class="quiet">
          {say(
            'draft.timing',
            spanText(timeToSignSuspension),
            spanText(watch.law.inForce(now).notice),
          )}
        </p>
      )}
    </>
  );
}

export function DraftScreen() {
  const { watch, party } = useSession();
  const drafting = useTask<Proposal>();
  if (!watch.log.head) return <p role="status">{say('loading')}</p>;
  const wishOf = (value: (name: string) => string): Wish => {
    const { kind, wholeFleet, confirms } = choices();
    const chips = wholeFleet ? [] : chipsNamed(watch, value('chips'));
    return {
      kind,
      confirms,
      chips,
      reason: value('reason'),
      length: Number(value('hours')) * hour,
    };
  };
  return (
    <div class="pair">
      <Card title={say(choices().confirms ? 'draftConfirmation' : 'screen.order')}>
        <Form
          onInput={drafting.clear}
          onValues={(value) => drafting.run(() => draft(watch, wishOf(value)))}
        >
          <Fields />
          <button class="primary">{say('preview')}</button>
        </Form>
        <Progress of={drafting} />
        <p class="quiet">{say('otherKinds')}</p>
      </Card>
      {drafting.value ? (
        <ProposalCard key={drafting.value.id} proposal={drafting.value}>
          <ProposalActions proposal={drafting.value} isNew>
            {!party && <SignElsewhere proposal={drafting.value} />}
            {!party && <KeyHint />}
          </ProposalActions>
        </ProposalCard>
      ) : (
        <div class="card">
          <Empty title={say('draft.noPreview')}>
            <p>{say('draft.previewHint')}</p>
          </Empty>
        </div>
      )}
    </div>
  );
}
