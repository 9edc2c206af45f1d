// A tenant verifies the attestation of a confidential VM and its GPUs. It works offline.
import { isSaved } from '../model/access';
import { type EvidenceInput, type VerifiedEvidence, verifyEvidence } from '../model/evidence';
import { Card, Field, Form, Progress } from '../parts/blocks';
import { useKept, useTask } from '../parts/hooks';
import { say } from '../words/language';
import { FileField, FilesField } from './dossier-fields';
import { EvidenceReport } from './evidence-report';

const kept = { input: {}, result: {} };
const noInput: EvidenceInput = { evidence: [], collateral: [], nonce: '', asOf: '' };

interface FieldsProps {
  input: EvidenceInput;
  onChange: (change: Partial<EvidenceInput>) => void;
}

function EvidenceFiles({ input, onChange }: FieldsProps) {
  return (
    <Card title={say('evidence.step1')}>
      <p class="quiet">{say('evidence.filesHint')}</p>
      <FilesField
        label={say('evidence.files')}
        files={input.evidence}
        onFiles={(evidence) => onChange({ evidence })}
      />
      <FilesField
        label={say('evidence.collateral')}
        files={input.collateral}
        onFiles={(collateral) => onChange({ collateral })}
        takesDirectory
        keepsDirectoryName
      />
    </Card>
  );
}

function EvidenceOptions({ input, onChange, onVerify }: FieldsProps & { onVerify: () => void }) {
  return (
    <Card title={say('evidence.step2')}>
      <p class="quiet">{say('evidence.optionsHint')}</p>
      <div class="audit-options">
        {(['policy', 'eventLog'] as const).map((name) => (
          <FileField
            key={name}
            label={say(`evidence.${name}`)}
            file={input[name]}
            onFile={(file) => onChange({ [name]: file })}
          />
        ))}
      </div>
      <Form onValues={onVerify}>
        <Field label={say('evidence.nonce')}>
          <input
            value={input.nonce}
            spellcheck={false}
            onInput={(event) => onChange({ nonce: event.currentTarget.value })}
          />
        </Field>
        <Field
          label={`${say('evidence.as-of')} (${Intl.DateTimeFormat().resolvedOptions().timeZone})`}
        >
          <input
            type="datetime-local"
            min="1971-01-01T00:00"
            max="9998-12-31T00:00"
            value={input.asOf}
            onInput={(event) => onChange({ asOf: event.currentTarget.value })}
          />
        </Field>
        <button class="primary">{say('screen.proof')}</button>
      </Form>
    </Card>
  );
}

export function EvidenceScreen() {
  const [input, setInput] = useKept(kept.input, noInput);
  const result = useTask<VerifiedEvidence>(kept.result);
  const onChange: FieldsProps['onChange'] = (change) => {
    setInput((before) => ({ ...before, ...change }));
    if (result.value ?? result.error ?? result.busy) result.clear();
  };
  return (
    <>
      {!isSaved && <p class="notice warn">{say('servedForm')}</p>}
      <div class="pair">
        <EvidenceFiles input={input} onChange={onChange} />
        <EvidenceOptions
          input={input}
          onChange={onChange}
          onVerify={() => result.run(() => verifyEvidence(input))}
        />
      </div>
      <Progress of={result} />
      {result.value && <EvidenceReport of={result.value} />}
    </>
  );
}
