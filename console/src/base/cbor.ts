// Deterministic CBOR (RFC 8949 §4.2.1), the part of it that Daymark's formats use.
// Libraries take other encodings of a value too; a verifier must refuse them.
import { type Bytes, toHex, utf8 } from './bytes';

export class Tagged {
  constructor(
    readonly tag: number,
    readonly item: Item,
  ) {}
}

/** Integers beyond 2^53 are bigints. */
export type Item =
  number | bigint | string | boolean | null | Bytes | Tagged | Item[] | Map<Item, Item>;

const major = { unsigned: 0, negative: 1, bytes: 2, text: 3, array: 4, map: 5, tag: 6, simple: 7 };
const simples = [false, true, null];
const firstSimple = 20;
const depthMax = 16;
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

class Reader {
  at = 0;

  constructor(private readonly bytes: Bytes) {}

  item(depth: number): Item {
    if (depth > depthMax) throw new Error('CBOR is nested too deeply');
    const first = this.byte();
    const argument = this.argument(first & 31);
    const count = Number(argument);
    switch (first >> 5) {
      case major.unsigned:
        return argument;
      case major.negative:
        return typeof argument === 'bigint' ? -1n - argument : -1 - argument;
      case major.bytes:
        return this.take(count);
      case major.text:
        return decoder.decode(this.take(count));
      case major.array:
        return this.array(count, depth + 1);
      case major.map:
        return this.map(count, depth + 1);
      case major.tag:
        return new Tagged(count, this.item(depth + 1));
    }
    const simple = simples[count - firstSimple];
    if (simple === undefined) throw new Error('CBOR has an unknown simple value');
    return simple;
  }

  private byte(): number {
    const byte = this.bytes[this.at++];
    if (byte === undefined) throw new Error('CBOR ends early');
    return byte;
  }

  private take(size: number): Bytes {
    if (size > this.bytes.length - this.at) throw new Error('CBOR ends early');
    return this.bytes.subarray(this.at, (this.at += size));
  }

  private argument(info: number): number | bigint {
    if (info < 24) return info;
    if (info > 27) throw new Error('CBOR has an indefinite length');
    const digits = this.take(1 << (info - 24));
    const value = digits.reduce((sum, digit) => sum * 256 + digit, 0);
    if (sizeOf(value) !== digits.length) throw new Error('CBOR is not in its shortest form');
    return Number.isSafeInteger(value) ? value : BigInt(`0x${toHex(digits)}`);
  }

  private array(count: number, depth: number): Item[] {
    const items = [];
    while (items.length < count) items.push(this.item(depth));
    return items;
  }

  private map(count: number, depth: number): Map<Item, Item> {
    const pairs = new Map<Item, Item>();
    for (let before = ''; pairs.size < count;) {
      const start = this.at;
      const key = this.item(depth);
      const encoded = toHex(this.bytes.subarray(start, this.at));
      if (encoded <= before) throw new Error('CBOR keys are not in ascending order');
      before = encoded;
      pairs.set(key, this.item(depth));
    }
    return pairs;
  }
}

/** Bytes that an argument takes behind the first one. */
function sizeOf(value: number | bigint): number {
  return value < 24 ? 0 : ([1, 2, 4].find((size) => value < 256 ** size) ?? 8);
}

/** One item with nothing behind it; byte strings view `bytes`. Throws on anything else. */
export function decode(bytes: Bytes): Item {
  const reader = new Reader(bytes);
  const item = reader.item(0);
  if (reader.at !== bytes.length) throw new Error('CBOR has trailing bytes');
  return item;
}

function head(type: number, value: number | bigint): Bytes {
  const size = sizeOf(value);
  const out = new Uint8Array(1 + size);
  out[0] = (type << 5) | (size === 0 ? Number(value) : 24 + Math.log2(size));
  for (let i = size, rest = BigInt(value); i > 0; i--, rest >>= 8n) out[i] = Number(rest & 255n);
  return out;
}

function piecesOf(item: Item): Bytes[] {
  if (typeof item === 'number' || typeof item === 'bigint') {
    return [item < 0 ? head(major.negative, -1n - BigInt(item)) : head(major.unsigned, item)];
  }
  if (typeof item === 'string') return [head(major.text, utf8(item).length), utf8(item)];
  if (item instanceof Uint8Array) return [head(major.bytes, item.length), item];
  if (Array.isArray(item)) return [head(major.array, item.length), ...item.flatMap(piecesOf)];
  if (item instanceof Map)
    return [head(major.map, item.size), ...[...item].flat().flatMap(piecesOf)];
  if (item instanceof Tagged) return [head(major.tag, item.tag), ...piecesOf(item.item)];
  return [head(major.simple, firstSimple + simples.indexOf(item))];
}

/** A map's keys are written in the order that it has them. */
export function encode(item: Item): Bytes {
  const pieces = piecesOf(item);
  const out = new Uint8Array(pieces.reduce((size, piece) => size + piece.length, 0));
  let at = 0;
  for (const piece of pieces) {
    out.set(piece, at);
    at += piece.length;
  }
  return out;
}
