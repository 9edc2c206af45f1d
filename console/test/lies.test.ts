// The page before a server that lies: each lie is named, and nothing stays green.
import assert from 'node:assert/strict';
import { encode, type Item } from '../src/base/cbor';
import { item, list, parse, tuple } from '../src/base/shape';
import { tilePath } from '../src/model/tiles';
import { bring, inspect, nothingIsGreen, sees, signIn } from './browser';
import { Installation } from './installation';
import { LyingServer } from './lying-server';
import { scene } from './scene';

const step = scene(
  'lies',
  () => new Installation(3),
  async (fleet, open) => {
    const order = fleet.order(
      ['regulator', 'maker'],
      'suspend',
      '--chip',
      'gpu0',
      '--for',
      '1d',
      '--reason',
      'review',
    );
    const liar = new LyingServer(fleet);
    const address = await liar.listen();
    const entries = await liar.entries();
    const page = await open(address);
    await signIn(page, fleet.operator, fleet.started.fingerprint);
    /** With no lie but `tell`'s, in a browser that remembers no checkpoint. */
    const visit = async (screen: string, tell?: () => unknown) => {
      await page.goto(`${address}/healthz`);
      await page.evaluate(() => localStorage.clear());
      liar.lies.clear();
      await tell?.();
      await page.goto(`${address}/#/${screen}`);
    };
    const extra = (signers?: string[]) => liar.enrolment(entries[0] ?? assert.fail(), 1, signers);
    return { fleet, open, address, order, liar, entries, extra, page, visit };
  },
);

const rowsChanged = (change: (rows: Item[]) => Item[]) => (truth: Buffer) =>
  encode([change(parse(tuple({ rows: list(item), next: item }), truth).rows), null]);
const byteChanged = (at: number) => (truth: Buffer) =>
  truth.map((byte, i) => (i === at ? byte ^ 1 : byte));

step(
  'it keeps a suspension back, or shows another order for it',
  async ({ page, liar, visit, order }) => {
    const { items } = JSON.parse((await liar.truth('/orders')).toString()) as {
      items: [{ hash: string }];
    };
    for (const told of [undefined, await liar.truth(`/orders/${items[0].hash}/message`)]) {
      await visit('fleet', () => liar.lies.set(`/orders/${order}/message`, () => told));
      await sees(page, 'The server provided no proof for 1 log entry');
      await sees(page, '3 of 3 GPUs');
      await nothingIsGreen(page);
    }
  },
);

step('it shows the log as it was before the suspension', async ({ page, liar, visit, entries }) => {
  await visit('fleet', () => liar.tellLog(entries.slice(0, 3)));
  await sees(page, '1 GPU has seen a log that is longer than, or different from');
  await nothingIsGreen(page);
});

step('it leaves a chip out', async ({ page, liar, visit }) => {
  await visit('fleet', () =>
    liar.lies.set(
      '/standings',
      rowsChanged((rows) => rows.slice(0, 2)),
    ),
  );
  await sees(page, '1 enrolment for which the server lists no GPU');
  await nothingIsGreen(page);
});

step('it lists no GPUs, or no names', async ({ page, liar, visit }) => {
  await visit('fleet', () =>
    liar.lies.set(
      '/standings',
      rowsChanged(() => []),
    ),
  );
  await sees(page, 'The authority lists no GPUs yet');
  await sees(page, '3 enrolments for which the server lists no GPU');
  await inspect(page, 'fleet-empty');
  const unnamed = rowsChanged((rows) => rows.map((row) => list(item)(row).slice(0, 5)));
  await visit('fleet', () => liar.lies.set('/standings', unnamed));
  await page.getByRole('link', { name: 'simulated-2' }).waitFor();
});

step("it changes a chip's statement, or gives it another chip's", async ({ page, liar, visit }) => {
  await visit('fleet', () => liar.lies.set('/statements', byteChanged(40)));
  await sees(page, "The server's proof is invalid for 1 GPU.");
  await visit('fleet', () =>
    liar.lies.set(
      '/statements',
      rowsChanged((rows) => rows.reverse()),
    ),
  );
  await sees(page, "The server's proof is invalid for 2 GPUs.");
});

step('it brings another charter', async ({ page, liar, visit }) => {
  await visit('fleet', () => liar.lies.set('/charter', byteChanged(5)));
  await sees(page, 'is not the one that you trust');
  assert.equal(await page.locator('main :is(.good, .verified, .signed)').count(), 0);
});

step("without a fingerprint all is the server's word", async ({ open, address, visit }) => {
  await visit('proof');
  const page = await open(`${address}/#/log`);
  await sees(page, '4 rows');
  assert.equal(await page.locator('main :is(.good, .verified, .signed)').count(), 0);
  await page.close();
});

step(
  'it serves other entries than it signed for, or a head without witnesses',
  async ({ page, liar, visit }) => {
    await visit('log', () => liar.lies.set(tilePath(0, 4), byteChanged(300)));
    await sees(page, "do not match the log's signed checkpoint");
    await nothingIsGreen(page);
    await visit('log', () =>
      liar.lies.set('/checkpoint', (truth) =>
        Buffer.from(truth.toString().replace(/— witness.*\n/, '')),
      ),
    );
    await sees(page, 'does not yet have all the cosignatures');
    await nothingIsGreen(page);
  },
);

step(
  'it logs an order without its quorum, then takes it back',
  async ({ page, liar, visit, entries, extra }) => {
    await visit('log', () => liar.tellLog([...entries, extra(['owner'])]));
    await sees(page, '1 entry violates the charter');
    await inspect(page, 'unlawful');
    liar.lies.clear();
    await sees(page, 'The server shows 4 entries, but the log has signed a checkpoint with 5');
  },
);

step(
  'the log splits while the page is open, and stays split after a reload',
  async ({ page, liar, visit, entries, extra }) => {
    const long = [...entries, ...Array.from({ length: 300 }, () => extra())];
    for (const other of [[...long].reverse(), [extra(), ...long]]) {
      await visit('log?kind=suspend', () => liar.tellLog(long));
      await sees(page, '304 entries');
      await liar.tellLog(other);
      await sees(page, `two conflicting histories, with 304 and ${other.length} entries`);
      await nothingIsGreen(page);
      await inspect(page, 'split');
      await page.reload();
      await sees(page, 'The log has split');
    }
  },
);

step(
  'a checkpoint from elsewhere shows a split that the server hides',
  async ({ page, liar, visit, entries }) => {
    await visit('log');
    const older = (await liar.checkpoint(entries.slice(0, 3))).toString();
    await bring(page, Buffer.from(`\uFEFF${older.replaceAll('\n', '\r\n')}`, 'utf16le'));
    await sees(page, 'is consistent with this log');
    await bring(page, await liar.checkpoint(entries.slice(1)));
    await sees(page, 'The log has split');
  },
);
