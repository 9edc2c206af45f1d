// The chips: first as the server lists them, then as their own signatures and proofs show them.
import type { Bytes } from '../base/bytes';
import { encode, type Item } from '../base/cbor';
import {
  bytes,
  hex,
  item,
  list,
  must,
  numbered,
  optional,
  text,
  tuple,
  unsigned,
} from '../base/shape';
import {
  type Enrolment,
  isRefused,
  type Leaf,
  type Refused,
  type Standing,
  standings,
  type Statement,
} from '../core/questions';
import { naturalKey } from '../base/sort';
import { say } from '../words/language';
import { type Api, isDenied } from './api';
import { rememberDenial, type SeenDenial } from './denials';
import type { Law } from './law';

/** The states of a kernel gate that a host can report. */
const gateStates = ['none', 'open', 'stale', 'closed'] as const;
export type GateState = (typeof gateStates)[number];

export interface Chip {
  id: string;
  /** The server's word. */
  listed: { model: string; serial: string; standing: Standing; time: number };
  /** What the GPU's host calls itself and the GPU. Only the server reports it. */
  name?: { host: string; gpu: string };
  /** What the host last said about its kernel gate. Only the server reports it. */
  gate?: GateState;
  /** The index in Fleet.sorted. */
  position?: number;
  enrolment?: Enrolment;
  statement?: Statement;
  leaf?: Leaf;
  /** The newest denial of the third edition that the page has seen, even if a licence followed. */
  denial?: SeenDenial;
  /** Why what the server last gave for one of these does not hold. */
  faults: Partial<Record<Proof, string>>;
}

/** "node7/gpu0", or the serial number if the server knows no name, or the start of the ID. */
export function chipName({ id, name, enrolment, listed }: Chip): string {
  return name ? `${name.host}/${name.gpu}` : (enrolment ?? listed).serial || id.slice(0, 12);
}

const sortKey = (chip: Chip) => `${chip.name ? 'a' : 'b'}${naturalKey(chipName(chip))}`;

type Proof = 'enrolment' | 'statement' | 'leaf';

const pagesPerDrawing = 8;
/** The page size of /statements and /enrolments. */
const proofsPerPage = 500;
/** A worker cannot be interrupted, so a task must be short enough not to delay a search. */
const proofsPerTask = 25;
const chipsMax = 200_000;
const standingShape = tuple(
  {
    id: hex(16),
    model: text,
    serial: text,
    standing: numbered(standings),
    time: unsigned,
    // An authority of an earlier release omits these two. The path is "HOST/GPU".
    path: optional(text),
    gate: optional(text),
  },
  2,
);
const standingsShape = tuple({ rows: list(standingShape), next: optional(unsigned) });
const leafShape = tuple({ batch: hex(32), leaf: bytes(), index: item, path: item });
const statementShape = tuple({
  attestation: bytes(),
  rangings: list(bytes()),
  leaf: optional(leafShape),
});

const timeOf = (proof: Enrolment | Statement | Leaf) =>
  'time' in proof ? proof.time : proof.logged;

async function inTasks<T, R>(all: T[], verify: (some: T[]) => Promise<R[]>): Promise<R[]> {
  const tasks = [];
  for (let first = 0; first < all.length; first += proofsPerTask)
    tasks.push(verify(all.slice(first, first + proofsPerTask)));
  return (await Promise.all(tasks)).flat();
}

/** Gives each chip its proof, unless it is another chip's or older than what the chip has. */
function attach<Name extends Proof>(
  name: Name,
  asked: { chip: Chip }[],
  answers: (Chip[Name] | Refused)[],
) {
  asked.forEach(({ chip }, i) => {
    const answer = answers[i];
    const held = chip[name];
    if (isRefused(answer)) {
      chip.faults[name] = answer.refused.text;
    } else if (answer?.chip === chip.id) {
      chip.faults[name] = undefined;
      if (!held || timeOf(answer) >= timeOf(held)) chip[name] = answer;
    } else {
      chip.faults[name] = say('otherAnswer');
    }
  });
}

export class Fleet {
  /** A chip that the server stops listing stays, and falls silent. */
  readonly chips = new Map<string, Chip>();
  isListed = false;
  /** The authority refuses to show this user the GPUs' signed states. */
  areStatementsWithheld = false;
  /** The same for their round trips. It is undefined until the page knows. */
  areLocationsWithheld?: boolean;
  /** So many chips had their proofs looked at. */
  checked = 0;
  private bySlot: Chip[] = [];
  private order?: Chip[];

  constructor(
    private readonly api: Api,
    private readonly law: Law,
    private readonly changed: () => void,
  ) {}

