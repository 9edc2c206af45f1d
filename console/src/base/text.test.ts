// What people wrote or copied, on its way in and out.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fingerprintOf, textOfFile } from './bytes';
import { toCsv } from './csv';

test('a spreadsheet computes no cell', () => {
  assert.equal(
    toCsv([['=1', ' +1', '@a', 'a-b', 'a;=1', 'a"\n']]),
    `\uFEFF'=1,' +1,'@a,a-b,"a;=1","a""\n"\r\n`,
  );
});

test('a fingerprint is read as people copy it, but only whole', () => {
  assert.equal(fingerprintOf(` ${'AB:'.repeat(31)}ａｂ\n`), 'ab'.repeat(32));
  assert.equal(fingerprintOf('ab'.repeat(31)), undefined);
  assert.equal(fingerprintOf('xy'.repeat(32)), undefined);
});

test('a text file is the same in UTF-8 and UTF-16', () => {
  const little = Buffer.from('\uFEFF盘点', 'utf16le');
  for (const file of [
    Buffer.from('盘点'),
    Buffer.from('\uFEFF盘点'),
    little,
    Buffer.from(little).swap16(),
  ])
    assert.equal(textOfFile(file), '盘点');
});
