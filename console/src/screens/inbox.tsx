// Inbox: what waits for my signature?
import type { Admission, Inbox, InboxItem } from '../core/signing';
import { isForbidden } from '../model/inbox';
import type { Party } from '../model/party';
import type { Session } from '../model/session';
import { Empty, Progress } from '../parts/blocks';
import { useSession, useSnapshot } from '../parts/hooks';
import { filterOf } from '../parts/route';
import { say } from '../words/language';
import { AdmissionCard, type AdmissionGroup } from './admissions';
import { KeyHint } from './key';
import { ProposalCard, proposalTitle } from './proposal';
import { ProposalActions } from './proposal-actions';

const sections = ['mine', 'others', 'declined', 'closed'] as const;
type Section = (typeof sections)[number];

function sectionOf(item: InboxItem, party?: Party): Section {
  if (party?.isAmong(item.waitsFor)) return 'mine';
  if (party?.canSign(item)) return 'declined';
  return item.state === 'open' ? 'others' : 'closed';
}

function receiptOf({ signers, decliners }: InboxItem, party?: Party) {
  if (party?.isAmong(signers)) return 'inbox.sentSignature';
  return party?.isAmong(decliners) ? 'inbox.sentDecline' : 'inbox.sent';
}

function groupsOf(admissions: Admission[]): Map<string, AdmissionGroup> {
  const groups = new Map<string, AdmissionGroup>();
  for (const one of admissions) {
    const key = JSON.stringify([one.problem, one.signers, one.decliners, one.waitsFor]);
    const group = groups.get(key);
    if (group) group.push(one);
    else groups.set(key, [one]);
  }
  return groups;
}

function cardsOf({ proposals, admissions }: Inbox, section: Section, party?: Party) {
  const belongs = (item: InboxItem) => sectionOf(item, party) === section;
  return [
    ...proposals
      .filter(belongs)
      .reverse()
      .map((proposal) => (
        <ProposalCard key={proposal.id} proposal={proposal} source="server">
          <ProposalActions proposal={proposal} />
        </ProposalCard>
      )),
    ...[...groupsOf(admissions.filter(belongs))].map(([key, group]) => (
      <AdmissionCard key={key} group={group} />
    )),
  ];
}

/** The number of cards that wait for this party or, without a key, for any party. */
export function waitingCount({ inbox, party }: Session): number {
  return inbox.value ? cardsOf(inbox.value, party ? 'mine' : 'others', party).length : 0;
}

export function InboxScreen() {
  const session = useSession();
  const { party } = session;
  const { value, error } = session.inbox;
  const { doubts } = useSnapshot();
  const sent = value?.proposals.find(({ id }) => id === filterOf('sent'));
  return (
    <div class="narrow">
      {!party && <KeyHint />}
      {isForbidden(error) ? (
        <p>{say('inbox.forbidden')}</p>
      ) : (
        !doubts.includes(error?.message ?? '') && <Progress of={{ error, busy: !value }} />
      )}
      {sent && (
        <p class="notice plain" role="status">
          {say(receiptOf(sent, party), proposalTitle(sent))}
        </p>
      )}
      {value && !error && !sent && waitingCount(session) === 0 && (
        <div class="card">
          <Empty title={say(party ? 'inbox.emptyForYou' : 'inbox.empty')}>
            <p>{say('inbox.emptyHint')}</p>
            <a class="button" href="#/draft">
              {say('screen.draft')}
            </a>
          </Empty>
        </div>
      )}
      {value &&
        sections.map((section) => {
          const cards = cardsOf(value, section, party);
          return (
            cards.length > 0 && (
              <section key={section} aria-label={say(`inbox.${section}`)}>
                <h2 class="section">{say(`inbox.${section}`)}</h2>
                {cards}
              </section>
            )
          );
        })}
    </div>
  );
}
