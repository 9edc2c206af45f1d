// Compares this page with a release's checksums. That catches a damaged, outdated or re-saved copy.
// A forged page could skip the comparison, so the manual also has users hash the file themselves.
import { sha256 } from '@noble/hashes/sha2.js';
import { type Bytes, textOfFile, toHex, utf8 } from '../base/bytes';
import { must } from '../base/shape';
import { say } from '../words/language';
import { isSaved } from './access';

const storageKey = 'daymark-checked-page';

// A page cannot read its own file, but tools/assemble.ts writes exactly what a browser serialises.
// This runs before anything is rendered.
// eslint-disable-next-line no-restricted-syntax -- The markup is only read.
const ownFile = isSaved ? `<!doctype html>${document.documentElement.outerHTML}` : '';
let ownDigest: string | undefined;

export function pageDigest(): string {
  return (ownDigest ??= toHex(sha256(utf8(ownFile))));
}

export function isPageChecked(): boolean {
  return isSaved && sessionStorage.getItem(storageKey) === pageDigest();
}

/** Takes the output of sha256sum or a similar program. */
export function checkPage(name: string, checksums: Bytes) {
  const text = textOfFile(checksums).toLowerCase();
  const digests: string[] = text.match(/\b[0-9a-f]{64}\b/g) ?? [];
  if (!digests.includes(pageDigest())) {
    must(digests.length > 0 && text.includes('.html'), say('page.noChecksums', name));
    throw new Error(say('page.mismatch', name));
  }
  sessionStorage.setItem(storageKey, pageDigest());
}
