// An auditor runs a stocktake in the saved page, with the network off.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { AuditFolder, encoded, workbook } from './audit';
import { go, inspect, nothingIsGreen, press, saved, sees, withBrowser } from './browser';
import { savedPage, source } from './paths';

const address = `file://${savedPage}#/stocktake`;
const folder = new AuditFolder();
const add = (page: Page, field: string, ...names: string[]) =>
  page.getByLabel(field).setInputFiles(names.map((name) => `${folder.path}/${name}`));

async function leaveAndReturn(page: Page) {
  await go(page, '#/proof');
  await sees(page, 'Verify an evidence bundle');
  await go(page, '#/stocktake');
}

/** The form survives a visit to another screen, and a beacon far from the site gets a warning. */
async function tryFarBeacon(page: Page) {
  folder.run('keygen beacon');
  await page.getByLabel('Time to answer').selectOption('1 hour');
  await page.getByText('Verify the time and location').click();
  await page.getByLabel('Sites').fill('north=41,113,500');
  await add(page, 'Public keys of beacons', 'beacon.pub');
  await page.getByLabel('Latitude and longitude').fill('1.3,103.8');
  await page.getByLabel('IP address and port').fill('127.0.0.1:4460');
  await leaveAndReturn(page);
  assert.equal(await page.getByLabel('Meaning of the column Ours').inputValue(), 'serial');
  await press(page, 'Create the challenge');
  await sees(page, /No beacon is within .*: north/);
  assert.equal(await page.getByLabel('Time to answer').inputValue(), '3600000');
  await press(page, 'Remove beacon.pub');
  await page.getByLabel('Sites').fill('');
}

async function chooseReading(page: Page) {
  folder.write('servers.csv', 'Server S/N,GPUs per server,Total GPUs\nCH4410077,4,8\n');
  await add(page, 'Inventory file', 'servers.csv');
  await sees(page, '8 GPUs = 8');
  await press(page, '4 GPUs = 4');
  await sees(page, 'servers.csv lists 4 GPUs');
}

async function createChallenge(page: Page) {
  await chooseReading(page);
  folder.write('gbk.csv', encoded('序列号,型号,机房\n1650000000001,H20,乌兰察布\n', 'GBK'));
  await add(page, 'Inventory file', 'gbk.csv');
  await sees(page, '乌兰察布');
  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    for (const name of 'ab') transfer.items.add(new File([name], name));
    return transfer;
  });
  await page.locator('.drop').first().dispatchEvent('drop', { dataTransfer });
  await sees(page, 'You dropped 2 files');

  const rows = [1, 2, 3, 4].map((i) => `165000000000${i},475000000000${i},H20,north`);
  folder.write(
    'gpus.xlsx',
    workbook({ GPUs: `Delivery note\nOurs,Theirs,Model,Site\n${rows.join('\n')}` }),
  );
  await add(page, 'Inventory file', 'gpus.xlsx');
  await sees(page, /gpus.xlsx: .*“GPU serial number”/);
  await sees(page, '4750000000004');
  await page.getByLabel('Meaning of the column Ours').selectOption('GPU serial number');
  await sees(page, 'gpus.xlsx lists 4 GPUs');
  await page.getByLabel('Title').fill('Spring <img src=x>');
  await tryFarBeacon(page);
  await press(page, 'Create the challenge');
  await sees(page, 'Hosts can answer');
  await leaveAndReturn(page);
  folder.write('s.list', await saved(page, 'Save the private list'));
  folder.write('s.challenge', await saved(page, 'Save the challenge'));
  await inspect(page, 'stocktake-new');
}

/** The file is read only after the user has left the screen and returned. */
async function addWhileLeaving(page: Page, name: string) {
  await page.evaluate(() => {
    const resumed = new Promise((resume) => addEventListener('resume-reading', resume));
    File.prototype.arrayBuffer = async function () {
      await resumed;
      return Blob.prototype.arrayBuffer.call(this);
    };
  });
  await add(page, 'Stocktake files', name);
  await leaveAndReturn(page);
  await sees(page, 'node1.answer');
  assert.equal(await page.getByText(name).count(), 0);
  await page.evaluate(() => dispatchEvent(new Event('resume-reading')));
}

async function verifyAnswers(page: Page) {
  folder.run('stocktake new --list gbk.csv --out old.challenge');
  folder.write('cut.answer', folder.read('node1.answer').subarray(0, 200));
  await add(page, 'Stocktake files', 'node2.answer', 'gpus.xlsx', 's.challenge', 'cut.answer');
  await sees(page, 'gpus.xlsx is not a challenge');
  await sees(page, 'Add the private list');
  await add(page, 'Stocktake files', 'old.list');
  await sees(page, /^old.list: /);
  await press(page, 'Remove old.list');
  await add(page, 'Stocktake files', 's.list', 's.challenge', 'node1.answer', 'node2.answer');
  await sees(page, 'node1.answer');
  await addWhileLeaving(page, 'old.challenge');
  await sees(page, 'You have added 2 challenges');
  await leaveAndReturn(page);
  await press(page, 'Remove old.challenge');
  await sees(page, 'only reported, not proved, for 1 of 4 GPUs');
  await sees(page, 'truncated');
  await press(page, 'Remove cut.answer');
  await page.getByText('Add an earlier stocktake').click();
  await add(page, 'Simulation root certificate', 'maker.root.pem');
  await sees(page, /\(Simulation\).* 2 of 4 GPUs/);
  await page.getByText('Add an earlier stocktake').click();
  await nothingIsGreen(page);
  assert.match(
    (await saved(page, 'Save CSV')).toString(),
    /0004,missing,,.*0003,[^,]*,reported by the host.*0001,signed \(simulation\)/s,
  );
  for (const search of ['0165-0000000004', 'missing']) {
    await page.getByLabel('Search').fill(search);
    assert.deepEqual(await page.locator('.cards td:first-child').allInnerTexts(), [
      '1650000000004',
    ]);
  }
  await page.getByLabel('Search').fill('');
}

