// A regulator and an owner act in the saved page. Only the fleet's operator uses the program.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Page, Request } from 'playwright-core';
import { encode } from '../src/base/cbor';
import { bytes, item, list, parse } from '../src/base/shape';
import { day, timeText } from '../src/base/time';
import { decryptKey, parseKeyFile } from '../src/model/key-file';
import { bring, go, inspect, press, saved, sees } from './browser';
import { Installation, until } from './installation';
import { readText, savedPage } from './paths';
import { scene } from './scene';

const written = `<img src=x onerror=alert(1)> 出口审查`;
const passphrase = ' correct horse 电池 staple';
const checksums = () =>
  Buffer.from(
    `${createHash('sha256').update(readFileSync(savedPage)).digest('hex')}  console.html\n`,
  );

// It begins in the past, so that the handover to the regulator's new key is over by the browser's clock.
const step = scene(
  'signing',
  () => new Installation(2, -73),
  async (fleet, open) => {
    const requests: Request[] = [];
    const person = async () => {
      const page = await open(`file://${savedPage}`);
      page.context().on('request', (request) => requests.push(request));
      return page;
    };
    const files: Record<string, Buffer> = {};
    return { fleet, open, requests, files, regulator: await person(), owner: await person() };
  },
);

const follow = (page: Page, name: string) => page.getByRole('link', { name }).click();

async function choosePassphrase(page: Page, first: string, second = first) {
  await page.getByLabel('New passphrase').fill(first);
  await page.getByLabel('Repeat').fill(second);
}

async function connect(page: Page, { started }: Installation, trust = started.fingerprint) {
  await page.getByLabel('Authority URL').fill(started.authority);
  await page.getByLabel('Fingerprint').fill(trust);
  await press(page, 'Connect');
}

async function sign(page: Page, button = 'Sign') {
  await page.getByRole('button', { name: button, exact: true }).first().click();
  await press(page, 'Yes, sign');
}

async function preview(page: Page, reason: string) {
  await page.getByLabel('Reason').fill(reason);
  await press(page, 'Preview');
}

function inboxOf(fleet: Installation) {
  return (
    fleet.run('inbox', '--all') as {
      items: { id: string; signed_by: string[]; declined_by: string[] }[];
    }
  ).items;
}

step('a page that differs from the release takes no key', async ({ fleet, open }) => {
  const changed = `${fleet.folder}/changed.html`;
  writeFileSync(changed, readText(savedPage).replace('no-referrer', 'no-referreR'));
  const page = await open(`file://${changed}#/key`);
  await bring(page, readFileSync(fleet.key('owner')), 'owner.key');
  await sees(page, 'owner.key does not list a checksum');
  await bring(page, checksums(), 'SHA256SUMS');
  await sees(page, 'This page does not match SHA256SUMS');
  assert.equal(await page.getByText(/Your key file|Create a new key/).count(), 0);
  await inspect(page, 'page-check');
  await page.close();
});

step(
  'the regulator creates a key, which works once the charter names it',
  async ({ regulator: page, fleet, files }) => {
    await inspect(page, 'home');
    await follow(page, 'Sign, decline or appeal');
    await bring(page, Buffer.from(`\uFEFF${checksums().toString().toUpperCase()}`, 'utf16le'));
    await press(page, 'Create a new key');
    await page.getByLabel('Key name').fill('Regulator');
    for (const [first, second, error] of [
      ['short', 'short', 'must have at least 12'],
      [passphrase, passphrase.trim(), 'are not the same'],
    ] as const) {
      await choosePassphrase(page, first, second);
      await press(page, 'Save the encrypted key');
      await sees(page, error);
    }
    await choosePassphrase(page, passphrase);
    files.regulator = await saved(page, 'Save the encrypted key');
    writeFileSync(`${fleet.folder}/regulator.pub`, await saved(page, 'Save the public key'));
    await connect(page, fleet, 'ab'.repeat(32));
    await sees(page, 'no charter with that fingerprint');
    await connect(page, fleet);
    await sees(page, 'does not name this key');
    await inspect(page, 'key');
    fleet.run('up', 'handover', 'regulator', 'regulator.pub');
    fleet.setClock(0);
    await connect(page, fleet);
    await sees(page, 'Nothing is waiting for your signature');
    await inspect(page, 'inbox-empty');
    await go(page, '#/fleet');
    await sees(page, 'No GPU is suspended');
    await sees(page, "may not read the GPUs' locations");
    assert.doesNotMatch(await page.locator('main').innerText(), /Unknown location|No beacon/);
    await inspect(page, 'fleet-regulator');
    await page.locator('tbody a').first().click();
    await sees(page, 'includes its location, which your key');
    await go(page, '#/inbox');
  },
);

