// Restores what the user had entered in a form when they return to its screen.
import { useLayoutEffect, useRef } from 'preact/hooks';

const entered = new WeakMap<object, FormData>();

function restore(form: HTMLFormElement, values: FormData) {
  form.querySelectorAll<HTMLInputElement>('[name]').forEach((field) => {
    const value = values.get(field.name);
    if (typeof value !== 'string' || value === '') return;
    if (field.type === 'checkbox') field.checked = true;
    else field.value = value;
    field.closest('details')?.toggleAttribute('open', true);
  });
}

/** Returns the ref for the form. The values stay in memory for as long as `key` lives. */
export function useKeptFields(key?: object) {
  const ref = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => {
    const form = ref.current;
    if (!key || !form) return undefined;
    restore(form, entered.get(key) ?? new FormData());
    return () => entered.set(key, new FormData(form));
  }, [key]);
  return ref;
}
