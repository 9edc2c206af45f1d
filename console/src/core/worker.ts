// Both verifiers beside the page's thread. The first message is the module, and the others are tasks.
import { type Bytes, unpack } from '../base/bytes';
import { type Instance, instantiate } from './instance';
import { judgeBundle } from './verdicts';

export type Task = { question: Bytes } | { bundle: Bytes; trust?: string; language: string };
export type Reply = { json: string } | { error: string };

async function compile(packed: string): Promise<WebAssembly.Module> {
  return new WebAssembly.Module(await unpack(packed));
}

function serve(compiled: Promise<WebAssembly.Module>) {
  let session: Instance | undefined;
  let trap: string | undefined;

  function answer(module: WebAssembly.Module, task: Task): Reply {
    // A stranger's file gets an instance of its own, so that it can't spoil the session's.
    if ('bundle' in task) {
      const verdicts = judgeBundle(instantiate(module), task.bundle, task.trust, task.language);
      return { json: JSON.stringify(verdicts) };
    }
    session ??= instantiate(module);
    return trap ? { error: trap } : { json: session(task.question) };
  }

  onmessage = async ({ data }: MessageEvent<Task>) => {
    try {
      postMessage(answer(await compiled, data));
    } catch (error) {
      if ('question' in data) trap = String(error);
      postMessage({ error: String(error) });
    }
  };
}

onmessage = ({ data }: MessageEvent<string>) => serve(compile(data));
