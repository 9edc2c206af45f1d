// Key: check the page, unlock or create a key, and sign in with it.
import { useEffect, useState } from 'preact/hooks';
import { fingerprintOf } from '../base/bytes';
import { must } from '../base/shape';
import { sleep } from '../base/time';
import { addressOf, isSaved, readAccess } from '../model/access';
import {
  decryptKey,
  encryptKey,
  generateKey,
  type KeyFile,
  keyFileSizeMax,
  parseKeyFile,
  passphraseLengthMin,
} from '../model/key-file';
import { checkPage, isPageChecked } from '../model/release';
import { SigningKey } from '../model/signing-key';
import { Card, Empty, Field, Form, Progress } from '../parts/blocks';
import { download, FileDrop, readFile } from '../parts/files';
import { useSession, useTask } from '../parts/hooks';
import { currentRoute, filterOf } from '../parts/route';
import { partyText, say } from '../words/language';

const checksumsSizeMax = 1 << 16;
/** Deriving a key from a passphrase blocks the page, so the progress message is painted first. */
const paintTime = 50;

function PageCheck({ onChecked }: { onChecked: () => void }) {
  const checking = useTask();
  const check = async (file: File) => {
    must(file.size <= checksumsSizeMax, say('page.noChecksums', file.name));
    checkPage(file.name, await readFile(file, checksumsSizeMax));
    onChecked();
  };
  return (
    <Card title={say('step.check')}>
      <p>{say('page.why')}</p>
      <FileDrop label={say('page.checksums')} onFile={(file) => checking.run(() => check(file))} />
      <Progress of={checking} />
      <p class="quiet">{say('page.limit')}</p>
    </Card>
  );
}

/** Encrypts an imported key, or else a new one. */
function NewKeyFile({ imported }: { imported?: string }) {
  const session = useSession();
  const saving = useTask();
  const save = async (value: (name: string) => string) => {
    must(value('passphrase') === value('repeated'), say('key.passphrasesDiffer'));
    const text = imported ?? generateKey(value('name'));
    await sleep(paintTime);
    const file = await encryptKey(text, value('passphrase'));
    const key = await SigningKey.load(text);
    download(`${key.publicKey.name}.key.age`, file);
    session.useKey(key, file);
    return true;
  };
  return (
    <Form onValues={(value) => !saving.busy && !saving.value && saving.run(() => save(value))}>
      {imported ? (
        <p>{say('key.importHint')}</p>
      ) : (
        <Field label={say('key.name')}>
          <input name="name" required spellcheck={false} />
        </Field>
      )}
      <Field label={say('key.newPassphrase')}>
        <input name="passphrase" type="password" required />
      </Field>
      <Field label={say('key.repeat')}>
        <input name="repeated" type="password" required />
      </Field>
      <p class="quiet">{say('key.passphraseHint', passphraseLengthMin)}</p>
      <button class="primary">{say('key.saveEncrypted')}</button>
      <Progress of={saving} />
    </Form>
  );
}

function Unlock({ encrypted }: { encrypted: Uint8Array }) {
  const session = useSession();
  const unlocking = useTask();
  const unlock = async (passphrase: string) => {
    await sleep(paintTime);
    session.useKey(await SigningKey.load(await decryptKey(encrypted, passphrase)));
  };
  return (
    <Form onValues={(value) => !unlocking.busy && unlocking.run(() => unlock(value('passphrase')))}>
      <Field label={say('key.passphrase')}>
        <input name="passphrase" type="password" required />
      </Field>
      <button class="primary">{say('key.unlock')}</button>
      <Progress of={unlocking} />
    </Form>
  );
}

