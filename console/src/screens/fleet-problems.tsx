// The problems of `daymark status` that the authority reports or that follow from the licences.
import { type Basis, basisInLog } from '../model/basis';
import { chipName } from '../model/fleet';
import type { Outlook } from '../model/outlook';
import type { Snapshot } from '../model/snapshot';
import { Mark } from '../parts/basis';
import { Card } from '../parts/blocks';
import { say } from '../words/language';

interface Problem {
  message: string;
  fix: string;
  basis: Basis;
  gpus: Outlook[];
}

const namedMax = 4;

function licenceProblem(kind: 'overdue' | 'denied', gpus: Outlook[]): Problem[] {
  if (gpus.length === 0) return [];
  const leaf = gpus[0]?.chip.leaf;
  // The log proves a denial, but only the server says that there is no newer licence.
  const basis: Basis = kind === 'denied' && leaf ? basisInLog(leaf) : { by: 'server', asOf: 0 };
  return [{ message: say(`problem.${kind}`, gpus.length), fix: say(`fix.${kind}`), basis, gpus }];
}

/** Causes come before their effects. */
export function problemsOf({ watch, outlooks }: Snapshot): Problem[] {
  const reported = watch.health?.problems ?? [];
  const overdue = outlooks.filter(({ isOverdue }) => isOverdue);
  const denied = outlooks.filter(
    ({ chip, standing }) => chip.leaf?.denied && standing !== 'released',
  );
  return [
    ...reported.map((one): Problem => ({ ...one, basis: { by: 'server', asOf: 0 }, gpus: [] })),
    ...licenceProblem('overdue', overdue),
    ...licenceProblem('denied', denied),
  ];
}

export function Problems({ problems }: { problems: Problem[] }) {
  if (problems.length === 0) return null;
  return (
    <Card title={say('fleetProblems')}>
      <ul class="problems">
        {problems.map(({ message, fix, basis, gpus }) => (
          <li key={message}>
            <bdi>{message}</bdi> <Mark {...basis} />
            {gpus.slice(0, namedMax).map(({ chip }) => (
              <a key={chip.id} href={`#/chip/${chip.id}`}>
                <bdi>{chipName(chip)}</bdi>
              </a>
            ))}
            {gpus.length > namedMax && ' …'}
            <p class="quiet">
              {fix.split('`').map((part, i) => (i % 2 ? <code key={i}>{part}</code> : part))}
            </p>
          </li>
        ))}
      </ul>
    </Card>
  );
}
