// An auditor's stocktake, from the inventory file to the working paper. It needs no network.
import { useLayoutEffect } from 'preact/hooks';
import { fileOptions, type Role } from '../core/stocktake';
import { Verifier } from '../core/verifier';
import { isSaved } from '../model/access';
import {
  anywhere,
  fileStem,
  type GivenFile,
  judge,
  type Judgement,
  nextStep,
  openFiles,
  withFiles,
} from '../model/stocktake';
import { Badge, Card, Empty, Field, Progress } from '../parts/blocks';
import { FilesDrop } from '../parts/files';
import { useKept, useTask } from '../parts/hooks';
import { say } from '../words/language';
import { NewStocktake } from './stocktake-new';
import { blankPaper, WorkingPaper } from './stocktake-paper';
import { StocktakeResult } from './stocktake-result';

const kept = { files: {}, paper: {}, place: {} };

interface FileListProps {
  files: GivenFile[];
  result?: Judgement;
  onFiles: (files: GivenFile[]) => void;
}

/** Files with a problem come first, and answers last. */
function FileList({ files, result, onFiles }: FileListProps) {
  const rejected = new Map(
    result?.hosts.filter(({ refused }) => refused).map(({ file, reason }) => [file, reason.text]),
  );
  const problemOf = ({ name, problem }: GivenFile) => problem ?? rejected.get(name);
  const rank = (file: GivenFile) => (problemOf(file) ? -1 : Number(file.role === 'answer'));
  return (
    <>
      <ul class="audit-files">
        {[...files]
          .sort((a, b) => rank(a) - rank(b))
          .map((file) => (
            <li key={file.name}>
              <bdi>{file.name}</bdi>
              <Badge tone={problemOf(file) ? 'bad' : 'plain'}>{say(`audit.${file.role}`)}</Badge>
              <button
                class="link"
                aria-label={say('audit.removeFile', file.name)}
                onClick={() => onFiles(files.filter((other) => other !== file))}
              >
                {say('audit.remove')}
              </button>
              {problemOf(file) && <small role="alert">{problemOf(file)}</small>}
            </li>
          ))}
      </ul>
      <p class="quiet">
        {say('audit.fileCount', files.length)} ·{' '}
        <button class="link" onClick={() => onFiles([])}>
          {say('audit.removeAll')}
        </button>
      </p>
    </>
  );
}

/** A change of the files ends the verification that is running, and hides its result. */
function useJudgement(files: GivenFile[], place: typeof anywhere) {
  const task = useTask<Judgement>();
  useLayoutEffect(() => {
    const verifier = nextStep(files) ? undefined : new Verifier();
    task.run(() => verifier && judge(files, place, verifier));
    return () => verifier?.close();
  }, [files, place]);
  return task;
}

function OptionalFiles({
  isOpen,
  add,
}: {
  isOpen: boolean;
  add: (files: File[], role: Role) => void;
}) {
  return (
    <details class="audit-options" open={isOpen}>
      <summary>{say('audit.options')}</summary>
      <p class="quiet">{say('audit.optionsHint')}</p>
      {fileOptions.map((role) => (
        <FilesDrop
          key={role}
          label={say(`audit.${role}`)}
          onFiles={(dropped) => add(dropped, role)}
        />
      ))}
    </details>
  );
}

interface PlaceProps {
  place: typeof anywhere;
  onPlace: (place: typeof anywhere) => void;
  add: (files: File[], role: Role) => void;
}

/** A field takes effect when the user leaves it, because half a country code is an error. */
function PlaceFields({ place, onPlace, add }: PlaceProps) {
  const examples = { country: 'SG, MY', 'not-country': 'D:5, MO', 'max-age': anywhere['max-age'] };
  return (
    <details class="audit-options" open={place !== anywhere}>
      <summary>{say('audit.countries')}</summary>
      <p class="quiet">{say('audit.countriesHint')}</p>
      <div class="audit-fields">
        {(['country', 'not-country', 'max-age'] as const).map((name) => (
          <Field key={name} label={say(`audit.${name}`)}>
            <input
              defaultValue={place[name]}
              placeholder={examples[name]}
              onChange={(event) => onPlace({ ...place, [name]: event.currentTarget.value })}
            />
          </Field>
        ))}
      </div>
      <FilesDrop
        label={say('audit.trustedBeacons')}
        onFiles={(dropped) => add(dropped, 'beacon')}
      />
    </details>
  );
}

function TrustField({ place, onPlace }: Omit<PlaceProps, 'add'>) {
  return (
    <Field label={say('audit.trust')}>
      <input
        defaultValue={place.trust}
        onChange={(event) => onPlace({ ...place, trust: event.currentTarget.value })}
      />
    </Field>
  );
}

export function StocktakeScreen() {
  const [files, setFiles] = useKept<GivenFile[]>(kept.files, []);
  const [paper, setPaper] = useKept(kept.paper, blankPaper);
  const opening = useTask();
  const [place, setPlace] = useKept(kept.place, anywhere);
  const judging = useJudgement(files, place);
  const result = judging.value;
  const challenges = files.filter(({ role }) => role === 'challenge').length;
  const step = files.length > 0 && nextStep(files);
  const add = (dropped: File[], role?: Role) =>
    opening.run(async () => {
      const opened = await openFiles(dropped, role);
      setFiles((before) => withFiles(before, opened));
    });
  return (
    <>
      {!isSaved && <p class="notice warn">{say('servedForm')}</p>}
      <div class="pair">
        <NewStocktake />
        <Card title={say('audit.checkTitle')}>
          <p class="quiet">{say('audit.checkHint')}</p>
          <FilesDrop label={say('audit.files')} onFiles={add} />
          {files.length > 0 && <FileList files={files} result={result} onFiles={setFiles} />}
          {step && (
            <p class="notice warn" role="status">
              {step}
            </p>
          )}
          <Progress of={opening.busy ? opening : judging} />
          {(result?.image_audit ?? place.trust) && <TrustField place={place} onPlace={setPlace} />}
          <PlaceFields place={place} onPlace={setPlace} add={add} />
          <OptionalFiles isOpen={judging.error?.name === 'stocktake_rehearsal'} add={add} />
        </Card>
      </div>
      {challenges > 1 && <p class="notice warn">{say('audit.severalChallenges', challenges)}</p>}
      {result ? (
        <StocktakeResult of={result}>
          {result.checked && (
            <WorkingPaper
              verifier={result.checked.verifier}
              stem={fileStem(result.title)}
              settings={paper}
              onSettings={setPaper}
            />
          )}
        </StocktakeResult>
      ) : (
        <Empty title={say('audit.noResult')}>
          {say(judging.busy ? 'audit.verifying' : 'audit.noResultHint')}
        </Empty>
      )}
    </>
  );
}
