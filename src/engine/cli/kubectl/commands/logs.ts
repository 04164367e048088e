/** Models kubectl pkg/cmd/logs. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { parseDurationUs } from '../../../../base/go/duration.ts';
import type { KubeList, KubeObject } from '../../../../kube/json/value.ts';
import { singleQuoted } from '../../../shell/syntax/escapes.ts';
import { isOn, namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { prefixLines } from '../follow.ts';
import { MISSING_RESOURCES } from '../objects.ts';
import { pathOf, subjectOf, targetOf } from '../resource-args.ts';
import { missingArgument, raise } from '../results.ts';
import { ask, discover, fail, followStream, JSON_OR_ANY, print, printNotice } from '../script.ts';
import { bodyOf, codeOf, failureOf, reasonOf } from '../status-text.ts';
import type { Answer, CommandRequest, Script, Shell, Step } from '../types.ts';
import { PODS, podsOfObject } from './pods-of-object.ts';

/** A Pod by its name, or those of a workload; a text is why there are none. */
function* podsFor(line: CommandLine): Step<readonly Pod[] | string> {
  const namespace = namespaceOf(line);
  const [word = ''] = line.args;
  const target = word === '' ? missingArgument(MISSING_RESOURCES) : targetOf(word, PODS);
  if (typeof target === 'string') return target;
  const answer = yield* ask({
    method: 'GET',
    path: pathOf(target, namespace),
    accept: JSON_OR_ANY,
    subject: subjectOf(target.resource, namespace, target.name),
  });
  const failure = failureOf(answer);
  if (failure !== undefined)
    return codeOf(answer) === 404
      ? `${failure.replace('Error from server', 'error: error from server')} in namespace "${namespace}"`
      : failure;
  if (target.resource === PODS) return [bodyOf<Pod>(answer)];
  const { kind } = target.resource;
  const wish = { namespace, accept: JSON_OR_ANY, purpose: 'logs' } as const;
  const pods = yield* podsOfObject(bodyOf<KubeObject>(answer), kind, wish);
  if (typeof pods === 'string') return pods;
  const first = pods[0] as Pod;
  if (isOn(line, 'all-pods')) return pods;
  if (pods.length > 1) yield* printNotice(`Found ${pods.length} pods, using pod/${first.metadata.name}`);
  return [first];
}

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

/** The containers whose logs are meant; a text is why there are none. */
function* containersFor(line: CommandLine, pod: Pod): Step<readonly string[] | string> {
  const { containers, initContainers = [], ephemeralContainers = [] } = pod.spec;
  const names = containers.map(({ name }) => name);
  const all = [...initContainers, ...containers, ...ephemeralContainers].map(({ name }) => name);
  const shown = [
    ...names,
    ...ephemeralContainers.map(({ name }) => `${name} (ephem)`),
    ...initContainers.map(({ name }) => `${name} (init)`),
  ].join(', ');
  if (isOn(line, 'all-containers')) return all;
  const named = valueOfFlag(line, 'container') || line.args[1] || '';
  if (named !== '')
    return all.includes(named)
      ? [named]
      : raise(
          {
            kind: 'mismatch',
            field: 'containers',
            key: `pods/${pod.metadata.namespace}/${pod.metadata.name}`,
          },
          `error: container ${named} is not valid for pod ${pod.metadata.name} out of: ${shown}`,
        );
  const chosen = pod.metadata.annotations?.[DEFAULT_CONTAINER];
  if (chosen !== undefined && all.includes(chosen)) return [chosen];
  const first = names[0] ?? '';
  if (all.length > 1) yield* printNotice(`Defaulted container "${first}" out of: ${shown}`);
  return [first];
}

function logQuery(line: CommandLine, container: string): [string, string][] {
  const query: [string, string][] = [['container', container]];
  if (isOn(line, 'follow')) query.push(['follow', 'true']);
  if (isOn(line, 'previous')) query.push(['previous', 'true']);
  const since = parseDurationUs(valueOfFlag(line, 'since'));
  if (since !== undefined && since > 0) query.push(['sinceSeconds', String(Math.ceil(since / 1_000_000))]);
  if (valueOfFlag(line, 'tail') !== '' && valueOfFlag(line, 'tail') !== '-1')
    query.push(['tailLines', valueOfFlag(line, 'tail')]);
  if (isOn(line, 'timestamps')) query.push(['timestamps', 'true']);
  if (isOn(line, 'insecure-skip-tls-verify-backend')) query.push(['insecureSkipTLSVerifyBackend', 'true']);
  if (Number(valueOfFlag(line, 'limit-bytes')) > 0)
    query.push(['limitBytes', valueOfFlag(line, 'limit-bytes')]);
  if (line.flags.has('since-time')) query.push(['sinceTime', valueOfFlag(line, 'since-time')]);
  return query;
}

