// Usage from two simulated GPUs, through the authority and through exported proofs.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { decode, encode, type Item } from '../src/base/cbor';
import { numberText } from '../src/words/language';
import { bring, go, inspect, press, sees } from './browser';
import { Installation, until } from './installation';
import { scratchFolder } from './paths';
import { scene } from './scene';

const accounts = ['物理', '<img/src=x>'];

function install() {
  const jobs = `${scratchFolder()}/jobs`;
  mkdirSync(jobs);
  accounts.forEach((account, i) =>
    writeFileSync(
      `${jobs}/slurm-${i + 1}`,
      `SLURM_JOB_ID=${i + 1}\nSLURM_JOB_GPUS=${i}\nSLURM_JOB_ACCOUNT=${account}\n`,
    ),
  );
  process.env.DAYMARK_JOBS = jobs;
  const fleet = new Installation(2);
  delete process.env.DAYMARK_JOBS;
  return fleet;
}

const step = scene('usage', install, async (fleet, open) => ({
  fleet,
  open,
  page: await open(fleet.link()),
}));

function exported(fleet: Installation, name: string, ...options: string[]): Buffer {
  fleet.run('usage', 'export', '--out', name, ...options);
  return readFileSync(`${fleet.folder}/${name}`);
}

const rowsOf = async (page: Page) =>
  (await page.locator('.accounts tbody tr').allInnerTexts())
    .map((row) => row.trim().replace(/\s+/g, ' '))
    .sort();

step('a new fleet has curves before its first hourly report', async ({ page, fleet }) => {
  await sees(page, 'No usage has been reported yet');
  await go(page, '#/usage');
  await inspect(page, 'usage-empty');
  let minutes = 0;
  await until(async () => {
    minutes += (55 - minutes) / 200;
    // 1/128 hour is a whole number of milliseconds.
    fleet.setClock(Math.round((minutes / 60) * 128) / 128);
    return (await page.locator('.curve polyline').count()) === 3;
  });
  assert.match(await page.locator('.usage-figure b').first().innerText(), /^(≤ \d+|0)%$/);
  await page.locator('.curve svg').first().hover();
  await sees(page, /^[\d.]+ per hour$/);
  assert.equal(await page.locator('.usage-figure .mark.server').count(), 3);
});

step('hours by account are those of the program', async ({ page, fleet }) => {
  const proof = exported(fleet, 'host.proof');
  const { lines } = fleet.run('usage', 'fleet', 'host.proof', '--by', 'account') as {
    lines: { account: string; chip_seconds: number; joules: number }[];
  };
  assert.ok(accounts.every((name) => lines.some(({ account }) => account === name)));
  const expected = lines
    .map(
      ({ account, chip_seconds, joules }) =>
        `${account || 'Outside any job'} s ${numberText(chip_seconds / 3600)} ${numberText(joules / 3.6e6)}`,
    )
    .sort();
  await bring(page, proof, 'host.proof');
  await sees(page, 'This table counts 2 of 2 GPUs');
  assert.deepEqual(await rowsOf(page), expected);

  const renamed = Buffer.from(proof);
  renamed.write('化学', proof.indexOf('物理'));
  for (const [name, file, message] of [
    ['copy', proof, /copy has GPUs that are counted from another proof instead: .*gpu0/],
    ['renamed', renamed, 'renamed is not counted. It is not a usage proof'],
    ['empty', Buffer.alloc(0), 'empty is empty'],
    ['old', exported(fleet, 'old', '--month', '2020-01'), 'covers a different period'],
  ] as const) {
    await bring(page, file, name);
    await sees(page, message);
    assert.deepEqual(await rowsOf(page), expected);
  }
  await inspect(page, 'usage');
  await press(page, 'Clear the files');
  await page.locator('.accounts').waitFor({ state: 'detached' });
});

step('foreign GPUs and missing hosts are named', async ({ fleet, open }) => {
  const page = await open(fleet.link(), {
    locale: 'zh-CN',
    colorScheme: 'dark',
    viewport: { width: 360, height: 800 },
  });
  await page.locator('.curve').first().waitFor();
  await page.route('**/standings?*', async (route) => {
    const [rows] = decode(await (await route.fetch()).body()) as [Item[]];
    rows[1] = [new Uint8Array(16), 'H20', '1', 1, 0, 'node9/gpu0'];
    await route.fulfill({ body: Buffer.from(encode([rows, null])) });
  });
  await go(page, '#/usage');
  await page.reload();
  await bring(page, readFileSync(`${fleet.folder}/host.proof`));
  await sees(page, /不属于本机群，未计入：\w{32}。/);
  await sees(page, '有 1 张加速卡缺少证明，所在主机：node9。');
  await inspect(page, 'usage-zh-CN');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.close();
});

step('allowances are added up over all pages', async ({ page, fleet }) => {
  await page.route('**/usage?*', (route) => {
    const i = Number(route.request().url().at(-1));
    const item = {
      chip: fleet.started.chips[i]?.chip,
      as_of: new Date(),
      allowance_teraops: ['100', '300'][i],
      used_teraops: ['150', '30'][i],
      is_upper_bound: i === 1,
    };
    return route.fulfill({ json: { history: [], items: [item], next: i === 0 ? '1' : null } });
  });
  await go(page, '#/fleet');
  await page.reload();
  await sees(page, '≤ 32.5%');
  assert.deepEqual((await page.locator('.usage-share').allTextContents()).sort(), [
    '100%',
    '≤ 10%',
  ]);
});

step('a signer and an older authority get an explanation', async ({ page }) => {
  for (const [status, text] of [
    [403, 'only to operators and auditors'],
    [404, 'keeps no usage history'],
  ] as const) {
    await page.route('**/usage?*', (route) => route.fulfill({ status }));
    await page.reload();
    await sees(page, text);
    assert.equal(await page.locator('.notice.bad').count(), 0);
  }
});
