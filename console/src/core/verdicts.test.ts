// Both verifiers on every bundle and vector that there is, held against each other and the program.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { built, program, readText, scratchFolder, shipped, source } from '../../test/paths';
import { type Bytes, fromHex, toHex } from '../base/bytes';
import { encode } from '../base/cbor';
import { hex, parse } from '../base/shape';
import { isSigned } from '../second/crypto';
import * as grammar from '../second/grammar';
import { rootByPath, trees } from '../second/merkle';
import { partHash } from '../second/parts';
import { instantiate } from './instance';
import type { Arguments, Question } from './questions';
import { agreementOf, judgeBundle } from './verdicts';

const core = instantiate(new WebAssembly.Module(readFileSync(source('build/wasm/core.wasm'))));

function coreTakes<Name extends Question>(name: Name, ...given: Arguments<Name>): boolean {
  return core(encode([name, 'en', given])) === 'null';
}

function flipped(bytes: Bytes, at: number): Bytes {
  const copy = Uint8Array.from(bytes);
  copy[at] = (bytes[at] ?? 0) ^ (1 << (at % 8));
  return copy;
}

/** One bit of every `step`-th byte of each part, with the list's hashes made anew as a forger would. */
function* forgeries(bundle: Bytes, step: number) {
  const { magic, entries, contents } = parse(grammar.bundle, bundle);
  for (const [place, { name }] of entries.entries()) {
    const content = contents[place] ?? assert.fail();
    for (let at = place % step; at < content.length; at += step) {
      const changed = flipped(content, at);
      const list = entries.map(({ kind, name, hash }, i) => [
        kind,
        name,
        fromHex(i === place ? partHash(kind, name, changed) : hash),
      ]);
      yield {
        name,
        at,
        bytes: encode([magic, list, contents.map((one, i) => (i === place ? changed : one))]),
      };
    }
  }
}

function refuseForgeries(bundle: Bytes, trust: string, step: number): number {
  let count = 0;
  for (const { name, at, bytes } of forgeries(bundle, step)) {
    const verdicts = judgeBundle(core, bytes, trust);
    assert.equal(verdicts.core.verdict, 'refused', `${name}, byte ${at}`);
    assert.equal(
      verdicts.agreement,
      name.startsWith('device') ? 'deviceOnly' : 'agree',
      `${name}, byte ${at}`,
    );
    count++;
  }
  return count;
}

test('shipped and released bundles get the verdict of the program from both', () => {
  const folder = scratchFolder();
  execFileSync('tar', [
    '-xmf',
    source('tests/released/810b736/stored.tar.xz'),
    '-C',
    folder,
    './chip2.bundle',
  ]);
  for (const file of [shipped.bundle, `${folder}/chip2.bundle`]) {
    const own = judgeBundle(core, readFileSync(file)).core.charter;
    for (const [verdict, trust] of [
      ['consistent'],
      ['verified', own],
      ['refused', 'ab'.repeat(32)],
    ]) {
      const words = [
        '--lang',
        'zh-Hant',
        'verify',
        'bundle',
        file,
        '--json',
        ...(trust ? ['--trust', trust] : []),
      ];
      const verdicts = judgeBundle(core, readFileSync(file), trust, 'zh-Hant');
      // Only the program has the geometry and the place names that `location` needs.
      const printed: unknown = JSON.parse(
        spawnSync(program, words).stdout.toString(),
        (key, value: unknown) => (key === 'location' ? undefined : value),
      );
      assert.deepEqual(verdicts.core, printed);
      assert.deepEqual([verdicts.second.verdict, verdicts.agreement], [verdict, 'agree']);
    }
  }
});

test('both refuse thousands of changed bytes', (t) => {
  const bundle = readFileSync(shipped.bundle);
  const count = refuseForgeries(bundle, shipped.trust, process.env.DAYMARK_LONG === '1' ? 1 : 9);
  assert.ok(count > 2000);
  t.diagnostic(`${count} forgeries`);
  for (let at = 0; at < 800; at++) {
    const { second, agreement } = judgeBundle(core, flipped(bundle, at), shipped.trust);
    assert.deepEqual([second.verdict, agreement], ['refused', 'agree'], `byte ${at} of the list`);
  }
});

