/** Names a saved cluster so that the user recognizes it. */
import type { Action } from '../../../protocol/action.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { SavedCluster } from '../../storage/saved-clusters.ts';

const NAMES_MAX = 3;

/** Each captures the name of what a command creates, or of the file that it applies. */
const CREATES = [
  /\b(?:run|helm (?:install|upgrade --install)) +([a-z\d][\w.-]*)/g,
  /\bcreate +(?:(?:secret|service|svc) +)?[a-z][\w-]* +([a-z\d][\w.-]*)/g,
  /\b(?:apply|create) +-[fk] +(?:\S*\/)?([\w.-]*\w)\/?(?= |$)/g,
];

function namesIn(action: Action): readonly string[] {
  if (action.kind !== 'kubectl' || /--dry-run/.test(action.line)) return [];
  const [line = ''] = action.line.split('\n');
  return CREATES.flatMap((pattern) => [...line.matchAll(pattern)].map(([, name = '']) => name));
}

/** Unless it has a name, a cluster is called after the latest things that were created in it. */
export function savedClusterName({ name, origin, actions }: SavedCluster, t: Translate): string {
  if (name !== undefined) return name;
  if (origin === 'sample') return t('clusters.sample');
  const names = [...new Set(actions.flatMap(namesIn).toReversed())];
  if (names.length === 0) return t(actions.length === 0 ? 'clusters.empty' : 'clusters.unnamed');
  return [...names.slice(0, NAMES_MAX), ...(names.length > NAMES_MAX ? ['…'] : [])].join(', ');
}
