// Background work can use every core of a small computer, so it waits while the user types a search.
import { sleep } from './time';

const pause = 300;
let resumesAt = 0;

export function noteTyping() {
  resumesAt = performance.now() + pause;
}

export async function typingPause() {
  while (performance.now() < resumesAt) await sleep(resumesAt - performance.now());
}
