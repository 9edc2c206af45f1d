// GPU hours by account for one month.
import { useState } from 'preact/hooks';
import { parseUsageKey, sumAccounts } from '../model/accounts';
import { keyFileSizeMax } from '../model/key-file';
import { BasisLine } from '../parts/basis';
import { Card, Field, Progress } from '../parts/blocks';
import { FileDrop, readFile } from '../parts/files';
import { useKept, useLoaded, useSnapshot, useTask } from '../parts/hooks';
import { Hours } from '../parts/statement';
import { useHours } from '../parts/use-usage';
import { language, say } from '../words/language';

/** A month of summaries has about 100 kB for each GPU. */
const unaskedGpusMax = 256;

function lastMonths(now: number): string[] {
  const date = new Date(now);
  return Array.from({ length: 36 }, (_, ago) =>
    new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() - ago)).toISOString().slice(0, 7),
  );
}

export function Accounts() {
  const { watch, now } = useSnapshot();
  const months = lastMonths(now);
  const [month = months[0] ?? '', setMonth] = useState<string>();
  const [isAsked, setAsked] = useState(false);
  const [dropped, setDropped] = useKept<string[]>(watch.access, []);
  const keys = [watch.access.usageKey ?? [], dropped].flat();
  const isSmall = watch.fleet.chips.size <= unaskedGpusMax;
  const reportedUntil = useHours(2).value?.until;
  const isWanted = watch.fleet.isListed && reportedUntil !== undefined && (isSmall || isAsked);
  const sums = useLoaded(
    () =>
      isWanted ? sumAccounts(watch.api, month, keys).then((all) => ({ ...all, month })) : undefined,
    [isWanted, month, keys.join(), language, isSmall && reportedUntil],
  );
  const reading = useTask<never>();
  const addKey = (file: File) =>
    reading.run(async () => {
      setDropped([...dropped, parseUsageKey(file.name, await readFile(file, keyFileSizeMax))]);
      return undefined;
    });
  const table = sums.value?.month === month ? sums.value : undefined;
  if (reportedUntil === undefined) return null;
  return (
    <Card title={say('accounts.title')}>
      <Field label={say('accounts.month')}>
        <select value={month} onChange={({ currentTarget }) => setMonth(currentTarget.value)}>
          {months.map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      </Field>
      {!isWanted && <button onClick={() => setAsked(true)}>{say('accounts.load')}</button>}
      <Progress of={{ error: reading.error ?? sums.error, busy: isWanted && !table }} />
      {table?.lacksKey && (
        <>
          <p class="notice warn">{say('accounts.needsKey')}</p>
          <FileDrop label={say('accounts.key')} onFile={addKey} />
        </>
      )}
      {table && (
        <>
          <p>
            {table.summary}
            <BasisLine by="server" asOf={table.asOf} />
          </p>
          <Hours {...table} />
        </>
      )}
      <p class="quiet">
        {say('accounts.hint')} <code>daymark usage statement --month {month}</code>
      </p>
    </Card>
  );
}
