// Signing in and out, and the charter that the user trusts.
import { fingerprintOf } from '../base/bytes';
import { must } from '../base/shape';
import { type Access, addressOf, isSaved, keepAccess, readAccess } from '../model/access';
import { Api, firstContactError } from '../model/api';
import { isCredential } from '../model/grants';
import { Card, Field, Form, Progress } from '../parts/blocks';
import { useTask } from '../parts/hooks';
import { say } from '../words/language';
import { Grants } from './grants';

async function accessOf(value: (name: string) => string, before: Access): Promise<Access> {
  const address = isSaved ? addressOf(value('address')) : before.address;
  const credential =
    value('credential').trim() || (address === before.address ? before.credential : '');
  const trust = fingerprintOf(value('trust')) ?? '';
  must(trust || !value('trust'), say('fingerprintForm'));
  if (credential || isSaved) {
    must(isCredential(credential), say('credentialForm'));
    await new Api(address, credential).bytes('/standings?limit=1').catch((error: unknown) => {
      throw firstContactError(address, error);
    });
  }
  return { address, credential, trust };
}

async function restartWith(access: Access) {
  await keepAccess(access);
  location.reload();
}

export function SignIn() {
  const access = readAccess();
  const signing = useTask();
  const signOut = () =>
    restartWith({ address: isSaved ? '' : access.address, credential: '', trust: access.trust });
  return (
    <Card title={say(access.credential ? 'thisTab' : 'signIn')}>
      <Form
        onValues={(value) => signing.run(async () => restartWith(await accessOf(value, access)))}
      >
        {isSaved && (
          <Field label={say('address')}>
            <input name="address" required defaultValue={access.address} />
          </Field>
        )}
        <Field label={say('credential')}>
          <input
            name="credential"
            type="password"
            autocomplete="off"
            placeholder={access.credential && say('unchanged')}
          />
        </Field>
        <p class="quiet">{say('credentialHint')}</p>
        <Field label={say('trustedCharter')}>
          <input name="trust" class="id" spellcheck={false} defaultValue={access.trust} />
        </Field>
        <p class="quiet">{say('trustHint')}</p>
        <p class="actions">
          <button class="primary">{say(access.credential ? 'apply' : 'signIn')}</button>
          {access.credential && (
            <button type="button" onClick={() => signing.run(signOut)}>
              {say('signOut')}
            </button>
          )}
        </p>
      </Form>
      <Progress of={signing} />
    </Card>
  );
}

export function AccessScreen() {
  return (
    <>
      <SignIn />
      {readAccess().credential && <Grants />}
    </>
  );
}
