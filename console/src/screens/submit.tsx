// An order or appeal from a file, for parties that sign with an HSM or on another machine.
import { fromHex } from '../base/bytes';
import type { Proposal } from '../core/signing';
import { type AppealFile, readSubmission } from '../model/drafts';
import { Card, Progress } from '../parts/blocks';
import { download, FileDrop, readFile } from '../parts/files';
import { useSnapshot, useTask } from '../parts/hooks';
import { say } from '../words/language';
import { ProposalCard } from './proposal';
import { ProposalActions } from './proposal-actions';

const orderFileSizeMax = 12288;

/** With the charter in force, a signer needs no network. */
export function SignElsewhere({ proposal }: { proposal: Proposal }) {
  const { watch, now } = useSnapshot();
  const name = `${proposal.id.slice(0, 12)}.order`;
  return (
    <details>
      <summary>{say('sign.elsewhere')}</summary>
      <p>{say('sign.elsewhereHow')}</p>
      <pre class="command">daymark order sign {name} --charter fleet.charter --key KEY</pre>
      <p class="actions">
        <button onClick={() => download(name, fromHex(proposal.encoded))}>
          {say('saveForSigning')}
        </button>
        <button onClick={() => download('fleet.charter', fromHex(watch.law.inForce(now).encoded))}>
          {say('saveCharter')}
        </button>
        <a class="button" href="#/submit">
          {say('screen.submit')}
        </a>
      </p>
    </details>
  );
}

function AppealCard({ bytes, order, text }: AppealFile) {
  const { api } = useSnapshot().watch;
  const sending = useTask();
  const send = async () => {
    await api.bytes('/appeals', bytes);
    location.hash = `#/order/${order}`;
  };
  return (
    <Card title={say('kind.appeal')}>
      <p>{say('appealAgainst', order, text)}</p>
      <button class="primary" onClick={() => sending.run(send)}>
        {say('submit')}
      </button>
      <Progress of={sending} />
    </Card>
  );
}

export function SubmitScreen() {
  const { watch } = useSnapshot();
  const reading = useTask<Proposal | AppealFile>();
  const read = async (file: File) =>
    readSubmission(watch, file.name, await readFile(file, orderFileSizeMax));
  const { value } = reading;
  return (
    <div class="narrow">
      <FileDrop label={say('signedFile')} onFile={(file) => reading.run(() => read(file))} />
      <Progress of={reading} />
      {value &&
        ('bytes' in value ? (
          <AppealCard {...value} />
        ) : (
          <ProposalCard key={value.id} proposal={value} source="file">
            <ProposalActions proposal={value} isNew />
          </ProposalCard>
        ))}
    </div>
  );
}
