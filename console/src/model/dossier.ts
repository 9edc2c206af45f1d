// Writes and verifies dossiers. The core decides everything; this file only passes the input on.
import { sha256 } from '@noble/hashes/sha2.js';
import { unzipSync, zipSync } from 'fflate';
import { type Bytes, equal, toHex, utf8 } from '../base/bytes';
import { must } from '../base/shape';
import { second } from '../base/time';
import {
  type Entry,
  type Form,
  type MissingAlgorithm,
  promptKinds,
  type Result,
  type Trust,
} from '../core/dossier';
import type { NamedFile, Reading } from '../core/stocktake';
import type { Verifier } from '../core/verifier';
import { say } from '../words/language';
import { putFiles, putShippedData, takeFile } from './core-files';
import { countryList, daysText, mebibytesMax, namedFile, sizeMax, withVerifier } from './stocktake';

export interface TrustInput {
  /** Fingerprints and chip IDs, one on each line. */
  ids: string;
  keys: NamedFile[];
  'simulation-root'?: NamedFile;
  'ascend-root'?: NamedFile;
}

export const noTrust: TrustInput = { ids: '', keys: [] };

export const blankDetails = {
  submitter: '',
  recipient: '',
  location: '',
  'not-country': '',
  'as-of': '',
  'max-age': '',
  by: '',
  date: '',
};

export interface Draft {
  form: Form & { file?: NamedFile };
  evidence: NamedFile[];
  details: typeof blankDetails;
  trust: TrustInput;
  allow?: NamedFile;
  serials?: Reading;
  entries: Entry[];
}

export interface Shown extends Result {
  page: Bytes;
}

export interface Written extends Shown {
  todo: Bytes;
  answers?: NamedFile;
  /** The copy of the evidence that is sent with the page. */
  sent: NamedFile[];
}

const sizeOf = (files: NamedFile[]) => files.reduce((sum, [, { length }]) => sum + length, 0);

function checkSize(size: number, count: number) {
  must(size <= sizeMax, say('audit.tooLarge', say('audit.fileCount', count), mebibytesMax));
}

