/** Debugs a Pod with an ephemeral container or in a copy, or a node with a new Pod. Models pkg/cmd/debug. */
import { fnv1a32 } from '../../../../base/hashing/hash.ts';
import { parseImageReference } from '../../../../kube/notation/image-reference.ts';
import { SUFFIX_ALPHABET } from '../../../../kube/notation/names.ts';
import { containerStatusOf } from '../../../../kube/pods/pod-status.ts';
import type { Container, Pod } from '../../../../kube/types/pod.ts';
import { type CommandLine, isOn, listOfFlag, namespaceOf, valueOfFlag } from '../command-line.ts';
import { type Found, visitObjects } from '../objects.ts';
import { namesError } from '../path-segments.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { missingArgument } from '../results.ts';
import { ask, endWithErrors, fail, JSON_OR_ANY, print, printNotice, STRATEGIC_PATCH } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { attachTo } from './attach.ts';
import { nodeDebugSpec, PROFILES, withProfile } from './debug-profiles.ts';
import { PODS } from './pods-of-object.ts';
import { postObject } from './post.ts';
import { watchUntil } from './watch-until.ts';

/** The container to attach to, which is empty if there is none, or an error message. */
type Outcome = { readonly pod: string; readonly container: string } | string;

const profileOf = (line: CommandLine) => valueOfFlag(line, 'profile') || 'general';

const pairsOf = (line: CommandLine, flag: string) =>
  listOfFlag(line, flag).map(
    (pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)] as const,
  );

function modeError(line: CommandLine): string | undefined {
  const has = (flag: string) => line.flags.has(flag);
  if (!has('copy-to')) {
    const misplaced = ['replace', 'same-node', 'set-image'].find(has);
    if (misplaced) return `--${misplaced} may only be used with --copy-to.`;
    return has('image')
      ? undefined
      : missingArgument('you must specify --image when not using --copy-to.', '--image');
  }
  const hasCommand = line.rest.length > 0;
  if (!has('image') && !has('set-image') && !hasCommand)
    return 'you must specify --image, --set-image or command arguments.';
  if (hasCommand && !has('container') && !has('image'))
    return 'you must specify an existing container or a new image when specifying args.';
  return has('target')
    ? '--target is incompatible with --copy-to. Use --share-processes instead.'
    : undefined;
}

function usageError(line: CommandLine): string | undefined {
  const image = valueOfFlag(line, 'image');
  const malformed = ['env', 'set-image']
    .flatMap((flag) => listOfFlag(line, flag))
    .find((pair) => !pair.includes('='));
  if (malformed !== undefined) return `${malformed} must be formatted as key=value`;
  if (PROFILES[profileOf(line)] === undefined) return `unknown profile: ${profileOf(line)}`;
  if (image !== '' && typeof parseImageReference(image) === 'string')
    return `invalid image name ${JSON.stringify(image)}: invalid reference format`;
  if (isOn(line, 'tty') && !isOn(line, 'stdin'))
    return '-i/--stdin is required for containers with -t/--tty=true';
  return (
    modeError(line) ??
    (line.args.length === 0 ? missingArgument('NAME or filename is required for debug') : undefined)
  );
}

/** Five characters that look random. A script must give the same result each time it is replayed. */
function nameSuffix({ startedAtUs, words }: Shell): string {
  const seed = `${startedAtUs} ${words.join(' ')}`;
  return Array.from(
    { length: 5 },
    (_, i) => SUFFIX_ALPHABET[fnv1a32(`${i} ${seed}`) % SUFFIX_ALPHABET.length],
  ).join('');
}

function* inform(line: CommandLine, text: string): Step<void> {
  if (!isOn(line, 'quiet')) yield* print(text);
}

function* containerName(line: CommandLine, shell: Shell): Step<string> {
  if (line.flags.has('container')) return valueOfFlag(line, 'container');
  const name = `debugger-${nameSuffix(shell)}`;
  yield* inform(line, `Defaulting debug container name to ${name}.`);
  return name;
}

