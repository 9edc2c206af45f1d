// The files of a stocktake, and their verification in a worker of their own.
import { type Bytes, equal, textOfFile } from '../base/bytes';
import { flag, list, must, object, oneOf, optional, text } from '../base/shape';
import type { NamedFile, Role, Strength } from '../core/stocktake';
import { Verifier } from '../core/verifier';
import { phrases, say } from '../words/language';
import { putShippedData } from './core-files';

export const findings = [
  'missing',
  'twice',
  'elsewhere',
  'refused',
  'unexpected',
  'moved',
  'unsigned',
  'vouched',
  'present',
] as const;
const reason = object({ text });
const judgement = object({
  title: text,
  as_of: text,
  rehearsal: flag,
  complete: flag,
  passes: optional(flag),
  summary: optional(text),
  limits: list(text),
  accelerators: list(
    object({
      standing: oneOf(findings),
      level: text,
      serial: text,
      model: text,
      hall: text,
      host: text,
      reason,
      about: optional(text),
      extra: optional(flag),
      region: optional(text),
    }),
  ),
  hosts: list(object({ file: text, refused: flag, reason })),
  image_audit: optional(object({ paragraphs: list(text) })),
  cloud_answers: optional(
    list(
      object({
        files: list(text),
        verdict: oneOf(['genuine', 'undecided', 'refused'] as const),
        reason,
      }),
    ),
  ),
});

export type Judgement = ReturnType<typeof judgement> & {
  /** Absent if the page only read the result from a file. */
  checked?: { strengths: Strength[]; verifier: Verifier };
};

export interface GivenFile {
  name: string;
  content: Bytes;
  /** A `report` is the output of `audit compare --json`. An `unused` file has a `problem`. */
  role: Role | 'report' | 'unused';
  problem?: string;
}

/** The module has 2 GiB of memory, and holds several copies of the files. */
export const mebibytesMax = 256;
export const sizeMax = mebibytesMax << 20;

/** A serial number as a result shows it: without spaces, hyphens and leading zeros. */
export function normalSerial(written: string): string {
  return written.normalize('NFKC').replace(/[\s-]/g, '').replace(/^0+/, '').toUpperCase();
}

/** Replaces each option in one of the program's messages with the page's field for it. */
export function withFieldNames(message: string): string {
  return message
    .replace(
      /--column(?: ([a-z-]+)=(?:(none)|NAME|列名|欄位?名稱?))?|--([a-z][a-z-]+)/g,
      (whole, meaning: string | undefined, none?: string, option?: string) => {
        const column = none ? 'ignore' : meaning === 'count' ? 'total' : (meaning ?? 'serial');
        const key = option ? `audit.${option}` : `column.${column}`;
        if (!(key in phrases)) return whole;
        return say(option ? 'audit.field' : 'audit.menu', say(key as keyof typeof phrases));
      },
    )
    .replace(/\bpass (?=“)/gi, (word) => (word === 'Pass ' ? 'Use ' : 'use '));
}

/** Splits a list of countries, groups or coordinates that was typed with any kind of comma. */
export function countryList(typed: string): string[] {
  return typed
    .normalize('NFKC')
    .split(/[,、]/)
    .map((name) => name.trim())
    .filter(Boolean);
}

/** A number of days as the program's options spell it. A text with a unit stays as it is. */
export function daysText(typed: string): string {
  return typed.normalize('NFKC').trim().replace(/^\d+$/, '$&d');
}

