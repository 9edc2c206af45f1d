// The module remakes the program's dossiers byte for byte, whatever the kind of evidence.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync } from 'node:fs';
import { test } from 'node:test';
import { AuditFolder } from '../../test/audit';
import { newCore, remadeDossier } from '../../test/core';
import { readText, shipped, source } from '../../test/paths';

test('dossier: module and program agree on every form, and on locations', () => {
  const folder = new AuditFolder();
  cpSync(shipped.bundle, `${folder.path}/机群/chip.bundle`);
  const options = `--trust ${shipped.trust} --as-of 2026-03-12T00:00:00Z`;
  for (const { name } of newCore()('builtInForms'))
    remadeDossier(folder, `--form ${name} ${options} --lang zh-Hans`);
  const pages = ['SG,MY --not-country D:5', 'CN', '1.3,103.8,900'].map((location) =>
    remadeDossier(folder, `--form chip-security-act ${options} --location ${location}`),
  );
  for (const page of pages) assert.match(page, /within [\d,]+ km of/);
});

test("dossier: module and program agree on NVIDIA's reports and reference values", () => {
  const folder = new AuditFolder();
  cpSync(source('data/evidence/nvidia'), folder.path, { recursive: true });
  assert.match(
    remadeDossier(folder, '--form cac-h20 --as-of 2025-08-21T12:00:00Z'),
    /daymark verify evidence h100-550.90.07\/report.hex .*--rim/,
  );
});

test('dossier: module and program agree on a signed model, and on a key that signed nothing', () => {
  const folder = new AuditFolder();
  const openssl = (words: string) =>
    execFileSync('openssl', words.split(' '), { cwd: folder.path });
  openssl('genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out .signer.key');
  openssl('genpkey -algorithm ed25519 -out .other.key');
  for (const name of ['signer', 'other']) openssl(`pkey -in .${name}.key -pubout -out ${name}.pub`);
  mkdirSync(`${folder.path}/.model`);
  folder.write('.model/weights', 'weights');
  folder.run('model sign .model --key .signer.key --out model.sig');
  const form = JSON.parse(readText(source('data/dossier/h20-buyers.json'))) as object;
  const clauses = [{ id: 'model', text: 'Which model runs?', proof: ['model'] }];
  folder.write('own.json', JSON.stringify({ ...form, clauses }));
  assert.match(
    remadeDossier(folder, '--form own.json --trust other.pub --trust signer.pub'),
    /daymark verify model MODEL --model-signature model.sig --signer signer.pub/,
  );
});
