// Who vouches for a value, and as of when.
import type { ComponentChildren } from 'preact';
import { timeText } from '../base/time';
import type { Basis } from '../model/basis';
import type { Snapshot } from '../model/snapshot';
import { say } from '../words/language';
import { useSnapshot } from './hooks';

const signs = {
  verified: '✓',
  signed: 's',
  server: '?',
  file: '?',
  gpu: '✓',
  host: '?',
  simulation: 's',
};

/** Under a charter that the user did not name, every key is the server's choice. */
export function trueBasis({ watch }: Snapshot, basis: Basis): Basis {
  const needsCharter = basis.by === 'verified' || basis.by === 'signed';
  return watch.access.trust || !needsCharter ? basis : { by: 'server', asOf: basis.asOf };
}

function basisText({ by, asOf }: Basis): string {
  return asOf ? say('vouchedAsOf', say(`by.${by}`), timeText(asOf)) : say(`by.${by}`);
}

export function Mark(claimed: Basis) {
  const basis = trueBasis(useSnapshot(), claimed);
  return (
    <span
      class={`mark ${basis.by}`}
      role="img"
      aria-label={basisText(basis)}
      title={basisText(basis)}
    >
      {signs[basis.by]}
    </span>
  );
}

export function BasisLine(claimed: Basis) {
  const basis = trueBasis(useSnapshot(), claimed);
  return (
    <small class="basis">
      <span class={`mark ${basis.by}`} aria-hidden="true">
        {signs[basis.by]}
      </span>{' '}
      {basisText(basis)}
    </small>
  );
}

/** One row of a <dl>. Without a basis the value is unknown. */
export function Fact({
  name,
  basis,
  children,
}: {
  name: string;
  basis?: Basis;
  children: ComponentChildren;
}) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {basis ? (
          <>
            <div>{children}</div>
            <BasisLine {...basis} />
          </>
        ) : (
          say('unknown')
        )}
      </dd>
    </div>
  );
}

export function Legend() {
  return (
    <ul class="legend">
      {(['verified', 'signed', 'server'] as const).map((by) => (
        <li key={by}>
          <span class={`mark ${by}`} aria-hidden="true">
            {signs[by]}
          </span>{' '}
          <b>{say(`by.${by}`)}</b> {say(`means.${by}`)}
        </li>
      ))}
    </ul>
  );
}
