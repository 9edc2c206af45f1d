// Orders, appeals and credentials in the page that the authority serves, which handles no keys.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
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
    return { fleet, open, link, page: await open(link) };
  },
);

step('a link signs one tab in, once', async ({ page, open, link }) => {
  await sees(page, 'No GPU is suspended, and no restriction has been announced');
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
  await sees(page, 'No GPU is suspended, and no restriction has been announced');
  await page.close();
});

step('a suspension is drafted, signed elsewhere and submitted', async ({ page, fleet }) => {
  await go(page, '#/draft?chips=nobody');
  await page.getByLabel('Reason').fill(written);
  await press(page, 'Preview');
  await sees(page, '“nobody” matches 0');
  await page.getByLabel('GPUs, by').fill('SIMULATED-0，\ngpu1 simulated-0');
  await press(page, 'Preview');
  await page.getByText('Sign with an HSM').click();
  const [, ...command] = (await page.locator('.command').innerText()).split(' ');
  const file = `${fleet.folder}/${command[2] ?? ''}`;
  const sign = (party: string) => fleet.run(...command.slice(0, -1), fleet.key(party));
  writeFileSync(file, await saved(page, 'Save for signing'));
  writeFileSync(`${fleet.folder}/fleet.charter`, await saved(page, 'Save the charter'));
  await page.getByRole('link', { name: 'Submit a signed file' }).click();
  await bring(page, readFileSync(fleet.key('owner')));
  await sees(page, 'This file is a key');
  await bring(page, Buffer.from('a letter'), 'letter.txt');
  await sees(page, 'letter.txt is not an order');
  sign('owner');
  await bring(page, readFileSync(file));
  await sees(page, 'Still needsmaker or regulator');
  sign('regulator');
  await bring(page, readFileSync(file));
  await press(page, 'Submit to the log');
  await sees(page, 'Suspension · 2 GPUs · takes effect in');
  await until(() => JSON.stringify(fleet.run('status')).includes(page.url().slice(-64)));
});

step(
  'an appeal comes as a file, and a resume is signed with the program',
  async ({ page, fleet }) => {
    fleet.run(
      'order',
      'appeal',
      page.url().slice(-64),
      '--key',
      fleet.key('owner'),
      '--text',
      written,
      '--out',
      'appeal',
    );
    await go(page, '#/submit');
    await bring(page, readFileSync(`${fleet.folder}/appeal`));
    await press(page, 'Submit to the log');
    await sees(page, `${written}The suspension ends before the appeal period`);
    await page.getByRole('link', { name: 'Draft a resume order' }).click();
    await page.getByLabel('Reason').fill('settled');
    await press(page, 'Preview');
    await press(page, 'Send to the parties for signing');
    await sees(page, 'Waiting for other parties');
    const { items } = fleet.run('inbox') as { items: [{ id: string }] };
    fleet.run('inbox', 'sign', items[0].id);
    await go(page, '#/orders');
    await sees(page, /^ended$/);
    await inspect(page, 'orders');
    await go(page, '#/fleet');
    await sees(page, 'No GPU is suspended, and no restriction has been announced');
  },
);

step('the served page has no place for a key', async ({ page }) => {
  for (const screen of ['inbox', 'key']) {
    await go(page, `#/${screen}`);
    await sees(page, 'Never give your key');
    assert.equal(await page.locator('input').count(), 0);
  }
  await inspect(page, 'key-served');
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
    await sees(auditor, 'No GPU is suspended, and no restriction has been announced');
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
  await sees(page, 'has no permission to read their signed states');
  await sees(page, "may not read the GPUs' locations");
  await sees(page, 'the enrolments of 2 of 2 GPUs');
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
  'trust follows an amendment, and a suspension under it takes effect',
  async ({ page, fleet }) => {
    fleet.run('keygen', 'regulator', '--out', 'new');
    fleet.run('up', 'handover', 'regulator', 'new/regulator.pub');
    await go(page, '#/fleet');
    await sees(page, 'a change has been announced');
    fleet.setClock(73);
    fleet.order(['owner', 'maker'], 'suspend', '--for', '5d', '--reason', 'under the next charter');
    await page.reload();
    await sees(page, '2 GPUs are about to be suspended');
    fleet.setClock(146);
    await sees(page, '2 GPUs are suspended');
    await page.locator('tbody a').first().click();
    await sees(page, 'amend order');
    await sees(page, 'Signatures verified under your charter');
    assert.equal(await page.locator('.headline.good').count(), 0);
    await go(page, '#/log');
    await sees(page, 'The log is consistent, and all 7 entries');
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
