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

type LicenceProblem = 'overdue' | 'denied' | 'unrenewed' | 'denialStop';

const namedMax = 4;

function licenceProblem(kind: LicenceProblem, gpus: Outlook[]): Problem[] {
  if (gpus.length === 0) return [];
  const leaf = gpus[0]?.denial?.leaf ?? gpus[0]?.chip.leaf;
  // The log proves a denial, but only the server says that there is no newer licence.
  const basis: Basis = kind !== 'overdue' && leaf ? basisInLog(leaf) : { by: 'server', asOf: 0 };
  const message = say(`problem.${kind === 'unrenewed' ? 'denied' : kind}`, gpus.length);
  return [{ message, fix: say(`fix.${kind}`), basis, gpus }];
}

/** Causes come before their effects. */
export function problemsOf({ watch, outlooks }: Snapshot): Problem[] {
  // The page finds silent GPUs itself, from their signed states.
  const reported = (watch.health?.problems ?? []).filter(
    ({ code }) => code !== 'hosts_silent' || watch.fleet.areStatementsWithheld,
  );
  const overdue = outlooks.filter(({ isOverdue }) => isOverdue);
  const denied = outlooks.filter(({ isDenied, standing }) => isDenied && standing !== 'released');
  const stopped = denied.filter(({ denial }) => denial);
  const unrenewed = denied.filter(({ denial }) => !denial);
  // The advice for `denied` does not apply under the third edition.
  const isThird = unrenewed.length > 0 && watch.law.inForce(watch.now).edition >= 3;
  return [
    ...reported.map((one): Problem => ({ ...one, basis: { by: 'server', asOf: 0 }, gpus: [] })),
    ...licenceProblem('overdue', overdue),
    ...licenceProblem(isThird ? 'unrenewed' : 'denied', unrenewed),
    ...licenceProblem('denialStop', stopped),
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
