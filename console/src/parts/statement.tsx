// A table of GPU hours, and the verdict on the proof of a usage statement.
import type { Damage, HoursTable, UsageStatement } from '../core/usage';
import { say } from '../words/language';
import { Headline } from './blocks';

const linesMax = 1000;

export function Hours({ rows, nameColumns }: HoursTable) {
  const lines = rows.slice(1, -1);
  const row = (cells: string[] = [], Cell: 'td' | 'th' = 'td') => (
    <tr>
      {cells.map((cell, i) => (
        <Cell key={i} class={i < nameColumns ? 'name' : 'number'}>
          <bdi>{cell}</bdi>
        </Cell>
      ))}
    </tr>
  );
  return (
    <div class="accounts" tabIndex={0}>
      <table>
        <thead>{row(rows[0], 'th')}</thead>
        <tbody>{lines.slice(0, linesMax).map((line) => row(line))}</tbody>
        <tfoot>{row(rows.at(-1))}</tfoot>
      </table>
      {lines.length > linesMax && <p>{say('statement.moreLines', lines.length - linesMax)}</p>}
    </div>
  );
}

export function StatementVerdict({ of, trust }: { of: UsageStatement | Damage; trust?: string }) {
  if ('damage' in of || (trust && !of.charters.includes(trust))) {
    return (
      <Headline tone="bad" text={say('verdict.refused')}>
        <p>
          {'damage' in of
            ? say('statement.damaged', of.damage)
            : say('statement.otherFleet', of.charters.at(-1) ?? '')}
        </p>
      </Headline>
    );
  }
  const trusted = of.isComplete ? 'verdict.verified' : 'statement.incomplete';
  return (
    <>
      <Headline
        tone={trust && of.isComplete ? 'good' : 'warn'}
        text={say(trust ? trusted : 'verdict.consistent')}
      >
        <p>{of.summary}</p>
      </Headline>
      <Hours {...of} />
      <ul class="statement-notes">
        {of.notes.map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </>
  );
}
