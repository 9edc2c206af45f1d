// The first screen of a saved page: one way in for each kind of user.
import { say } from '../words/language';

export function HomeScreen() {
  return (
    <div class="pair">
      {(['key', 'stocktake', 'fleet', 'proof'] as const).map((screen) => (
        <a key={screen} class="card task" href={`#/${screen}`}>
          <h2>{say(`home.${screen}`)}</h2>
          <p>{say(`home.${screen}.hint`)}</p>
        </a>
      ))}
    </div>
  );
}
