// What both verifiers say of a bundle.
import { timeText } from '../base/time';
import type { CoreVerdict, Verdicts } from '../core/verdicts';
import { say } from '../words/language';
import { Badge, Headline } from './blocks';

const tones = { verified: 'good', consistent: 'warn', refused: 'bad' } as const;

function Statements({ statements }: Pick<CoreVerdict, 'statements'>) {
  return (
    <ul class="statements">
      {statements.map(({ level, text, as_of, forgeable }, i) => (
        <li key={i}>
          <Badge tone="plain">{level}</Badge>
          <div>
            <span lang="en">{text}</span>
            <small class="basis">
              {as_of && `${say('asOf')} ${timeText(Date.parse(as_of))}`}
              {forgeable && ` · ${say('forgeable')}`}
            </small>
          </div>
        </li>
      ))}
    </ul>
  );
}

export function Verdict({ core, second, agreement }: Verdicts) {
  if (agreement === 'disagree') {
    const why = second.verdict === 'refused' ? `${second.part}: ${second.why}` : '';
    return (
      <Headline tone="bad" text={say('verifiers.disagree')}>
        <p>
          C++: {say(`verdict.${core.verdict}`)}. {core.part} {core.reason.text}
        </p>
        <p>
          TypeScript: {say(`verdict.${second.verdict}`)}. {why}
        </p>
      </Headline>
    );
  }
  const holds = core.verdict !== 'refused';
  const isVerified = core.verdict === 'verified';
  // PROTOCOL §13.3: valid signatures on what is only reported earn no green.
  const isReported = core.trial || core.statements.some(({ forgeable }) => forgeable);
  return (
    <>
      <Headline
        tone={isVerified && isReported ? 'plain' : tones[core.verdict]}
        text={say(isVerified ? 'verdict.signatures' : `verdict.${core.verdict}`)}
      >
        {holds && <p>{core.summary}</p>}
        <p>
          {core.part && (
            <>
              <code>{core.part}</code>:{' '}
            </>
          )}
          {core.reason.text}
        </p>
        <p>
          {say(`verifiers.${agreement}`)}{' '}
          {holds && 'hasDevice' in second && second.hasDevice && say('verifiers.deviceOnly')}
        </p>
        {core.trial && <p>{say(core.metering_only ? 'meteringOnly' : 'trial')}</p>}
        {/[^0]/.test(core.charter) && (
          <p>
            {say('charter')} <code>{core.charter}</code>
          </p>
        )}
      </Headline>
      {holds && <Statements statements={core.statements} />}
      {holds && <p class="quiet">{say('notShown')}</p>}
    </>
  );
}
