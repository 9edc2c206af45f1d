// The module and the program get the same files, and must give the same bytes.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { AuditFolder, encoded, workbook } from '../../test/audit';
import { newCore, remadeDossier } from '../../test/core';
import { program, source } from '../../test/paths';
import { recordings, skip } from '../../test/recordings';
import { type Bytes, fromHex } from '../base/bytes';
import { decode, type Item } from '../base/cbor';
import { hour, sleep } from '../base/time';
import type { Beacon, Countries, FileKind, NamedFile, Reading, Role } from './stocktake';

const ask = newCore();
const errorOf = (json: string) => (JSON.parse(json) as { error?: { name: string } }).error?.name;

class Audit extends AuditFolder {
  /** Answers are verified as of this time once it has passed. */
  windowEnd = Infinity;

  file = (name: string): NamedFile => [name, this.read(name)];

  /** The module creates s.challenge and s.list. */
  create(
    reading: Reading | string,
    sites: string[] = [],
    beacons: Beacon[] = [],
    now = Date.now(),
  ) {
    const given: Reading =
      typeof reading === 'string' ? [this.file(reading), [], [], '', false, ''] : reading;
    const { challenge, list } = ask(
      'createStocktake',
      ...given,
      '春季 <b>',
      Date.now() - hour,
      Date.now() + hour,
      sites,
      beacons,
      now,
    );
    this.write('s.challenge', fromHex(challenge));
    this.write('s.list', fromHex(list));
  }

  judge(
    names: string[],
    options: [Role, string][],
    now = Date.now(),
    countries: Countries = [[], [], '90d'],
  ) {
    const roles = names.map((name): [Role, string] => [
      ask('stocktakeFileKind', this.file(name)) as FileKind,
      name,
    ]);
    return ask(
      'judgeStocktake',
      [...roles, ...options].map(([role, name]) => [role, this.file(name)]),
      now,
      ...countries,
    );
  }

  /** Compares the result, the working paper and the record, which is left in s.record. */
  agree(names: string[], options: [Role, string][] = [], countries?: Countries): string {
    const now = Math.ceil(Date.now() / 1000) * 1000;
    const isRecord = names.length === 1;
    const all: [Role, string][] = isRecord ? options : [['list', 's.list'], ...options];
    const flags = all.map(([role, name]) => `--${role === 'beacon' ? 'trust' : role} ${name}`);
    if (countries) {
      const [included, excluded, maxAge] = countries;
      flags.push(
        `--country ${included.join()} --not-country ${excluded.join()} --max-age ${maxAge}`,
      );
    }
    if (!isRecord) flags.push(`--as-of ${new Date(Math.min(now, this.windowEnd)).toISOString()}`);
    const judged = () => this.judge([...names].reverse(), all, now, countries);
    const json = this.run(
      `audit compare ${[...names].sort().join(' ')} ${flags.join(' ')} --save-record p.record --html p.html --auditor <i> --tolerance 40`,
    );
    const name = errorOf(json);
    if (name) {
      assert.throws(judged, { name });
      return name;
    }
    assert.equal((judged() as { json: string }).json, json);
    assert.equal(ask('workingPaper', '<i>', '', 9500, 4000), this.read('p.html').toString());
    let record = '';
    for (let piece; (piece = ask('filePiece', 'out/record', record.length / 2));) record += piece;
    this.write('s.record', fromHex(record));
    assert.ok(this.read('s.record').equals(this.read('p.record')));
    return json;
  }

  tool(command: string) {
    const [name = '', ...words] = command.split(' ');
    execFileSync(name, words, { cwd: this.path, stdio: 'pipe' });
  }

  certify(name: string, key: string) {
    this.tool(
      `openssl req -x509 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.pem -newkey ${key}`,
    );
  }

  /** Waits until the server has written the file `ready`, or else until it prints something. */
  async serve(t: TestContext, server: string, words: string, ready?: string) {
    const child = spawn(server, words.split(' '), { cwd: this.path });
    t.after(() => child.kill());
    if (!ready) await Promise.race([once(child.stdout, 'data'), once(child.stderr, 'data')]);
    while (ready && !existsSync(`${this.path}/${ready}`) && child.exitCode === null)
      await sleep(20);
  }
}