step('the regulator proposes a suspension', async ({ regulator: page, fleet }) => {
  await follow(page, 'Draft an order');
  await page.getByLabel('the whole fleet').check();
  await preview(page, written);
  await sign(page, 'Sign and propose');
  await sees(page, 'Waiting for other parties');
  assert.deepEqual(inboxOf(fleet)[0]?.signed_by, ['regulator']);
});

step(
  'the owner imports a key, reads the proposal and declines it',
  async ({ owner: page, regulator, fleet, files }) => {
    await follow(page, 'Inbox');
    await bring(page, checksums());
    await sees(page, 'Your key file');
    await bring(page, readFileSync(fleet.key('owner')));
    await choosePassphrase(page, passphrase);
    files.owner = await saved(page, 'Save the encrypted key');
    await connect(page, fleet);
    await sees(page, 'Suspend the whole fleet for 1 day');
    await sees(page, written);
    const { order } = fleet.run('inbox', 'show', inboxOf(fleet)[0]?.id ?? '') as {
      order: { timing: { earliest: string } };
    };
    const starts = Date.parse(order.timing.earliest);
    await sees(page, `Takes effect${timeText(starts)}Ends${timeText(starts + day)}`);
    await press(page, 'Sign');
    await press(page, 'Cancel');
    await press(page, 'Decline');
    await sees(page, 'Declined by you');
    await sees(regulator, 'Declined byownerStill needsmaker');
    assert.deepEqual(
      inboxOf(fleet).map((one) => [one.signed_by, one.declined_by]),
      [[['regulator'], ['owner']]],
    );
  },
);

step('the owner signs a second one and appeals against it', async ({ owner, regulator, fleet }) => {
  await go(regulator, '#/draft?chips=gpu1');
  await regulator.getByLabel('Duration').fill('120');
  await preview(regulator, 'Export licence under review');
  await sees(regulator, 'simulated-1');
  await inspect(regulator, 'draft');
  await sign(regulator, 'Sign and propose');
  await sees(owner, 'Suspend 1 GPU for 5 days');
  await sees(owner, 'For 1 GPU, the host reports no kernel gate');
  await sees(owner, 'a suspension begins for');
  assert.doesNotMatch(await owner.locator('main').innerText(), /\bstops?\b/);
  await inspect(owner, 'inbox');
  await sign(owner);
  await sees(owner, 'Suspension · 1 GPU · takes effect in');
  await until(() => JSON.stringify(fleet.run('status')).includes(owner.url().slice(-64)));
  await owner.getByLabel('Grounds for an appeal').fill('申'.repeat(171));
  await sign(owner, 'Appeal');
  await sees(owner, 'at most 512 bytes');
  await owner.getByLabel('Grounds for an appeal').fill(written);
  await sign(owner, 'Appeal');
  await sees(owner, `${written}Unless a quorum confirms it`);
  await inspect(owner, 'appealed');
});

step('a search finds the suspension in each list', async ({ regulator: page }) => {
  for (const search of [
    'orders?q=suspension+announced+gpu1',
    'log?q=suspension',
    'fleet?q=suspended',
  ]) {
    await go(page, `#/${search}`);
    await sees(page, /^1 row\b/);
  }
});

step('the suspension is confirmed and then lifted', async ({ owner, regulator }) => {
  const suspension = new URL(owner.url()).hash;
  await go(regulator, suspension);
  await follow(regulator, 'Confirm the suspension');
  await preview(regulator, 'It stands');
  await sign(regulator, 'Sign and propose');
  await follow(owner, 'Inbox');
  await sees(owner, 'Confirm the suspension of 1 GPU');
  await sign(owner);
  await sees(owner, 'Confirmation · 1 GPU');
  await go(owner, suspension);
  await sees(owner, 'has rejected the appeal');
  await follow(owner, 'Draft a resume order');
  await preview(owner, 'Settled');
  await sign(owner, 'Sign and propose');
  await sees(regulator, 'Resume 1 GPU');
  await sign(regulator);
  await go(owner, suspension);
  await sees(owner, 'Suspension · 1 GPU · ended');
});

/** Makes the authority list each of two join requests with the other's enrolment order. */
function swapEnrolments(page: Page) {
  return page.route('**/admissions', async (route) => {
    const response = await route.fetch();
    const all = parse(list(bytes()), new Uint8Array(await response.body())).map((one) =>
      parse(list(item), one),
    );
    const orderPlace = 5;
    const orders = all.map((one) => one[orderPlace]).reverse();
    const swapped = all.map((one, i) =>
      encode(
        one.map((field, place) => (place === orderPlace ? (orders[i] ?? assert.fail()) : field)),
      ),
    );
    await route.fulfill({ response, body: Buffer.from(encode(swapped)) });
  });
}

