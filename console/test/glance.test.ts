// The Fleet screen of a small, healthy fleet: names, groups, selection, map, times and problems.
import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { day, hour } from '../src/base/time';
import { go, inspect, press, saved, sees } from './browser';
import { Installation, until } from './installation';
import { readText } from './paths';
import { scene } from './scene';

// The licences last seven days, of which three are over.
const step = scene(
  'at a glance',
  () => new Installation(1, -73),
  async (fleet, open) => {
    const round = await fleet.addChips(48);
    fleet.setClock(0);
    await round(48);
    await until(() => fleet.allAre('licensed'));
    const grant = ['--role', 'agent', '--chip', 'any', '--out', 'agent'];
    fleet.run('authority', 'grant', '--dir', `${fleet.home}/authority`, ...grant);
    const { items } = fleet.run('chip', 'list') as { items: { chip: string }[] };
    const ids = items.map(({ chip }) => chip);
    /** Renames node001/gpu0 to node001/gpu10, as its host would. */
    const report = async (more = {}) => {
      const response = await fetch(`${fleet.started.authority}/names`, {
        method: 'POST',
        headers: {
          authorization: `Bearer ${readText(`${fleet.folder}/agent`).trim()}`,
          'content-type': 'application/json',
        },
        body: JSON.stringify({ host: 'node001', chips: { [ids[1] ?? '']: 'gpu10' }, ...more }),
      });
      assert.ok(response.ok, await response.text());
    };
    await report();
    return {
      fleet,
      open,
      ids,
      report,
      page: await open(fleet.link(), { timezoneId: 'Asia/Kolkata' }),
    };
  },
);

const pick = (page: Page, name: string) =>
  page.getByRole('checkbox', { name: `Select ${name}`, exact: true });
const csvLines = async (page: Page) =>
  (await saved(page, 'Save CSV')).toString().trim().split('\r\n');

