// Background verification can use every core of a small computer, so it waits while the user types.
import { sleep } from '../base/time';

const pause = 300;
let lastInput = -Infinity;

export function noteInput() {
  lastInput = performance.now();
}

export async function typingPause() {
  while (performance.now() - lastInput < pause) await sleep(pause);
}