const rows = '1650000000001,H20,北京\n1650000000002,H20,上海\n';
const table = `资产清单\n\n序列号,型号,机房\n${rows}合计,2,\n`;
const book = workbook({ 说明: 'nothing', 一: table, 二: 'Serial,Model\n1650000000003,H20' });
const cases: [
  content: string | Bytes,
  expected: number | string,
  option?: string,
  value?: string,
][] = [
  [table, 2],
  ...['GBK', 'UTF-16', 'UTF-16BE', 'UTF-32'].map((charset): [Bytes, number] => [
    encoded(table.replaceAll('\n', '\r\n'), charset),
    2,
  ]),
  [encoded(`序號,型號,機房\n${rows}`, 'BIG5'), 2],
  [encoded(`シリアル番号,モデル,場所\n${rows}`, 'CP932'), 2],
  [encoded('Serial;Model;Site\n1650000000001;H20;Zürich\n', 'CP1252'), 1],
  ['Serial,Model,Site\n1650000000001,H20,Zu\u0308rich\n', 1],
  ['Server serial,GPU count\nS123456,8.0\n', 8],
  [
    '<?xml version="1.0" ?>\n<nvidia_smi_log><gpu><product_name>H20</product_name><serial>1650000000001</serial></gpu></nvidia_smi_log>',
    1,
  ],
  ['[{"id":1,"device":{"name":"n1"},"name":"GPU 0","part_id":"H20","serial":"1650000000001"}]', 1],
  [book, 3],
  [book, 1, 'sheet', '二'],
  [book, 'workbook_sheet', 'sheet', '三'],
  [book.subarray(0, 700), 'workbook_form'],
  ['A,B\n1650000000001,1750000000001\n', 'shipping_column'],
  ['A,B\n1650000000001,1750000000001\n', 1, 'column', 'serial=B'],
  [encoded(table, 'GBK'), 'encoding_invalid', 'encoding', 'utf-8'],
  ['Serial,Model\n1.65E+12,H20\n', 'shipping_rounded'],
  ['%PDF-1.7', 'encoding_not_text'],
  ['', 'shipping_empty'],
];

test('stocktake: a challenge that is made before its window has the scheduled nonce', () => {
  const audit = new Audit();
  audit.write('gpus.csv', 'Serial,Model\n1650522000001,H20\n');
  for (const isEarly of [false, true]) {
    audit.create('gpus.csv', [], [], Date.now() - (isEarly ? 2 * hour : 0));
    const [, , nonce] = decode(audit.read('s.challenge')) as Bytes[];
    const [, salt] = decode(audit.read('s.list')) as Bytes[];
    assert.ok(nonce && salt);
    const scheduled = createHash('sha256').update('daymark stocktake scheduled v1\0').update(salt);
    assert.equal(scheduled.digest().equals(nonce), isEarly);
  }
});

test('stocktake: module and program read inventory files alike', () => {
  const audit = new Audit();
  const withoutSalt = (name: string) =>
    (decode(audit.read(name)) as Item[]).filter((item) => !(item instanceof Uint8Array));
  for (const [content, expected, option, value = ''] of cases) {
    audit.write('gpus.in', content);
    const json = audit.run(
      `audit new --inventory gpus.in --out p.challenge --overwrite ${option ? `--${option} ${value}` : ''}`,
    );
    const given = (name: string) => (option === name ? [value] : []);
    const reading: Reading = [
      audit.file('gpus.in'),
      given('column'),
      given('sheet'),
      given('encoding').join(),
      false,
      '',
    ];
    if (typeof expected === 'string') {
      assert.equal(errorOf(json), expected);
      assert.throws(() => audit.create(reading), { name: expected, message: /^gpus.in: / });
    } else {
      assert.equal(ask('readInventory', ...reading).gpus, expected);
      audit.create(reading);
      assert.deepEqual(withoutSalt('s.list'), withoutSalt('p.list'));
    }
  }
});

