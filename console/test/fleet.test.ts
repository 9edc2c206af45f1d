// A thousand real governors under `daymark up`, looked at.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { go, inspect, nothingIsGreen, press, saved, sees } from './browser';
import { Installation, until } from './installation';
import { source } from './paths';
import { scene } from './scene';

/** PICTURE=1 simulates a day of work, which is slow, for the curves in the README's picture. */
const isForPicture = Boolean(process.env.PICTURE);

// It begins in the past, so that the licences' notice is over by the browser's clock.
const step = scene(
  '1,000 chips',
  () => new Installation(8, -98),
  async (fleet, open) => {
    const round = await fleet.addChips(992);
    if (!isForPicture) fleet.setClock(0);
    await round(isForPicture ? 'day 987' : 987);
    // The authority adds up usage every 30 seconds of its own clock.
    fleet.setClock(0.01);
    await until(() => fleet.allAre('licensed'));
    return {
      fleet,
      open,
      round,
      chip: fleet.started.chips[0]?.chip ?? '',
      order: '',
      page: await open(fleet.link()),
    };
  },
);

async function tabTo(page: Page, selector: string) {
  for (let presses = 0; (await page.locator(`${selector}:focus`).count()) === 0; presses++) {
    assert.ok(presses < 60, `the keyboard does not reach ${selector}`);
    await page.keyboard.press('Tab');
  }
  assert.equal(
    await page.locator(':focus').evaluate((one) => getComputedStyle(one).outlineStyle),
    'solid',
  );
}

step('silent chips are not green', async ({ page }) => {
  await sees(page, 'No order suspends your GPUs, but 5 are out of contact');
  await page.getByRole('link', { name: '5 No contact' }).click();
  await sees(page, '5 rows');
  assert.equal(await page.locator('tbody .good, .headline.good').count(), 0);
});

step('filter and page are in the address', async ({ page }) => {
  await go(page, '#/fleet');
  await page.getByLabel('Search').fill('ASCEND');
  await press(page, 'Next');
  await page.reload();
  await sees(page, '248 rows, page 2 of 16');
  await sees(page, '1,000 of 1,000 GPUs');
});

step('a list is saved as CSV and as bundles that the program verifies', async ({ page, fleet }) => {
  await go(page, '#/fleet?q=onerror');
  await sees(page, '<img src=x onerror=alert(1)>');
  assert.match(
    (await saved(page, 'Save CSV')).toString(),
    /\r\n\w{32},licensed,signed,.*,"'=1\+1,""two""",signed,/,
  );
  await go(page, '#/fleet?q=rack002-0');
  const bundles = Object.entries(unzipSync(await saved(page, 'Save bundles')));
  assert.equal(bundles.length, 10);
  for (const [name, bundle] of bundles) {
    writeFileSync(`${fleet.folder}/${name}`, bundle);
    fleet.run('verify', 'bundle', name, '--trust', fleet.started.fingerprint);
  }
});

step('a suspension is announced while the page is open', async (stage) => {
  const { page, fleet, chip } = stage;
  await go(page, '#/fleet');
  const { items } = fleet.run('chip', 'list') as { items: { chip: string }[] };
  const chips = [chip, ...items.slice(48, 79).map((one) => one.chip)].flatMap((id) => [
    '--chip',
    id,
  ]);
  stage.order = fleet.order(
    ['regulator', 'maker'],
    'suspend',
    ...chips,
    '--for',
    '3d',
    '--reason',
    'export review',
  );
  await sees(page, '32 GPUs are about to be suspended');
  await sees(page, /takes effect in (2 d 23 h|3 d)/);
  await page.locator('.counts .good').waitFor();
  if (isForPicture) {
    await page.locator('.usage-row .curve').first().waitFor();
    await page.setViewportSize({ width: 1280, height: 1073 });
    await page.evaluate(() => scrollTo(0, 0));
    await page.screenshot({ path: source('build/console/screens/readme.png'), caret: 'initial' });
  }
  await inspect(page, 'fleet');
  assert.ok(await page.locator('.scroll').evaluate((box) => box.scrollWidth <= box.clientWidth));
  assert.equal(await page.locator('.forecast [title*="Suspended 32 ·"]').count(), 4);
});

step('the keyboard alone leads from fleet to chip, order and log', async ({ page }) => {
  const follow = async (selector: string, text: string, name: string) => {
    await tabTo(page, selector);
    await page.keyboard.press('Enter');
    await sees(page, text);
    await page.locator('h1:focus').waitFor();
    await inspect(page, name);
  };
  await page.locator('h1').focus();
  await tabTo(page, '[type=search]');
  await page.keyboard.type('simulated-0');
  await follow('tbody a', 'Both verifiers agree', 'chip');
  await sees(page, 'Signatures verified under your charter');
  await follow('tbody a', 'Jobs are blocked only where the host runs a gate', 'order');
  await follow('nav [href="#/log"]', 'The log is consistent, and all 1,002 entries', 'log');
});

for (const [locale, colorScheme, width, stopping, agree] of [
  ['en', 'dark', 360, '32 GPUs are about to be suspended', 'Both verifiers agree'],
  ['zh-CN', 'light', 360, '32 张加速卡即将被暂停', '两个核实程序结论一致'],
  ['zh-TW', 'dark', 1280, '32 張加速卡即將被暫停', '兩個核實程式結論一致'],
] as const) {
  step(`${locale}, ${colorScheme}, ${width} px wide`, async ({ fleet, open, chip, order }) => {
    const page = await open(fleet.link(), {
      locale,
      colorScheme,
      viewport: { width, height: 800 },
    });
    await sees(page, stopping);
    const views = {
      'fleet?q=simulated-': /1,000( of |\/)1,000/,
      [`chip/${chip}`]: agree,
      [`order/${order}`]: 'export review',
      'log?kind=suspend': '1001',
      proof: 'daymark up',
    };
    for (const [view, text] of Object.entries(views)) {
      await go(page, `#/${view}`);
      await sees(page, text);
      await inspect(page, `${view.replace(/\W.*/, '')}-${locale}`);
    }
    await page.close();
  });
}

step('the server goes and comes back', async ({ page, fleet }) => {
  await go(page, '#/fleet?q=rack003-0');
  fleet.run('down');
  await sees(page, 'The authority is not responding');
  await sees(page, '32 GPUs are about to be suspended');
  await nothingIsGreen(page);
  await inspect(page, 'server-gone');
  fleet.run('up', '--detach');
  await page.locator('.counts .good').waitFor();
});
