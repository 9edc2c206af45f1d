// Shows a signer what an order changes, according to the authority.
import { useState } from 'preact/hooks';
import { minute } from '../base/time';
import type { Proposal } from '../core/signing';
import { type Consequences, consequencesOf, hasForecast } from '../model/consequences';
import { Mark } from '../parts/basis';
import { type Outcome, useLoaded, useSession } from '../parts/hooks';
import { say } from '../words/language';

/** The dates of a forecast assume that the order is submitted now, so they become outdated. */
const refreshAfter = 5 * minute;

interface Forecast extends Outcome<Consequences> {
  proposal: Proposal;
  isLoading: boolean;
  retry?: () => void;
}

/** The page never signs a batch of licences. */
function isSignable({ state, kind }: Proposal): boolean {
  return (state === 'open' || state === 'blocked') && kind !== 'license';
}

export function useConsequences(proposal: Proposal): Forecast {
  const { inbox, watch } = useSession();
  const [attempt, setAttempt] = useState(0);
  const { proven, appeals } = watch.book;
  const period = Math.floor(watch.now / refreshAfter);
  const isWanted = isSignable(proposal) && hasForecast(proposal);
  const { value, error } = useLoaded(
    () => (isWanted ? consequencesOf(inbox.api, proposal) : undefined),
    [isWanted, attempt, inbox, proposal.id, proven.size, appeals.size, period],
  );
  const isLoading = isWanted && !value && !error;
  return { proposal, value, error, isLoading, retry: () => setAttempt(attempt + 1) };
}

function Changes({ changes, omitted, complete, ineffective, submitted }: Consequences) {
  if (submitted) return <p>{say('consequences.submitted')}</p>;
  if (ineffective !== undefined)
    return <p class="notice bad">{say('consequences.ineffective', ineffective)}</p>;
  return (
    <>
      {changes.length === 0 ? (
        <p>{say('consequences.none')}</p>
      ) : (
        <ul>
          {changes.map((change, i) => (
            <li key={i}>
              <bdi>{change}</bdi>
            </li>
          ))}
        </ul>
      )}
      {omitted > 0 && <p class="notice warn">{say('consequences.omitted', omitted)}</p>}
      {!complete && <p class="notice warn">{say('consequences.incomplete')}</p>}
    </>
  );
}

export function ConsequencesView({ proposal, value, error, isLoading, retry }: Forecast) {
  if (!isSignable(proposal)) return null;
  if (!hasForecast(proposal)) return <p class="quiet">{say('consequences.otherKind')}</p>;
  return (
    <div class="consequences">
      <h3>
        {say('consequences.title')} {value && <Mark by="server" asOf={0} />}
      </h3>
      {value && <Changes {...value} />}
      {value && <p class="quiet">{say('consequences.unverified')}</p>}
      {error && <p class="notice warn">{say('consequences.unknown', error.message)}</p>}
      {isLoading && <p role="status">{say('loading')}</p>}
      {retry && (error ?? value?.complete === false) && (
        <button class="link" onClick={retry}>
          {say('consequences.retry')}
        </button>
      )}
    </div>
  );
}
