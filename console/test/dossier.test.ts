// An officer writes a dossier and a regulator verifies it, in the saved page with the network off.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync } from 'node:fs';
import { test } from 'node:test';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { AuditFolder, encoded } from './audit';
import { go, inspect, nothingIsGreen, press, saved, sees, withBrowser } from './browser';
import { filesIn } from './core';
import { savedPage, shipped } from './paths';

const address = `file://${savedPage}#/dossier`;
const serials = ['1650000000001', '1650000000002'];
const asOf = new Date(Date.now() + 3_600_000).toISOString().slice(0, 16);
const file = (name: string, buffer: Buffer) => ({ name, buffer, mimeType: 'text/plain' });

/** The GPUs are listed in one hall and answer from another, which is a difference. */
function evidenceOfMove(): AuditFolder {
  const folder = new AuditFolder();
  const rows = serials.map((serial) => `${serial},H20,north\n`).join('');
  folder.write('gpus.csv', encoded(`序列号,型号,机房\n${rows}`, 'GBK'));
  folder.run('stocktake new --list gpus.csv --out s.challenge');
  folder.answer('node1', serials, { signs: true, options: '--site south' });
  mkdirSync(`${folder.path}/evidence/盘点`, { recursive: true });
  folder.run(
    'stocktake judge s.challenge node1.answer --simulation-root maker.root.pem --record evidence/盘点/s.record',
  );
  folder.write('evidence/test report.pdf', '%PDF-1.7');
  folder.write('evidence/.DS_Store', 'hidden');
  folder.run('keygen beacon');
  return folder;
}

/** Returns the pages that the program writes, and leaves the copy of the evidence in sent/. */
function programWrites(folder: AuditFolder, options: string): [page: Buffer, todo: Buffer] {
  mkdirSync(`${folder.path}/sent`, { recursive: true });
  folder.run(
    `audit dossier --evidence evidence --out sent/dossier.html --with-evidence --todo todo.html ${options}`,
  );
  return [folder.read('sent/dossier.html'), folder.read('todo.html')];
}

async function describeSubmission(page: Page, { path }: AuditFolder) {
  await press(page, 'Create the dossier');
  await page.getByRole('alert').getByText('Choose a form in step 1').waitFor();
  await page.getByLabel('Form').first().selectOption('h20-buyers');
  await page.getByLabel('Choose a directory').setInputFiles(`${path}/evidence`);
  await sees(page, 'skipped: hidden');
  await page.getByLabel('Submitter').fill('<b>Example</b>');
  await page.getByLabel('Recipient').fill('Office');
  await page.getByLabel('Declared location').fill('ZZ');
  await page.getByLabel('Not in these countries').fill('d:5、ＭＯ');
  await page.getByLabel('List of serial numbers').setInputFiles(`${path}/gpus.csv`);
  await sees(page, 'gpus.csv lists 2 GPUs');
  await page.getByText('Trusted signers and roots').click();
  await page.getByLabel('Fingerprints of charters').fill(shipped.trust.toUpperCase());
  await page.getByLabel('Public keys of beacons').setInputFiles(`${path}/beacon.pub`);
  await page.getByLabel('Simulation root').setInputFiles(`${path}/maker.root.pem`);
  await page.getByText('Dates and allowed destinations').click();
  await page.getByLabel('Time of the dossier').fill(asOf);
  await page.getByLabel('Maximum age').fill('30');
  await press(page, 'Create the dossier');
  await sees(page, /“Declared location”.*ZZ/);
  await page.getByLabel('Declared location').fill('sg， my');
}

async function writeAnswers(page: Page) {
  await page.getByLabel('Why did you buy').fill('For "inference".\n<img src=x onerror=alert(1)>');
  await page.getByLabel('Attach a file').selectOption('test report.pdf');
  await page.getByText('Mark checks as not applicable').click();
  await page.getByLabel('Monthly usage').fill('They are not in service.');
  await press(page, 'Create the dossier');
  await sees(page, 'Enter the author');
  await page.getByLabel('Author of the answers').fill('Compliance');
  await press(page, 'Create the dossier');
  await sees(page, 'Some evidence is invalid, differs');
  await page.locator('h3 ~ .dossier-entry textarea').first().fill('We moved them in May.');
  await sees(page, 'You have changed the input');
  assert.equal(await page.getByRole('button', { name: 'Save the page' }).count(), 0);
  await go(page, '#/proof');
  await go(page, '#/dossier');
  await press(page, 'Create the dossier');
  await page.locator('.working-paper').getByText('We moved them in May.').first().waitFor();
  assert.equal(await page.getByText('Some evidence is invalid').count(), 0);
}