step(
  'the owner admits one of two new GPUs, and sees what an amendment changes',
  async ({ owner, fleet }) => {
    const { token } = fleet.run('up', 'token') as { token: string };
    writeFileSync(`${fleet.folder}/token`, token, { mode: 0o600 });
    fleet.run('up', '--detach', '--join', 'token', '--dir', 'node', '--chips', 'simulated:2');
    try {
      await until(() => inboxOf(fleet).length === 3);
      const ids = inboxOf(fleet)
        .slice(1)
        .map(({ id }) => id);
      fleet.run('inbox', 'sign', ...ids, '--key', fleet.key('maker'));
      await follow(owner, 'Inbox');
      await owner.getByRole('checkbox').nth(1).check();
      await inspect(owner, 'inbox-admission');
      await sign(owner);
      await until(() => inboxOf(fleet)[2]?.signed_by.includes('owner') ?? false);
      assert.deepEqual(inboxOf(fleet)[1]?.signed_by, ['maker']);
      await swapEnrolments(owner);
      await sees(owner, 'does not contain an enrolment order for this GPU');
      await owner.unrouteAll({ behavior: 'wait' });
    } finally {
      fleet.run('down', '--dir', 'node');
    }
    fleet.run('keygen', 'other');
    fleet.run(
      'charter',
      'amend',
      'next.charter',
      '--bound',
      'notice=4d',
      '--key',
      'owner=other.pub',
    );
    fleet.run(
      'order',
      'draft',
      'amend',
      '--new-charter',
      'next.charter',
      '--propose',
      '--key',
      fleet.key('maker'),
    );
    await sees(owner, 'Amend the charter');
    await owner.getByRole('button', { name: 'Sign', exact: true }).first().click();
    assert.match(
      await owner.getByRole('dialog').innerText(),
      /your own key.*Notice period\s3 days → 4 days/s,
    );
    await inspect(owner, 'inbox-dialog');
    await owner.route('**/{orders,proposals}', (route) => route.abort());
    await press(owner, 'Yes, sign');
    await sees(owner, 'may not have been recorded');
    await owner.unrouteAll();
  },
);

step(
  'a reload locks the key, and only its passphrase unlocks it',
  async ({ owner: page, files }) => {
    await follow(page, 'Inbox');
    await page.setViewportSize({ width: 360, height: 800 });
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.getByLabel('Language').selectOption('zh-Hans');
    await sees(page, '密钥文件');
    await bring(page, files.owner ?? assert.fail());
    for (const [typed, result] of [
      [passphrase.trim(), '口令与此密钥文件不符'],
      [passphrase, '待您签署'],
    ] as const) {
      await page.getByLabel('口令').fill(typed);
      await press(page, '解锁');
      await sees(page, result);
    }
    await inspect(page, 'inbox-zh-CN');
  },
);

step(
  'no request and no browser storage contains key material',
  async ({ requests, files, fleet, owner, regulator }) => {
    const file = parseKeyFile('', files.regulator ?? assert.fail());
    assert.ok('encrypted' in file);
    const keys = (await decryptKey(file.encrypted, passphrase)) + readText(fleet.key('owner'));
    const digits = keys.match(/[0-9a-f]{64}/g) ?? [];
    assert.equal(digits.length, 4);
    const secrets = [
      ...digits.flatMap((one) => [Buffer.from(one, 'hex'), Buffer.from(one)]),
      ...Object.values(files).map((one) => one.subarray(110, 150)),
      Buffer.from(passphrase.trim()),
    ];
    const sent = requests.filter((one) => !/^(file|blob|data):/.test(one.url()));
    assert.ok(sent.every((one) => one.url().startsWith(`${fleet.started.authority}/`)));
    const stored = [owner, regulator].map((page) =>
      page.evaluate(async () =>
        JSON.stringify([
          localStorage,
          sessionStorage,
          document.cookie,
          await indexedDB.databases(),
        ]),
      ),
    );
    const seen = Buffer.concat([
      ...sent.flatMap((one) => [
        Buffer.from(decodeURIComponent(one.url()) + JSON.stringify(one.headers())),
        one.postDataBuffer() ?? Buffer.of(),
      ]),
      Buffer.from((await Promise.all(stored)).join()),
    ]);
    // Base64 depends on the alignment, so the search tries all three.
    const contains = (secret: Buffer) =>
      seen.includes(secret) ||
      seen.includes(secret.toString('hex')) ||
      [0, 1, 2].some((at) =>
        (['base64', 'base64url'] as const).some((form) =>
          seen.includes(secret.toString(form, at, at + 18)),
        ),
      );
    // The search does find what was sent: the public key in a header, and the appeal in a body.
    const publicKey =
      /sign (\w+)/.exec(readText(`${fleet.folder}/regulator.pub`))?.[1] ?? assert.fail();
    assert.ok(contains(Buffer.from(publicKey, 'hex')) && contains(Buffer.from(written)));
    assert.equal(secrets.filter(contains).length, 0);
  },
);
