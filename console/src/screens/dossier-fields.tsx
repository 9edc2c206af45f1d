// The fields and the result that the writer and the reader of a dossier share.
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { NamedFile } from '../core/stocktake';
import { Verifier } from '../core/verifier';
import { readFiles, type Shown, type TrustInput, withAdded } from '../model/dossier';
import { namedFile } from '../model/stocktake';
import { Field, Headline, Progress } from '../parts/blocks';
import { FileDrop, FilesDrop } from '../parts/files';
import { useTask } from '../parts/hooks';
import { say } from '../words/language';

/** Returns a function that ends the work of the last verifier and starts a new one. */
export function useNewVerifier(): () => Verifier {
  const last = useRef<Verifier | undefined>(undefined);
  useEffect(() => () => last.current?.close(), []);
  return () => {
    last.current?.close();
    return (last.current = new Verifier());
  };
}

export function FileRow({
  name,
  onRemove,
  children,
}: {
  name: string;
  onRemove: () => void;
  children?: ComponentChildren;
}) {
  return (
    <li>
      <bdi>{name}</bdi>
      {children}
      <button class="link" aria-label={say('audit.removeFile', name)} onClick={onRemove}>
        {say('audit.remove')}
      </button>
    </li>
  );
}

function DirectoryButton({ onFiles }: { onFiles: (files: File[]) => void }) {
  return (
    <label class="button dossier-directory">
      {say('dossier.chooseDirectory')}
      <input
        type="file"
        class="unseen"
        ref={(input) => {
          if (input) input.webkitdirectory = true;
        }}
        onChange={({ currentTarget }) => {
          onFiles(Array.from(currentTarget.files ?? []));
          currentTarget.value = '';
        }}
      />
    </label>
  );
}

interface FilesProps {
  label: string;
  files: NamedFile[];
  onFiles: (files: NamedFile[]) => void;
  /** Replaces a file with others as it is added. */
  expand?: (file: NamedFile) => NamedFile[];
  describe?: (name: string) => ComponentChildren;
  takesDirectory?: boolean;
  /** The names of files from a directory then start with its own. */
  keepsDirectoryName?: boolean;
}

export function FilesField({
  label,
  files,
  onFiles,
  expand,
  describe,
  takesDirectory,
  keepsDirectoryName,
}: FilesProps) {
  const reading = useTask();
  // Files can be added while earlier ones are still being read.
  const latest = useRef({ files, onFiles });
  latest.current = { files, onFiles };
  const add = (chosen: File[]) =>
    reading.run(async () => {
      const read = await readFiles(chosen, keepsDirectoryName);
      latest.current.onFiles(withAdded(latest.current.files, expand ? read.flatMap(expand) : read));
    });
  return (
    <>
      <FilesDrop label={label} onFiles={add} />
      {takesDirectory && <DirectoryButton onFiles={add} />}
      <Progress of={reading} />
      {files.length > 0 && (
        <ul class="audit-files">
          {files.map(([name]) => (
            <FileRow
              key={name}
              name={name}
              onRemove={() => onFiles(files.filter(([other]) => other !== name))}
            >
              {describe?.(name)}
            </FileRow>
          ))}
        </ul>
      )}
      {files.length > 1 && (
        <p class="quiet">
          {say('audit.fileCount', files.length)} ·{' '}
          <button class="link" onClick={() => onFiles([])}>
            {say('audit.removeAll')}
          </button>
        </p>
      )}
    </>
  );
}

interface FileProps {
  label: string;
  file?: NamedFile;
  onFile: (file?: NamedFile) => unknown;
}

export function FileField({ label, file, onFile }: FileProps) {
  const reading = useTask();
  return (
    <>
      <FileDrop
        label={label}
        onFile={(chosen) => reading.run(async () => onFile(await namedFile(chosen)))}
      />
      <Progress of={reading} />
      {file && (
        <ul class="audit-files">
          <FileRow name={file[0]} onRemove={() => onFile()} />
        </ul>
      )}
    </>
  );
}

interface TrustProps {
  trust: TrustInput;
  onChange: (change: Partial<TrustInput>) => void;
}

export function TrustFields({ trust, onChange }: TrustProps) {
  return (
    <div class="audit-options">
      <Field label={say('audit.trust')}>
        <textarea
          rows={2}
          value={trust.ids}
          onInput={(event) => onChange({ ids: event.currentTarget.value })}
        />
      </Field>
      <FilesField
        label={say('dossier.keys')}
        files={trust.keys}
        onFiles={(keys) => onChange({ keys })}
      />
      {(['ascend-root', 'simulation-root'] as const).map((root) => (
        <FileField
          key={root}
          label={say(`audit.${root}`)}
          file={trust[root]}
          onFile={(file) => onChange({ [root]: file })}
        />
      ))}
    </div>
  );
}

/** It is never green, because a dossier without adverse evidence may still prove nothing. */
export function ResultHeadline({ of, children }: { of: Shown; children?: ComponentChildren }) {
  return (
    <Headline tone={of.isAdverse ? 'warn' : 'plain'} text={of.summary}>
      {of.isAdverse && <p>{say('dossier.adverse')}</p>}
      {of.problems.map(({ file, text, detail }) => (
        <p key={file}>
          <bdi>{file}</bdi>: {text} {detail && `(${detail})`}
        </p>
      ))}
      {children}
    </Headline>
  );
}
