// The saved page without any network.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { AuditFolder } from './audit';
import { bring, inspect, nothingIsGreen, saved, sees, withBrowser } from './browser';
import { savedPage, scratchFolder, shipped } from './paths';

test('offline: a bundle holds, and does not with one byte changed', () =>
  withBrowser(async (open) => {
    const page = await open(`file://${savedPage}#/proof?trust=${shipped.trust}`, { offline: true });
    const bundle = readFileSync(shipped.bundle);
    await bring(page, bundle, 'chip-2.bundle');
    await sees(page, 'Consistent, but not checked against a trusted charter');
    await nothingIsGreen(page);
    await page.getByLabel('Fingerprint').fill(shipped.trust);
    await sees(page, 'Verified under your charter');
    await sees(page, 'Both verifiers agree');
    await inspect(page, 'proof');

    const dataTransfer = await page.evaluateHandle(
      (bytes) => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([Uint8Array.from(bytes)], '<img src=x>.bundle'));
        return transfer;
      },
      [...bundle].map((byte, at) => (at === 4000 ? byte ^ 1 : byte)),
    );
    await page.locator('.drop').dispatchEvent('drop', { dataTransfer });
    await sees(page, /order 1: enrol: A part of the bundle does not match/);
    await nothingIsGreen(page);
    await inspect(page, 'proof-refused');
    for (const [size, cause] of [
      [0, 'is empty'],
      [99, 'is not a GPU evidence bundle'],
      [17 << 20, 'is too large'],
    ] as const) {
      const file = `${scratchFolder()}/wrong`;
      writeFileSync(file, Buffer.alloc(size));
      await page.locator('[type=file]').setInputFiles(file);
      await sees(page, cause);
    }
    await page.getByLabel('Language').selectOption('zh-Hant');
    await sees(page, '核實證據包');
  }));

test("offline: the program's stocktake is shown as unverified", () =>
  withBrowser(async (open) => {
    const folder = new AuditFolder();
    folder.write('list.csv', 'Serial,Model\n1650000000001,H20\n1650000000002,<img src=x>\n');
    folder.run('stocktake new --list list.csv --window 1h --out s.challenge');
    folder.answer('node7', ['1650000000001']);
    const stocktake = Buffer.from(folder.run('stocktake judge s.challenge node7.answer'));
    folder.write('result', stocktake);
    const page = await open(`file://${savedPage}#/stocktake`, { offline: true });
    await page.getByLabel('Stocktake files').setInputFiles(`${folder.path}/result`);
    await sees(page, 'is only reported, not proved, for');
    assert.match(
      (await saved(page, 'Save CSV')).toString(),
      /1650000000002,missing,"reported in the file/,
    );
  }));