/** A container with what the command line sets. */
function configured(line: CommandLine, container: Container): Container {
  const [image, imagePullPolicy] = [valueOfFlag(line, 'image'), valueOfFlag(line, 'image-pull-policy')];
  const env = pairsOf(line, 'env').map(([name, value]) => ({ name, value }));
  const { stdin: _stdin, tty: _tty, args, ...kept } = container;
  const command = isOn(line, 'arguments-only') ? { args: line.rest } : { command: line.rest };
  return {
    ...kept,
    ...(image !== '' && { image }),
    ...(imagePullPolicy !== '' && { imagePullPolicy }),
    ...(env.length > 0 && { env }),
    ...(line.rest.length > 0 ? command : args && { args }),
    ...(isOn(line, 'stdin') && { stdin: true }),
    ...(isOn(line, 'tty') && { tty: true }),
  };
}

function* addEphemeralContainer(line: CommandLine, shell: Shell, { metadata, spec }: Pod): Step<Outcome> {
  const { name: pod = '', namespace = '' } = metadata;
  const targetContainerName = valueOfFlag(line, 'target');
  if (targetContainerName !== '')
    yield* inform(
      line,
      `Targeting container "${targetContainerName}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
    );
  const name = yield* containerName(line, shell);
  const container = configured(line, { name, ...(targetContainerName !== '' && { targetContainerName }) });
  const order = [...(spec.ephemeralContainers ?? []), container].map((one) => ({ name: one.name }));
  const ephemeralContainers = [withProfile(container, profileOf(line))];
  const answer = yield* ask({
    method: 'PATCH',
    path: pathOf({ resource: PODS, name: pod }, namespace, 'ephemeralcontainers'),
    accept: JSON_OR_ANY,
    contentType: STRATEGIC_PATCH,
    body: { spec: { '$setElementOrder/ephemeralContainers': order, ephemeralContainers } },
    subject: subjectOf(PODS, namespace, pod),
  });
  return failureOf(answer) ?? { pod, container: name };
}

const createPod = (line: CommandLine, metadata: Pod['metadata'], spec: Pod['spec']) =>
  postObject(line, {
    object: { apiVersion: 'v1', kind: 'Pod', metadata, spec },
    manager: 'kubectl-debug',
    done: 'created',
    isSilent: true,
  });

/** Probes are dropped from a copy, so that they do not restart the container that is being debugged. */
function copiedContainers(line: CommandLine, { spec }: Pod): readonly Container[] {
  const images = new Map(pairsOf(line, 'set-image'));
  const dropped = ['liveness', 'readiness', 'startup']
    .filter((probe) => profileOf(line) !== 'legacy' && !isOn(line, `keep-${probe}`))
    .map((probe) => `${probe}Probe`);
  return spec.containers.map((container) => ({
    ...(Object.fromEntries(
      Object.entries(container).filter(([field]) => !dropped.includes(field)),
    ) as Container),
    image: images.get(container.name) ?? images.get('*') ?? container.image,
  }));
}

function* createCopy(
  line: CommandLine,
  original: Pod,
  containers: readonly Container[],
): Step<string | undefined> {
  const { name = '', namespace = '', labels, annotations } = original.metadata;
  const { ephemeralContainers: _ephemeral, nodeName, initContainers, ...spec } = original.spec;
  const metadata = {
    name: valueOfFlag(line, 'copy-to'),
    ...(isOn(line, 'keep-labels') && { labels }),
    ...(isOn(line, 'keep-annotations') && { annotations }),
  };
  const error = yield* createPod(line, metadata, {
    ...spec,
    containers,
    ...(initContainers && isOn(line, 'keep-init-containers', true) && { initContainers }),
    ...(isOn(line, 'same-node') && { nodeName }),
    shareProcessNamespace: isOn(line, 'share-processes', true),
  });
  if (error !== undefined || !isOn(line, 'replace')) return error;
  return failureOf(
    yield* ask({
      method: 'DELETE',
      path: pathOf({ resource: PODS, name }, namespace),
      accept: JSON_OR_ANY,
      body: { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0 },
      subject: subjectOf(PODS, namespace, name),
    }),
  );
}

function* debugCopy(line: CommandLine, shell: Shell, original: Pod): Step<Outcome> {
  const pod = valueOfFlag(line, 'copy-to');
  const copied = copiedContainers(line, original);
  const existing = copied.find(({ name }) => name === valueOfFlag(line, 'container'));
  if (existing === undefined && !line.flags.has('image')) {
    if (!line.flags.has('set-image')) return 'error: you must specify image when creating new container';
    return (yield* createCopy(line, original, copied)) ?? { pod, container: '' };
  }
  const base = existing ?? { name: yield* containerName(line, shell) };
  const debugged = withProfile(configured(line, base), profileOf(line));
  const containers = existing
    ? copied.map((one) => (one === existing ? debugged : one))
    : [...copied, debugged];
  return (yield* createCopy(line, original, containers)) ?? { pod, container: base.name };
}

function* debugNode(line: CommandLine, shell: Shell, node: string): Step<Outcome> {
  const pod = `node-debugger-${node}-${nameSuffix(shell)}`;
  const container = valueOfFlag(line, 'container') || 'debugger';
  yield* inform(line, `Creating debugging pod ${pod} with container ${container} on node ${node}.`);
  const metadata = { name: pod, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } };
  const spec = nodeDebugSpec(node, configured(line, { name: container }), profileOf(line));
  return (yield* createPod(line, metadata, spec)) ?? { pod, container };
}

/** Waits for the container, reporting why it does not start, and attaches to it. */
function* attachWhenStarted(line: CommandLine, shell: Shell, name: string, container: string): Script {
  for (let reported = ''; ;) {
    const answer = yield* watchUntil(
      { resource: PODS, namespace: namespaceOf(line), name },
      { kind: 'condition', condition: { kind: 'container', name: container, reported }, seen: false },
    );
    if (answer.kind !== 'followed' || !answer.object)
      return yield* fail(failureOf(answer) ?? `Error from server (NotFound): pods "${name}" not found`);
    const pod = answer.object as Pod;
    const waiting = containerStatusOf(pod, container)?.state?.waiting;
    const afterwards = { deletes: false, waitsForEnd: false, isQuiet: isOn(line, 'quiet') };
    if (waiting === undefined)
      return yield* attachTo(line, shell, { pod, container, afterwards, fromStart: true });
    reported = waiting.message ?? '';
    if (!afterwards.isQuiet) yield* printNotice(`Warning: container ${container}: ${reported}`);
  }
}

function* debugObject(line: CommandLine, shell: Shell, { object }: Found): Step<Outcome> {
  if (object.kind === 'Node') return yield* debugNode(line, shell, object.metadata.name ?? '');
  if (object.kind !== 'Pod')
    return `error: "${object.apiVersion}, Kind=${object.kind}" not supported by debug`;
  return yield* (line.flags.has('copy-to') ? debugCopy : addEphemeralContainer)(line, shell, object as Pod);
}

/** kubectl debug. */
export function* debug(line: CommandLine, shell: Shell): Script {
  const wrong = usageError(line);
  if (wrong !== undefined) return yield* fail(`error: ${wrong}`);
  const invalid = namesError(line.args.filter((name) => !name.includes('/')));
  if (invalid !== undefined) return yield* fail(invalid);
  const args = line.args.map((name) => (name.includes('/') ? name : `pods/${name}`));
  const started: Exclude<Outcome, string>[] = [];
  const problems = yield* visitObjects(line, shell, { args }, function* (found) {
    const outcome = yield* debugObject(line, shell, found);
    if (typeof outcome === 'string') return [outcome];
    started.push(outcome);
    return [];
  });
  const target = started.find(({ container }) => container !== '');
  if (problems.length > 0 || target === undefined || !isOn(line, 'attach', isOn(line, 'stdin')))
    return yield* endWithErrors(problems);
  return yield* attachWhenStarted(line, shell, target.pod, target.container);
}
