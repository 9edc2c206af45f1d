// The verdict on a confidential VM and its GPUs, with its limits and its parts.
import { timeText } from '../base/time';
import type { EvidenceVerdict, VirtualMachine } from '../core/evidence';
import type { VerifiedEvidence } from '../model/evidence';
import { Badge, Card, Headline, Row } from '../parts/blocks';
import { download } from '../parts/files';
import { say } from '../words/language';

/** Nothing is green, because a genuine guest may run any software. */
const tones = { genuine: 'plain', undecided: 'warn', refused: 'bad' } as const;

function Subject({ file, verdict }: { file: string; verdict: EvidenceVerdict }) {
  return (
    <>
      <Badge tone={tones[verdict]}>{say(`evidence.${verdict}`)}</Badge> <bdi>{file}</bdi>
    </>
  );
}

function ListCard({ title, items }: { title: string; items: string[] }) {
  if (items.length === 0) return null;
  return (
    <Card title={title}>
      <ul>
        {items.map((text, i) => (
          <li key={i}>{text}</li>
        ))}
      </ul>
    </Card>
  );
}

function Machine({ quote, processor, tcb, image, measurements, keys }: VirtualMachine) {
  const versions = Object.entries(tcb.versions).map(([name, version]) => `${name} ${version}`);
  const rows = [
    ['processor', processor],
    ['tcbStatus', tcb.status ?? say('evidence.notKnown')],
    ['advisories', tcb.advisories.join(', ')],
    ['tcbVersions', versions.join(', ')],
    ['image', image],
  ] as const;
  return (
    <Card title={say('evidence.vm')}>
      <Subject file={quote.file} verdict={quote.verdict} />
      <dl>
        {rows.map(
          ([name, value]) =>
            value && (
              <Row key={name} name={say(`evidence.${name}`)}>
                {value}
              </Row>
            ),
        )}
        {Object.entries({ ...measurements, ...keys }).map(([name, value]) => (
          <Row key={name} name={name}>
            <code>{value}</code>
          </Row>
        ))}
      </dl>
    </Card>
  );
}

export function EvidenceReport({ of }: { of: VerifiedEvidence }) {
  const { verdict, answer } = of;
  const mayBeOld = verdict === 'genuine' && !answer?.fresh;
  return (
    <>
      <Headline
        tone={tones[verdict]}
        text={say('evidence.headline', say(`evidence.${verdict}`), timeText(of.asOf))}
      >
        <p>{of.summary}</p>
        <p>
          {of.reason} {mayBeOld && say('evidence.mayBeOld')}
        </p>
        <button onClick={() => download('verdict.json', of.json)}>{say('evidence.save')}</button>
      </Headline>
      <ListCard title={say('evidence.limits')} items={verdict === 'refused' ? [] : of.notes} />
      <ListCard title={say('evidence.unchecked')} items={answer?.unchecked ?? []} />
      <ListCard title={say('evidence.skipped')} items={of.skipped} />
      {answer?.vms.map((vm, i) => (
        <Machine key={i} {...vm} />
      ))}
      <Card title={say('evidence.parts')}>
        {of.parts.map((part, i) => (
          <details key={i} open={part.verdict !== 'genuine'}>
            <summary>
              <Subject {...part} />
            </summary>
            <pre>{part.text}</pre>
          </details>
        ))}
      </Card>
    </>
  );
}