test('both judge the bundles of the C++ tests as the library does', (t) => {
  const folder = scratchFolder();
  execFileSync(
    built('src/verify_tests'),
    ['bundle', '--gtest_filter=-*Flipped*:*EachByte*:*AnotherCase*'],
    { env: { DAYMARK_KEEP_BUNDLES: folder } },
  );
  const names = readdirSync(folder).filter((name) => name.endsWith('.bundle'));
  const kinds = new Set<string>();
  for (const name of names) {
    const [bundle, trust] = [readFileSync(`${folder}/${name}`), name.slice(0, 64)];
    const { core: first, second, agreement } = judgeBundle(core, bundle, trust);
    const both = JSON.stringify([first.part, first.reason, second]);
    assert.deepEqual(first, JSON.parse(readText(`${folder}/${name.replace('.bundle', '.json')}`)));
    assert.notEqual(agreement, 'disagree', both);
    // An unlawful order must fail by its own rule, not by the attestation behind it.
    if (/^order \d+:/.test(first.part ?? '') && first.reason.name !== 'order_stream') {
      assert.ok(second.verdict === 'refused' && second.part !== 'attestation', both);
    }
    if (first.verdict !== 'verified') continue;
    const known = kinds.size;
    for (const { text } of first.statements) kinds.add(/^(\w+) order/.exec(text)?.[1] ?? 'license');
    if (kinds.size > known) refuseForgeries(bundle, trust, 61);
  }
  assert.equal(kinds.size, 9, 'every kind of order stands in a bundle that holds');
  t.diagnostic(`${names.length} bundles`);
});

test('a disagreement is told', () => {
  const good = judgeBundle(core, readFileSync(shipped.bundle), shipped.trust);
  const bad = judgeBundle(core, Uint8Array.of(0));
  assert.equal(agreementOf(good.core, bad.second), 'disagree');
  assert.equal(agreementOf(bad.core, good.second), 'disagree');
});

interface Wycheproof {
  testGroups: {
    publicKey: { pk: string };
    tests: { msg: string; sig: string; result: string }[];
  }[];
}

test("both judge Wycheproof's Ed25519 vectors as they are labelled", () => {
  const { testGroups } = JSON.parse(
    readText(source('tests/vectors/crypto/ed25519_test.json')),
  ) as Wycheproof;
  const vectors = testGroups.flatMap(({ publicKey, tests }) =>
    tests.map((one) => ({ ...one, ...publicKey })),
  );
  assert.ok(new Set(vectors.map(({ result }) => result)).size > 1);
  for (const { pk, msg, sig, result } of vectors) {
    assert.equal(
      coreTakes('verifySignature', fromHex(pk), fromHex(msg), fromHex(sig)),
      result === 'valid',
      sig,
    );
    assert.equal(isSigned(pk, fromHex(msg), fromHex(sig)), result === 'valid', sig);
  }
});

interface InclusionVector {
  leafIdx: number;
  treeSize: number;
  root: string | null;
  leafHash: string | null;
  proof: string[] | null;
  wantErr: boolean;
}

test('both judge the vectors of inclusion as they are labelled', () => {
  const bytes = (base64: string | null) => Buffer.from(base64 ?? '', 'base64');
  for (const line of readText(source('tests/vectors/tlog/merkle/inclusion.jsonl'))
    .trim()
    .split('\n')) {
    const {
      leafIdx: index,
      treeSize: size,
      wantErr,
      ...vector
    } = JSON.parse(line) as InclusionVector;
    const [leaf, root, path] = [
      bytes(vector.leafHash),
      bytes(vector.root),
      (vector.proof ?? []).map(bytes),
    ];
    assert.equal(coreTakes('verifyInclusion', leaf, index, size, path, root), !wantErr, line);
    const second = () =>
      assert.equal(
        rootByPath(trees.log, hex(32)(leaf), { index, size, path: path.map(hex(32)) }),
        toHex(root),
      );
    if (wantErr) assert.throws(second, line);
    else second();
  }
});
