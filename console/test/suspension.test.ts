// The log proves a suspension. Gates and use during it are shown as the host's reports.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { go, inspect, sees, signIn } from './browser';
import { Installation, until } from './installation';
import { readText } from './paths';
import { scene } from './scene';

// The simulated GPUs keep working, as real ones do on a host without a gate.
const step = scene(
  'a suspension',
  () => new Installation(2, -80),
  async (fleet, open) => {
    const chip = fleet.started.chips[0]?.chip ?? '';
    const draft = ['suspend', '--chip', chip, '--for', '5d', '--reason', 'export review'];
    const order = fleet.order(['regulator', 'maker'], ...draft);
    fleet.setClock(-3);
    await until(() => JSON.stringify(fleet.run('status')).includes('"suspended"'));
    fleet.advance('3h');
    return { fleet, open, chip, order, page: await open(fleet.link()) };
  },
);

step('without a gate, nothing says that work has stopped', async ({ page, chip, order }) => {
  await sees(page, '1 GPU is suspended');
  await sees(page, 'host reports no gate');
  await sees(page, '2 of 2 GPUs');
  const checked = await page.locator('.headline :has(> .mark.verified)').allInnerTexts();
  assert.deepEqual(checked, ['Suspension · 1 GPU · in effect export review ✓']);
  for (const view of ['fleet', `chip/${chip}`, `order/${order}`]) {
    await go(page, `#/${view}`);
    await sees(page, 'For 1 GPU, the host reports no kernel gate');
    await sees(page, /hosts report [\d.]+ busy GPU hours? since/);
    assert.deepEqual(await page.locator('.host-report .mark').allInnerTexts(), ['?', '?']);
    assert.doesNotMatch(await page.locator('main').innerText(), /\bstopped\b/i);
    await inspect(page, `suspended-${view.replace(/\W.*/, '')}`);
  }
});

step('in Chinese on a phone', async ({ fleet, open }) => {
  const page = await open(fleet.link(), { locale: 'zh-CN', viewport: { width: 360, height: 800 } });
  await sees(page, '1 张加速卡已被暂停');
  await sees(page, '卡时处于忙碌状态');
  await inspect(page, 'suspended-zh-CN');
  await page.close();
});

step('a signer sees the gate, and lacks the permission for use', async ({ fleet, open }) => {
  const grant = ['--role', 'signer', '--out', 'signer'];
  fleet.run('authority', 'grant', '--dir', `${fleet.home}/authority`, ...grant);
  const page = await open(fleet.started.authority);
  await signIn(page, readText(`${fleet.folder}/signer`), fleet.started.fingerprint);
  await sees(page, 'the host reports no kernel gate');
  await sees(page, 'no permission to see use during the suspension');
  await page.close();
});

step("the page follows the host's gate", async ({ page, fleet }) => {
  await go(page, '#/fleet');
  mkdirSync(`${fleet.home}/gate`, { recursive: true });
  for (const [open, text] of [
    [true, 'an open kernel gate'],
    [false, 'a closed kernel gate'],
  ] as const) {
    writeFileSync(`${fleet.home}/gate/state.json`, JSON.stringify({ open, time_ms: 0, jobs: [] }));
    await sees(page, `For 1 GPU, the host reports ${text}`);
  }
});
