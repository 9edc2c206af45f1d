// An order that is not logged yet, in plain words with its dates.
import type { ComponentChildren } from 'preact';
import { timeText } from '../base/time';
import type { InboxItem, Proposal, ProposedOrder } from '../core/signing';
import { endByAmendment } from '../model/amendments';
import { statedEnd, variantOf } from '../model/restorations';
import { Mark } from '../parts/basis';
import { Row } from '../parts/blocks';
import { useSession, useSnapshot } from '../parts/hooks';
import { listText, partyText, say, spanText } from '../words/language';
import { CharterChanges } from './charter-changes';
import { GateReports } from './enforcement';
import { Effect, FullText, Targets } from './order-content';
import { scopeText } from './orders';

export function proposalTitle({ kind, order }: Proposal): string {
  if (!order) return say(`kind.${kind}`);
  const length = spanText(Math.max(0, order.until - order.starts));
  return say(`title.${variantOf(order)}`, scopeText(order), length);
}

function startText({ starts, hasFixedStart }: ProposedOrder): string {
  if (!starts) return say('proposal.atOnce');
  return hasFixedStart ? timeText(starts) : say('proposal.ifNow', timeText(starts));
}

export function SignerRows({ item: { signers, decliners } }: { item: InboxItem }) {
  return (
    <>
      <Row name={say('signers')}>{listText(signers.map(partyText)) || say('proposal.nobody')}</Row>
      {decliners.length > 0 && (
        <Row name={say('proposal.declinedBy')}>{listText(decliners.map(partyText))}</Row>
      )}
    </>
  );
}

export function ItemProblem({ item: { state, problem, decliners } }: { item: InboxItem }) {
  if (state === 'open') return null;
  return (
    <p class={`notice ${state === 'invalid' ? 'bad' : 'plain'}`}>
      {say(`proposal.${state}`, state === 'blocked' ? listText(decliners.map(partyText)) : problem)}
    </p>
  );
}

function Warnings({ proposal, order }: { proposal: Proposal; order: ProposedOrder }) {
  const { watch, suspensions, outlooks } = useSnapshot();
  const { party } = useSession();
  const amended = watch.law.endOf(proposal.charter);
  const { id: hash, kind, charter } = proposal;
  const ends = endByAmendment(watch.law.charters, { hash, kind, charter, binds: order.starts });
  const isRestricted = (id: string) =>
    suspensions.of(id).length > 0 ||
    outlooks.some(({ chip, isDenied }) => isDenied && chip.id === id);
  const warnings = [
    order.changes.some(({ before }) => party?.entry?.keys.includes(before)) &&
      say('proposal.replacesYourKey'),
    ends < statedEnd(order) &&
      say(
        ends <= order.starts ? 'proposal.neverStarts' : 'proposal.amendmentEnds',
        timeText(amended),
      ),
    order.kind === 'suspend' && !order.confirms && !order.hasFixedStart && say('proposal.shortens'),
    order.kind === 'release' &&
      order.chips.some(isRestricted) &&
      say('proposal.releasesRestricted'),
  ];
  return (
    <>
      {warnings.map(
        (text) =>
          text && (
            <p key={text} class="notice warn">
              {text}
            </p>
          ),
      )}
    </>
  );
}

function Terms({ proposal, order }: { proposal: Proposal; order: ProposedOrder }) {
  const { watch, now } = useSnapshot();
  const appeal = [...watch.book.appeals.values()].find(({ hash }) => hash === order.confirms);
  const until = statedEnd(watch.book.proven.get(appeal?.order ?? '') ?? order);
  const deadline = Math.min(order.deadline, appeal?.term ?? Infinity);
  const needed = order.needed.map((group) => group.map(partyText).join(' + ')).filter(Boolean);
  return (
    <dl>
      {order.reason && (
        <Row name={say('reason')}>
          <bdi>{order.reason}</bdi>
        </Row>
      )}
      {appeal && (
        <Row name={say('kind.appeal')}>
          <bdi>{appeal.text}</bdi>
        </Row>
      )}
      <Row name={say('scope')}>
        <Targets order={order} />
      </Row>
      {order.changes.length > 0 && (
        <Row name={say('proposal.changes')}>
          <CharterChanges changes={order.changes} />
        </Row>
      )}
      <Row name={say('binds')}>{startText(order)}</Row>
      {until > 0 && <Row name={say('ends')}>{timeText(until)}</Row>}
      <Row name={say('proposal.deadline')}>
        {say('proposal.timeLeft', timeText(deadline), spanText(Math.max(0, deadline - now)))}
      </Row>
      <SignerRows item={proposal} />
      {proposal.state === 'open' && needed.length > 0 && (
        <Row name={say('proposal.needs')}>{listText(needed, 'disjunction')}</Row>
      )}
    </dl>
  );
}

/** A suspension blocks jobs only through the hosts' gates, so the signer sees them first. */
function TargetGates({ order: { kind, wholeFleet, chips } }: { order: ProposedOrder }) {
  const { outlooks } = useSnapshot();
  if (kind !== 'suspend') return null;
  const gpus = wholeFleet ? outlooks : outlooks.filter(({ chip }) => chips.includes(chip.id));
  return <GateReports gpus={gpus} />;
}

interface ProposalProps {
  proposal: Proposal;
  /** Who vouches for it while nobody has signed. The user's own draft needs no mark. */
  source?: 'server' | 'file';
  children?: ComponentChildren;
}

export function ProposalCard({ proposal, source, children }: ProposalProps) {
  const { watch, now } = useSnapshot();
  const { order, signers, charter } = proposal;
  const by = signers.length > 0 ? 'signed' : source;
  return (
    <article class="card">
      <h2>
        {proposalTitle(proposal)} {by && <Mark by={by} asOf={order?.issued ?? 0} />}
      </h2>
      {watch.law.endOf(charter) <= now &&
      watch.law.charters.some(({ hash }) => hash === charter) ? (
        <p class="notice plain">{say('proposal.amended')}</p>
      ) : (
        <ItemProblem item={proposal} />
      )}
      {order && (
        <>
          <Effect order={order} charter={charter} />
          <TargetGates order={order} />
          <Warnings proposal={proposal} order={order} />
          <Terms proposal={proposal} order={order} />
          <FullText order={order} />
        </>
      )}
      {children}
    </article>
  );
}

/** The text of the dialog that asks before signing. */
export function ProposalSummary({ proposal }: { proposal: Proposal }) {
  const { order } = proposal;
  return (
    <>
      <h2>{proposalTitle(proposal)}</h2>
      {order && (
        <>
          <Warnings proposal={proposal} order={order} />
          <Terms proposal={proposal} order={order} />
        </>
      )}
    </>
  );
}
