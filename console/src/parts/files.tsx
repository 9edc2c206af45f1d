// Files that come into the page and leave it. None of them passes a server on its way.
import { useState } from 'preact/hooks';
import { type Bytes, type UnsharedBytes } from '../base/bytes';
import { must } from '../base/shape';
import { minute } from '../base/time';
import { say } from '../words/language';

export function download(name: string, content: Bytes | string) {
  const link = document.createElement('a');
  const part = content as UnsharedBytes | string;
  link.href = URL.createObjectURL(new Blob([part], { type: 'application/octet-stream' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), minute);
}

export async function readFile(file: File, sizeMax: number): Promise<Bytes> {
  must(file.size > 0, say('fileEmpty', file.name));
  must(file.size <= sizeMax, say('fileTooLarge', file.name, sizeMax));
  return new Uint8Array(await file.arrayBuffer());
}

interface DropProps {
  label: string;
  onFiles: (files: File[]) => void;
  multiple?: boolean;
}

export function FilesDrop({ label, onFiles, multiple = true }: DropProps) {
  const take = (files?: FileList | null) => files?.length && onFiles(Array.from(files));
  return (
    <label class="drop" onDrop={(event) => take(event.dataTransfer?.files)}>
      <strong>{label}</strong> <span>{say(multiple ? 'dropSeveralHint' : 'dropHint')}</span>
      <input
        type="file"
        class="unseen"
        multiple={multiple}
        onChange={({ currentTarget }) => {
          take(currentTarget.files);
          currentTarget.value = ''; // The same file may come again, with one more signature.
        }}
      />
    </label>
  );
}

export function FileDrop({ label, onFile }: { label: string; onFile: (file: File) => void }) {
  const [count, setCount] = useState(0);
  const take = (files: File[]) => {
    setCount(files.length);
    if (files.length === 1 && files[0]) onFile(files[0]);
  };
  return (
    <>
      <FilesDrop label={label} onFiles={take} multiple={false} />
      {count > 1 && (
        <p class="notice bad" role="alert">
          {say('dropOnlyOne', count)}
        </p>
      )}
    </>
  );
}
