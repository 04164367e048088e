/** The Pod and the container that `exec`, `attach` and `cp` mean. Models polymorphichelpers/attachablepodforobject.go and pkg/cmd/util/podcmd. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isOn, namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { pathOf, subjectOf, type Target, targetOf, targetsOf } from '../resource-args.ts';
import { raise } from '../results.ts';
import { ask, JSON_ONLY, printNotice } from '../script.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { CommandRequest, Step } from '../types.ts';
import { PODS, podsOfObject } from './pods-of-object.ts';

export interface Attachable {
  readonly pod: Pod;
  /** What the line names: the Pod, or what it stands behind. */
  readonly object: KubeObject;
  readonly kind: string;
}

function firstTarget(words: readonly string[]): Target | string {
  const found = words.length > 1 ? targetsOf(words) : undefined;
  return typeof found === 'string' ? found : (found?.targets[0] ?? targetOf(words[0] ?? '', PODS));
}

/** `web`, `pod/web`, `deploy/shop`; a text is why there is no Pod. */
export function* attachable(line: CommandLine, words: readonly string[]): Step<Attachable | string> {
  const namespace = namespaceOf(line);
  const target = firstTarget(words);
  if (typeof target === 'string') return target;
  const answer = yield* ask({
    method: 'GET',
    path: pathOf(target, namespace),
    accept: JSON_ONLY,
    subject: subjectOf(target.resource, namespace, target.name),
  });
  const failure = failureOf(answer);
  if (failure !== undefined) return failure;
  const object = bodyOf<KubeObject>(answer);
  const { kind } = target.resource;
  if (target.resource === PODS) return { pod: object as Pod, object, kind };
  const purpose = 'attach';
  const pods = yield* podsOfObject(object, kind, { namespace, accept: JSON_ONLY, purpose });
  return typeof pods === 'string' ? pods : { pod: pods[0] as Pod, object, kind };
}

/** The Pod alone. */
export function* attachablePod(line: CommandLine, words: readonly string[]): Step<Pod | string> {
  const found = yield* attachable(line, words);
  return typeof found === 'string' ? found : found.pod;
}

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

/** The name of the container that the line, the Pod's annotation or the order of containers says. */
export function* attachableContainer(
  line: CommandLine,
  { metadata, spec }: Pod,
): Step<{ readonly container: string } | { readonly error: string }> {
  const { containers, initContainers = [], ephemeralContainers = [] } = spec;
  const all = [...containers, ...initContainers, ...ephemeralContainers].map(({ name }) => name);
  const shown = [
    ...containers.map(({ name }) => name),
    ...ephemeralContainers.map(({ name }) => `${name} (ephem)`),
    ...initContainers.map(({ name }) => `${name} (init)`),
  ].join(', ');
  const named = valueOfFlag(line, 'container') || metadata.annotations?.[DEFAULT_CONTAINER] || '';
  if (named !== '' && !all.includes(named))
    return {
      error: raise(
        { kind: 'mismatch', field: 'containers', key: `pods/${metadata.namespace}/${metadata.name}` },
        `error: container ${named} is not valid for pod ${metadata.name} out of: ${shown}`,
      ),
    };
  const container = named === '' ? (containers[0]?.name ?? '') : named;
  if (named === '' && all.length > 1 && !isOn(line, 'quiet'))
    yield* printNotice(`Defaulted container "${container}" out of: ${shown}`);
  return { container };
}

/** The request for a stream to a container. */
export function streamRequest(
  kind: 'exec' | 'attach',
  { metadata }: Pod,
  container: string,
  options: { readonly command: readonly string[]; readonly stdin: boolean; readonly tty: boolean },
): CommandRequest {
  const { namespace = '', name = '' } = metadata;
  const { command, stdin, tty } = options;
  return {
    method: 'GET',
    path: pathOf({ resource: PODS, name }, namespace, kind),
    query: [
      ...command.map((word) => ['command', word] as const),
      ['container', container],
      ...(tty ? [] : [['stderr', 'true'] as const]),
      ...(stdin ? [['stdin', 'true'] as const] : []),
      ['stdout', 'true'],
      ...(tty ? [['tty', 'true'] as const] : []),
    ],
    accept: '',
    subject: subjectOf(PODS, namespace, name),
  };
}
