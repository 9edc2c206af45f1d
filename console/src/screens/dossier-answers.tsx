// The fields for what only a person can say: answers, checks that do not apply, and explanations.
import { useState } from 'preact/hooks';
import type { Entry, Prompt } from '../core/dossier';
import { Field } from '../parts/blocks';
import { say } from '../words/language';
import { FileRow } from './dossier-fields';

export const isSamePrompt = (a: Prompt, b: Prompt) => a.kind === b.kind && a.id === b.id;

interface EntryProps {
  entry: Entry;
  evidence: string[];
  onEntry: (entry: Entry) => void;
}

function Attachments({ entry, evidence, onEntry }: EntryProps) {
  const others = evidence.filter((name) => !entry.files.includes(name));
  return (
    <>
      {entry.files.length > 0 && (
        <ul class="audit-files">
          {entry.files.map((name) => (
            <FileRow
              key={name}
              name={name}
              onRemove={() =>
                onEntry({ ...entry, files: entry.files.filter((one) => one !== name) })
              }
            />
          ))}
        </ul>
      )}
      {entry.text !== '' && others.length > 0 && (
        <select
          aria-label={say('dossier.attach')}
          value=""
          onChange={({ currentTarget }) =>
            onEntry({ ...entry, files: [...entry.files, currentTarget.value] })
          }
        >
          <option value="">{say('dossier.attach')}</option>
          {others.map((name) => (
            <option key={name} value={name}>
              {name}
            </option>
          ))}
        </select>
      )}
    </>
  );
}

function EntryField(props: EntryProps) {
  const { entry, onEntry } = props;
  return (
    <div class="dossier-entry">
      <Field label={entry.question}>
        <textarea
          rows={entry.kind === 'answer' ? 3 : 2}
          value={entry.text}
          onInput={(event) => onEntry({ ...entry, text: event.currentTarget.value })}
        />
      </Field>
      <Attachments {...props} />
    </div>
  );
}

interface AnswerProps {
  prompts: Prompt[];
  entries: Entry[];
  evidence: string[];
  onEntries: (entries: Entry[]) => void;
}

/** A text stays visible, and in the dossier, even if nothing asks for it any more. */
export function AnswerFields({ prompts, entries, evidence, onEntries }: AnswerProps) {
  const shown = [
    ...prompts.map((prompt) => ({
      text: '',
      files: [],
      ...entries.find((one) => isSamePrompt(one, prompt)),
      ...prompt,
    })),
    ...entries.filter((one) => !prompts.some((prompt) => isSamePrompt(one, prompt))),
  ];
  const change = (changed: Entry) =>
    onEntries(
      shown
        .map((one) => (isSamePrompt(one, changed) ? changed : one))
        .filter(({ text, files }) => text !== '' || files.length > 0),
    );
  const fields = (kind: Prompt['kind']) =>
    shown
      .filter((entry) => entry.kind === kind)
      .map((entry) => (
        <EntryField key={entry.id} entry={entry} evidence={evidence} onEntry={change} />
      ));
  const [isOpen, setOpen] = useState(false);
  const [exemptions, explanations] = [fields('not_applicable'), fields('explanation')];
  return (
    <>
      {fields('answer')}
      {exemptions.length > 0 && (
        <details
          open={isOpen || entries.some(({ kind }) => kind === 'not_applicable')}
          onToggle={(event) => setOpen(event.currentTarget.open)}
        >
          <summary>{say('dossier.notApplicable')}</summary>
          {exemptions}
        </details>
      )}
      {explanations.length > 0 && (
        <>
          <h3>{say('dossier.differences')}</h3>
          <p class="quiet">{say('dossier.differencesHint')}</p>
          {explanations}
        </>
      )}
    </>
  );
}
