// Usage from two simulated GPUs, through the authority and through a statement's proof.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { Page } from 'playwright-core';
import { minute } from '../src/base/time';
import { bring, go, inspect, nothingIsGreen, sees } from './browser';
import { Installation, until } from './installation';
import { savedPage, scratchFolder } from './paths';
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

/** A day on which both jobs ran. */
let today = '';
let month = '';

interface Statement {
  lines: { state: string; account: string; gpu_seconds: number; utilisation: number }[];
}

/** The name, hours and utilisation of each allocated line. */
const rowsOf = async (page: Page) =>
  (await page.locator('.accounts tbody tr').allInnerTexts())
    .map((row) => row.split('\t'))
    .filter(([state]) => state === 'allocated')
    .map((cells) => [cells[1], cells.at(-4), cells.at(-2)]);

function expectedRows(fleet: Installation) {
  const { lines } = fleet.runAllowing([0, 3], 'usage', 'statement', '--month', month) as Statement;
  return lines
    .filter(({ state }) => state === 'allocated')
    .map((line) => [
      line.account,
      (line.gpu_seconds / 3600).toFixed(2),
      `${Math.round(100 * line.utilisation)}%`,
    ]);
}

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
  assert.match(await page.locator('.usage-figure b').first().innerText(), /^\d+%$/);
  await page.locator('.curve svg').last().hover();
  await sees(page, /^[\d.]+ per hour$/);
  assert.equal(await page.locator('.usage-figure .mark.server').count(), 3);
});

step('a host and a GPU have their own curves', async ({ page, fleet }) => {
  fleet.advance('4m');
  today = new Date(fleet.now() - 2 * minute).toISOString().slice(0, 10);
  month = today.slice(0, 7);
  const hoursOf = async (choice: { index: number } | string) => {
    await page.getByLabel('Host or GPU').selectOption(choice);
    await until(async () => (await page.locator('.curve polyline').count()) === 3);
    await page.locator('h1').hover();
    return Number(await page.locator('.usage-figure b').last().innerText());
  };
  const host = await hoursOf({ index: 1 });
  await inspect(page, 'usage-host');
  const gpu = await hoursOf(fleet.started.chips[0]?.chip ?? '');
  assert.ok(gpu > 0.04 && Math.abs(host / gpu - 2) < 0.2, `${host} and ${gpu} hours`);
});

step('hours by account are those of the program', async ({ page, fleet }) => {
  fleet.advance('25h');
  await go(page, '#/usage');
  await page.reload();
  await page.getByLabel('Month').selectOption(month);
  await sees(page, accounts[0] ?? '');
  await until(async () => isDeepStrictEqual(await rowsOf(page), expectedRows(fleet)));
  assert.deepEqual(
    (await rowsOf(page)).map(([name]) => name),
    [...accounts].sort(),
  );
  assert.equal(await page.locator('input[type=file]').count(), 0);
  await inspect(page, 'usage');
});

step('without the usage key, a tab learns no account', async ({ fleet, open }) => {
  const page = await open(fleet.link().replace(/&usage=\w+/, ''), {
    locale: 'zh-CN',
    colorScheme: 'dark',
    viewport: { width: 360, height: 800 },
  });
  await page.locator('.usage-row').waitFor();
  await go(page, '#/usage');
  await page.getByLabel('月份').selectOption(month);
  await sees(page, '（未知）');
  await inspect(page, 'usage-zh-CN');
  await bring(page, readFileSync(`${fleet.home}/client/usage.pub`), 'usage.pub');
  await sees(page, 'usage.pub 不是私钥');
  await bring(page, readFileSync(`${fleet.home}/client/usage.key`));
  await sees(page, accounts[0] ?? '');
  await page.close();
});

step('a customer verifies a statement on the saved page', async ({ fleet, open }) => {
  const days = ['--from', today, '--to', today];
  fleet.run('usage', 'statement', ...days, '--account', '物理', '--out', 'customer');
  const proof = readFileSync(`${fleet.folder}/customer.proof`);
  const page = await open(`file://${savedPage}#/proof`, { offline: true });
  await bring(page, proof, 'customer.proof');
  await sees(page, 'Consistent, but not checked against a trusted charter');
  await page.getByLabel('Fingerprint').fill('1'.repeat(64));
  await sees(page, 'The proof is from another fleet');
  await nothingIsGreen(page);
  await page.getByLabel('Fingerprint').fill(fleet.started.fingerprint);
  await sees(page, /^Verified under your charter$/);
  await sees(page, /^This statement covers the jobs of account 物理 on 1 of the fleet's 2 GPUs/);
  await sees(page, 'slurm:1');
  await inspect(page, 'statement');

  const renamed = Buffer.from(proof);
  renamed.write('slurm:7', proof.indexOf('slurm:1'));
  for (const [file, message] of [
    [renamed, `/gpu0 on ${today}`],
    [proof.subarray(0, -40), /damaged or was changed: item \d/],
  ] as const) {
    await bring(page, file);
    await sees(page, message);
    await nothingIsGreen(page);
    assert.equal(await page.locator('.accounts').count(), 0);
  }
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