/** The files of a chosen directory get their paths within it. */
export async function readFiles(files: File[], keepsDirectoryName = false): Promise<NamedFile[]> {
  checkSize(
    files.reduce((sum, { size }) => sum + size, 0),
    files.length,
  );
  const read: NamedFile[] = [];
  for (const file of files) {
    const [name, content] = await namedFile(file);
    const path = file.webkitRelativePath;
    read.push([(keepsDirectoryName ? path : path.replace(/^[^/]*\//, '')) || name, content]);
  }
  return read;
}

function unusedName(wanted: string, taken: { has: (name: string) => boolean }): string {
  let name = wanted;
  for (let i = 2; taken.has(name); i++) name = wanted.replace(/(\.[^./]+)?$/, `-${i}$&`);
  return name;
}

/** A file that is added again counts once. Another file with the same name gets a number. */
export function withAdded(before: NamedFile[], added: NamedFile[]): NamedFile[] {
  const files = new Map(before);
  for (const [name, content] of added) {
    const isTaken = (one: string) => !equal(files.get(one) ?? content, content);
    files.set(unusedName(name, { has: isTaken }), content);
  }
  checkSize(sizeOf([...files]), files.size);
  return [...files].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Replaces an archive that contains a dossier with its files. Any other may be an attachment. */
export function unpacked([name, content]: NamedFile): NamedFile[] {
  if (!/\.zip$/i.test(name)) return [[name, content]];
  const sizes = new Map<string, number>();
  try {
    unzipSync(content, {
      filter(entry) {
        sizes.set(entry.name, Math.max(entry.originalSize, entry.size));
        return false;
      },
    });
  } catch {
    return [[name, content]];
  }
  if (![...sizes.keys()].some((path) => /(^|[/\\])SHA256SUMS$/.test(path)))
    return [[name, content]];
  checkSize(
    [...sizes.values()].reduce((sum, size) => sum + size),
    sizes.size,
  );
  try {
    // Names only label the files, which are found by their hashes.
    const plain = (path: string) => path.split(/[/\\]/).filter((part) => !/^\.{0,2}$/.test(part));
    return Object.entries(unzipSync(content))
      .filter(([path]) => !/[/\\]$/.test(path))
      .map(([path, bytes]) => [plain(path).join('/'), bytes]);
  } catch {
    throw new Error(say('dossier.badArchive', name));
  }
}

export function archiveOf({ page, sent }: Written): Bytes {
  const files = sent.map(([name, content]): NamedFile => [`dossier.files/${name}`, content]);
  return zipSync(Object.fromEntries([['dossier.html', page], ...files]), { level: 1 });
}

export function builtInForms(): Promise<Form[]> {
  return withVerifier(async (verifier) => {
    await putShippedData(verifier);
    return verifier.ask('builtInForms');
  });
}

export function listEvidence(evidence: NamedFile[]) {
  return withVerifier(async (verifier) => {
    await putFiles(verifier, 'evidence', evidence);
    return verifier.ask('listEvidence');
  });
}

export function withKnownAlgorithms<T extends object>(answer: T | MissingAlgorithm): T {
  if ('missingAlgorithm' in answer)
    throw new Error(say('audit.missingAlgorithm', answer.missingAlgorithm));
  return answer;
}

/** Returns the path for an option. A file that is also in the evidence keeps its name there. */
async function pathOf(verifier: Verifier, file: NamedFile | undefined, evidence: NamedFile[]) {
  if (!file) return '';
  const [name, content] = file;
  const copies = evidence.filter(([, other]) => equal(other, content)).map(([path]) => path);
  const inside = copies.find((path) => path.split('/').at(-1) === name) ?? copies[0];
  if (inside) return `evidence/${inside}`;
  const directory = `given/${toHex(sha256(content)).slice(0, 16)}`;
  await putFiles(verifier, directory, [file]);
  return `${directory}/${name}`;
}

async function trustOf(verifier: Verifier, given: TrustInput, evidence: NamedFile[]) {
  const signers = given.ids
    .normalize('NFKC')
    .split(/[\n,;、]/)
    .map((line) => line.replace(/[\s:-]/g, '').toLowerCase())
    .filter(Boolean);
  for (const key of given.keys) signers.push(await pathOf(verifier, key, evidence));
  return [
    signers,
    await pathOf(verifier, given['simulation-root'], evidence),
    await pathOf(verifier, given['ascend-root'], evidence),
  ] satisfies Trust;
}

async function answersFile(verifier: Verifier, draft: Draft): Promise<NamedFile | undefined> {
  const { form, details, evidence } = draft;
  const entries = draft.entries.filter(({ text, files }) => text.trim() || files.length > 0);
  if (entries.length === 0) return undefined;
  for (const { text, question } of entries) must(text.trim(), say('dossier.needsText', question));
  must(details.by.trim() && details.date, say('dossier.needsAuthor'));
  const text = await verifier.ask(
    'writeAnswers',
    form.name,
    details.by.trim(),
    details.date,
    entries.map(({ kind, id, text, files }): [number, string, string, string[]] => [
      promptKinds.indexOf(kind),
      id,
      text,
      files,
    ]),
  );
  return [unusedName('answers.json', new Map(evidence)), utf8(text)];
}

function locationOf(details: Draft['details']): string {
  const excluded = countryList(details['not-country']).join();
  return countryList(details.location).join() + (excluded && `; not in ${excluded}`);
}

export async function writeDossier(verifier: Verifier, draft: Draft): Promise<Written> {
  const { form, details } = draft;
  const answers = await answersFile(verifier, draft);
  const evidence = answers ? [...draft.evidence, answers] : draft.evidence;
  await putShippedData(verifier);
  await putFiles(verifier, 'evidence', evidence);
  const { sent, ...result } = withKnownAlgorithms(
    await verifier.ask(
      'writeDossier',
      (await pathOf(verifier, form.file, [])) || form.name,
      details['as-of'] ? Date.parse(details['as-of']) : Math.floor(Date.now() / second) * second,
      daysText(details['max-age']),
      locationOf(details),
      details.submitter.trim(),
      details.recipient.trim(),
      ...(await trustOf(verifier, draft.trust, evidence)),
      await pathOf(verifier, draft.allow, evidence),
      draft.serials ?? null,
    ),
  );
  const take = (name: string) => takeFile(verifier, `out/${name}`);
  const copies: NamedFile[] = [];
  for (const name of sent) copies.push([name, await take(`dossier.files/${name}`)]);
  const [page, todo] = [await take('dossier.html'), await take('todo.html')];
  return { ...result, page, todo, answers, sent: copies };
}

/** Verifies `chosen`, or else the page that is least deep in the directories. */
export async function verifyDossier(verifier: Verifier, files: NamedFile[], chosen: string) {
  await putShippedData(verifier);
  await putFiles(verifier, 'evidence', files);
  const depth = (path: string) => path.split('/').length;
  const pages = (await verifier.ask('findDossierPages')).sort((a, b) => depth(a) - depth(b));
  // For a page without a manifest, the core explains why it cannot be verified.
  const page =
    (pages.includes(chosen) ? chosen : pages[0]) ??
    files.map(([name]) => name).find((name) => /\.html?$/i.test(name));
  must(page, say('dossier.needsPage'));
  return { pages, page, ...withKnownAlgorithms(await verifier.ask('verifyDossier', page)) };
}

/** What the verified dossier's files show to a reader who trusts `accepted` and `own`. */
export async function readDossier(
  verifier: Verifier,
  accepted: string[],
  own: TrustInput,
): Promise<Shown> {
  const trust = await trustOf(verifier, own, []);
  const result = withKnownAlgorithms(await verifier.ask('readDossier', accepted, ...trust));
  return { ...result, page: await takeFile(verifier, 'out/dossier.html') };
}
