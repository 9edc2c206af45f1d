// What an order says, in the same words before and after it is logged.
import type { Order } from '../core/questions';
import type { OrderContent, ProposedOrder } from '../core/signing';
import { chartersAfter } from '../model/amendments';
import { chipName } from '../model/fleet';
import type { Law } from '../model/law';
import { variantOf } from '../model/restorations';
import { Mark } from '../parts/basis';
import { IdLink } from '../parts/blocks';
import { useSnapshot } from '../parts/hooks';
import { say, spanText } from '../words/language';

const natural = new Intl.Collator('en', { numeric: true });

/** The signed chip ID stands beside the name, which only the server reports. */
export function Targets({ order }: { order: OrderContent }) {
  const { chips } = useSnapshot().watch.fleet;
  if (order.wholeFleet) return <>{say('wholeFleet')}</>;
  const nameOf = (id: string) => {
    const chip = chips.get(id);
    return chip ? chipName(chip) : id;
  };
  const sorted = [...order.chips].sort((a, b) => natural.compare(nameOf(a), nameOf(b)));
  return (
    <ul class="targets">
      {sorted.map((id) => {
        const chip = chips.get(id);
        return (
          <li key={id}>
            {chip?.name && (
              <span>
                <b>
                  <bdi>{chipName(chip)}</bdi>
                </b>{' '}
                <Mark by="server" asOf={0} />
              </span>
            )}
            {chip?.enrolment && (
              <span>
                <bdi>{chip.enrolment.serial}</bdi> <Mark by="signed" asOf={chip.enrolment.logged} />
              </span>
            )}
            <IdLink to="chip" id={id} />
          </li>
        );
      })}
    </ul>
  );
}

/** The edition of the charter that an amendment brings. */
function editionAfter(order: Order | ProposedOrder, charter: string, { charters }: Law): number {
  const current = charters.find(({ hash }) => hash === charter)?.edition ?? 1;
  if (!('changes' in order)) return chartersAfter(charters, charter)[0]?.edition ?? current;
  return Number(order.changes.find(({ member }) => member === 'edition')?.after ?? current);
}

export function Effect({ order, charter }: { order: Order | ProposedOrder; charter: string }) {
  const { law } = useSnapshot().watch;
  if (order.kind === 'amend' && editionAfter(order, charter, law) >= 3)
    return <p>{say('effect.amendKeeping')}</p>;
  const named = law.charters.find(({ hash }) => hash === charter);
  return <p>{say(`effect.${variantOf(order)}`, spanText(named?.appealPeriod ?? 0))}</p>;
}

/** It is open if the order has content that the page shows nowhere else. */
export function FullText({ order: { kind, words } }: { order: OrderContent }) {
  return (
    <details open={!['suspend', 'resume', 'release'].includes(kind)}>
      <summary>{say('order.fullText')}</summary>
      <pre class="words">{words}</pre>
    </details>
  );
}
