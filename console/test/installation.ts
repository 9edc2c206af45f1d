// A running `daymark up` in a folder of its own, with a clock that the test steps.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { renameSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { hour, sleep } from '../src/base/time';
import { built, program, readText, scratchFolder } from './paths';

/** Apart from the ports of other tests, which would take them while this one is down. */
const listen = `127.0.0.1:${9000 + 5 * (process.pid % 200)}`;

interface Started {
  authority: string;
  fingerprint: string;
  chips: { chip: string }[];
}

export async function until(holds: () => boolean | Promise<boolean>) {
  for (let tries = 0; !(await holds()); tries++) {
    assert.ok(tries < 1200, `never came true: ${holds.toString()}`);
    await sleep(100);
  }
}

export class Installation {
  readonly folder = scratchFolder();
  readonly home = `${this.folder}/home`;
  readonly env: NodeJS.ProcessEnv = { ...process.env, DAYMARK_HOME: this.home, LC_ALL: 'C.UTF-8' };
  readonly started: Started;
  private readonly clock = `${this.folder}/clock`;
  private hall?: ChildProcess;

  /** `hours` from the true time; `options` are those of `daymark up`. */
  constructor(chips: number, hours = 0, ...options: string[]) {
    this.setClock(hours);
    this.started = this.run(
      'up',
      '--detach',
      '--listen',
      listen,
      '--chips',
      `simulated:${chips}`,
      '--place',
      '1.35,103.82',
      ...options,
    ) as Started;
  }

  get operator(): string {
    return readText(`${this.home}/client/operator.credential`).trim();
  }

  key(name: string): string {
    return `${this.home}/law/keys/${name}.key`;
  }

  run(...words: string[]): unknown {
    return this.runAllowing([0], ...words);
  }

  now(): number {
    return Date.now() + Number(readText(this.clock));
  }

  advance(span: string) {
    this.run('clock', 'advance', span);
  }

  runAllowing(statuses: (number | null)[], ...words: string[]): unknown {
    const options = {
      env: this.env,
      cwd: this.folder,
      encoding: 'utf8',
      maxBuffer: Infinity,
    } as const;
    const { status, stdout, stderr } = spawnSync(
      program,
      ['--clock-file', this.clock, ...words, '--json'],
      options,
    );
    assert.ok(statuses.includes(status), `daymark ${words.join(' ')}: ${stdout}${stderr}`);
    return JSON.parse(stdout);
  }

  setClock(hours: number) {
    writeFileSync(`${this.clock}.new`, String(hours * hour));
    renameSync(`${this.clock}.new`, this.clock);
  }

  link(): string {
    return (this.run('console', '--link') as { link: string }).link;
  }

  /** Drafted, signed and logged by the commands; its hash. */
  order(signers: string[], ...draft: string[]): string {
    this.run('order', 'draft', ...draft, '--out', 'next.order');
    this.run(
      'order',
      'sign',
      'next.order',
      ...signers.flatMap((name) => ['--key', this.key(name)]),
    );
    return (this.run('order', 'submit', 'next.order') as { hash: string }).hash;
  }

  allAre(state: string): boolean {
    return (this.run('status') as { chips: { state: string }[] }).chips.every(
      (chip) => chip.state === state,
    );
  }

  /** Enrols and licenses more governors. The result gives the first so many of them a round, or a day of work. */
  async addChips(count: number) {
    const hall = spawn(built('tests/console/many_chips'), [this.home, this.clock, String(count)], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.hall = hall;
    const lines = createInterface(hall.stdout)[Symbol.asyncIterator]();
    const done = async () => assert.equal((await lines.next()).value, 'done');
    const round = (chips: number | `day ${number}`) => {
      hall.stdin.write(`${chips}\n`);
      return done();
    };
    await done();
    await round(count);
    this.order(
      ['authority'],
      'license',
      '--for',
      '7d',
      '--cluster',
      '384',
      '--allowance',
      '200000000',
    );
    return round;
  }

  end() {
    this.hall?.kill();
    this.run('down');
  }
}
