// Shapes give decoded CBOR and JSON their types, or throw. They read like the formats' grammars.
import { type Bytes, toHex } from './bytes';
import { decode, type Item } from './cbor';

export type Shape<T> = (value: unknown) => T;
type Fields = Record<string, Shape<unknown>>;
type Read<F extends Fields> = { [Name in keyof F]: ReturnType<F[Name]> };

export function must(holds: unknown, otherwise: string): asserts holds {
  if (!holds) throw new Error(otherwise);
}

/** Any item of CBOR. */
export const item: Shape<Item> = (value) => value as Item;

/** Rounded beyond 2^53. */
export function integer(least = -Infinity, most = Infinity): Shape<number> {
  return (value) => {
    must(typeof value === 'number' || typeof value === 'bigint', 'a number is expected');
    must(value >= least && value <= most, 'a number is out of range');
    return Number(value);
  };
}

export const unsigned = integer(0);

export const flag: Shape<boolean> = (value) => {
  must(typeof value === 'boolean', 'true or false is expected');
  return value;
};

export const text: Shape<string> = (value) => {
  must(typeof value === 'string', 'text is expected');
  return value;
};

export function oneOf<Name extends string>(names: readonly Name[]): Shape<Name> {
  return (value) => {
    const name = names.find((one) => one === value);
    must(name, `one of ${names.join(', ')} is expected`);
    return name;
  };
}

/** A name by its number, counted from `first`. */
export function numbered<Name extends string>(names: readonly Name[], first = 0): Shape<Name> {
  return (value) => oneOf(names)(names[unsigned(value) - first]);
}

export function bytes(least = 0, most = Infinity): Shape<Bytes> {
  return (value) => {
    must(value instanceof Uint8Array, 'bytes are expected');
    must(value.length >= least && value.length <= most, 'a length is out of range');
    return value;
  };
}

/** Exactly so many bytes, as hexadecimal digits. */
export function hex(size: number): Shape<string> {
  return (value) => toHex(bytes(size, size)(value));
}

export function optional<T>(shape: Shape<T>): Shape<T | undefined> {
  return (value) => (value === null || value === undefined ? undefined : shape(value));
}

export function list<T>(shape: Shape<T>, most = Infinity): Shape<T[]> {
  return (value) => {
    must(Array.isArray(value) && value.length <= most, 'a list is missing or too long');
    return value.map((one) => shape(one));
  };
}

/** An array whose items get the names of `fields`; the last `spare` of them may be left out. */
export function tuple<F extends Fields>(fields: F, spare = 0): Shape<Read<F>> {
  const named = Object.entries(fields);
  return (value) => {
    const items = list(item, named.length)(value);
    must(items.length >= named.length - spare, 'an item is missing');
    const read: Record<string, unknown> = {};
    named.forEach(([name, shape], i) => (read[name] = shape(items[i])));
    return read as Read<F>;
  };
}

/** An object of JSON; other members than `fields` are passed over. */
export function object<F extends Fields>(fields: F): Shape<Read<F>> {
  const names = Object.keys(fields);
  const read = tuple(fields);
  return (value) => {
    must(typeof value === 'object' && value !== null, 'an object is expected');
    return read(names.map((name) => (value as Record<string, unknown>)[name]));
  };
}

export function parse<T>(shape: Shape<T>, encoded: Bytes): T {
  return shape(decode(encoded));
}
