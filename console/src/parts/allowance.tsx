// How much of its licence's allowance a GPU has used since the last renewal.
import type { Basis } from '../model/basis';
import type { Outlook } from '../model/outlook';
import type { Snapshot } from '../model/snapshot';
import { type Allowance, shareUsed } from '../model/usage';
import { numberText, say } from '../words/language';
import { Fact } from './basis';
import type { Column } from './list';
import { usageOf, useUsage } from './use-usage';

const nearlyUsedUp = 0.9;

const basisOf = (one?: Allowance): Basis | undefined => one && { by: 'server', asOf: one.asOf };

export function shareText(one: Allowance): string {
  const permille = shareUsed(one) * 1000;
  if (permille > 0 && permille < 1) return '< 0.1%';
  if (one.isUpperBound) return `≤ ${numberText(Math.ceil(permille) / 10)}%`;
  return `${numberText(Math.floor(permille) / 10)}%`;
}

function Bar({ share, warns }: { share: number; warns?: boolean }) {
  return (
    <span class={warns ? 'usage-bar full' : 'usage-bar'}>
      <i style={{ width: `${100 * share}%` }} />
    </span>
  );
}

export function AllowanceBar({ of }: { of: Allowance }) {
  return <Bar share={shareUsed(of)} warns={shareUsed(of) >= nearlyUsedUp && !of.isUpperBound} />;
}

/** Shows what <FleetUsage> on the same screen has loaded. */
export function allowanceColumn({ watch }: Snapshot): Column<Outlook> {
  const find = ({ chip }: Outlook) => usageOf(watch).value?.allowances.get(chip.id);
  return {
    title: say('usage.allowance'),
    text: (row) => {
      const one = find(row);
      return one ? shareText(one) : '';
    },
    view: (row) => {
      const one = find(row);
      return one ? (
        <span class="usage-share">
          {shareText(one)}
          <AllowanceBar of={one} />
        </span>
      ) : (
        '–'
      );
    },
    basis: (row) => basisOf(find(row)),
    sort: {
      name: 'allowance',
      keyOf: (row) => {
        const one = find(row);
        return one && shareUsed(one);
      },
    },
  };
}

export function AllowanceFact({ outlook: { chip, standing } }: { outlook: Outlook }) {
  const one = useUsage().value?.allowances.get(chip.id);
  if (standing === 'observing' || standing === 'released') return null;
  return (
    <Fact name={say('usage.allowance')} basis={basisOf(one)}>
      {one && (
        <>
          {say(
            one.isUpperBound ? 'usage.usedOfAtLeast' : 'usage.usedOf',
            shareText(one),
            one.used,
            one.whole,
          )}
          <AllowanceBar of={one} />
        </>
      )}
    </Fact>
  );
}