/** Its socket is `t`, and ca.pem has issued its RSA endorsement certificate. */
async function startTpm(t: TestContext, audit: Audit) {
  audit.write(
    'ca.conf',
    `statedir = ${audit.path}\nsigningkey = ${audit.path}/ca.key\nissuercert = ${audit.path}/ca.pem\ncertserial = ${audit.path}/serial\n`,
  );
  audit.write(
    'setup.conf',
    `create_certs_tool = ${audit.path}/issue\ncreate_certs_tool_config = ${audit.path}/ca.conf\n`,
  );
  // The issuer of a certificate is checked only if it describes a hardware TPM.
  audit.write(
    'issue',
    '#!/bin/sh\nexec swtpm_localca "$@" --tpm-manufacturer id:49465800 --tpm-model SLB9670\n',
  );
  audit.tool('chmod +x issue');
  audit.certify('ca', 'rsa:2048');
  audit.tool(
    'swtpm_setup --tpm2 --tpmstate . --pcr-banks sha256 --create-ek-cert --config setup.conf',
  );
  await audit.serve(
    t,
    'swtpm',
    'socket --tpm2 --tpmstate dir=. --server type=unixio,path=t --ctrl type=unixio,path=t.ctrl --flags not-need-init,startup-clear',
    't.ctrl',
  );
}

/** The beacon north.pub has timed the answers in s.record. */
function agreeOnCountries(audit: Audit, root: [Role, string]) {
  const beacon: [Role, string] = ['beacon', 'north.pub'];
  assert.match(
    audit.agree(['s.record'], [root, beacon], [['CN'], ['BR', 'AR'], '1d']),
    /"region":"within [^"]*Brazil/,
  );
  assert.equal(audit.agree(['s.record'], [root], [['CN'], ['D:5'], '1d']), 'locate_zone_empty');
  assert.match(
    remadeDossier(
      audit,
      '--form chip-security-act --simulation-root maker.root.pem --trust north.pub --trust tpm.pub --location CN --not-country JP,KR',
    ),
    /not in Japan/,
  );
}

test('stocktake: module and program agree on hosts, TPMs, GPUs, beacons and records', async (t) => {
  const audit = new Audit();
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  await once(socket, 'listening');
  const address = `127.0.0.1:${socket.address().port}`;
  socket.close();
  audit.run('keygen north --out .');
  await audit.serve(
    t,
    program,
    `service beacon --key north.key --location 41,113 --listen ${address} --batch-ms 0`,
  );
  await startTpm(t, audit);

  audit.write('gpus.csv', 'Serial\n1650001\n1650002\n1650003\n1650004\n1650005\n');
  audit.create(
    'gpus.csv',
    ['north=40.5,110.25,20000'],
    [[audit.file('north.pub'), '41,113', address]],
  );
  audit.answer('plain', ['1650001', '1650009']);
  audit.answer('tpm', ['1650002'], { options: '--tpm swtpm:path=t --tpm-key-out tpm.pub' });
  audit.answer('gpu', ['1650003', '1650004'], { signs: true });
  audit.write('cut.answer', audit.read('gpu.answer').subarray(0, 900));
  audit.write(
    'forged.answer',
    audit.read('gpu.answer').map((byte, at) => (at === 2000 ? byte ^ 1 : byte)),
  );
  const files = [
    's.challenge',
    ...readdirSync(audit.path).filter((name) => name.endsWith('.answer')),
  ];
  const root: [Role, string] = ['simulation-root', 'maker.root.pem'];
  assert.match(audit.agree(files), /"present": 0/);
  assert.match(
    audit.agree(files, [root, ['tpm-key', 'tpm.pub'], ['tpm-authorities', 'ca.pem']]),
    /"vouched": 1.*"present": 2.*"km_most":\d.*"stocktake_ek_trusted"/s,
  );
  assert.match(audit.agree(['s.record'], [root]), /"known_tpms": 1/);
  agreeOnCountries(audit, root);
  assert.equal(audit.agree(['s.record']), 'stocktake_rehearsal');
  assert.equal(audit.agree(files, [['before', 'gpus.csv']]), 'stocktake_before');
  audit.write('old.record', audit.read('s.record'));
  audit.tool('openssl pkey -in ca.key -pubout -out rsa.pub');
  assert.match(
    audit.agree(files, [
      ['tpm-key', 'rsa.pub'],
      ['tpm-authorities', 'maker.root.pem'],
    ]),
    /"known_tpms": 1.*stocktake_ek_issuer/s,
  );

  audit.run('stocktake new --list gpus.csv --out s.challenge --replace');
  audit.answer('other', ['1650003'], { signs: true, options: '--site south' });
  assert.match(
    audit.agree(['s.challenge', 'other.answer', 'plain.answer'], [root, ['before', 'old.record']]),
    /"moved": 1.*stocktake_other_challenge/s,
  );
});

