// A tenant verifies attestation evidence in the saved page, with the network off.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { inspect, nothingIsGreen, press, saved, sees, withBrowser } from './browser';
import { readText, savedPage, scratchFolder, source } from './paths';
import { readCases, recordings, skip } from './recordings';

const address = `file://${savedPage}#/evidence`;
const options = { offline: true, timezoneId: 'Asia/Shanghai' };
const h100 = source('data/evidence/nvidia/h100-550.90.07');
const field = (page: Page, label: string) =>
  page.locator('label', { hasText: label }).locator('input');

async function addJson(page: Page, label: string, name: string, content: unknown) {
  const buffer = Buffer.from(JSON.stringify(content));
  await field(page, label).setInputFiles({ name, buffer, mimeType: 'text/plain' });
  await sees(page, name);
}

async function addRecording(page: Page, name: string, labels: [string, string, string, string]) {
  const one = readCases().find((other) => other.name === name);
  assert.ok(one?.nonce);
  const [evidence, collateral, nonce, time] = labels;
  for (const [label, file] of [
    [evidence, one.evidence],
    [evidence, one.gpus],
    [collateral, one.collateral],
  ] as const) {
    if (!file) continue;
    await field(page, label).setInputFiles(`${recordings}/${file}`);
    await sees(page, file.replace(/.*\//, ''));
  }
  await field(page, nonce).fill(one.nonce);
  await field(page, time).fill(one.as_of.slice(0, 16));
}

async function verify(page: Page, ...expected: string[]) {
  await press(page, 'Verify');
  for (const text of expected) await sees(page, text);
}

test('attestation: a wrapped GPU report, a directory of collateral, and mistakes', () =>
  withBrowser(async (open) => {
    const page = await open(address, options);
    await verify(page, 'Add 1 to 16 evidence files');
    const gpu = {
      evidence: Buffer.from(readText(`${h100}/report.hex`).trim(), 'hex').toString('base64'),
      certificate: Buffer.from(readText(`${h100}/chain.pem`)).toString('base64'),
    };
    await addJson(page, 'Evidence', '<img src=x>.json', { data: { gpus: [gpu] }, region: 'north' });
    // The recorded OCSP responses are not all valid at one time.
    const collateral = scratchFolder();
    cpSync(h100, collateral, { recursive: true, filter: (path) => !path.endsWith('/ocsp') });
    await field(page, 'Choose a directory').setInputFiles(collateral);
    await sees(page, 'rim-vbios.xml');
    await field(page, 'Verification time').fill('2025-08-21T20:00');
    await verify(page, 'Genuine as of 2025-08-21 12:00Z', '1 distinct GPU', 'may be old', 'region');
    assert.match(
      await page.locator('.card', { hasText: 'Skipped files' }).innerText(),
      /report\.hex/,
    );
    assert.match((await saved(page, 'Save JSON')).toString(), /"matched": 33/);
    await nothingIsGreen(page);
    await inspect(page, 'attestation-gpu');

    await field(page, 'Nonce').fill('xyz');
    await page.locator('.headline').waitFor({ state: 'detached' });
    await verify(page, 'must be 8 to 64 bytes');
    await field(page, 'Nonce').fill('00'.repeat(32));
    await verify(page, 'Refused as of');
    await field(page, 'Nonce').fill('');
    await addJson(page, 'Evidence', 'other.json', { hello: 1 });
    await verify(page, 'Undecided as of');
    await addJson(page, 'Policy', 'policy.json', { drivers: ['1.2.3'] });
    await verify(page, 'Refused as of');
    await addJson(page, 'Collateral', 'wrong.json', {});
    await verify(page, 'is not collateral');
  }));

test("attestation: a cloud's answer, and a quote with a GPU file in Chinese", { skip }, () =>
  withBrowser(async (open) => {
    const page = await open(address, options);
    await addRecording(page, 'gpu-near', ['Evidence', 'Collateral', 'Nonce', 'Verification time']);
    await verify(
      page,
      'Genuine as of',
      '8 distinct GPUs',
      'only share',
      'UpToDate',
      'rtmr3',
      'Physical attacks',
    );
    await inspect(page, 'attestation');
    await addJson(page, 'Policy', 'drivers.json', { drivers: ['1.2.3'] });
    await verify(page, 'Refused as of');
    assert.match(await page.locator('.card', { hasText: 'rtmr3' }).first().innerText(), /Genuine/);
    await press(page, 'Remove drivers.json');
    await field(page, 'Verification time').fill('2026-12-01T00:00');
    await verify(page, 'Undecided as of', 'with “Verification time”');
    await field(page, 'Event log').setInputFiles(`${recordings}/tdx/other-boot.ccel`);
    await sees(page, 'other-boot.ccel');
    await verify(page, 'Refused as of');

    const phone = await open(address, {
      ...options,
      locale: 'zh-CN',
      viewport: { width: 390, height: 800 },
    });
    await addRecording(phone, 'gpu-secretvm', ['证据', '验证材料', '随机数', '核实时间']);
    await press(phone, '核实');
    await sees(phone, '真实（截至');
    await sees(phone, '1 张不同的加速卡');
    await inspect(phone, 'attestation-phone');
  }),
);