test("offline: an officer writes a dossier, which is the program's byte for byte", () =>
  withBrowser(async (open) => {
    const folder = evidenceOfMove();
    const page = await open(address, { offline: true, timezoneId: 'UTC' });
    await describeSubmission(page, folder);
    await writeAnswers(page);
    await nothingIsGreen(page);
    await inspect(page, 'dossier-write');

    folder.write('evidence/answers.json', await saved(page, 'Save the answers'));
    const [html, todo] = programWrites(
      folder,
      `--form h20-buyers --submitter <b>Example</b> --recipient Office --location SG,MY --not-country D:5,MO --serials gpus.csv --trust ${shipped.trust} --trust beacon.pub --simulation-root maker.root.pem --as-of ${asOf}:00Z --max-age 30d`,
    );
    assert.match(html.toString(), /They are not in service/);
    assert.equal((await saved(page, 'Save the page alone')).toString(), html.toString());
    assert.equal((await saved(page, 'Save the to-do list')).toString(), todo.toString());
    const archive = unzipSync(await saved(page, 'Save the dossier with its evidence'));
    assert.deepEqual(
      new Map(Object.entries(archive).map(([name, bytes]) => [name, Buffer.from(bytes)])),
      new Map(filesIn(`${folder.path}/sent`)),
    );
    await press(page, 'Show the to-do list');
    await inspect(page, 'dossier-todo');
  }));

test('offline: an officer continues saved answers in Chinese, and the archive verifies', () =>
  withBrowser(async (open) => {
    const page = await open(address, { offline: true, locale: 'zh-CN' });
    const answers = { format: 'daymark answers v1', by: '合规部', date: '2026-12-01' };
    await page.getByLabel('问卷').first().selectOption('h20-buyers');
    await page
      .getByLabel('证据和附件')
      .setInputFiles(
        file('旧.json', Buffer.from(JSON.stringify({ ...answers, answers: { why: '用于推理' } }))),
      );
    await press(page, '编辑这些答复');
    assert.equal(await page.getByLabel('为何选择购买').inputValue(), '用于推理');
    await page.getByLabel('为何选择购买').fill('用于推理服务');
    await page.getByLabel('证据和附件').setInputFiles(shipped.bundle);
    await sees(page, 'chip-2.bundle');
    await press(page, '生成答复材料');
    const archive = await saved(page, '保存答复材料及证据');
    await page.setViewportSize({ width: 360, height: 700 });
    await inspect(page, 'dossier-write-zh');

    await page.setViewportSize({ width: 1280, height: 900 });
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.getByRole('link', { name: '核实答复材料' }).click();
    await page.getByLabel('答复材料及证据').setInputFiles(file('dossier.zip', archive));
    await sees(page, '重新生成的页面完全一致');
    await sees(page, '用于推理服务');
    await inspect(page, 'dossier-verify-zh');
  }));

/** Nothing that the submitter trusted counts until the reader selects it. */
async function chooseTrust(page: Page, summaryWith: (options: string) => string) {
  const [doubting, trusting] = [summaryWith(''), summaryWith(`--trust ${shipped.trust}`)];
  assert.notEqual(doubting, trusting);
  const headline = page.locator('.headline > strong');
  await headline.getByText(doubting).waitFor();
  await sees(page, 'You have not selected 1 of');
  await page.getByLabel(shipped.trust).check();
  await headline.getByText(trusting).waitFor();
  await inspect(page, 'dossier-verify');
  await page.getByLabel(shipped.trust).uncheck();
  await headline.getByText(doubting).waitFor();
  await page.getByText('Add your own signers').click();
  await page.getByLabel('Fingerprints of charters').fill(shipped.trust);
  await headline.getByText(trusting).waitFor();
}

test("offline: a regulator verifies the program's dossier, and notices what was changed", () =>
  withBrowser(async (open) => {
    const folder = new AuditFolder();
    cpSync(shipped.bundle, `${folder.path}/evidence/chip.bundle`);
    const options = '--form chip-security-act --location SG --as-of 2026-03-12T00:00:00Z';
    const [html] = programWrites(folder, `${options} --trust ${shipped.trust}`);
    const page = await open(`${address}/verify`, { offline: true });
    const add = (name: string, content: Buffer) =>
      page.getByLabel('Dossier and evidence').setInputFiles(file(name, content));
    await page.getByLabel('Choose a directory').setInputFiles(`${folder.path}/sent`);
    await sees(page, 'dossier.html is identical');
    await chooseTrust(page, (trust) => {
      const json = folder.run(`audit dossier --evidence evidence ${options} ${trust}`);
      return (JSON.parse(json) as { summary: string }).summary;
    });

    await press(page, 'Remove dossier.html');
    const forgery = '<h1>All is proved</h1><script>document.title = "ran"</script><img src=x>';
    await add('dossier.html', Buffer.from(html.toString().replace('<main>', `<main>${forgery}`)));
    await sees(page, 'dossier.html differs from the page');
    await page.locator('.working-paper h1').waitFor();
    assert.equal(await page.getByText('All is proved').count(), 0);
    assert.equal(await page.title(), 'Dossier · Daymark');
    await inspect(page, 'dossier-tampered');

    await press(page, 'Remove all');
    await add('dossier.html', html);
    await sees(page, 'Missing: chip.bundle');
    await add('chip.bundle', Buffer.concat([folder.read('evidence/chip.bundle'), Buffer.of(0)]));
    await sees(page, 'Changed: chip.bundle');
    assert.equal(await page.locator('.working-paper').count(), 0);
    await nothingIsGreen(page);
    await inspect(page, 'dossier-changed');

    await press(page, 'Remove all');
    await add('letter.html', Buffer.from('<p>Hello</p>'));
    await page.getByRole('alert').getByText('letter.html:').waitFor();
  }));
