// The large files that tools/assemble.ts puts into the page. They are outside the script, so that the
// browser need not hash and parse them before the first view.
import { must } from '../base/shape';

/** Returns the base64 of the gzipped WebAssembly module, or of the borders and forms. */
export function packed(name: 'core' | 'data'): string {
  const text = document.head.querySelector(`script[data-packed=${name}]`)?.textContent;
  must(text, `the page has no packed ${name}`);
  return text;
}
