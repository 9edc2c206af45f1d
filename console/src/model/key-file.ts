// A party's key file: the text that `daymark charter keygen` writes, encrypted with a passphrase in the age
// format, so that `age --decrypt` turns it back into a key for the command line.
import { randomBytes } from '@noble/hashes/utils.js';
import { armor, Decrypter, Encrypter } from 'age-encryption';
import { type Bytes, textOfFile, toHex } from '../base/bytes';
import { must } from '../base/shape';
import { say } from '../words/language';

export type KeyFile = { plain: string } | { encrypted: Bytes };

export const keyFileSizeMax = 4096;
export const passphraseLengthMin = 12;

/** Undoes what editors and mail programs do to a text file. */
function normalisedText(bytes: Bytes): string {
  return `${textOfFile(bytes)
    .trim()
    .split(/\s*[\r\n]\s*/)
    .join('\n')}\n`;
}

export function looksLikeKey(bytes: Bytes): boolean {
  return /^daymark-\w+-key|^age-encryption|AGE ENCRYPTED|PRIVATE KEY/.test(
    normalisedText(bytes.subarray(0, 160)),
  );
}

export function parseKeyFile(name: string, bytes: Bytes): KeyFile {
  const text = normalisedText(bytes);
  if (text.startsWith('daymark-secret-key ')) return { plain: text };
  if (text.startsWith('age-encryption.org/')) return { encrypted: bytes };
  must(!text.startsWith('daymark-public-key '), say('key.isPublic', name));
  must(text.startsWith('-----BEGIN AGE '), say('key.isNone', name));
  try {
    return { encrypted: armor.decode(text) };
  } catch {
    throw new Error(say('key.damaged'));
  }
}

export function generateKey(typedName: string): string {
  const name = typedName.normalize('NFKC').toLowerCase();
  must(/^[a-z0-9.-]{1,32}$/.test(name), say('key.nameForm'));
  const secret = () => toHex(randomBytes(32));
  return `daymark-secret-key v1\nname ${name}\nsign ${secret()}\nopen ${secret()}\n`;
}

export async function encryptKey(plain: string, passphrase: string): Promise<string> {
  must(passphrase.length >= passphraseLengthMin, say('key.shortPassphrase', passphraseLengthMin));
  const encrypter = new Encrypter();
  encrypter.setPassphrase(passphrase);
  return armor.encode(await encrypter.encrypt(plain));
}

export async function decryptKey(encrypted: Bytes, passphrase: string): Promise<string> {
  const decrypter = new Decrypter();
  decrypter.addPassphrase(passphrase);
  try {
    return normalisedText(await decrypter.decrypt(encrypted));
  } catch (error) {
    const isIntact = String(error).includes('no identity matched');
    throw new Error(say(isIntact ? 'key.wrongPassphrase' : 'key.damaged'), { cause: error });
  }
}
