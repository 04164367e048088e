/** What a record's reader has received, and why it is expected to act on it. */
import { stringIn } from '../../../kube/relations/fields.ts';
import { resourceOfKey } from '../../../kube/relations/object-index.ts';
import { type Evidence, inferred, observedAll } from '../../../protocol/evidence.ts';
import { componentOf } from '../../cluster-model/components/map-element.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { watchEventsOf } from '../../trace/api-requests/watch-events.ts';
import { labelChangesOf } from './lines.ts';
import { at, type Link, versionOf } from './links.ts';
import type { Focus } from './sides.ts';
import { type Topic, TOPICS } from './topics.ts';

const scopeOf = ({ object: { metadata } }: Write): string =>
  metadata.namespace ? ` -n ${metadata.namespace}` : '';

/** Impersonates a ServiceAccount, or the first subject of a binding. */
function accessTestOf(write: Write): string | undefined {
  const { kind, metadata } = write.object;
  const list = `kubectl auth can-i --list${scopeOf(write)}`;
  if (kind === 'ServiceAccount')
    return `${list} --as=system:serviceaccount:${metadata.namespace}:${metadata.name}`;
  const [subject] = at(write.object, 'subjects[]');
  const name = stringIn(subject, 'name') ?? '';
  // Any other character would need quoting.
  if (!/^[\w@.:-]+$/.test(name)) return undefined;
  if (stringIn(subject, 'kind') === 'Group') return `${list} --as=test --as-group=${name}`;
  if (stringIn(subject, 'kind') === 'User') return `${list} --as=${name}`;
  return `${list} --as=system:serviceaccount:${stringIn(subject, 'namespace') ?? metadata.namespace}:${name}`;
}

function testOf(topic: Topic, write: Write): string | undefined {
  const { name, namespace = name } = write.object.metadata;
  const get = `kubectl get ${resourceOfKey(write.key)}${scopeOf(write)}`;
  switch (topic) {
    case 'account':
    case 'binding':
      return accessTestOf(write);
    case 'quota':
    case 'limits':
    case 'security':
      return `kubectl run test --image=nginx:1.27 -n ${namespace} --dry-run=server -o yaml`;
    case 'definition':
      return `kubectl get ${name}`;
    case 'custom':
      return get;
    case 'label':
      return labelChangesOf(write).map((label) => `${get} -l ${label.name}=${label.value}`)[0];
    default:
      return undefined;
  }
}

const sourcesIn = (links: readonly Link[]): readonly Evidence[] =>
  links.flatMap(({ card, next = [] }) => [...card.sources, ...sourcesIn(next)]);

/** A grant also rests on the bindings and roles around the record. */
export function readerInferenceOf(topic: Topic, { write, scene, left, right }: Focus): Evidence {
  const record = versionOf(write, scene);
  const test = testOf(topic, write);
  if (TOPICS[topic] !== 'authorization') return inferred('reader', [record], test);
  return inferred('authorization', [...new Set([record, ...sourcesIn([...left, ...right])])], test);
}

/** The watch events that have already brought the write to a reader on a node. */
export function deliveryOf(topic: Topic, { write, scene }: Focus): Evidence | undefined {
  const { trace, us } = scene.cluster;
  const isReader = (part: string) => {
    if (topic === 'ingress') return trace.viewStateAt(part, us)?.title === 'ingress-nginx';
    return componentOf(part) === (topic === 'policy' ? 'network-agent' : TOPICS[topic]);
  };
  return observedAll(watchEventsOf(trace, write.event).filter(({ to }) => isReader(to)));
}
