// The first screen of a saved page: one way in for each kind of user.
import { say } from '../words/language';

const tasks = [
  'key',
  'stocktake',
  'dossier',
  'dossier/verify',
  'fleet',
  'proof',
  'evidence',
] as const;

export function HomeScreen() {
  return (
    <div class="pair">
      {tasks.map((path) => (
        <a key={path} class="card task" href={`#/${path}`}>
          <h2>{say(`home.${path}`)}</h2>
          <p>{say(`home.${path}.hint`)}</p>
        </a>
      ))}
    </div>
  );
}
