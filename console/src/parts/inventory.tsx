// Reads an inventory file, shows what it lists, and lets the user choose its columns.
import { must } from '../base/shape';
import type { Inventory, NamedFile, Reading } from '../core/stocktake';
import { namedFile, withFieldNames, withVerifier } from '../model/stocktake';
import { say } from '../words/language';
import { BasisLine } from './basis';
import { Field, Form, Progress } from './blocks';
import { FileDrop } from './files';
import { useKept, useTask } from './hooks';

export type Values = (name: string) => string;

const facts = ['serial', 'count', 'model', 'site', 'date'] as const;
const encodings = ['UTF-8', 'UTF-16', 'GB18030', 'Big5', 'Big5-HKSCS', 'Shift-JIS', 'Windows-1252'];
export const linesOf = (text: string) =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
export const someOf = (names: string[]) =>
  names.slice(0, 5).join(', ') + (names.length > 5 ? ', …' : '');

function readingOf(file: NamedFile, value: Values): Reading {
  const columns = facts.flatMap((fact) => linesOf(value(fact)).map((name) => `${fact}=${name}`));
  return [file, columns, linesOf(value('sheet')), value('encoding'), value('every-line') !== ''];
}

function ReadingForm({ file, onValues }: { file: File; onValues: (value: Values) => void }) {
  return (
    <Form keptFor={file} onValues={onValues}>
      <div class="audit-fields">
        {(['serial', 'sheet'] as const).map((name) => (
          <Field key={name} label={say(`audit.${name}`)}>
            <textarea name={name} rows={2} placeholder={say('audit.onePerLine')} />
          </Field>
        ))}
        {(['count', 'model', 'site', 'date'] as const).map((name) => (
          <Field key={name} label={say(name === 'site' ? 'audit.siteColumn' : `audit.${name}`)}>
            <input name={name} placeholder={say('audit.detected')} />
          </Field>
        ))}
        <Field label={say('audit.encoding')}>
          <select name="encoding">
            <option value="">{say('audit.detected')}</option>
            {encodings.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </Field>
      </div>
      <label class="check">
        <input type="checkbox" name="every-line" /> {say('audit.every-line')}
      </label>
      <div class="actions">
        <button>{say('audit.readAgain')}</button>
      </div>
    </Form>
  );
}

function InventorySummary({
  name,
  gpus,
  servers,
  sites,
  doubled,
  isDoubtful,
  summary,
}: Inventory & { name: string }) {
  return (
    <>
      <strong role="status">{say('audit.expected', gpus, name)}</strong>
      <BasisLine by="file" asOf={0} />
      <pre class="words">{withFieldNames(summary).replace(/^ {2}/gm, '')}</pre>
      {isDoubtful && <p class="notice warn">{say('audit.doubtful')}</p>}
      {doubled.length > 0 && (
        <p class="notice warn">{say('audit.doubled', doubled.length, someOf(doubled))}</p>
      )}
      {servers > 0 && <p class="quiet">{say('audit.servers', servers)}</p>}
      {sites.length > 0 && <p class="quiet">{say('audit.listedSites', someOf(sites))}</p>}
    </>
  );
}

/** The state survives a visit to another screen for as long as the objects in `kept` live. */
export function useInventory(kept: { file: object; task: object }) {
  const [file, setFile] = useKept<File | undefined>(kept.file, undefined);
  const task = useTask<{ reading: Reading; inventory: Inventory }>(kept.task);
  const read = (chosen: File, value: Values = () => '') => {
    setFile(chosen);
    task.run(() =>
      withVerifier(async (verifier) => {
        const named = await namedFile(chosen);
        must(
          (await verifier.ask('stocktakeFileKind', named)) === 'other',
          say('audit.wrongStep', chosen.name),
        );
        const reading = readingOf(named, value);
        return { reading, inventory: await verifier.ask('readInventory', ...reading) };
      }),
    );
  };
  const clear = () => {
    setFile(undefined);
    task.clear();
  };
  return { file, task, read, clear };
}

export function InventoryFields({
  label,
  of: { file, task, read },
}: {
  label: string;
  of: ReturnType<typeof useInventory>;
}) {
  return (
    <>
      <FileDrop label={label} onFile={read} />
      <Progress of={task} />
      {file && task.value && <InventorySummary name={file.name} {...task.value.inventory} />}
      {file && (
        <details key={file} open={task.error !== undefined}>
          <summary>{say('audit.reading')}</summary>
          <ReadingForm file={file} onValues={(value) => read(file, value)} />
        </details>
      )}
    </>
  );
}