/** The directories of the core's files mean nothing to the user, so they are removed too. */
export function rethrowWithFieldNames(error: unknown): never {
  if (error instanceof Error)
    error.message = withFieldNames(error.message.replace(/^(evidence|given\/\w+)\//, ''));
  throw error;
}

/** A file that stops this verifier cannot affect later work. */
export function withVerifier<T>(work: (verifier: Verifier) => Promise<T>): Promise<T> {
  const verifier = new Verifier();
  return work(verifier)
    .catch(rethrowWithFieldNames)
    .finally(() => verifier.close());
}

export async function namedFile(file: File): Promise<NamedFile> {
  must(file.size <= sizeMax, say('audit.tooLarge', file.name, mebibytesMax));
  const content = await file.arrayBuffer().catch(() => undefined);
  must(content, say('audit.unreadable', file.name));
  return [file.name, new Uint8Array(content)];
}

function readReport([name, content]: NamedFile): Judgement {
  must(content.length > 0, say('fileEmpty', name));
  try {
    return judgement(JSON.parse(textOfFile(content)));
  } catch {
    throw new Error(say('audit.otherFile', name));
  }
}

/** Without a `role`, the content of each file decides. A wrong file is returned as `unused`. */
export function openFiles(files: File[], role?: Role): Promise<GivenFile[]> {
  async function open(file: File, verifier: Verifier): Promise<GivenFile> {
    try {
      const [name, content] = await namedFile(file);
      const kind = role ?? (await verifier.ask('stocktakeFileKind', [name, content]));
      if (kind === 'other') readReport([name, content]);
      return { name, content, role: kind === 'other' ? 'report' : kind };
    } catch (error) {
      return {
        name: file.name,
        content: new Uint8Array(),
        role: 'unused',
        problem: (error as Error).message,
      };
    }
  }
  return withVerifier(async (verifier) => {
    const opened = [];
    for (const file of files) opened.push(await open(file, verifier));
    return opened;
  });
}

/** A file that is dropped again counts once. Another file with the same name gets a number. */
export function withFiles(before: GivenFile[], added: GivenFile[]): GivenFile[] {
  const files = new Map(before.map((file) => [file.name, file]));
  for (const file of added) {
    const isSame = (other?: GivenFile) =>
      other?.role === file.role && equal(other.content, file.content);
    if (file.role !== 'answer' && file.role !== 'unused' && [...files.values()].some(isSame))
      continue;
    let { name } = file;
    for (let i = 2; files.has(name) && !isSame(files.get(name)); i++) name = `${file.name} (${i})`;
    files.set(name, { ...file, name });
  }
  return [...files.values()];
}

/** Says which file must be added or removed before there can be a result. */
export function nextStep(files: GivenFile[]): string | undefined {
  const having = (...roles: GivenFile['role'][]) =>
    files.filter(({ role }) => roles.includes(role));
  const repeated = (['before', 'tpm-authorities', 'ascend-root', 'simulation-root'] as const).find(
    (role) => having(role).length > 1,
  );
  if (repeated) return say('audit.onlyOne', say(`audit.${repeated}`));
  const [whole] = having('record', 'report');
  if (whole)
    return having('record', 'report', 'challenge', 'answer').length > 1
      ? say('audit.notAlone', whole.name)
      : undefined;
  const missing = (['challenge', 'list', 'answer'] as const).find(
    (role) => having(role).length === 0,
  );
  return missing && say(`audit.needs.${missing}`);
}

export const anywhere = { country: '', 'not-country': '', 'max-age': '90', trust: '' };

export async function judge(
  files: GivenFile[],
  place: typeof anywhere,
  verifier: Verifier,
): Promise<Judgement> {
  const report = files.find(({ role }) => role === 'report');
  if (report) return readReport([report.name, report.content]);
  const size = files.reduce((sum, { content }) => sum + content.length, 0);
  must(size <= sizeMax, say('audit.tooLarge', say('audit.fileCount', files.length), mebibytesMax));
  // The first challenge determines the sample, so the order of the drops must not decide.
  const given = [...files]
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap<[Role, NamedFile]>(({ role, name, content }) =>
      role === 'unused' || role === 'report' ? [] : [[role, [name, content]]],
    );
  const trusted = (place.trust.match(/[^\s,，]+/g) ?? []).map<['fingerprint', NamedFile]>((id) => [
    'fingerprint',
    [id, new Uint8Array()],
  ]);
  await putShippedData(verifier);
  const answer = await verifier
    .ask(
      'judgeStocktake',
      [...given, ...trusted],
      Date.now(),
      countryList(place.country),
      countryList(place['not-country']),
      daysText(place['max-age'] || anywhere['max-age']),
    )
    .catch(rethrowWithFieldNames);
  if ('missingAlgorithm' in answer)
    throw new Error(say('audit.missingAlgorithm', answer.missingAlgorithm));
  return {
    ...judgement(JSON.parse(answer.json)),
    checked: { strengths: answer.strengths, verifier },
  };
}

/** Returns a file name without an extension that Windows accepts. */
export function fileStem(title: string): string {
  return (
    title
      .match(/[\p{L}\p{N}]+/gu)
      ?.join('-')
      .slice(0, 60) ?? 'stocktake'
  );
}
