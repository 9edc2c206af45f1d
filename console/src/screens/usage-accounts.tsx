// GPU hours by account, and what the dropped proofs leave out.
import { useState } from 'preact/hooks';
import { hour } from '../base/time';
import type { AccountSums } from '../core/usage';
import { sumAccounts } from '../model/accounts';
import { chipName, type Fleet } from '../model/fleet';
import { Bar } from '../parts/allowance';
import { BasisLine, Mark } from '../parts/basis';
import { Card, Progress } from '../parts/blocks';
import { FilesDrop, readFile } from '../parts/files';
import { useSnapshot, useTask } from '../parts/hooks';
import { listText, numberText, say } from '../words/language';

type Report = Awaited<ReturnType<typeof sumAccounts>>;

const proofSizeMax = 128 * 1024 * 1024;
const namesMax = 12;
const joulesPerKwh = 3.6e6;

function shortList(all: string[]): string {
  const names = [...new Set(all)].sort();
  const more = names.length - namesMax;
  return listText(more > 0 ? [...names.slice(0, namesMax), say('accounts.more', more)] : names);
}

function gapsOf(
  { skipped, proofs, missing, partial, unsignedJobs }: Report,
  { chips }: Fleet,
): string[] {
  const nameOf = (id: string) => {
    const chip = chips.get(id);
    return chip ? chipName(chip) : id;
  };
  const names = (ids: string[]) => shortList(ids.map(nameOf));
  const hosts = shortList(missing.map((id) => chips.get(id)?.name?.host ?? nameOf(id)));
  return [
    ...skipped,
    ...proofs.flatMap(({ file, isRefused, duplicates, others }) => [
      isRefused && say('accounts.refused', file),
      duplicates.length > 0 && say('accounts.duplicates', file, names(duplicates)),
      others.length > 0 && say('accounts.others', file, names(others)),
    ]),
    missing.length > 0 && say('accounts.missing', missing.length, hosts),
    partial.length > 0 && say('accounts.partial', names(partial)),
    unsignedJobs > 0 && say('accounts.unsigned', unsignedJobs),
  ].filter((gap) => gap !== false);
}

function AccountName({ account }: AccountSums) {
  if (account !== '' && account !== '?') return <bdi>{account}</bdi>;
  return <i class="quiet">{say(account ? 'accounts.unknown' : 'accounts.noJob')}</i>;
}

function AccountTable({ report }: { report: Report }) {
  const { chips } = useSnapshot().watch.fleet;
  const { accounts, counted, missing, month, asOf } = report;
  const sum = (name: 'chipMillis' | 'joules') => accounts.reduce((all, one) => all + one[name], 0);
  const millis = sum('chipMillis');
  // Without its enrolment, only the server says that a GPU belongs to this fleet.
  const uncounted = new Set(missing);
  const by = [...chips.values()].every(({ id, enrolment }) => enrolment ?? uncounted.has(id))
    ? 'signed'
    : 'server';
  return (
    <>
      <p>
        {say(
          'accounts.coverage',
          counted,
          counted + missing.length,
          month || say('accounts.allTime'),
        )}{' '}
        {report.isSimulated && say('accounts.simulated')}
        <BasisLine by={by} asOf={asOf} />
      </p>
      <table class="accounts">
        <thead>
          <tr>
            <th>{say('accounts.account')}</th>
            <th>{say('usage.hours')}</th>
            <th>kWh</th>
          </tr>
        </thead>
        <tbody>
          {[...accounts]
            .sort((a, b) => b.chipMillis - a.chipMillis)
            .map((one) => (
              <tr key={one.account}>
                <td>
                  <AccountName {...one} />{' '}
                  <Mark by={report.unsignedJobs ? 'file' : by} asOf={asOf} />
                  <Bar share={one.chipMillis / (millis || 1)} />
                </td>
                <td>{numberText(one.chipMillis / hour)}</td>
                <td>{numberText(one.joules / joulesPerKwh)}</td>
              </tr>
            ))}
        </tbody>
        <tfoot>
          <tr>
            <td>{say('accounts.total')}</td>
            <td>{numberText(millis / hour)}</td>
            <td>{numberText(sum('joules') / joulesPerKwh)}</td>
          </tr>
        </tfoot>
      </table>
    </>
  );
}

export function Accounts() {
  const { fleet } = useSnapshot().watch;
  const [files, setFiles] = useState<File[]>([]);
  const task = useTask<Report>();
  const count = (all: File[]) => {
    setFiles(all);
    if (all.length === 0) task.clear();
    else
      task.run(() =>
        sumAccounts([...fleet.chips.values()], all, (file) => readFile(file, proofSizeMax)),
      );
  };
  const report = task.value;
  return (
    <Card title={say('accounts.title')}>
      <p class="quiet">
        {say('accounts.hint')} <code>daymark usage export --out HOST.proof</code>
      </p>
      {fleet.isListed && (
        <FilesDrop label={say('accounts.drop')} onFiles={(more) => count([...files, ...more])} />
      )}
      <Progress of={task} />
      <div role="status">
        {report &&
          gapsOf(report, fleet).map((gap, i) => (
            <p key={i} class="notice warn">
              {gap}
            </p>
          ))}
      </div>
      {report && report.counted > 0 && <AccountTable report={report} />}
      {files.length > 0 && <button onClick={() => count([])}>{say('accounts.clear')}</button>}
    </Card>
  );
}
