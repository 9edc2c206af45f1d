// Proof: is this file true? Needs no network.
import type { VNode } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { fingerprintOf, textOfFile } from '../base/bytes';
import { must } from '../base/shape';
import { isStatement, verifyStatement } from '../model/statement';
import { Card, Field, Progress } from '../parts/blocks';
import { FileDrop, readFile } from '../parts/files';
import { useSnapshot, useTask } from '../parts/hooks';
import { StatementVerdict } from '../parts/statement';
import { Verdict } from '../parts/verdict';
import { bundleSizeMax } from '../second/parts';
import { language, say } from '../words/language';

export function ProofScreen() {
  const { access, law } = useSnapshot().watch;
  const [typed, setTyped] = useState(access.trust);
  const [file, setFile] = useState<File>();
  const judging = useTask<VNode>();
  const judge = async (chosen: File) => {
    const trust = fingerprintOf(typed);
    must(trust ?? !typed.trim(), say('fingerprintForm'));
    if (await isStatement(chosen))
      return <StatementVerdict of={await verifyStatement(chosen)} trust={trust} />;
    const bytes = await readFile(chosen, bundleSizeMax);
    must(
      textOfFile(bytes.subarray(0, 32)).includes('daymark-bundle'),
      say('noBundle', chosen.name),
    );
    return <Verdict {...await law.verifier.judgeBundle(bytes, trust)} />;
  };
  // Before the page is painted: one file's verdict must never stand under another's name.
  useLayoutEffect(() => judging.run(() => file && judge(file)), [file, typed, language]);
  return (
    <>
      <Card title={say('proofQuestion')}>
        <Field label={say('trustedCharter')}>
          <input
            class="id"
            value={typed}
            spellcheck={false}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </Field>
        <p class="quiet">{say('trustHint')}</p>
        <FileDrop label={say('bundleFile')} onFile={setFile} />
      </Card>
      {file && (
        <Card title={file.name}>
          <Progress of={judging} />
          {judging.value}
        </Card>
      )}
    </>
  );
}
