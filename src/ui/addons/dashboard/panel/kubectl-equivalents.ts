/** The kubectl command for each dashboard click. It sends the same requests, apart from the token. */
import { findResource, type Resource } from '../../../../kube/kinds/kinds.ts';
import type { DashboardClick } from '../../../../protocol/addons/dashboard.ts';

/** A word as a shell reads it back. */
const quoted = (word: string): string =>
  /^[\w./:=@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

const inNamespace = (namespace: string): string =>
  namespace === '' || namespace === 'default' ? '' : ` -n ${namespace}`;

/** `deployment`, or a custom kind by its whole name. */
const singular = (resource: Resource | undefined, word: string): string => resource?.singular ?? word;

function listLine(word: string, namespace: string): string {
  const resource = findResource(word);
  const all = namespace === '' && resource?.namespaced !== false ? ' -A' : inNamespace(namespace);
  return `kubectl get ${resource?.plural ?? word}${all}`;
}

/** The line for kubectl that does what the click does; empty when there is none. */
export function kubectlEquivalent({ do: deed, on, value }: DashboardClick): string {
  const [word = '', ...where] = on.split('/');
  if (deed === 'sign-in') return on === '' ? '' : `kubectl create token ${where[0] ?? ''} -n ${word}`;
  if (deed === 'sign-out' || word === '') return '';
  if (deed === 'list') return listLine(word, where[0] ?? '');
  const name = where.at(-1) ?? '';
  const place = inNamespace(where.length > 1 ? (where[0] ?? '') : '');
  const object = `${singular(findResource(word), word)} ${name}${place}`;
  switch (deed) {
    case 'scale':
      return `kubectl scale ${object} --replicas=${value}`;
    case 'edit':
      return `kubectl patch ${object} --type=merge -p ${quoted(value)}`;
    case 'delete':
      return `kubectl delete ${object}`;
    case 'logs':
      return `kubectl logs ${name}${place}${value === '' ? '' : ` -c ${value}`} --tail=100 -f`;
    case 'exec': {
      const [container = '', ...line] = value.split(' ');
      return `kubectl exec ${name}${place} -c ${container} -- sh -c ${quoted(line.join(' '))}`;
    }
    default:
      return `kubectl get ${object} -o yaml`;
  }
}
