// A bundle's list of parts: hashes, order and names.
import { type Bytes, fromHex, utf8 } from '../base/bytes';
import { must, numbered, parse } from '../base/shape';
import { hashOf, taggedHash } from './crypto';
import * as grammar from './grammar';
import { readOrder } from './order';

export type PartKind = (typeof grammar.partKinds)[number];

export interface Part {
  kind: PartKind;
  name: string;
  content: Bytes;
}

export const bundleSizeMax = 16 << 20;

export function partHash(kind: number, name: string, content: Bytes): string {
  return taggedHash(
    'daymark bundle part v1',
    fromHex(hashOf(content)),
    Uint8Array.of(kind),
    utf8(name),
  );
}

function nameOf(kind: PartKind, number: number, content: Bytes): string {
  if (kind === 'order') return `order ${number}: ${readOrder(content).order.kind}`;
  if (kind === 'receipt' || kind === 'ranging') return `${kind} ${number}`;
  must(number === 1, 'a part appears twice');
  return kind;
}

/** `visit` learns the name of each part before it is judged. */
export function readParts(bundle: Bytes, visit: (name: string) => void): Part[] {
  must(bundle.length <= bundleSizeMax, 'the bundle is too long');
  const { magic, entries, contents } = parse(grammar.bundle, bundle);
  must(magic === 'daymark-bundle-v1' && entries.length === contents.length, 'no bundle');
  let before = 0;
  let number = 0;
  return entries.map((entry, i) => {
    const { name, hash } = entry;
    const content = contents[i];
    visit(name);
    must(
      content && partHash(entry.kind, name, content) === hash,
      'the part does not match the list of parts',
    );
    must(entry.kind >= before, 'parts are out of order');
    number = entry.kind === before ? number + 1 : 1;
    before = entry.kind;
    const kind = numbered(grammar.partKinds, 1)(entry.kind);
    must(name === nameOf(kind, number, content), 'the part has the wrong name');
    return { kind, name, content };
  });
}
