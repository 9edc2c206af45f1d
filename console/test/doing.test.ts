// Orders, appeals and credentials from the page; the keys stay with the commands.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Page } from 'playwright-core';
import { bring, go, inspect, nothingIsGreen, press, saved, sees, signIn } from './browser';
import { Installation, until } from './installation';
import { program, readText, savedPage } from './paths';
import { scene } from './scene';

const written = `<img src=x onerror=alert(1)> it's $HOME 审查`;

const step = scene(
  'doing',
  () => new Installation(2),
  async (fleet, open) => {
    const link = fleet.link();
    copyFileSync(fleet.key('owner'), `${fleet.folder}/owner.key`);
    return { fleet, open, link, page: await open(link) };
  },
);

/** Types the command that the page shows, where there is no installation; the file that it writes. */
async function typeCommand(page: Page, fleet: Installation, content?: Buffer): Promise<string> {
  const command = await page.locator('.command').innerText();
  const file = `${fleet.folder}/${/\w+\.(order|appeal)/.exec(command)?.[0] ?? ''}`;
  if (content) writeFileSync(file, content);
  writeFileSync(`${fleet.folder}/fleet.charter`, await saved(page, 'Save the charter'));
  execFileSync('/bin/sh', ['-c', command], {
    cwd: fleet.folder,
    env: { PATH: dirname(program), HOME: fleet.folder },
  });
  return file;
}

async function draftAndSign(page: Page, fleet: Installation, reason: string): Promise<string> {
  await page.getByLabel('Reason').fill(reason);
  await press(page, 'Preview');
  await sees(page, `Reason: ${reason}`);
  return typeCommand(page, fleet, await saved(page, 'Save for signing'));
}

async function submit(page: Page, fleet: Installation, file: string, cosigner?: string) {
  if (cosigner)
    fleet.run('order', 'sign', file, '--charter', 'fleet.charter', '--key', fleet.key(cosigner));
  await bring(page, readFileSync(file));
  await press(page, 'Submit to the log');
}

step('a link signs one tab in, once', async ({ page, open, link }) => {
  await sees(page, 'No GPU is stopped, and no stop has been announced');
  await inspect(page, 'first-view');
  assert.doesNotMatch(
    page.url() + JSON.stringify(await page.context().storageState()),
    /daymark-credential/,
  );
  const second = await open(link);
  await sees(second, 'This link has already been used');
  await inspect(second, 'sign-in');
  await second.close();
});

step('daymark up opens the page from a terminal', async ({ fleet, open }) => {
  const browser = `${fleet.folder}/browser`;
  writeFileSync(browser, '#!/bin/sh\nln -s "$1" "$0.html"\n', { mode: 0o700 });
  fleet.run('down');
  execFileSync(
    'script',
    ['-qec', '"$DAYMARK" --clock-file "$PWD/clock" up --detach', '/dev/null'],
    { cwd: fleet.folder, env: { ...fleet.env, BROWSER: browser, DAYMARK: program } },
  );
  await until(() => existsSync(`${browser}.html`));
  assert.equal(statSync(`${browser}.html`).mode & 0o777, 0o600);
  const page = await open(`file://${browser}.html`);
  await sees(page, 'No GPU is stopped, and no stop has been announced');
  await page.close();
});

step('a suspension is drafted, signed elsewhere and submitted', async ({ page, fleet }) => {
  await go(page, '#/draft?chips=nobody');
  await page.getByLabel('Reason').fill('x');
  await press(page, 'Preview');
  await sees(page, '“nobody” matches 0');
  await page.getByLabel('GPUs, by').fill('SIMULATED-0，\nsimulated-1 simulated-0');
  const file = await draftAndSign(page, fleet, written);
  await sees(page, 'Takes effect 3 d after it is logged');
  await bring(page, readFileSync(fleet.key('owner')));
  await sees(page, 'This file is a key');
  await bring(page, readFileSync(file));
  await sees(page, 'do not meet the quorum');
  await inspect(page, 'draft');
  await submit(page, fleet, file, 'regulator');
  await sees(page, 'Suspension · 2 GPUs · takes effect in');
  await until(() => JSON.stringify(fleet.run('status')).includes(page.url().slice(-64)));
});

