// The recipient's half. The page that was sent is only compared; what is shown is made from the files.
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { textOfFile } from '../base/bytes';
import type { PageCheck } from '../core/dossier';
import type { NamedFile } from '../core/stocktake';
import type { Verifier } from '../core/verifier';
import { noTrust, readDossier, type Shown, unpacked, verifyDossier } from '../model/dossier';
import { rethrowWithFieldNames } from '../model/stocktake';
import { Card, Empty, Field, Headline, Progress } from '../parts/blocks';
import { EmbeddedPage } from '../parts/embedded-page';
import { download } from '../parts/files';
import { useKept, useTask } from '../parts/hooks';
import { say } from '../words/language';
import { FilesField, ResultHeadline, TrustFields, useNewVerifier } from './dossier-fields';

type Checked = Awaited<ReturnType<typeof verifyDossier>> & { verifier: Verifier };

const kept = { files: {}, page: {}, accepted: {}, own: {} };
const roles = {
  charter: 'dossier.charter',
  chip: 'dossier.chip',
  key: 'dossier.key',
  '--simulation-root': 'audit.simulation-root',
  '--ascend-root': 'audit.ascend-root',
} as const;

const isComplete = ({ missing, changed }: PageCheck) => missing.length + changed.length === 0;

function Comparison({ of }: { of: Checked }) {
  const difference = isComplete(of) ? 'dossier.notSame' : 'dossier.incomplete';
  const verdict = of.isSame ? 'dossier.same' : difference;
  return (
    <Headline tone={of.isSame ? 'plain' : 'bad'} text={say(verdict, of.page)}>
      <p>{say(`${verdict}Hint`)}</p>
      {(['changed', 'missing', 'unused'] as const).flatMap((kind) =>
        of[kind].map((name) => (
          <p key={`${kind} ${name}`}>
            {say(`dossier.${kind}`)} <bdi>{name}</bdi>
          </p>
        )),
      )}
    </Headline>
  );
}

interface ChoiceProps {
  trusted: PageCheck['trusted'];
  accepted: string[];
  onAccepted: (ids: string[]) => void;
}

function TrustChoice({ trusted, accepted, onAccepted }: ChoiceProps) {
  const toggle = (id: string) =>
    onAccepted(accepted.includes(id) ? accepted.filter((one) => one !== id) : [...accepted, id]);
  return (
    <>
      <p class="quiet">{say(trusted.length > 0 ? 'dossier.chooseTrust' : 'dossier.noTrust')}</p>
      {trusted.map(({ id, file }) => {
        const [role, fingerprint] = id.split(' ') as [keyof typeof roles, string];
        return (
          <label key={id + file} class="check dossier-signer">
            <input type="checkbox" checked={accepted.includes(id)} onChange={() => toggle(id)} />{' '}
            {say(roles[role])} <bdi>{file}</bdi> <code>{fingerprint}</code>
            {role === '--simulation-root' && <small>{say('dossier.simulationHint')}</small>}
          </label>
        );
      })}
    </>
  );
}

function Answers({ of, doubted }: { of: Shown; doubted: number }) {
  const html = useMemo(() => textOfFile(of.page), [of]);
  return (
    <>
      <ResultHeadline of={of}>
        <p>{doubted > 0 ? say('dossier.doubted', doubted) : say('dossier.remade')}</p>
        <div class="actions">
          <button onClick={() => download('dossier-verified.html', of.page)}>
            {say('dossier.saveRemade')}
          </button>
          <button onClick={() => print()}>{say('dossier.print')}</button>
        </div>
      </ResultHeadline>
      <EmbeddedPage html={html} isOnScreen />
    </>
  );
}

function Reading({ verifier, trusted }: Checked) {
  const [accepted, setAccepted] = useKept<string[]>(kept.accepted, []);
  const [own, setOwn] = useKept(kept.own, noTrust);
  const reading = useTask<Shown>();
  useLayoutEffect(
    () => reading.run(() => readDossier(verifier, accepted, own).catch(rethrowWithFieldNames)),
    [verifier, accepted, own],
  );
  const doubted = trusted.filter(({ id }) => !accepted.includes(id)).length;
  return (
    <>
      <Card title={say('dossier.yourTrust')}>
        <TrustChoice trusted={trusted} accepted={accepted} onAccepted={setAccepted} />
        <details open={own !== noTrust}>
          <summary>{say('dossier.ownTrust')}</summary>
          <TrustFields
            trust={own}
            onChange={(changed) => setOwn((before) => ({ ...before, ...changed }))}
          />
        </details>
        <Progress of={reading} />
      </Card>
      {reading.value && <Answers of={reading.value} doubted={doubted} />}
    </>
  );
}

export function VerifyDossier() {
  const [files, setFiles] = useKept<NamedFile[]>(kept.files, []);
  const [page, setPage] = useKept(kept.page, '');
  const checking = useTask<Checked>();
  const newVerifier = useNewVerifier();
  useLayoutEffect(() => {
    const verifier = newVerifier();
    if (files.length === 0) checking.clear();
    else
      checking.run(async () => ({
        ...(await verifyDossier(verifier, files, page).catch(rethrowWithFieldNames)),
        verifier,
      }));
  }, [files, page]);
  const checked = checking.value;
  return (
    <>
      <Card title={say('dossier.received')}>
        <p class="quiet">{say('dossier.receivedHint')}</p>
        <FilesField
          label={say('dossier.receivedFiles')}
          files={files}
          onFiles={setFiles}
          expand={unpacked}
          takesDirectory
        />
        {checked && checked.pages.length > 1 && (
          <Field label={say('dossier.whichPage')}>
            <select value={checked.page} onChange={(event) => setPage(event.currentTarget.value)}>
              {checked.pages.map((name) => (
                <option key={name} value={name}>
                  {name}
                </option>
              ))}
            </select>
          </Field>
        )}
        <Progress of={checking} />
      </Card>
      {checked && <Comparison of={checked} />}
      {checked && isComplete(checked) && <Reading {...checked} />}
      {files.length === 0 && (
        <Empty title={say('audit.noResult')}>{say('dossier.needsPage')}</Empty>
      )}
    </>
  );
}