function KeyChoice() {
  const [isNew, setIsNew] = useState(false);
  const reading = useTask<KeyFile & { name: string }>();
  const read = async (file: File) => {
    must(file.size <= keyFileSizeMax, say('key.isNone', file.name));
    return { name: file.name, ...parseKeyFile(file.name, await readFile(file, keyFileSizeMax)) };
  };
  const file = reading.value;
  return (
    <Card title={say(isNew ? 'key.create' : 'step.unlock')}>
      <p>{say('key.staysHere')}</p>
      {isNew ? (
        <NewKeyFile />
      ) : (
        <>
          <FileDrop
            label={file?.name ?? say('key.file')}
            onFile={(one) => reading.run(() => read(one))}
          />
          <Progress of={reading} />
          {file &&
            ('plain' in file ? (
              <NewKeyFile imported={file.plain} />
            ) : (
              <Unlock encrypted={file.encrypted} />
            ))}
        </>
      )}
      <p>
        <button class="link" onClick={() => setIsNew(!isNew)}>
          {say(isNew ? 'key.useExisting' : 'key.create')}
        </button>
      </p>
    </Card>
  );
}

function UnlockedKey({ signingKey: { publicKey } }: { signingKey: SigningKey }) {
  const { party, newKeyFile } = useSession();
  const { name, id, file } = publicKey;
  return (
    <Card title={say('key.unlocked', name)}>
      <p>
        {say('key.id')} <code>{id}</code>
      </p>
      <p>
        {say('key.public')} <code>{publicKey.key}</code>
      </p>
      {party?.entry && <p>{say('key.signsAs', partyText(party.entry.name))}</p>}
      {newKeyFile && <p class="notice plain">{say('key.saved', `${name}.key.age`)}</p>}
      {!party && <p class="quiet">{say('key.sendPublic')}</p>}
      <p class="actions">
        <button onClick={() => download(`${name}.pub`, file)}>{say('key.savePublic')}</button>
        {newKeyFile && (
          <button onClick={() => download(`${name}.key.age`, newKeyFile)}>
            {say('key.saveAgain')}
          </button>
        )}
        <button onClick={() => location.reload()}>{say('key.lock')}</button>
      </p>
    </Card>
  );
}

function Connect({ signingKey }: { signingKey: SigningKey }) {
  const session = useSession();
  const known = readAccess();
  const connecting = useTask();
  const connect = async (address: string, typed: string) => {
    const trust = fingerprintOf(typed);
    must(trust, say('fingerprintForm'));
    await session.connect(signingKey, addressOf(address), trust);
    if (currentRoute().screen === 'key') location.hash = filterOf('then') || '#/inbox';
  };
  useEffect(() => {
    if (known.address && known.trust && !session.newKeyFile)
      connecting.run(() => connect(known.address, known.trust));
  }, []);
  return (
    <Card title={say('step.connect')}>
      <Form onValues={(value) => connecting.run(() => connect(value('address'), value('trust')))}>
        <Field label={say('address')}>
          <input name="address" required spellcheck={false} defaultValue={known.address} />
        </Field>
        <Field label={say('trustedCharter')}>
          <input name="trust" class="id" required spellcheck={false} defaultValue={known.trust} />
        </Field>
        <p class="quiet">{say('trustHint')}</p>
        <button class="primary">{say('connect')}</button>
      </Form>
      <Progress of={connecting} />
    </Card>
  );
}

export function KeyScreen() {
  const { key, party } = useSession();
  const [isChecked, setIsChecked] = useState(isPageChecked);
  if (!isSaved)
    return (
      <div class="card">
        <Empty title={say('key.notHere')}>
          <p>{say('key.useSaved')}</p>
        </Empty>
      </div>
    );
  const done = [isChecked, key, party].filter(Boolean).length;
  return (
    <div class="narrow">
      <ol class="life steps">
        {(['check', 'unlock', 'connect'] as const).map((step, i) => (
          <li key={step} class={i < done ? 'past' : ''} aria-current={i === done && 'step'}>
            {i + 1}. {say(`step.${step}`)}
          </li>
        ))}
      </ol>
      {!isChecked && <PageCheck onChecked={() => setIsChecked(true)} />}
      {isChecked && !key && <KeyChoice />}
      {key && <UnlockedKey signingKey={key} />}
      {key && !party && <Connect signingKey={key} />}
    </div>
  );
}

/** Says how to get from this screen to being able to sign, and back. */
export function KeyHint() {
  return (
    <p class="notice plain">
      {isSaved ? (
        <a href={`#/key?then=${encodeURIComponent(location.hash)}`}>{say('key.unlockToSign')}</a>
      ) : (
        `${say('key.notHere')} ${say('key.useSaved')}`
      )}
    </p>
  );
}
