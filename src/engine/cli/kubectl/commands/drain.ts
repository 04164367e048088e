/** Models `kubectl drain`: pkg/cmd/drain and pkg/drain/drain.go. */
import { findResource, type Resource } from '../../../../kube/kinds/kinds.ts';
import { parseDurationUs } from '../../../../base/go/duration.ts';
import { parseSelector } from '../../../../kube/notation/labels.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { KubeList } from '../../../../kube/json/value.ts';
import { isOn, valueOfFlag, type CommandLine } from '../command-line.ts';
import { dryRunMark, dryRunOf } from '../output.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { ask, discover, fail, print, printNotice, sleepUntil, TYPED } from '../script.ts';
import { bodyOf, codeOf, failureOf, reasonOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { chosenNodes } from './chosen-nodes.ts';
import { cordonOrUncordon } from './cordon.ts';
import { choosePods, type DrainChoice, isOfDaemonSet } from './drain-filters.ts';

const PODS = findResource('pods') as Resource;
const LOOK_AGAIN_IN_US = 1_000_000;
/** After an eviction that a disruption budget forbids. */
const TRY_AGAIN_IN_US = 5_000_000;

const nameOf = (pod: Pod) => pod.metadata.name ?? '';
const namespaceOfPod = (pod: Pod) => pod.metadata.namespace ?? '';

function* podsOn(line: CommandLine, node: string): Step<DrainChoice> {
  const labels = valueOfFlag(line, 'pod-selector');
  const answer = yield* ask({
    method: 'GET',
    path: '/api/v1/pods',
    query: [
      ['fieldSelector', `spec.nodeName=${node}`],
      ...(labels === '' ? [] : [['labelSelector', labels] as const]),
      ['limit', '500'],
    ],
    accept: TYPED,
  });
  const reason = reasonOf(answer);
  if (reason !== undefined) return { pods: [], warning: '', errors: [reason] };
  const pods = bodyOf<KubeList<Pod>>(answer).items;
  const lost = new Map<Pod, string>();
  for (const pod of pods.filter(isOfDaemonSet)) {
    const set = yield* ask({
      method: 'GET',
      path: `/apis/apps/v1/namespaces/${namespaceOfPod(pod)}/daemonsets/${controllerOf(pod)?.name ?? ''}`,
      accept: TYPED,
    });
    const why = reasonOf(set);
    if (why !== undefined) lost.set(pod, why);
  }
  return choosePods(line, pods, lost);
}

interface Eviction {
  readonly pod: Pod;
  /** asking: the server has not agreed yet. leaving: it has, and the Pod is still there. */
  readonly phase: 'asking' | 'leaving';
  readonly dueUs: number;
}

/** Asks the server to let one Pod go, or deletes it with --disable-eviction. */
function* askForEviction(line: CommandLine, pod: Pod): Step<Eviction | string | undefined> {
  const grace = valueOfFlag(line, 'grace-period');
  const options = {
    ...(grace === '' || Number(grace) < 0 ? {} : { gracePeriodSeconds: Number(grace) }),
    ...(dryRunOf(line) === 'server' ? { dryRun: ['All'] } : {}),
  };
  const [name, namespace] = [nameOf(pod), namespaceOfPod(pod)];
  const deletes = isOn(line, 'disable-eviction');
  if (!deletes) yield* print(`evicting pod ${namespace}/${name}${dryRunMark(line)}`);
  const answer = yield* ask({
    method: deletes ? 'DELETE' : 'POST',
    path: pathOf({ resource: PODS, name }, namespace, deletes ? '' : 'eviction'),
    accept: TYPED,
    body: deletes
      ? { kind: 'DeleteOptions', apiVersion: 'v1', ...options }
      : {
          kind: 'Eviction',
          apiVersion: 'policy/v1',
          metadata: { name, namespace },
          deleteOptions: options,
        },
    subject: subjectOf(PODS, namespace, name),
  });
  const reason = reasonOf(answer);
  if (reason === undefined) return { pod, phase: 'leaving', dueUs: answer.atUs };
  if (codeOf(answer) === 404) return undefined;
  const failed = `error when evicting pods/${JSON.stringify(name)} -n ${JSON.stringify(namespace)}`;
  if (codeOf(answer) !== 429) return `${failed}: ${reason}`;
  yield* print(`${failed} (will retry after 5s): ${reason}`, 'stderr');
  return { pod, phase: 'asking', dueUs: answer.atUs + TRY_AGAIN_IN_US };
}

/** Looks whether a Pod has gone. */
function* lookFor(line: CommandLine, eviction: Eviction): Step<Eviction | string | undefined> {
  const { pod } = eviction;
  const [name, namespace] = [nameOf(pod), namespaceOfPod(pod)];
  const answer = yield* ask({
    method: 'GET',
    path: pathOf({ resource: PODS, name }, namespace),
    accept: TYPED,
    subject: subjectOf(PODS, namespace, name),
  });
  const isGone =
    codeOf(answer) === 404 ||
    (failureOf(answer) === undefined && bodyOf<Pod>(answer).metadata.uid !== pod.metadata.uid);
  if (isGone) {
    yield* print(`pod/${name} ${isOn(line, 'disable-eviction') ? 'deleted' : 'evicted'}`);
    return undefined;
  }
  const reason = reasonOf(answer);
  return reason === undefined
    ? { ...eviction, dueUs: answer.atUs + LOOK_AGAIN_IN_US }
    : `error when waiting for pod ${JSON.stringify(name)} in namespace ${JSON.stringify(namespace)} to terminate: ${reason}`;
}

/** The next step of an eviction. */
function stepOf(line: CommandLine, eviction: Eviction): Step<Eviction | string | undefined> {
  return eviction.phase === 'asking' ? askForEviction(line, eviction.pod) : lookFor(line, eviction);
}

/** Evicts all at once, and stays until they are gone. */
function* evictAll(line: CommandLine, pods: readonly Pod[], untilUs: number): Step<readonly string[]> {
  const errors: string[] = [];
  let open: readonly Eviction[] = pods.map((pod) => ({ pod, phase: 'asking', dueUs: 0 }));
  for (let nowUs = 0; open.length > 0;) {
    const next: Eviction[] = [];
    for (const eviction of open) {
      const result = eviction.dueUs > nowUs ? eviction : yield* stepOf(line, eviction);
      if (typeof result === 'string') errors.push(result);
      else if (result && dryRunOf(line) !== 'server') next.push(result);
    }
    open = next;
    if (open.length > 0) nowUs = yield* sleepUntil(Math.min(...open.map(({ dueUs }) => dueUs)));
    if (nowUs >= untilUs) return [...errors, ...open.map(({ pod }) => overdue(line, pod))];
  }
  return errors;
}

function overdue(line: CommandLine, pod: Pod): string {
  return `error when evicting pods/${JSON.stringify(nameOf(pod))} -n ${JSON.stringify(namespaceOfPod(pod))}: global timeout reached: ${valueOfFlag(line, 'timeout')}`;
}

function* drainOne(line: CommandLine, node: string, untilUs: number): Step<readonly string[]> {
  const { pods, warning, errors } = yield* podsOn(line, node);
  if (errors.length > 0) return errors;
  if (warning !== '') yield* printNotice(`Warning: ${warning}`);
  if (dryRunOf(line) === 'client') {
    for (const pod of pods) yield* print(`evicting pod ${namespaceOfPod(pod)}/${nameOf(pod)} (dry run)`);
    return [];
  }
  if (pods.length === 0) return [];
  if (!isOn(line, 'disable-eviction')) yield* ask({ method: 'GET', path: '/api/v1', accept: TYPED });
  return yield* evictAll(line, pods, untilUs);
}

function lineError(line: CommandLine): string | undefined {
  const usage = "\nSee 'kubectl drain -h' for help and examples";
  if (line.args.length === 0 && !line.flags.has('selector')) return `USAGE: drain NODE [flags]${usage}`;
  if (line.args.length > 0 && valueOfFlag(line, 'selector') !== '')
    return `error: cannot specify both a node name and a --selector option${usage}`;
  return typeof parseSelector(valueOfFlag(line, 'pod-selector')) === 'string'
    ? '--pod-selector=<pod_selector> must be a valid label selector'
    : undefined;
}

/** kubectl drain NODE. */
export function* drain(line: CommandLine, shell: Shell): Script {
  const wrong = lineError(line);
  if (wrong !== undefined) return yield* fail(`error: ${wrong}`);
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  const { nodes, failures } = yield* chosenNodes(line, line.args, false);
  if (failures.length > 0) return yield* fail(failures.join('\n'));
  for (const node of nodes) yield* cordonOrUncordon(line, node, true);
  const timeoutInUs = parseDurationUs(valueOfFlag(line, 'timeout') || '0s') ?? 0;
  const untilUs = timeoutInUs === 0 ? Number.POSITIVE_INFINITY : shell.startedAtUs + timeoutInUs;
  const left: string[] = [];
  const errors: string[] = [];
  for (const node of nodes) {
    const name = node.metadata.name ?? '';
    const failed = yield* drainOne(line, name, untilUs);
    if (failed.length === 0) {
      yield* print(`node/${name} drained${dryRunMark(line)}`);
      continue;
    }
    const text = failed.length === 1 ? failed[0] : `[${failed.join(', ')}]`;
    yield* print(
      `error: unable to drain node ${JSON.stringify(name)} due to error: ${text}, continuing command...`,
      'stderr',
    );
    left.push(name);
    errors.push(...failed);
  }
  if (left.length > 0)
    yield* print(
      `There are pending nodes to be drained:\n${left.map((name) => ` ${name}`).join('\n')}`,
      'stderr',
    );
  for (const error of errors) yield* print(error, 'stderr');
  return errors.length > 0 ? 1 : 0;
}
