// The page's handle on one worker with both verifiers.
import workerSource from 'built/worker.txt';
import type { Bytes } from '../base/bytes';
import { encode } from '../base/cbor';
import { typingPause } from '../base/typing';
import { language, say } from '../words/language';
import { packed } from './packed';
import { type Answer, type Arguments, isRefused, type Question, type Refused } from './questions';
import type { Verdicts } from './verdicts';
import type { Reply, Task } from './worker';

/** The core's no, with the name of the rule. */
export class Refusal extends Error {
  constructor({ refused }: Refused) {
    super(refused.text);
    this.name = refused.name;
  }
}

export class Verifier {
  /** It starts with the first question. */
  private worker?: Worker;
  private isClosed = false;
  private lastReply: Promise<unknown> = Promise.resolve();
  private answer?: (reply: Reply) => void;
  private failure?: Reply;

  /** Rejects with a Refusal where the core refuses. */
  async ask<Name extends Question>(name: Name, ...given: Arguments<Name>): Promise<Answer<Name>> {
    const answer = await this.run({ question: encode([name, language, given]) });
    if (isRefused(answer)) throw new Refusal(answer);
    return answer as Answer<Name>;
  }

  async judgeBundle(bundle: Bytes, trust?: string): Promise<Verdicts> {
    return (await this.run({ bundle, trust, language })) as Verdicts;
  }

  /** Frees the worker and its memory. Questions that are still open are never answered. */
  close() {
    this.isClosed = true;
    this.worker?.terminate();
  }

  private start(): Worker {
    const worker = new Worker(
      URL.createObjectURL(new Blob([workerSource], { type: 'text/javascript' })),
    );
    worker.onmessage = ({ data }: MessageEvent<Reply>) => this.answer?.(data);
    worker.onerror = ({ message }) => {
      this.failure = { error: message };
      this.answer?.(this.failure);
    };
    worker.postMessage(packed('core'));
    return worker;
  }

  private async exchange(task: Task): Promise<Reply> {
    await typingPause();
    if (!this.isClosed) (this.worker ??= this.start()).postMessage(task);
    return this.failure ?? new Promise<Reply>((resolve) => (this.answer = resolve));
  }

  /** Tasks queue here and not in the worker, so that they can wait while the user types. */
  private async run(task: Task): Promise<unknown> {
    const send = () => this.exchange(task);
    const reply = await (this.lastReply = this.lastReply.then(send, send));
    if ('error' in reply) throw new Error(say('verifierStopped', reply.error));
    return JSON.parse(reply.json);
  }
}
