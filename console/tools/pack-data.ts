// Prints files as the CBOR list that the core's question putFiles takes: pack-data DIRECTORY FILE…
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { encode } from '../src/base/cbor';

const [directory = '', ...files] = process.argv.slice(2);
process.stdout.write(
  encode(files.sort().map((file) => [relative(directory, file), readFileSync(file)])),
);
