// The officer's half: from a form, evidence and written answers to the files that are sent.
import { useMemo, useState } from 'preact/hooks';
import { textOfFile } from '../base/bytes';
import { must } from '../base/shape';
import type { Entry, EvidenceFile, Form } from '../core/dossier';
import type { NamedFile } from '../core/stocktake';
import {
  archiveOf,
  blankDetails,
  builtInForms,
  type Draft,
  listEvidence,
  noTrust,
  writeDossier,
  type Written,
} from '../model/dossier';
import { rethrowWithFieldNames, withVerifier } from '../model/stocktake';
import { Badge, Card, Field, Progress } from '../parts/blocks';
import { EmbeddedPage } from '../parts/embedded-page';
import { download } from '../parts/files';
import { useKept, useLoaded, useTask } from '../parts/hooks';
import { InventoryFields, useInventory } from '../parts/inventory';
import { say } from '../words/language';
import { AnswerFields, isSamePrompt } from './dossier-answers';
import {
  FileField,
  FilesField,
  ResultHeadline,
  TrustFields,
  useNewVerifier,
} from './dossier-fields';

/** Each form has its own answers, so choosing another one loses none. */
interface Input extends Omit<Draft, 'form' | 'serials' | 'entries'> {
  form?: Draft['form'];
  entries: Map<string, Entry[]>;
}

interface Section {
  input: Input;
  change: (changed: (before: Input) => Partial<Input>) => void;
}

const kept = { input: {}, result: {}, serials: { file: {}, task: {} } };

function blankInput(): Input {
  // This locale writes the local date as YYYY-MM-DD.
  const date = new Date().toLocaleDateString('sv');
  return { evidence: [], details: { ...blankDetails, date }, trust: noTrust, entries: new Map() };
}

const detailFields = {
  submitter: {},
  recipient: {},
  location: { placeholder: 'SG, MY' },
  'not-country': { placeholder: 'D:5, MO' },
  'as-of': { type: 'datetime-local', min: '1971-01-01T00:00', max: '9998-12-31T00:00' },
  'max-age': { inputMode: 'numeric', placeholder: '90' },
  by: {},
  date: { type: 'date' },
} as const;

function Details({ names, input, change }: Section & { names: (keyof typeof detailFields)[] }) {
  return (
    <div class="audit-fields">
      {names.map((name) => (
        <Field key={name} label={say(name === 'date' ? 'dossier.date' : `audit.${name}`)}>
          <input
            {...detailFields[name]}
            value={input.details[name]}
            onInput={({ currentTarget: { value } }) =>
              change(({ details }) => ({ details: { ...details, [name]: value } }))
            }
          />
        </Field>
      ))}
    </div>
  );
}

function FormChoice({ forms, input: { form }, change }: Section & { forms: Form[] }) {
  const takeOwn = async (file?: NamedFile) => {
    const own = file && (await withVerifier((verifier) => verifier.ask('readForm', file)));
    change(() => ({ form: own && { ...own, file } }));
  };
  return (
    <>
      <Field label={say('audit.form')}>
        <select
          value={form?.file ? '' : (form?.name ?? '')}
          onChange={({ currentTarget: { value } }) =>
            change(() => ({ form: forms.find(({ name }) => name === value) }))
          }
        >
          <option value="">{form?.file ? form.title : say('dossier.chooseForm')}</option>
          {forms.map(({ name, title }) => (
            <option key={name} value={name}>
              {title}
            </option>
          ))}
        </select>
      </Field>
      <details class="audit-options">
        <summary>{say('dossier.ownForm')}</summary>
        <FileField label={say('dossier.formFile')} file={form?.file} onFile={takeOwn} />
      </details>
    </>
  );
}

/** Moves an answers file from the evidence into the fields. It replaces what they had for a prompt. */
function editAnswers({ name, answers }: EvidenceFile, before: Input): Partial<Input> {
  if (!answers || !before.form) return {};
  const others = (before.entries.get(before.form.name) ?? []).filter(
    (one) => !answers.entries.some((other) => isSamePrompt(one, other)),
  );
  return {
    evidence: before.evidence.filter(([other]) => other !== name),
    details: { ...before.details, by: answers.by || before.details.by },
    entries: new Map(before.entries).set(before.form.name, [...others, ...answers.entries]),
  };
}

function Evidence({ input: { evidence, form }, change }: Section) {
  const listing = useLoaded(
    async () => ({ evidence, files: await listEvidence(evidence) }),
    [evidence],
  );
  const listed = new Map(listing.value?.files.map((file) => [file.name, file]));
  function describe(name: string) {
    const file = listed.get(name);
    if (listing.value?.evidence !== evidence) return null;
    if (!file) return <Badge tone="plain">{say('dossier.skipped')}</Badge>;
    return (
      <>
        <span class={file.isSecret ? 'badge bad' : 'quiet'}>{file.kind}</span>
        {form && file.answers && ['', form.name].includes(file.answers.form) && (
          <button class="link" onClick={() => change((before) => editAnswers(file, before))}>
            {say('dossier.editAnswers')}
          </button>
        )}
      </>
    );
  }
  return (
    <>
      <FilesField
        label={say('dossier.evidence')}
        files={evidence}
        onFiles={(files) => change(() => ({ evidence: files }))}
        describe={describe}
        takesDirectory
      />
      <Progress of={{ error: listing.error }} />
    </>
  );
}

