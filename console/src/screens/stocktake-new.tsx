// Creates the challenge and the auditor's private list from an inventory file.
import { sha256 } from '@noble/hashes/sha2.js';
import { useState } from 'preact/hooks';
import { fromHex, toHex } from '../base/bytes';
import { must } from '../base/shape';
import { hour, minute, second, timeText } from '../base/time';
import type { Beacon, Reading } from '../core/stocktake';
import { fileStem, namedFile, withVerifier } from '../model/stocktake';
import { Card, Field, Form, Progress } from '../parts/blocks';
import { download, FilesDrop } from '../parts/files';
import { useKept, useTask } from '../parts/hooks';
import { InventoryFields, linesOf, someOf, useInventory, type Values } from '../parts/inventory';
import { say } from '../words/language';

const kept = { inventory: { file: {}, task: {} }, challenge: {}, beaconKeys: {} };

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
    verifier.ask('createStocktake', ...reading, value('title'), from, until, sites, beacons, now),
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
      <pre class="command">daymark audit answer {stem}.challenge</pre>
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
  const inventory = useInventory(kept.inventory);
  const { value } = inventory.task;
  return (
    <Card title={say('audit.newTitle')}>
      <p class="quiet">{say('audit.newHint')}</p>
      <InventoryFields label={say('audit.inventory')} of={inventory} />
      {value && <ChallengeForm key={value} reading={value.reading} />}
    </Card>
  );
}
