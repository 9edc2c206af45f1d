// The files of a stocktake, and the program on the operator's hosts.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { built, program, scratchFolder } from './paths';

/** A minimal workbook (ECMA-376), with the rows of each sheet as lines of comma-separated cells. */
export function workbook(sheets: Record<string, string>): Uint8Array {
  const type = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  const each = (print: (name: string, i: number) => string) =>
    Object.keys(sheets).map(print).join('');
  const cell = (text: string) =>
    `<c t="inlineStr"><is><t>${text.replaceAll('<', '&lt;')}</t></is></c>`;
  const row = (line: string) => `<row>${line.split(',').map(cell).join('')}</row>`;
  const parts: Record<string, string> = {
    '_rels/.rels': `<Relationships><Relationship Id="w" Type="${type}/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
    'xl/workbook.xml': `<workbook xmlns:r="${type}"><sheets>${each((name, i) => `<sheet name="${name}" r:id="s${i}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${each((_, i) => `<Relationship Id="s${i}" Type="${type}/worksheet" Target="${i}.xml"/>`)}</Relationships>`,
  };
  Object.values(sheets).forEach((text, i) => {
    parts[`xl/${i}.xml`] =
      `<worksheet><sheetData>${text.split('\n').map(row).join('')}</sheetData></worksheet>`;
  });
  return zipSync(
    Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])),
  );
}

export function encoded(input: string, charset: string): Buffer {
  const { status, stdout } = spawnSync('iconv', ['-f', 'UTF-8', '-t', charset], { input });
  assert.equal(status, 0);
  return stdout;
}

/** A directory in which the program runs with mock GPU drivers. */
export class AuditFolder {
  readonly path = scratchFolder();

  write(name: string, content: string | Uint8Array) {
    writeFileSync(`${this.path}/${name}`, content, { mode: 0o600 });
  }

  read(name: string): Buffer {
    return readFileSync(`${this.path}/${name}`);
  }

  /** Returns what the command prints with --json. */
  run(command: string, more: Record<string, string> = {}): string {
    const env = {
      HOME: this.path,
      DAYMARK_TPM: 'none',
      DAYMARK_SYSFS: this.path,
      DAYMARK_FAKE_NVML: `${this.path}/gpus`,
      LD_LIBRARY_PATH: built('fakes'),
      ...more,
    };
    return spawnSync(program, [...command.trim().split(/ +/), '--json'], {
      cwd: this.path,
      env,
      maxBuffer: Infinity,
    }).stdout.toString();
  }

  /** Writes HOST.answer for s.challenge. GPUs that sign do so under maker.root.pem. */
  answer(host: string, serials: string[], { signs = false, options = '' } = {}) {
    const gpus = serials.map(
      (serial) =>
        `gpu\nname NVIDIA H20\nserial ${serial}\nuuid GPU-${serial}\n` +
        (signs ? `maker ${this.path}/maker ${serial}\n` : ''),
    );
    this.write('gpus', `driver 570.86.15\n${signs ? 'confidential on\n' : ''}${gpus.join('')}`);
    assert.doesNotMatch(
      this.run(`audit answer s.challenge --host ${host} --out ${host}.answer ${options}`),
      /"error"/,
    );
  }
}
