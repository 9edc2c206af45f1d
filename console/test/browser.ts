// Chromium, and what every screen is held to.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import axe from 'axe-core';
import { type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { source } from './paths';

export type Open = (address: string, options?: BrowserContextOptions) => Promise<Page>;

/** Each page that `work` opens has a profile of its own. A script's error or a breach of the policy fails it. */
export async function withBrowser(work: (open: Open) => Promise<void>) {
  const executablePath =
    process.env.CHROMIUM ?? execFileSync('which', ['chromium-headless-shell']).toString().trim();
  const browser = await chromium.launch({
    executablePath,
    args: [
      '--disable-gpu',
      '--disable-quic',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    ],
  });
  const problems: string[] = [];
  try {
    await work(async (address, options) => {
      const context = await browser.newContext({
        viewport: { width: 1280, height: 900 },
        locale: 'en',
        ...options,
      });
      context.setDefaultTimeout(Number(process.env.PATIENCE_MS ?? 120_000));
      const page = await context.newPage();
      page.on('pageerror', (error) => problems.push(error.message));
      page.on(
        'console',
        (line) => line.text().includes('Content Security') && problems.push(line.text()),
      );
      await page.goto(address);
      return page;
    });
    assert.deepEqual(problems, []);
  } finally {
    await browser.close();
  }
}

export async function sees(page: Page, text: string | RegExp) {
  try {
    await page.locator('main').getByText(text).filter({ visible: true }).first().waitFor();
  } catch {
    assert.fail(
      `no "${String(text)}" in: ${(await page.locator('body').innerText()).slice(0, 1500)}`,
    );
  }
}

export async function go(page: Page, hash: string) {
  await page.evaluate(
    (to) =>
      new Promise((done) => {
        location.hash = to;
        requestAnimationFrame(() => setTimeout(done));
      }),
    hash,
  );
}

export function press(page: Page, name: string) {
  return page.getByRole('button', { name, exact: true }).click();
}

export async function saved(page: Page, button: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return readFileSync(await download.path());
}

export function bring(page: Page, buffer: Buffer, name = 'file') {
  return page
    .locator('input[type=file]')
    .setInputFiles({ name, buffer, mimeType: 'application/octet-stream' });
}

export async function signIn(page: Page, credential: string, trust: string) {
  await page.getByLabel('Credential', { exact: true }).fill(credential);
  await page.getByLabel('Fingerprint').fill(trust);
  await Promise.all([page.waitForEvent('load'), press(page, 'Sign in')]);
}

export async function nothingIsGreen(page: Page) {
  assert.equal(await page.locator('main .good').count(), 0);
}

/** Leaves a screenshot, and checks contrast, labels and roles (axe), width, and that text stayed text. */
export async function inspect(page: Page, name: string) {
  await page.screenshot({
    path: source(`build/console/screens/${name}.png`),
    fullPage: true,
    caret: 'initial',
  });
  if (await page.evaluate('!window.axe')) await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>(
    "axe.run({ preload: false, resultTypes: ['violations'] })",
  );
  assert.deepEqual(
    violations.map(({ id, nodes }) => `${name}: ${id}: ${nodes[0]?.html ?? ''}`),
    [],
  );
  assert.ok(
    await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
    `${name} is too wide`,
  );
  assert.equal(await page.locator('body img, body script').count(), 0);
}
