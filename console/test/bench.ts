// The console's three bars, in the browser of the tests: console/test/run bench
// Each time stands beside what the same work takes without the page, in the same run.
import assert from 'node:assert/strict';
import { generateKeyPairSync, sign, verify } from 'node:crypto';
import type { Page } from 'playwright-core';
import { type Open, withBrowser } from './browser';
import { Installation } from './installation';
import { LyingServer } from './lying-server';

const chips = Number(process.env.CHIPS ?? 10_000);
const entries = 100_000;

function report(what: string, millis: number, bar?: number) {
  const verdict = bar ? ` (at most ${bar}: ${millis <= bar ? 'met' : 'missed'})` : '';
  console.log(`${what}: ${Math.round(millis)} ms${verdict}`);
}

async function timed(work: () => unknown): Promise<number> {
  const began = performance.now();
  await work();
  return performance.now() - began;
}

/** From the start of the page's loading until it shows `text`, and the longest that it was busy. */
function shownAfter(page: Page, text: string) {
  return page.evaluate(async (wanted) => {
    let stall = 0;
    while (!document.body.textContent.includes(wanted)) {
      const before = performance.now();
      await new Promise((done) => setTimeout(done, 20));
      stall = Math.max(stall, performance.now() - before - 20);
    }
    return { millis: performance.now(), stall };
  }, text);
}

/** The slowest of these searches, from the key to the painted frame. */
function filterTime(page: Page, searches: string[]): Promise<number> {
  return page.getByLabel('Search').evaluate(async (field: HTMLInputElement, all) => {
    let slowest = 0;
    for (field.value of all) {
      const began = performance.now();
      field.dispatchEvent(new Event('input'));
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      slowest = Math.max(slowest, performance.now() - began);
    }
    return slowest;
  }, searches);
}

/** The slowest change of the sort order, from the click to the painted frame. */
function sortTime(page: Page): Promise<number> {
  return page.locator('th button').evaluateAll(async (buttons: HTMLButtonElement[]) => {
    let slowest = 0;
    // The third click restores the default order.
    for (const button of buttons.flatMap((one) => [one, one, one])) {
      const began = performance.now();
      button.click();
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      slowest = Math.max(slowest, performance.now() - began);
    }
    return slowest;
  });
}

async function measureFleet(fleet: Installation, open: Open) {
  await fleet.addChips(chips - 1);
  const count = chips.toLocaleString('en');
  const plain = await timed(() => fleet.run('chip', 'list'));
  const page = await open(fleet.link());
  const first = await shownAfter(page, `${count} rows`);
  report(`first view with all ${count} chips`, first.millis, 2000);
  console.log(`  ${(first.millis / plain).toFixed(2)} times daymark gpu list`);
  const searches = ['r', 'rack', 'rack01', 'ascend rack1', 'node', 'node01 gpu3', 'nothing', ''];
  report('filter at once', await filterTime(page, searches), 100);
  await page.getByText(/Checked in this browser: [1-9]/).waitFor();
  report('filter while it verifies', await filterTime(page, searches), 100);
  const all = await shownAfter(page, `${count} of ${count} GPUs`);
  report('every proof of them verified', all.millis);
  report('  longest stall', all.stall);
  report('filter', await filterTime(page, searches), 100);
  report('sort', await sortTime(page), 100);
  await page.getByLabel('Select all matching rows').check();
  for (const group of ['host', 'site']) {
    await page.getByLabel('Group by').selectOption(group);
    await page.locator('.group button').first().click();
    report(`filter, all selected and grouped by ${group}`, await filterTime(page, searches), 100);
  }
  await page.close();
  const grouped = await open(`${fleet.link()}&group=host`);
  report('first view, grouped by host', (await shownAfter(grouped, `${count} rows`)).millis, 2000);
  await grouped.close();
}

async function measureLog(fleet: Installation, open: Open) {
  const server = new LyingServer(fleet);
  const [model = assert.fail()] = await server.entries();
  await server.tellLog(Array.from({ length: entries }, (_, i) => server.enrolment(model, i)));
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const signature = sign(null, model, privateKey);
  const sample = 5000;
  const bare = await timed(() =>
    Array.from({ length: sample }, () => verify(null, model, publicKey, signature)),
  );
  const page = await open(`${await server.listen()}/#/log?trust=${fleet.started.fingerprint}`);
  const { millis, stall } = await shownAfter(
    page,
    'The log is consistent, and all 100,000 entries',
  );
  report('100,000 entries of two signatures verified', millis, 60_000);
  console.log(
    `  ${(millis / ((bare / sample) * 2 * entries)).toFixed(2)} times OpenSSL's signatures alone, on one core`,
  );
  report('  longest stall', stall);
  report('filter over them', await filterTime(page, ['a', 'ab', 'owner abc', '']));
  await page.close();
}

const fleet = new Installation(1);
try {
  await withBrowser(async (open) => {
    await measureLog(fleet, open);
    await measureFleet(fleet, open);
  });
} finally {
  fleet.end();
}
