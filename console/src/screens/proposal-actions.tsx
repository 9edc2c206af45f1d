// Shows an order's consequences, and lets the user sign, decline or post it.
import type { ComponentChildren } from 'preact';
import { fromHex } from '../base/bytes';
import type { Proposal } from '../core/signing';
import { hasQuorum, propose } from '../model/drafts';
import { Progress } from '../parts/blocks';
import { Confirm } from '../parts/confirm';
import { useSession, useTask } from '../parts/hooks';
import { clearSelection } from '../parts/selection';
import { say } from '../words/language';
import { ConsequencesView, useConsequences } from './consequences';
import { ProposalSummary } from './proposal';

interface ActionsProps {
  proposal: Proposal;
  /** Set for a draft or a file, which the authority does not have yet. */
  isNew?: boolean;
  /** Other ways to sign, which also belong below the consequences. */
  children?: ComponentChildren;
}

export function ProposalActions({ proposal, isNew, children }: ActionsProps) {
  const { party, watch, inbox } = useSession();
  const acting = useTask();
  const act = (work: () => Promise<Proposal>) => () =>
    acting.run(async () => {
      const result = await work();
      if (isNew) clearSelection('chips');
      await inbox.refresh();
      location.hash = hasQuorum(result) ? `#/order/${result.id}` : `#/inbox?sent=${result.id}`;
      scrollTo(0, 0);
    });
  // A signer must check every licence in a batch, which only the program does.
  const isBatch = proposal.kind === 'license';
  const canSign = party?.canSign(proposal) && !isBatch;
  const forecast = useConsequences(proposal);
  return (
    <>
      <ConsequencesView {...forecast} />
      {children}
      {isBatch && !hasQuorum(proposal) && <p class="quiet">{say('proposal.batch')}</p>}
      <div class="actions">
        {party && canSign && (
          <Confirm
            label={say(isNew ? 'sign.andPropose' : 'sign')}
            disabled={forecast.isLoading || acting.busy}
            onConfirm={act(() => party.sign(proposal))}
          >
            <ProposalSummary proposal={proposal} />
            <ConsequencesView {...forecast} retry={undefined} />
          </Confirm>
        )}
        {!isNew && party?.isAmong(proposal.waitsFor) && (
          <button
            disabled={acting.busy}
            onClick={act(() => party.decline(proposal).then(() => proposal))}
          >
            {say('sign.decline')}
          </button>
        )}
        {!canSign && (isNew ?? (hasQuorum(proposal) && proposal.state === 'open')) && (
          <button
            class="primary"
            disabled={acting.busy}
            onClick={act(() => propose(watch, watch.api, fromHex(proposal.encoded)))}
          >
            {say(hasQuorum(proposal) ? 'submit' : 'sign.askOthers')}
          </button>
        )}
      </div>
      <Progress of={acting} />
    </>
  );
}
