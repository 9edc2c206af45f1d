// The questions that console/core/dossier.cc and given.cc answer. They work on the module's files:
// share/ has the shipped data, evidence/ the evidence, given/ the files that options name, and out/
// the results.
import type { Bytes } from '../base/bytes';
import type { NamedFile, Reading } from './stocktake';

export const promptKinds = ['answer', 'not_applicable', 'explanation'] as const;

/** Something that a person can write. `id` names a clause, a check or a difference. */
export interface Prompt {
  kind: (typeof promptKinds)[number];
  id: string;
  question: string;
}

export interface Entry extends Prompt {
  text: string;
  /** Attachments, by their names in the evidence. */
  files: string[];
}

export interface Form {
  name: string;
  title: string;
  prompts: Prompt[];
}

export interface EvidenceFile {
  name: string;
  kind: string;
  isSecret: boolean;
  /** The content of an answers file, unless it is invalid or has translations. */
  answers: { form: string; by: string; date: string; entries: Entry[] } | null;
}

/** A signer is a fingerprint, a chip ID or a path. The roots are paths, or empty. */
export type Trust = [signers: string[], simulationRoot: string, ascendRoot: string];

/** The page of a result is in out/dossier.html. */
export interface Result {
  summary: string;
  isAdverse: boolean;
  problems: { file: string; text: string; detail: string }[];
  prompts: Prompt[];
}

export interface PageCheck {
  isSame: boolean;
  missing: string[];
  changed: string[];
  unused: string[];
  /** What the submitter trusted. An ID is a role and a fingerprint, separated by a space. */
  trusted: { id: string; file: string }[];
}

export interface MissingAlgorithm {
  missingAlgorithm: string;
}

export interface DossierQuestions {
  /** Takes the CBOR of a list of named files. */
  putFiles: [[directory: string, files: Bytes], null];
  /** The next piece of a file. It is empty at the end. */
  filePiece: [[path: string, offset: number], string];
  builtInForms: [[], Form[]];
  readForm: [[file: NamedFile], Form];
  /** Omits the files that the program skips. */
  listEvidence: [[], EvidenceFile[]];
  /** Returns an answers file. `kind` is an index into promptKinds. */
  writeAnswers: [
    [
      form: string,
      by: string,
      date: string,
      entries: [kind: number, id: string, text: string, files: string[]][],
    ],
    string,
  ];
  /** Also writes out/todo.html, and the files that are `sent` to out/dossier.files. */
  writeDossier: [
    [
      form: string,
      asOf: number,
      maxAge: string,
      location: string,
      submitter: string,
      recipient: string,
      ...Trust,
      allow: string,
      serials: Reading | null,
    ],
    (Result & { sent: string[] }) | MissingAlgorithm,
  ];
  findDossierPages: [[], string[]];
  verifyDossier: [[page: string], PageCheck | MissingAlgorithm];
  /** The verified dossier, with those of the submitter's IDs that are accepted and with more trust. */
  readDossier: [[accepted: string[], ...Trust], Result | MissingAlgorithm];
}