function Scope({ serials, ...section }: Section & { serials: ReturnType<typeof useInventory> }) {
  const { input, change } = section;
  return (
    <Card title={say('dossier.step2')}>
      <Details names={['submitter', 'recipient', 'location', 'not-country']} {...section} />
      <p class="quiet">{say('dossier.locationHint')}</p>
      <div class="audit-options">
        <InventoryFields label={say('audit.serials')} of={serials} />
      </div>
      {serials.file ? (
        <button class="link" onClick={serials.clear}>
          {say('audit.removeFile', serials.file.name)}
        </button>
      ) : (
        <p class="quiet">{say('dossier.serialsHint')}</p>
      )}
      <details>
        <summary>{say('dossier.trustTitle')}</summary>
        <p class="quiet">{say('dossier.trustHint')}</p>
        <TrustFields
          trust={input.trust}
          onChange={(changed) => change(({ trust }) => ({ trust: { ...trust, ...changed } }))}
        />
      </details>
      <details class="audit-options">
        <summary>{say('dossier.more')}</summary>
        <Details names={['as-of', 'max-age']} {...section} />
        <FileField
          label={say('audit.allow')}
          file={input.allow}
          onFile={(allow) => change(() => ({ allow }))}
        />
      </details>
    </Card>
  );
}

function WrittenDossier({ of }: { of: Written & { draft: Draft } }) {
  const [isTodo, setTodo] = useState(false);
  const html = useMemo(() => textOfFile(isTodo ? of.todo : of.page), [of, isTodo]);
  const { answers } = of;
  const differences = of.prompts.filter(
    (prompt) =>
      prompt.kind === 'explanation' &&
      !of.draft.entries.some((entry) => isSamePrompt(entry, prompt) && entry.text.trim() !== ''),
  ).length;
  return (
    <>
      <ResultHeadline of={of}>
        {differences > 0 && <p>{say('dossier.differenceCount', differences)}</p>}
      </ResultHeadline>
      <Card title={say('dossier.step4')}>
        <p class="quiet">{say('dossier.sendHint')}</p>
        <div class="actions">
          <button class="primary" onClick={() => download('dossier.zip', archiveOf(of))}>
            {say('dossier.saveArchive')}
          </button>
          <button onClick={() => download('dossier.html', of.page)}>
            {say('dossier.savePage')}
          </button>
          {answers && (
            <button onClick={() => download(...answers)}>{say('dossier.saveAnswers')}</button>
          )}
          <button onClick={() => download('dossier-todo.html', of.todo)}>
            {say('dossier.saveTodo')}
          </button>
          <button onClick={() => setTodo(!isTodo)}>
            {say(isTodo ? 'dossier.showPage' : 'dossier.showTodo')}
          </button>
          <button onClick={() => print()}>{say('dossier.print')}</button>
        </div>
      </Card>
      <EmbeddedPage html={html} isOnScreen />
    </>
  );
}

export function WriteDossier() {
  const forms = useLoaded(builtInForms, []);
  const [input, setInput] = useKept(kept.input, useMemo(blankInput, []));
  const serials = useInventory(kept.serials);
  const writing = useTask<Written & { input: Input; draft: Draft }>(kept.result);
  const newVerifier = useNewVerifier();
  const change: Section['change'] = (changed) =>
    setInput((before) => ({ ...before, ...changed(before) }));
  const section = { input, change };
  const { form } = input;
  const entries = input.entries.get(form?.name ?? '') ?? [];
  const reading = serials.task.value?.reading;
  const write = async () => {
    must(form, say('dossier.needsForm'));
    must(!serials.file || reading, say('dossier.needsSerials'));
    const draft = { ...input, form, entries, serials: reading };
    const written = await writeDossier(newVerifier(), draft).catch(rethrowWithFieldNames);
    return { ...written, input, draft };
  };
  const last = writing.value;
  const isCurrent = last?.input === input && last.draft.serials === reading;
  return (
    <>
      <div class="pair">
        <Card title={say('dossier.step1')}>
          <FormChoice forms={forms.value ?? []} {...section} />
          <Progress of={{ error: forms.error }} />
          <Evidence {...section} />
        </Card>
        <Scope serials={serials} {...section} />
      </div>
      <Card title={say('dossier.step3')}>
        <p class="quiet">{say(form ? 'dossier.answersHint' : 'dossier.needsForm')}</p>
        {form && <Details names={['by', 'date']} {...section} />}
        {form && (
          <AnswerFields
            prompts={last?.draft.form === form ? last.prompts : form.prompts}
            entries={entries.map((entry) => ({
              ...entry,
              ...form.prompts.find((prompt) => isSamePrompt(prompt, entry)),
            }))}
            evidence={input.evidence.map(([name]) => name)}
            onEntries={(all) =>
              change(() => ({ entries: new Map(input.entries).set(form.name, all) }))
            }
          />
        )}
        <div class="actions">
          <button class={isCurrent ? '' : 'primary'} onClick={() => writing.run(write)}>
            {say('dossier.write')}
          </button>
        </div>
        <Progress of={writing} />
        {last && !isCurrent && <p class="notice warn">{say('dossier.outdated')}</p>}
      </Card>
      {isCurrent && <WrittenDossier of={last} />}
    </>
  );
}
