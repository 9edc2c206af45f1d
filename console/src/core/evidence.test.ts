// The recordings also exercise P-256, P-384 and RSA-PSS in the module's reduced libcrypto.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { filesIn, newCore } from '../../test/core';
import { program } from '../../test/paths';
import { readCases, recordings, skip } from '../../test/recordings';
import { fromHex } from '../base/bytes';
import { encode } from '../base/cbor';
import type { EvidenceJson } from './evidence';

const present = (...names: (string | undefined)[]) => names.flatMap((name) => (name ? [name] : []));

test("attestation: each recording gets its verdict and the program's JSON", { skip }, () => {
  const ask = newCore();
  ask('putFiles', 'evidence', encode(filesIn(recordings)));
  const cases = readCases();
  assert.ok(cases.length >= 31);
  for (const one of cases) {
    const files = present(one.evidence, one.gpus);
    const collateral = present(one.collateral, one.certificate, one.crl);
    const result = ask(
      'verifyEvidence',
      files,
      collateral.map((name) => `evidence/${name}`),
      fromHex(one.nonce ?? ''),
      Date.parse(one.as_of),
      one.event_log ? `evidence/${one.event_log}` : '',
      '',
    );
    assert.ok('json' in result, one.name);
    const found = JSON.parse(result.json) as EvidenceJson;
    assert.equal(found.verdict, one.verdict, `${one.name}: ${result.reason}`);
    const options = present(
      '--json',
      `--as-of=${one.as_of}`,
      one.nonce && `--nonce=${one.nonce}`,
      one.event_log && `--event-log=${one.event_log}`,
      ...collateral.map((name) => `--collateral=${name}`),
    );
    const { stdout } = spawnSync(program, ['evidence', 'verify', ...files, ...options], {
      cwd: recordings,
    });
    assert.deepEqual(found, JSON.parse(stdout.toString()), one.name);
  }
});
