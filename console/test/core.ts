// The WebAssembly module in Node.js, for tests that compare it with the program.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { encode } from '../src/base/cbor';
import { instantiate } from '../src/core/instance';
import { type Answer, type Arguments, isRefused, type Question } from '../src/core/questions';
import type { NamedFile } from '../src/core/stocktake';
import type { AuditFolder } from './audit';
import { scratchFolder, source } from './paths';

const module = new WebAssembly.Module(readFileSync(source('build/wasm/core.wasm')));

/** Every file below a directory, by its relative path. */
export function filesIn(directory: string): NamedFile[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(`${directory}/${name}`).isFile())
    .map((name) => [name, readFileSync(`${directory}/${name}`)]);
}

/** Returns the function that asks a new instance, which has the shipped data. It throws a refusal. */
export function newCore() {
  const core = instantiate(module);
  function ask<Name extends Question>(name: Name, ...given: Arguments<Name>): Answer<Name> {
    const answer: unknown = JSON.parse(core(encode([name, 'en', given])));
    if (isRefused(answer))
      throw Object.assign(new Error(answer.refused.text), { name: answer.refused.name });
    return answer as Answer<Name>;
  }
  for (const name of ['borders', 'dossier', 'places'])
    ask('putFiles', `share/${name}`, encode(filesIn(source(`data/${name}`))));
  return ask;
}

/** The program writes a dossier from the folder, and the module must give the same page, which is returned. */
export function remadeDossier(folder: AuditFolder, options: string): string {
  const out = scratchFolder();
  const json = folder.run(
    `audit dossier --evidence . --out ${out}/d.html --with-evidence ${options}`,
  );
  assert.doesNotMatch(json, /^\{\s*"error"/);
  const ask = newCore();
  ask('putFiles', 'evidence', encode(filesIn(out)));
  const { isSame, ...rest } = ask('verifyDossier', 'd.html') as { isSame?: boolean };
  assert.ok(isSame, `${options}: ${JSON.stringify(rest)}`);
  return readFileSync(`${out}/d.html`, 'utf8');
}