/** No beacon timed these answers, so no country is confirmed. */
async function checkCountries(page: Page) {
  const enter = async (text: string) => {
    await page.getByLabel('Not in these countries').fill(text);
    await page.getByLabel('Not in these countries').blur();
  };
  await page.getByText('Check the countries').click();
  await enter('ZZ');
  await page.getByRole('alert').getByText('ZZ').waitFor();
  await enter('d:5，MO');
  await add(page, 'Beacons that you trust', 'beacon.pub');
  const json = folder.run(
    'stocktake judge s.challenge node1.answer node2.answer --simulation-root maker.root.pem --not-country D:5,MO --trust beacon.pub',
  );
  await sees(page, (JSON.parse(json) as { summary: string }).summary);
  await inspect(page, 'stocktake-countries');
  await enter('');
}

async function printPaper(page: Page) {
  await page.getByLabel('Auditor').fill('Example Audit <img src=x>');
  assert.match((await saved(page, 'Save the working paper')).toString(), /Example Audit &lt;img/);
  await inspect(page, 'stocktake');
  // A test cannot close the print dialog.
  await page.evaluate(() => {
    window.print = () => (document.title = 'printing');
  });
  await press(page, 'Print the working paper');
  await page.waitForFunction(() => document.title === 'printing');
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  await sees(page, 'Example Audit <img src=x>');
  assert.equal(await page.getByRole('button').count(), 0);
  assert.equal(
    await page.locator('.signatures').evaluate((box) => getComputedStyle(box).color),
    'rgb(0, 0, 0)',
  );
  const pdf = await page.pdf({
    path: source('build/console/screens/stocktake.pdf'),
    format: 'A4',
    outline: true,
    tagged: true,
  });
  assert.match(pdf.toString('latin1'), /Totals by site and model/);
  await page.emulateMedia({ media: 'screen' });
}

test('offline: an auditor runs a stocktake from a workbook, and prints the working paper', () =>
  withBrowser(async (open) => {
    const first = await open(address, { offline: true });
    await createChallenge(first);
    await first.close();
    folder.answer('node1', ['1650000000001', '1650000000002'], {
      signs: true,
      options: '--site north',
    });
    folder.answer('node2', ['1650000000003'], { options: '--site north' });

    const page = await open(address, { offline: true });
    await verifyAnswers(page);
    await checkCountries(page);
    await printPaper(page);
    folder.write('s.record', await saved(page, 'Save the record'));
    const { summary } = JSON.parse(
      folder.run('stocktake judge s.record --simulation-root maker.root.pem'),
    ) as { summary: string };
    await sees(page, summary);

    await page.setViewportSize({ width: 360, height: 700 });
    await Promise.all([
      page.waitForEvent('load'),
      page.getByLabel('Language').selectOption('zh-Hans'),
    ]);
    await add(page, '盘点文件', 's.record');
    await sees(page, /s.record: .*“模拟根证书”/);
    await add(page, '模拟根证书', 'maker.root.pem');
    await sees(page, '打印工作底稿');
    await inspect(page, 'stocktake-zh');
  }));

test('offline: a GPU that matches no row is counted apart, as in the working paper', () =>
  withBrowser(async (open) => {
    const other = new AuditFolder();
    other.write('gpus.csv', 'Serial,Model\n1650000000001,H20\n');
    other.run('stocktake new --list gpus.csv --out s.challenge');
    // Without the simulation's root certificate, both signatures are rejected.
    other.answer('a', ['1650000000001', '1650000000002'], { signs: true });
    const page = await open(address, { offline: true });
    const names = ['s.challenge', 's.list', 'a.answer'];
    await page
      .getByLabel('Stocktake files')
      .setInputFiles(names.map((name) => `${other.path}/${name}`));
    await sees(page, 'This entry matches no row of the list.');
    const paper = (await saved(page, 'Save the working paper')).toString();
    const [, count, extras] = /: (\d+) \(and (\d+) more/.exec(paper) ?? assert.fail();
    assert.match(
      await page.locator('.audit-counts').innerText(),
      new RegExp(`^${count} .*and ${extras} more`),
    );
  }));

test('offline: an auditor can trust the challenge of an image audit', () =>
  withBrowser(async (open) => {
    const page = await open(address, { offline: true });
    const names = ['spring.challenge', 'spring.list', 'approved.answer'];
    await page
      .getByLabel('Stocktake files')
      .setInputFiles(names.map((name) => source(`tests/vectors/audit-image/${name}`)));
    const warning = page.getByText('could forge these answers').locator('visible=true');
    const [fingerprint] = /[0-9a-f]{64}/.exec(await warning.innerText()) ?? assert.fail();
    await page.getByLabel('Fingerprints').fill(fingerprint);
    await page.getByLabel('Fingerprints').blur();
    await sees(page, 'is proved by a beacon or challenge that you trust');
    assert.equal(await warning.count(), 0);
    assert.match(await page.locator('.audit-counts').innerText(), /^8 reported by the audit image/);
  }));
