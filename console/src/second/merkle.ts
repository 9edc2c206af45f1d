// Trees of RFC 6962 §2.1 by their recursive definition; the core walks bits instead.
import { type Bytes, fromHex } from '../base/bytes';
import { must } from '../base/shape';
import { hashOf } from './crypto';

/** The prefix of a tree's leaves; that of its nodes is the next number. */
export const trees = { log: 0x00, batch: 0x10, programs: 0x12, rangings: 0x14 };

export interface Inclusion {
  index: number;
  size: number;
  /** From the leaf up. */
  path: string[];
}

export function leafHash(tree: number, leaf: Bytes): string {
  return hashOf(Uint8Array.of(tree), leaf);
}

function nodeHash(tree: number, left: string, right: string): string {
  return hashOf(Uint8Array.of(tree + 1), fromHex(left + right));
}

/** The largest power of two below `size`. */
function leftSize(size: number): number {
  let left = 1;
  while (2 * left < size) left *= 2;
  return left;
}

export function rootOf(tree: number, leaves: string[]): string {
  if (leaves.length <= 1) return leaves[0] ?? hashOf();
  const left = leftSize(leaves.length);
  return nodeHash(tree, rootOf(tree, leaves.slice(0, left)), rootOf(tree, leaves.slice(left)));
}

export function rootByPath(tree: number, leaf: string, { index, size, path }: Inclusion): string {
  must(index < size && Number.isSafeInteger(size), 'the leaf lies outside its tree');
  const sibling = path.at(-1);
  must((size === 1) === (sibling === undefined), 'the Merkle path has the wrong length');
  if (sibling === undefined) return leaf;
  const left = leftSize(size);
  const below = (index: number, size: number) =>
    rootByPath(tree, leaf, { index, size, path: path.slice(0, -1) });
  return index < left
    ? nodeHash(tree, below(index, left), sibling)
    : nodeHash(tree, sibling, below(index - left, size - left));
}
