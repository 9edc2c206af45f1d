// The first licence of a chip restricts it only after the notice. The page must announce that.
import assert from 'node:assert/strict';
import { minute } from '../src/base/time';
import { go, sees } from './browser';
import { Installation, until } from './installation';
import { scene } from './scene';

const step = scene(
  'first terms',
  () => new Installation(2, 0, '--enforce'),
  async (fleet, open) => {
    await until(() => JSON.stringify(fleet.run('status')).includes('restriction_binds'));
    return { fleet, page: await open(fleet.link()) };
  },
);

step('terms that begin are the next event, and nothing is green', async ({ page }) => {
  await sees(page, 'Licence terms will take effect for 2 GPUs');
  assert.equal(await page.locator('tbody tr', { hasText: 'licence terms take effect' }).count(), 2);
  assert.equal(await page.locator('tbody .good, .headline.good').count(), 0);
});

step(
  "a row has one mark, and only the log earns a check mark on the GPU's page",
  async ({ page }) => {
    assert.deepEqual(await page.locator('tbody .mark').allInnerTexts(), ['s', 's']);
    await page.locator('tbody a').first().click();
    await sees(page, 'licence terms take effect');
    // The name, and the next event.
    assert.deepEqual(await page.locator('.headline .mark').allInnerTexts(), ['?', '✓']);
  },
);

step('the orders show the terms', async ({ page }) => {
  await go(page, '#/orders');
  await sees(page, 'Licence terms will take effect for 2 GPUs');
});

step('a later licence does not postpone the date', async ({ page, fleet }) => {
  const date = async () =>
    Date.parse(/on (.*Z)/.exec(await page.getByText('Licence terms will').innerText())?.[1] ?? '');
  const before = await date();
  fleet.setClock(2);
  const batch = fleet.order(['authority'], 'license', '--for', '7d');
  await sees(page, batch.slice(0, 12));
  assert.ok(Math.abs((await date()) - before) <= minute);
});