function logRequest(line: CommandLine, pod: Pod, container: string, tail = ''): CommandRequest {
  const namespace = namespaceOf(line);
  const name = pod.metadata.name ?? '';
  const query = logQuery(line, container);
  const limited: [string, string][] =
    tail === '' || query.some(([key]) => key === 'tailLines') ? query : [...query, ['tailLines', tail]];
  return {
    method: 'GET',
    path: pathOf({ resource: PODS, name }, namespace, 'log'),
    query: limited,
    accept: JSON_OR_ANY,
    subject: subjectOf(PODS, namespace, name),
  };
}

/** The Pods that `-l` selects. */
function* selectedPods(line: CommandLine): Step<readonly Pod[] | string> {
  const list = yield* ask({
    method: 'GET',
    path: pathOf({ resource: PODS, name: '' }, namespaceOf(line)),
    query: [['labelSelector', valueOfFlag(line, 'selector')]],
    accept: JSON_OR_ANY,
  });
  const broken = failureOf(list);
  if (broken !== undefined) return broken;
  const pods = bodyOf<KubeList<Pod>>(list).items;
  if (pods.length === 0) yield* printNotice(`No resources found in ${namespaceOf(line)} namespace.`);
  return pods;
}

interface Source {
  readonly pod: Pod;
  readonly container: string;
}

function prefixOf(line: CommandLine, { pod, container }: Source): string {
  return isOn(line, 'prefix') || isOn(line, 'all-pods')
    ? `[pod/${pod.metadata.name ?? ''}/${container}] `
    : '';
}

const tailOf = (line: CommandLine): string =>
  valueOfFlag(line, 'selector') === '' || line.flags.has('tail') ? '' : '10';

/** Prints what there is; of selected Pods the last ten lines. */
function* printLogs(line: CommandLine, sources: readonly Source[]): Script {
  for (const source of sources) {
    const answer = yield* ask(logRequest(line, source.pod, source.container, tailOf(line)));
    const failure = failureOf(answer);
    if (failure !== undefined && !isOn(line, 'ignore-errors')) return yield* fail(failure);
    const text =
      failure === undefined ? String(bodyOf<string | null>(answer) ?? '') : `error: ${reasonOf(answer)}`;
    const prefix = prefixOf(line, source);
    yield* print(prefix === '' ? text : prefixLines(text.trimEnd(), prefix));
  }
  return 0;
}

const CHOOSING_FLAGS = new Set(['selector', 'container', 'all-containers', 'all-pods', 'prefix']);

/** A command has one open request, so each container is followed by a kubectl of its own. */
function* followSeveral(line: CommandLine, sources: readonly Source[]): Script {
  const most = Number(valueOfFlag(line, 'max-log-requests') || 5);
  if (sources.length > most)
    return yield* fail(
      `error: you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${most}, use --max-log-requests to increase the limit`,
    );
  const flags = [...line.flags].flatMap(([name, values]) =>
    CHOOSING_FLAGS.has(name) ? [] : values.map((value) => singleQuoted(`--${name}=${value}`)),
  );
  const starts = sources.map(
    (source, i) =>
      `kubectl logs ${source.pod.metadata.name} -c ${source.container} --tail=${tailOf(line) || -1} --prefix=${prefixOf(line, source) !== ''} ${flags.join(' ')} & pid${i}=$!`,
  );
  const command = [
    ...starts,
    ...sources.map((_, i) => `wait $pid${i} || failed=1`),
    'exit ${failed:-0}',
  ].join('\n');
  const { code } = (yield { do: 'run shell', child: { command } }) as Extract<Answer, { kind: 'ran' }>;
  return isOn(line, 'ignore-errors') ? 0 : (code ?? 1);
}

const USAGE =
  "error: expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command\nSee 'kubectl logs -h' for help and examples";

/** kubectl logs. */
export function* logs(line: CommandLine, shell: Shell): Script {
  const isSelected = valueOfFlag(line, 'selector') !== '';
  if ((line.args.length === 0 && !isSelected) || line.args.length > 2)
    return yield* fail(missingArgument(USAGE));
  if (line.args.length > 0 && isSelected)
    return yield* fail(
      "error: only a selector (-l) or a POD name is allowed\nSee 'kubectl logs -h' for help and examples",
    );
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  const pods = isSelected ? yield* selectedPods(line) : yield* podsFor(line);
  if (typeof pods === 'string') return yield* fail(pods);
  const sources: Source[] = [];
  for (const pod of pods) {
    const containers = yield* containersFor(line, pod);
    if (typeof containers === 'string') return yield* fail(containers);
    sources.push(...containers.map((container) => ({ pod, container })));
  }
  const [only] = sources;
  if (!isOn(line, 'follow') || !only) return yield* printLogs(line, sources);
  if (sources.length > 1) return yield* followSeveral(line, sources);
  const request = logRequest(line, only.pod, only.container, tailOf(line));
  const failure = failureOf(
    yield* followStream(request, { kind: 'log', open: '', prefix: prefixOf(line, only) }),
  );
  return failure === undefined ? 0 : yield* fail(failure);
}