  /** By name, with node2 before node10. GPUs without a name come last. */
  get sorted(): Chip[] {
    return (this.order ??= [...this.chips.values()]
      .map((chip) => ({ chip, key: sortKey(chip) }))
      .sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)))
      .map(({ chip }, position) => Object.assign(chip, { position })));
  }

  async list() {
    const pages: Chip[][] = [];
    let ahead: { first: number; page: ReturnType<Fleet['standings']> } | undefined;
    for (let first = 0, more = true; more;) {
      must(first < chipsMax, say('fleetTooLarge', chipsMax));
      const page = ahead?.first === first ? ahead.page : this.standings(first);
      // The authority prepares the next page while this one is read. Pages have the same size.
      const after = first + (pages[0]?.length ?? 0);
      ahead = after > first ? { first: after, page: this.standings(after) } : undefined;
      ahead?.page.catch(() => undefined); // It is reported if the page is needed.
      const { rows, next } = await page;
      pages.push(rows.map((row) => this.note(row)));
      first += rows.length;
      more = next !== undefined && rows.length > 0;
      // Each drawing sorts the list again, which would delay the next page.
      if (pages.length % pagesPerDrawing === 0) this.changed();
    }
    this.bySlot = pages.flat();
    this.isListed = true;
  }

  async check() {
    await this.checkLocationPermission();
    for (let first = 0; first < this.bySlot.length; first += proofsPerPage) {
      const chips = this.bySlot.slice(first, first + proofsPerPage);
      const statements = this.checkStatements(first, chips).catch((error: unknown) => {
        // A signer may not read them, and is left with the server's word.
        if (!isDenied(error)) throw error;
        this.areStatementsWithheld = true;
      });
      await Promise.all([this.checkEnrolments(first, chips), statements]);
      this.checked = Math.max(this.checked, first + chips.length);
      this.changed();
    }
  }

  private standings(first: number) {
    return this.api.cbor(`/standings?after=${first}&names=1&gates=1`, standingsShape);
  }

  /** /statements leaves withheld round trips out, which looks as if no beacon had answered. */
  private async checkLocationPermission() {
    const [chip] = this.bySlot;
    if (!chip) return;
    this.areLocationsWithheld ??= await this.api.bytes(`/chips/${chip.id}/ranging`).then(
      () => false,
      (error: unknown) => isDenied(error) || undefined,
    );
  }

  private note({ id, path = '', gate, ...listed }: ReturnType<typeof standingShape>): Chip {
    const chip: Chip = this.chips.get(id) ?? { id, listed, faults: {} };
    const [, host, gpu] = /^(.+?)\/(.+)$/s.exec(path) ?? [];
    const isRenamed = chip.name?.host !== host || chip.name?.gpu !== gpu;
    if (isRenamed || !this.chips.has(id)) this.order = undefined;
    chip.name = host && gpu ? { host, gpu } : undefined;
    chip.gate = gateStates.find((one) => one === gate);
    chip.listed = listed;
    this.chips.set(id, chip);
    return chip;
  }

  private async checkEnrolments(first: number, chips: Chip[]) {
    if (chips.every((chip) => chip.enrolment)) return;
    const { rows } = await this.api.page('/enrolments', first, item);
    const asked = chips.flatMap((chip, i) =>
      rows[i] && !chip.enrolment ? [{ chip, message: encode(rows[i]) }] : [],
    );
    attach(
      'enrolment',
      asked,
      await inTasks(
        asked.map(({ message }) => message),
        (some) => this.law.verifier.ask('proveEnrolments', some),
      ),
    );
  }

  private async checkStatements(first: number, chips: Chip[]) {
    const { rows } = await this.api.page('/statements', first, statementShape);
    const given = chips.flatMap((chip, i) => (rows[i] ? [{ chip, ...rows[i] }] : []));
    const attested = given.filter(({ attestation }) => attestation.length > 0);
    attach(
      'statement',
      attested,
      await inTasks(
        attested.map((one): [Bytes, Bytes[]] => [one.attestation, one.rangings]),
        (some) => this.law.verifier.ask('verifyStatements', some),
      ),
    );
    const leaves = given.flatMap(({ chip, leaf }) => (leaf ? [{ chip, ...leaf }] : []));
    for (const batch of new Set(leaves.map((one) => one.batch))) {
      const asked = leaves.filter((one) => one.batch === batch);
      const proofs = asked.map(({ leaf, index, path }): Item => [leaf, index, path]);
      const message = await this.law.message(batch);
      attach('leaf', asked, await this.law.verifier.ask('proveLeaves', message, proofs));
      for (const { chip, leaf: encoded } of asked) {
        const proven = !chip.faults.leaf && chip.leaf?.batch === batch && chip.leaf;
        if (proven && this.law.inForce(proven.logged).edition >= 3)
          chip.denial = rememberDenial(chip.denial, proven, encoded);
      }
    }
  }
}
