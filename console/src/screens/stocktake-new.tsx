// Creates the challenge and the auditor's private list from an inventory file.
import { sha256 } from '@noble/hashes/sha2';
import { useState } from 'preact/hooks';
import { fromHex, toHex } from '../base/bytes';
import { must } from '../base/shape';
import { hour, minute, second, timeText } from '../base/time';
import type { Beacon, Inventory, NamedFile, Reading } from '../core/stocktake';
import { fileStem, namedFile, withFieldNames, withVerifier } from '../model/stocktake';
import { BasisLine } from '../parts/basis';
import { Card, Field, Form, Progress } from '../parts/blocks';
import { download, FileDrop, FilesDrop } from '../parts/files';
import { useKept, useTask } from '../parts/hooks';
import { say } from '../words/language';

type Values = (name: string) => string;

const kept = { file: {}, inventory: {}, challenge: {}, beaconKeys: {} };
const facts = ['serial', 'count', 'model', 'site', 'date'] as const;
const encodings = ['UTF-8', 'UTF-16', 'GB18030', 'Big5', 'Big5-HKSCS', 'Shift-JIS', 'Windows-1252'];
const linesOf = (text: string) =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
const someOf = (names: string[]) => names.slice(0, 5).join(', ') + (names.length > 5 ? ', …' : '');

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

function BeaconFields({ keys, onKeys }: { keys: File[]; onKeys: (keys: File[]) => void }) {
  const [hadKeys] = useState(keys.length > 0);
  return (
    <details class="audit-options" open={hadKeys}>
      <summary>{say('audit.locate')}</summary>
      <p class="quiet">{say('audit.locateHint')}</p>
      <Field label={say('audit.site')}>
        <textarea name="sites" rows={2} placeholder="north=41.00,113.10,500" />
      </Field>
      <FilesDrop label={say('audit.beacon')} onFiles={(added) => onKeys([...keys, ...added])} />
      {keys.map((key, i) => (
        <div key={key} class="audit-fields">
          <Field label={say('audit.beaconLocation', key.name)}>
            <input name={`location${i}`} required placeholder="41.00,113.10" />
          </Field>
          <Field label={say('audit.beaconAddress', key.name)}>
            <input name={`address${i}`} required placeholder="192.0.2.1:4460" />
          </Field>
          <button
            type="button"
            class="link"
            onClick={() => onKeys(keys.filter((other) => other !== key))}
          >
            {say('audit.removeFile', key.name)}
          </button>
        </div>
      ))}
    </details>
  );
}

async function create(reading: Reading, keys: File[], value: Values) {
  const now = Math.floor(Date.now() / second) * second;
  const from = value('from') ? Date.parse(value('from')) : now;
  const until = from + Number(value('window'));
  must(until > now, say('audit.windowPast', timeText(until)));
  const beacons = await Promise.all(
    keys.map(async (key, i): Promise<Beacon> => [
      await namedFile(key),
      value(`location${i}`).normalize('NFKC'),
      value(`address${i}`).normalize('NFKC'),
    ]),
  );
  const sites = linesOf(value('sites').replace(/[，＝]/g, (mark) => mark.normalize('NFKC')));
  const files = await withVerifier((verifier) =>
    verifier.ask('createStocktake', ...reading, value('title'), from, until, sites, beacons),
  );
  // The first bytes of the hash tell the files of two challenges with the same title apart.
  const stem = `${fileStem(value('title'))}-${toHex(sha256(fromHex(files.challenge))).slice(0, 4)}`;
  return {
    ...files,
    otherSites: sites.length > 0 ? files.otherSites : [],
    from,
    until,
    stem,
  };
}

/** The list is saved first, because nobody can verify the answers to a challenge without it. */
function Created({
  challenge,
  list,
  otherSites,
  farSites,
  from,
  until,
  stem,
}: Awaited<ReturnType<typeof create>>) {
  const [hasList, setHasList] = useState(false);
  const saveList = () => {
    download(`${stem}.list`, fromHex(list));
    setHasList(true);
  };
  return (
    <>
      <strong role="status">{say('audit.created', timeText(from), timeText(until))}</strong>
      {otherSites.length > 0 && (
        <p class="notice warn">{say('audit.otherSites', someOf(otherSites))}</p>
      )}
      {farSites.length > 0 && <p class="notice warn">{say('audit.farSites', someOf(farSites))}</p>}
      <p>{say('audit.keepBoth')}</p>
      <div class="actions">
        <button class={hasList ? '' : 'primary'} onClick={saveList}>
          {say('audit.saveList')}
        </button>
        <button
          class={hasList ? 'primary' : ''}
          disabled={!hasList}
          onClick={() => download(`${stem}.challenge`, fromHex(challenge))}
        >
          {say('audit.saveChallenge')}
        </button>
      </div>
      <p class="quiet">{say('audit.operatorRuns')}</p>
      <pre class="command">daymark stocktake answer {stem}.challenge</pre>
      <p class="quiet">{say('audit.operatorOptions')}</p>
    </>
  );
}

function ChallengeForm({ reading }: { reading: Reading }) {
  const [keys, setKeys] = useKept<File[]>(kept.beaconKeys, []);
  const creating = useTask<Awaited<ReturnType<typeof create>>>(reading);
  const changeKeys = (changed: File[]) => {
    setKeys(changed);
    creating.clear();
  };
  return (
    <>
      <Form
        keptFor={kept.challenge}
        onInput={creating.clear}
        onValues={(value) => creating.run(() => create(reading, keys, value))}
      >
        <Field label={say('audit.title')}>
          <input name="title" />
        </Field>
        <div class="audit-fields">
          <Field label={say('audit.from')}>
            <input name="from" type="datetime-local" max="9998-12-31T00:00" />
          </Field>
          <Field label={say('audit.window')}>
            <select name="window">
              {[10, 20].map((count) => (
                <option key={count} value={count * minute}>
                  {say('audit.minutes', count)}
                </option>
              ))}
              {[1, 2, 8, 24, 72, 168].map((count) => (
                <option key={count} value={count * hour} selected={count === 24}>
                  {say('audit.hours', count)}
                </option>
              ))}
            </select>
          </Field>
        </div>
        <BeaconFields keys={keys} onKeys={changeKeys} />
        {!creating.value && (
          <div class="actions">
            <button class="primary">{say('audit.create')}</button>
          </div>
        )}
      </Form>
      <Progress of={creating} />
      {creating.value && <Created {...creating.value} />}
    </>
  );
}

export function NewStocktake() {
  const [file, setFile] = useKept<File | undefined>(kept.file, undefined);
  const task = useTask<{ reading: Reading; inventory: Inventory }>(kept.inventory);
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
  return (
    <Card title={say('audit.newTitle')}>
      <p class="quiet">{say('audit.newHint')}</p>
      <FileDrop label={say('audit.inventory')} onFile={read} />
      <Progress of={task} />
      {file && task.value && <InventorySummary name={file.name} {...task.value.inventory} />}
      {file && (
        <details key={file} open={task.error !== undefined}>
          <summary>{say('audit.reading')}</summary>
          <ReadingForm file={file} onValues={(value) => read(file, value)} />
        </details>
      )}
      {task.value && <ChallengeForm key={task.value} reading={task.value.reading} />}
    </Card>
  );
}
