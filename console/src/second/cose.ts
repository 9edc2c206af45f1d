// COSE_Sign1 and COSE_Sign (RFC 9052) in Daymark's one profile: EdDSA, a key id, no other header.
import { type Bytes, utf8 } from '../base/bytes';
import { decode, encode, Tagged } from '../base/cbor';
import { bytes, hex, list, must, type Shape, tuple } from '../base/shape';
import { isSigned, keyId } from './crypto';

const noHeaders: Shape<void> = (value) => {
  must(value instanceof Map && value.size === 0, 'a header is not signed');
};
const signature = bytes(64, 64);
const sign1Shape = tuple({ header: bytes(), noHeaders, payload: bytes(), signature });
const signerShape = tuple({ header: bytes(), noHeaders, signature });
const signShape = tuple({
  header: bytes(0, 0),
  noHeaders,
  payload: bytes(),
  signers: list(signerShape, 16),
});

export type Sign = ReturnType<typeof signShape>;

function untag(message: Bytes, tag: number): unknown {
  const found = decode(message);
  must(found instanceof Tagged && found.tag === tag, 'the message has the wrong type');
  return found.item;
}

function namedKey(header: Bytes, keys: string[]): string {
  const map = decode(header);
  must(map instanceof Map && map.size === 2 && map.get(1) === -8, 'another algorithm');
  const id = hex(8)(map.get(4));
  const key = keys.find((one) => keyId(one) === id);
  must(key, 'the signing key is not one of the expected keys');
  return key;
}

/** The payload, and which of `keys` signed it. */
export function openSign1(message: Bytes, purpose: string, keys: string[]) {
  const { header, payload, signature } = sign1Shape(untag(message, 18));
  const key = namedKey(header, keys);
  const covered = encode(['Signature1', header, utf8(purpose), payload]);
  must(isSigned(key, covered, signature), 'a signature is invalid');
  return { payload, key };
}

export function parseSign(message: Bytes): Sign {
  return signShape(untag(message, 98));
}

/** The key of every signature; each is one of `keys`. */
export function signingKeys(message: Sign, purpose: string, keys: string[]): string[] {
  return message.signers.map(({ header, signature }) => {
    const key = namedKey(header, keys);
    const covered = encode(['Signature', message.header, header, utf8(purpose), message.payload]);
    must(isSigned(key, covered, signature), 'a signature is invalid');
    return key;
  });
}
