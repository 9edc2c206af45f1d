// A button for an action that cannot be undone. It asks once more in a dialog.
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import { say } from '../words/language';

interface ConfirmProps {
  label: string;
  disabled?: boolean;
  onConfirm: () => void;
  /** What exactly will happen. The list behind the dialog may move while the user reads. */
  children: ComponentChildren;
}

export function Confirm({ label, disabled, onConfirm, children }: ConfirmProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const confirm = () => {
    dialog.current?.close();
    onConfirm();
  };
  return (
    <>
      <button class="primary" disabled={disabled} onClick={() => dialog.current?.showModal()}>
        {label}
      </button>
      <dialog ref={dialog} aria-label={label}>
        {/* The focus starts here, so that a long text is read from its beginning. */}
        <div tabIndex={-1} autofocus>
          {children}
        </div>
        <p class="quiet">{say('sign.isFinal')}</p>
        <p class="actions">
          <button onClick={() => dialog.current?.close()}>{say('sign.cancel')}</button>
          <button class="primary" onClick={confirm}>
            {say('sign.confirm')}
          </button>
        </p>
      </dialog>
    </>
  );
}
