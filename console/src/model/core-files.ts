// Passes files to the core's memory, and reads its results from there.
import placeNames from '../../../data/places/names.tsv';
import { type Bytes, concat, fromHex, unpack, utf8 } from '../base/bytes';
import { encode } from '../base/cbor';
import { packed } from '../core/packed';
import type { NamedFile } from '../core/stocktake';
import type { Verifier } from '../core/verifier';

export async function putFiles(verifier: Verifier, directory: string, files: NamedFile[]) {
  await verifier.ask('putFiles', directory, encode(files));
}

/** Adds the borders, place names and forms. They are unpacked only here, when they are needed. */
export async function putShippedData(verifier: Verifier) {
  await verifier.ask('putFiles', 'share', await unpack(packed('data')));
  await putFiles(verifier, 'share', [['places/names.tsv', utf8(placeNames)]]);
}

/** A file comes in pieces, because it can be longer than JavaScript's longest string. */
export async function takeFile(verifier: Verifier, path: string): Promise<Bytes> {
  const pieces = [];
  for (let offset = 0; ;) {
    const piece = fromHex(await verifier.ask('filePiece', path, offset));
    if (piece.length === 0) return concat(...pieces);
    pieces.push(piece);
    offset += piece.length;
  }
}
