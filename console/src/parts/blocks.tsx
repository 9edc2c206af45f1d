// Small pieces that every screen is made of.
import type { ComponentChildren, SubmitEventHandler } from 'preact';
import { say } from '../words/language';
import type { Outcome } from './hooks';
import { useKeptFields } from './use-kept-fields';

/** `good` is for what is known to be so. */
export type Tone = 'good' | 'warn' | 'bad' | 'plain';

interface Parent {
  children?: ComponentChildren;
}

export function Card({ title, children }: Parent & { title: string }) {
  return (
    <section class="card">
      <h2>{title}</h2>
      {children}
    </section>
  );
}

/** The answer to a screen's question. */
export function Headline({ tone, text, children }: Parent & { tone: Tone; text: string }) {
  return (
    <div class={`headline ${tone}`}>
      <strong role="status">{text}</strong>
      {children}
    </div>
  );
}

/** Takes the place of a list or chart that has nothing to show, and says what to do next. */
export function Empty({ title, children }: Parent & { title: string }) {
  return (
    <div class="empty">
      <strong>{title}</strong>
      {children}
    </div>
  );
}

export function Badge({ tone, children }: Parent & { tone: Tone }) {
  return <span class={`badge ${tone}`}>{children}</span>;
}

export function Progress({ of: { busy, error } }: { of: Outcome<unknown> }) {
  if (error)
    return (
      <p class="notice bad" role="alert">
        {error.message}
      </p>
    );
  return busy ? <p role="status">{say('loading')}</p> : null;
}

export function Field({ label, children }: Parent & { label: string }) {
  return (
    <label class="field">
      <span>{label}</span>
      {children}
    </label>
  );
}

/** Hands over a reader of its fields, which are trimmed except for passphrases. */
export function Form({
  onValues,
  children,
  onInput,
  keptFor,
}: Parent & {
  onValues: (value: (name: string) => string) => unknown;
  onInput?: () => void;
  keptFor?: object;
}) {
  const form = useKeptFields(keptFor);
  const submit: SubmitEventHandler<HTMLFormElement> = (event) => {
    event.preventDefault();
    const values = new FormData(event.currentTarget);
    const exact = Array.from(
      event.currentTarget.querySelectorAll<HTMLInputElement>('[type=password]'),
      ({ name }) => name,
    );
    onValues((name) => {
      const value = (values.get(name) as string | null) ?? '';
      return exact.includes(name) ? value : value.trim();
    });
  };
  return (
    <form ref={form} onSubmit={submit} onInput={onInput} autocomplete="off">
      {children}
    </form>
  );
}

/** One row of a <dl> whose values share a mark. */
export function Row({ name, children }: Parent & { name: string }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

export function IdLink({ to, id }: { to: 'chip' | 'order'; id: string }) {
  return (
    <a class="id" href={`#/${to}/${id}`}>
      {id.slice(0, 12)}
    </a>
  );
}
