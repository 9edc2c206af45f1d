// A party sees the authority's forecast of an order before it can sign.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Page, Route } from 'playwright-core';
import { item, list, parse } from '../src/base/shape';
import { bring, go, inspect, press, saved, sees, signIn } from './browser';
import { Installation } from './installation';
import { savedPage } from './paths';
import { scene } from './scene';

async function signInAsOwner(page: Page, fleet: Installation) {
  const digest = createHash('sha256').update(readFileSync(savedPage)).digest('hex');
  await bring(page, Buffer.from(`${digest}  console.html\n`));
  await sees(page, 'Your key file');
  await bring(page, readFileSync(fleet.key('owner')));
  for (const field of ['New passphrase', 'Repeat'])
    await page.getByLabel(field).fill('correct horse battery');
  await saved(page, 'Save the encrypted key');
  await page.getByLabel('Authority URL').fill(fleet.started.authority);
  await page.getByLabel('Fingerprint').fill(fleet.started.fingerprint);
  await press(page, 'Connect');
}

const suspension = ['order', 'draft', 'suspend', '--for', '5d', '--reason', 'review'];

const step = scene(
  'consequences',
  () => new Installation(2),
  async (fleet, open) => {
    fleet.run(...suspension, '--propose', '--key', fleet.key('regulator'));
    const page = await open(`file://${savedPage}#/inbox`);
    await signInAsOwner(page, fleet);
    return { fleet, open, page };
  },
);

async function previewSuspension(page: Page) {
  await go(page, '#/draft?chips=gpu1');
  await page.getByLabel('Reason').fill('review');
  await press(page, 'Preview');
}

/** Waits for the forecast of the only order on the page, and returns its sentences. */
async function changesOn(page: Page): Promise<string[]> {
  const changes = page.locator('article > .consequences li');
  await changes.first().waitFor();
  return changes.allInnerTexts();
}

/** A forecast's times move with the clock. */
const withoutTimes = (text: string) => text.replace(/\d{4}-\d\d-\d\d[T ][\d:]+/g, 'TIME');

step('the inbox and its dialog show what the command line shows', async ({ page, fleet }) => {
  const { items } = fleet.run('inbox') as { items: [{ id: string }] };
  const shown = JSON.stringify(fleet.run('inbox', 'show', items[0].id));
  const [change = '', ...others] = await changesOn(page);
  assert.match(change, /a suspension begins for \S+gpu\d, \S+gpu\d\. This lasts until/);
  assert.ok(withoutTimes(shown).includes(`"text":"${withoutTimes(change)}"`), shown);
  assert.deepEqual(others, []);
  await sees(page, 'The authority computed this forecast from its records. This page has not');
  await inspect(page, 'inbox-consequences');
  await press(page, 'Sign');
  assert.ok((await page.getByRole('dialog').innerText()).includes(change));
  await press(page, 'Cancel');
});

step('a draft cannot be signed until its forecast has arrived', async ({ page }) => {
  const held = new Promise<Route>((resolve) => void page.route('**/consequences', resolve));
  await previewSuspension(page);
  const route = await held;
  const button = page.getByRole('button', { name: 'Sign and propose' });
  assert.ok(await button.isDisabled());
  await route.continue();
  await page.unrouteAll();
  assert.match((await changesOn(page)).join(), /a suspension begins for \S+gpu1\./);
  assert.ok(await button.isEnabled());
});

step('a missing or partial forecast is reported, and signing stays possible', async ({ page }) => {
  const markup = '<img src=x> stops';
  const partial = { changes: [{ text: [markup, '', ''] }], omitted: 3, complete: false };
  const answers: [(route: Route) => Promise<void>, ...string[]][] = [
    [(route) => route.abort(), 'effect on each GPU is unknown. The authority did not answer.'],
    [(route) => route.fulfill({ status: 404 }), 'an earlier version of Daymark'],
    [(route) => route.fulfill({ json: { changes: 1 } }), 'answer is malformed'],
    [
      (route) => route.fulfill({ json: { ...partial, ineffective: null, submitted: false } }),
      markup,
      '3 later changes are not listed',
      'This may be incomplete',
    ],
  ];
  for (const [answer, ...texts] of answers) {
    await page.route('**/consequences', answer);
    await press(page, 'Preview');
    for (const text of texts) await sees(page, text);
    assert.ok(await page.getByRole('button', { name: 'Sign and propose' }).isEnabled());
    await page.unrouteAll();
  }
  await press(page, 'Ask again');
  await sees(page, /a suspension begins for \S+gpu1\./);
});

step('an auditor is told that it may not ask', async ({ fleet, open }) => {
  const page = await open(fleet.link());
  await sees(page, 'simulated-1');
  await go(page, '#/access');
  await press(page, 'Grant');
  const credential = await page.locator('.command').innerText();
  const auditor = await open(`${fleet.started.authority}/#/access`);
  await signIn(auditor, credential, fleet.started.fingerprint);
  await go(auditor, '#/draft?fleet=yes');
  await auditor.getByLabel('Reason').fill('review');
  await press(auditor, 'Preview');
  await sees(auditor, 'parties and the operator can ask for one');
  await Promise.all([page.close(), auditor.close()]);
});

step('a signed file is forecast in Chinese, without its signatures', async ({ fleet, open }) => {
  fleet.run(...suspension, '--out', 'signed.order');
  fleet.run('order', 'sign', 'signed.order', '--key', fleet.key('regulator'));
  const page = await open(fleet.link(), { locale: 'zh-TW' });
  await sees(page, 'simulated-1');
  await page.locator('tbody .mark.signed').first().waitFor();
  await go(page, '#/submit');
  const asked = page.waitForRequest('**/consequences');
  await bring(page, readFileSync(`${fleet.folder}/signed.order`));
  assert.match((await changesOn(page)).join(), /暫停/);
  const sent = new Uint8Array((await asked).postDataBuffer() ?? assert.fail());
  assert.deepEqual(parse(list(item), sent)[2], []);
  await page.close();
});

step('an order that could never take effect is reported', async ({ page, fleet }) => {
  fleet.order(['owner', 'regulator'], 'resume', '--reason', 'settled');
  await go(page, '#/submit');
  await bring(page, readFileSync(`${fleet.folder}/signed.order`));
  await sees(page, 'The authority will refuse this order, because it could never take effect');
});
