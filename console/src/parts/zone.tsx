// The choice between UTC and the browser's time zone.
import { chooseZone, chosenZone } from '../base/time';
import { say } from '../words/language';

export function ZoneChoice() {
  const choose = (zone: string) => {
    chooseZone(zone);
    dispatchEvent(new Event('hashchange'));
  };
  return (
    <select
      aria-label={say('timeZone')}
      value={chosenZone()}
      onChange={(event) => choose(event.currentTarget.value)}
    >
      <option value="utc">UTC</option>
      <option value="local">{say('localTime')}</option>
    </select>
  );
}