test('stocktake: module and program agree on BMCs', async (t) => {
  const audit = new Audit();
  await audit.serve(t, source('tools/mock_bmc.py'), '. --servers 1 --retry-after 0', 'bmcs.csv');
  audit.create('shipping.csv');
  audit.run(
    'stocktake answer s.challenge --bmcs bmcs.csv --credentials credentials.csv --tls-ca tls-ca.pem --out .',
  );
  const answers = readdirSync(audit.path).filter((name) => name.endsWith('.answer'));
  assert.match(
    audit.agree(['s.challenge', ...answers], [['simulation-root', 'root.pem']]),
    /"complete": true.*"erot"/s,
  );
});

test('stocktake: the module verifies RSA certificates, and names an algorithm that it lacks', () => {
  const audit = new Audit();
  audit.write('cards.csv', 'Serial,Model\n10253A001,Ascend 910C\n');
  audit.create('cards.csv');
  audit.write(
    'dies',
    'gpu\ncard 1\nname Ascend Ascend910\nserial 10253A001\nuuid a10\nak_key ak.key\nak_cert ak.pem\n',
  );
  const given = (key: string, padding = ''): [string[], [Role, string][]] => {
    audit.certify('ca', key);
    audit.certify(
      'ak',
      `ec -pkeyopt ec_paramgen_curve:P-256 -CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE${padding}`,
    );
    audit.run('stocktake answer s.challenge --host n --out n.answer', {
      DAYMARK_FAKE_DCMI: 'dies',
      DAYMARK_FAKE_NVML: '/dev/null',
    });
    return [['s.challenge', 'n.answer'], [['ascend-root', 'ca.pem']]];
  };
  for (const padding of ['', ' -sigopt rsa_padding_mode:pss'])
    assert.match(audit.agree(...given('rsa:2048', padding)), /"complete": true/);
  const [files, options] = given('ed25519');
  assert.deepEqual(audit.judge([...files, 's.list'], options), {
    missingAlgorithm: 'ED25519, /CN=ca',
  });
});

test("attestation: a cloud's answer in a stocktake and a dossier", { skip }, () => {
  const audit = new Audit();
  audit.write('list.csv', 'Serial,Model\n1650000000001,H20\n');
  audit.create('list.csv');
  audit.write('intel.json', readFileSync(`${recordings}/intel/90c06f000000-2026-06-08.json`));
  audit.write('near.json', readFileSync(`${recordings}/gpu/near.json`));
  assert.match(
    remadeDossier(audit, '--form cac-h20 --as-of 2026-06-15T12:00:00Z'),
    /8 distinct GPUs/,
  );
  const result = audit.agree(['s.challenge', 'intel.json', 'near.json']);
  assert.match(result, /"cloud_answers"/);
  assert.equal(ask('stocktakeFileKind', ['result.json', Buffer.from(result)]), 'other');
});

test('stocktake: answers from the audit image', () => {
  const audit = new Audit();
  const recorded = (name: string) => readFileSync(source(`tests/vectors/audit-image/${name}`));
  const answers = ['approved.answer', 'imitated-pcr11.answer', 'unlisted-tpm.answer'];
  for (const name of answers) audit.write(name, recorded(name));
  for (const kind of ['challenge', 'list']) audit.write(`s.${kind}`, recorded(`spring.${kind}`));
  audit.windowEnd = Number((decode(audit.read('s.challenge')) as Item[])[4]);
  assert.match(audit.agree(['s.challenge', ...answers]), /ran the approved image, was within/);
});