step('it is appealed, confirmed and lifted', async ({ page, fleet }) => {
  const suspension = new URL(page.url()).hash;
  await page.getByLabel('Or appeal').fill(`-${written}`);
  await submit(page, fleet, await typeCommand(page, fleet));
  await sees(page, `-${written}Unless a quorum confirms it`);
  await inspect(page, 'appealed');
  await page.getByRole('link', { name: 'Confirm the suspension' }).click();
  await submit(page, fleet, await draftAndSign(page, fleet, 'it stands'), 'regulator');
  await sees(page, '2 GPUs · took effect');
  await go(page, suspension);
  await page.getByRole('link', { name: 'Draft a resume order' }).click();
  await submit(page, fleet, await draftAndSign(page, fleet, 'settled'), 'regulator');
  await sees(page, 'Resume · 2 GPUs');
  await go(page, '#/orders');
  await sees(page, /^ended$/);
  await inspect(page, 'orders');
  await go(page, '#/fleet');
  await sees(page, 'No GPU is stopped, and no stop has been announced');
});

step(
  'a credential is granted, works in the saved page, and is revoked',
  async ({ page, fleet, open }) => {
    await go(page, '#/access');
    await press(page, 'Grant');
    const credential = await page.locator('.command').innerText();
    await inspect(page, 'access');
    const auditor = await open(`file://${savedPage}#/fleet`);
    await auditor.getByLabel('Authority URL').fill(fleet.started.authority);
    await signIn(auditor, credential, fleet.started.fingerprint.toUpperCase());
    await sees(auditor, 'No GPU is stopped, and no stop has been announced');
    page.once('dialog', (dialog) => void dialog.accept());
    await page.getByRole('row', { name: 'auditor' }).getByRole('button').click();
    await sees(auditor, 'revoked');
    await nothingIsGreen(auditor);
    await auditor.close();
  },
);

step("a signer sees orders, and standings as the server's word", async ({ fleet, open }) => {
  fleet.run(
    'authority',
    'grant',
    '--dir',
    `${fleet.home}/authority`,
    '--role',
    'signer',
    '--out',
    'signer',
  );
  const page = await open(fleet.started.authority);
  await signIn(page, readText(`${fleet.folder}/signer`), fleet.started.fingerprint);
  await sees(page, 'No order is stopping your GPUs, but 2 are out of contact or not checked');
  await nothingIsGreen(page);
  await go(page, '#/access');
  await sees(page, 'Only an admin can grant and revoke');
  await page.close();
});

step('the served page is the saved one, and may call its own server alone', async ({ fleet }) => {
  const answer = await fetch(fleet.started.authority);
  fleet.run('console', '--save', 'copy.html');
  assert.ok((await answer.text()) === readText(`${fleet.folder}/copy.html`));
  const policy = answer.headers.get('Content-Security-Policy') ?? '';
  assert.match(policy, /^default-src 'none'; script-src 'sha256-.*, connect-src 'self'/);
  assert.doesNotMatch(policy, /'unsafe-/);
});

step(
  'trust follows an amendment, and a suspension under it stops the chips',
  async ({ page, fleet }) => {
    fleet.run('keygen', 'regulator', '--out', 'new');
    fleet.run('up', 'handover', 'regulator', 'new/regulator.pub');
    await go(page, '#/fleet');
    await sees(page, 'a change has been announced');
    fleet.setClock(73);
    fleet.order(['owner', 'maker'], 'suspend', '--for', '5d', '--reason', 'under the next charter');
    await page.reload();
    await sees(page, '2 GPUs are about to stop');
    fleet.setClock(146);
    await sees(page, '2 GPUs are stopped');
    await page.locator('tbody a').first().click();
    await sees(page, 'amend order');
    await sees(page, 'Verified under your charter');
    await go(page, '#/log');
    await sees(page, 'The log is consistent, and all 8 entries');
  },
);

step("signing out ends the tab's credential", async ({ page, fleet }) => {
  const count = () =>
    (fleet.run('authority', 'grants', '--dir', `${fleet.home}/authority`) as { grants: unknown[] })
      .grants.length;
  const before = count();
  await go(page, '#/access');
  await Promise.all([page.waitForEvent('load'), press(page, 'Sign out')]);
  assert.equal(count(), before - 1);
  await go(page, '#/log');
  await sees(page, '1 entry depends on a charter that this page has not verified');
  await nothingIsGreen(page);
});
