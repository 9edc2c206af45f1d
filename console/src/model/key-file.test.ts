import assert from 'node:assert/strict';
import { test } from 'node:test';
import { armor, Encrypter } from 'age-encryption';
import { decryptKey, generateKey, looksLikeKey, parseKeyFile } from './key-file';

const plain = generateKey('owner');

/** With the least work factor, so that many attempts take no time. */
function encrypted() {
  const encrypter = new Encrypter();
  encrypter.setScryptWorkFactor(1);
  encrypter.setPassphrase('secret');
  return encrypter.encrypt(plain);
}

async function open(bytes: Uint8Array, passphrase = 'secret') {
  const file = parseKeyFile('file', bytes);
  return 'plain' in file ? file.plain : decryptKey(file.encrypted, passphrase);
}

test('a key file survives editors and mail programs', async () => {
  const files = [plain, armor.encode(await encrypted())].flatMap((text) => [
    Buffer.from(text.trim()),
    Buffer.from(`\uFEFF\r\n${text.replaceAll('\n', ' \r\n\r\n')}`),
    Buffer.from(`\uFEFF${text}`, 'utf16le'),
  ]);
  for (const file of [...files, await encrypted()]) {
    assert.equal(await open(file), plain);
    assert.ok(looksLikeKey(file));
  }
});

test('a wrong file or passphrase is named as such', async () => {
  await assert.rejects(open(await encrypted(), 'Secret'), /passphrase is wrong/);
  await assert.rejects(open(Buffer.from('daymark-public-key v1\n')), /is a public key/);
  await assert.rejects(open(Buffer.from('%PDF-1.7')), /is not a Daymark signing key/);
  await assert.rejects(open(Buffer.from(armor.encode(await encrypted()).slice(0, 200))), /damaged/);
  assert.throws(() => generateKey('owner\nsign 00'), /A key name has/);
});

test('an encrypted key with any byte changed or cut off is refused with a message', async () => {
  const file = await encrypted();
  for (let at = 0; at < file.length; at++) {
    for (const changed of [
      file.slice(0, at),
      file.map((byte, i) => (i === at ? byte ^ 2 : byte)),
    ]) {
      await assert.rejects(open(changed), /damaged|not a Daymark signing key|passphrase is wrong/);
    }
  }
});
