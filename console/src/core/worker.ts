// Both verifiers beside the page's thread. Tasks are answered in the order in which they came.
import { gunzipSync } from 'fflate';
import { type Bytes, fromBase64 } from '../base/bytes';
import { instantiate } from './instance';
import { judgeBundle } from './verdicts';

export type Task = { question: Bytes } | { bundle: Bytes; trust?: string; language: string };
export type Reply = { json: string } | { error: string };

function serve(module: WebAssembly.Module) {
  const session = instantiate(module);
  let trap: string | undefined;

  function answer(task: Task): Reply {
    // A stranger's file gets an instance of its own, so that it can't spoil the session's.
    if ('bundle' in task) {
      const verdicts = judgeBundle(instantiate(module), task.bundle, task.trust, task.language);
      return { json: JSON.stringify(verdicts) };
    }
    return trap ? { error: trap } : { json: session(task.question) };
  }

  onmessage = ({ data }: MessageEvent<Task>) => {
    try {
      postMessage(answer(data));
    } catch (error) {
      if ('question' in data) trap = String(error);
      postMessage({ error: String(error) });
    }
  };
}

onmessage = ({ data }: MessageEvent<string>) => {
  serve(new WebAssembly.Module(gunzipSync(fromBase64(data))));
};