async function mapNames(page: Page, ...expected: string[]) {
  const labels = page.locator('.map text');
  const names = await labels.allTextContents();
  for (const name of expected) assert.ok(names.includes(name), `${name} in ${names.join()}`);
  const overlaps = await labels.evaluateAll((all) => {
    const boxes = all.map((one) => one.getBoundingClientRect());
    return boxes.some((a, i) =>
      boxes
        .slice(0, i)
        .some((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom),
    );
  });
  assert.ok(!overlaps);
}

step('a healthy fleet shows no outage and no count of zero', async ({ page }) => {
  await page.locator('.headline.good').waitFor();
  assert.equal(await page.locator('.forecast [title$="Allowed to run 49"]').count(), 10);
  assert.deepEqual(await page.locator('.counts b').allInnerTexts(), ['49', '7', '49']);
  await mapNames(page, 'Singapore', 'Malaysia', 'Jakarta');
});

step('names sort naturally, and a search may match nothing', async ({ page }) => {
  await go(page, '#/fleet?q=node001/');
  assert.deepEqual(
    await page.locator('tbody a').allInnerTexts(),
    [1, 2, 3, 4, 5, 6, 7, 10].map((n) => `node001/gpu${n}`),
  );
  await page.getByLabel('Search').fill('.* [(\\');
  await sees(page, 'Nothing matches');
  await press(page, 'Clear filters');
  await sees(page, '49 rows');
});

step('columns sort by keyboard, in both directions and across pages', async ({ page }) => {
  const names = () => page.locator('tbody a').allInnerTexts();
  const sorted = () =>
    page
      .locator('th[aria-sort]')
      .evaluateAll((all) => all.map((th) => `${th.textContent} ${th.ariaSort}`));
  await go(page, '#/fleet?page=2');
  assert.deepEqual(await sorted(), []);
  await page.getByLabel('Select all matching rows').focus();
  for (const key of ['Tab', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  assert.deepEqual(await sorted(), ['Model ascending']);
  assert.equal(new URL(page.url()).hash, '#/fleet?sort=model');
  assert.deepEqual((await names()).slice(0, 3), ['node001/gpu3', 'node001/gpu7', 'node002/gpu3']);
  await page.keyboard.press('Space');
  assert.deepEqual(await sorted(), ['Model descending']);
  assert.equal(await page.locator('tbody tr', { hasText: 'Ascend' }).count(), 0);
  await page.keyboard.press('Enter');
  assert.deepEqual(await sorted(), []);

  await go(page, '#/fleet?q=node001/&sort=-name');
  assert.deepEqual((await names()).slice(0, 2), ['node001/gpu10', 'node001/gpu7']);
  assert.match((await csvLines(page))[1] ?? '', /,gpu10,/);
  // Only node006 is far from the beacon.
  await go(page, '#/fleet?sort=-place&q=node');
  assert.equal((await names())[0], 'node006/gpu0');
  await inspect(page, 'fleet-sorted');
  await go(page, '#/fleet?sort=colour&concern=stopped');
  await sees(page, '49 rows');
  await go(page, '#/fleet');
});

step('typing changes the address once, and Back returns to the search', async ({ page }) => {
  const search = page.getByLabel('Search');
  const meanwhile = await search.evaluate((field: HTMLInputElement) => {
    for (field.value of ['n', 'node001', 'node001 ASCEND']) field.dispatchEvent(new Event('input'));
    return location.hash;
  });
  assert.equal(meanwhile, '#/fleet');
  await page.waitForURL(/#\/fleet\?q=node001\+ASCEND$/);

  await search.fill('gpu10 node001');
  await page.getByRole('link', { name: 'node001/gpu10' }).click();
  await page.waitForURL(/#\/chip\/\w+$/);
  await page.goBack();
  assert.equal(await search.inputValue(), 'gpu10 node001');
  assert.deepEqual(await page.locator('tbody a').allInnerTexts(), ['node001/gpu10']);
  await go(page, '#/fleet');
});

step('a filter is in the address before the page draws links back to it', async ({ page }) => {
  const seen = await page.getByLabel('Group by').evaluate(
    (field: HTMLSelectElement) =>
      new Promise((done) => {
        addEventListener('hashchange', () => done(location.hash), { once: true });
        field.value = 'host';
        field.dispatchEvent(new Event('change'));
      }),
  );
  assert.equal(seen, '#/fleet?group=host');
  await go(page, '#/fleet');
});

step('local times show their offset, and the CSV keeps UTC and its columns', async ({ page }) => {
  await go(page, '#/fleet?q=node006/gpu0');
  const expiry = async () => (await page.getByText('licence expires').innerText()).slice(16);
  const utc = await expiry();
  await page.getByLabel('Time zone').selectOption('local');
  assert.match(await expiry(), /\+05:30$/);
  assert.equal(new Date(await expiry()).toISOString(), new Date(utc).toISOString());
  const [header = '', row = ''] = await csvLines(page);
  const marked = ['State', 'Serial number', 'Model', 'Next event', 'Distance from beacon'].map(
    (title) => `${title},${title}: Evidence,${title}: As of`,
  );
  assert.ok(header.startsWith(`GPU,${marked.join()},As of,Host,`), header);
  assert.ok(row.includes(utc) && !row.includes('+05:30'), row);
  // The beacon is 7.5 km from the centre of Singapore.
  const [, fromBeacon, fromCity] = /≤ (\d+) km.*within (\d+) km of Singapore/.exec(row) ?? [];
  assert.equal(Number(fromCity) - Number(fromBeacon), 8);
});

step('a selection survives grouping, paging, filters and a reload', async ({ page, ids }) => {
  await go(page, '#/fleet?group=site');
  await page.locator('.group', { hasText: /within 4\d\d km of Singapore/ }).waitFor();
  await page.getByLabel('Group by').selectOption('host');
  await pick(page, 'node002').check();
  await press(page, 'node002');
  await pick(page, 'node002/gpu7').uncheck();
  assert.equal(await page.locator('.group :indeterminate').count(), 1);
  await inspect(page, 'fleet-grouped');
  await go(page, '#/fleet?page=3');
  await pick(page, 'node006/gpu6').check();
  await page.getByLabel('Search').fill('node006');
  await page.waitForURL(/q=node006/);
  await page.reload();
  await sees(page, '8 selected, 7 hidden by the filter');
  await sees(page, '49 of 49 GPUs');
  await sees(page, '+05:30');
  assert.equal((await csvLines(page)).length, 1 + 8);
  assert.equal(Object.keys(unzipSync(await saved(page, 'Save bundles'))).length, 8);
  assert.equal(
    await page.getByRole('link', { name: 'Release…' }).getAttribute('href'),
    `#/draft?kind=release&chips=${[...ids.slice(9, 16), ids[47]].join()}`,
  );
});

step('an order names at most 32 GPUs or the whole fleet', async ({ page }) => {
  const links = () =>
    page.locator('.selection a').evaluateAll((all) => all.map((a) => a.getAttribute('href')));
  await go(page, '#/fleet?group=host');
  await pick(page, 'all matching rows').check();
  assert.deepEqual(await links(), [
    '#/draft?kind=suspend&fleet=yes',
    '#/draft?kind=resume&fleet=yes',
  ]);
  for (const host of ['node001', 'node002']) await pick(page, host).uncheck();
  await sees(page, 'An order names at most 32 GPUs');
  assert.deepEqual(await links(), []);
  await press(page, 'node003');
  await pick(page, 'node003/gpu0').uncheck();
  assert.equal((await links()).length, 3);
  await press(page, 'Clear selection');
});

step('on a phone, rows are cards that start on the first screen', async ({ fleet, open }) => {
  const page = await open(`${fleet.link()}&q=node006/gpu1`, {
    locale: 'zh-CN',
    colorScheme: 'dark',
    viewport: { width: 360, height: 800 },
  });
  await sees(page, '距新加坡不超过');
  await mapNames(page, '新加坡', '马来西亚');
  const top = await page
    .locator('.toolbar')
    .evaluate((one) => one.getBoundingClientRect().top + scrollY);
  assert.ok(top < 600, `the list starts at ${top} px`);
  await press(page, '型号');
  await page.locator('th[aria-sort=ascending]').waitFor();
  await page.locator('tbody input').check();
  assert.ok(await page.locator('.scroll').evaluate((box) => box.scrollWidth <= box.clientWidth));
  await inspect(page, 'fleet-phone');
  await page.close();
});

step(
  "the authority's problems and overdue renewals appear with their fixes",
  async ({ page, report }) => {
    const [from, end] = [0, hour].map((span) =>
      new Date(Date.now() + span).toISOString().replace(/\.\d+/, ''),
    );
    await report({ gate_opening: { from, until: end, user: 'root', reason: 'repair' } });
    await page.reload();
    await sees(page, '49 of 49 GPUs');
    await page.locator('.headline.warn', { hasText: '1 problem needs attention' }).waitFor();
    await sees(page, 'daymark gate open --end');
    await page.clock.setFixedTime(Date.now() + 2.5 * day);
    await sees(page, 'The licences of 49 GPUs have not been renewed in time');
    const bars = page.locator('.forecast i');
    assert.equal(await bars.first().getAttribute('class'), 'clear');
    assert.equal(await bars.last().getAttribute('class'), 'unlicensed');
    await inspect(page, 'fleet-problems');
  },
);
