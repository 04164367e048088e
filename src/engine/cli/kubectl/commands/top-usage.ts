/** `kubectl top node` and `top pod` where somebody serves the metrics. Models kubectl pkg/cmd/top/top_node.go and top_pod.go. */
import { virtualTimeOf } from '../../../../kube/notation/time.ts';
import { formatDurationUs } from '../../../../base/go/duration.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { KubeList, KubeObject } from '../../../../kube/json/value.ts';
import { type CommandLine, isOn, namespaceOf, valueOfFlag } from '../command-line.ts';
import { namesError } from '../path-segments.ts';
import { ask, fail, JSON_OR_ANY, print, printNotice, TYPED } from '../script.ts';
import { bodyOf, codeOf, failureOf } from '../status-text.ts';
import type { Answer, Script, Shell, Step } from '../types.ts';
import { type NodeMetrics, nodeTable, type PodMetrics, podTable } from './usage-table.ts';

const METRICS = '/apis/metrics.k8s.io/v1beta1';
/** So old a Pod has metrics, if all is well. */
const DELAY_IN_US = 120_000_000;

interface Failed {
  readonly error: string;
}

function selectors(line: CommandLine): readonly (readonly [string, string])[] {
  return (
    [
      ['labelSelector', valueOfFlag(line, 'selector')],
      ['fieldSelector', valueOfFlag(line, 'field-selector')],
    ] as const
  ).filter(([, text]) => text !== '');
}

/** kube-apiserver knows whose API it is, and nobody answers there: client-go has its own words for that. Models errors.NewGenericServerResponse. */
function unserved(answer: Answer, path: string): string | undefined {
  if (codeOf(answer) !== 503 || typeof bodyOf<unknown>(answer) !== 'string') return undefined;
  const resource = `${path.slice(path.lastIndexOf('/') + 1)}.metrics.k8s.io`;
  return `Error from server (ServiceUnavailable): the server is currently unable to handle the request (get ${resource})`;
}

/** One object, or all that the line selects. */
function* read<T extends KubeObject>(
  line: CommandLine,
  path: string,
  accept: string,
): Step<{ readonly items: readonly T[]; readonly atUs: number } | Failed> {
  const name = line.args[0] || undefined;
  const invalid = name && namesError([name]);
  if (invalid) return { error: invalid };
  const answer = yield* ask({
    method: 'GET',
    path: name === undefined ? path : `${path}/${name}`,
    query: name === undefined ? selectors(line) : [],
    accept,
  });
  const error = unserved(answer, path) ?? failureOf(answer);
  if (error !== undefined) return { error };
  const body = bodyOf<T & KubeList<T>>(answer);
  return { items: name === undefined ? (body.items ?? []) : [body], atUs: answer.atUs };
}

/** What is wrong with the line itself. */
function misuse(line: CommandLine): string | undefined {
  if (!['', 'cpu', 'memory'].includes(valueOfFlag(line, 'sort-by')))
    return 'error: --sort-by accepts only cpu or memory';
  if (line.args.length === 0 || selectors(line).length === 0) return undefined;
  return `error: only one of NAME or ${line.command.name === 'top node' ? '--selector' : 'selector'} can be provided`;
}

const optionsOf = (line: CommandLine) => ({
  sortBy: valueOfFlag(line, 'sort-by'),
  noHeaders: isOn(line, 'no-headers'),
});

function* topNode(line: CommandLine): Script {
  const metrics = yield* read<NodeMetrics>(line, `${METRICS}/nodes`, JSON_OR_ANY);
  if ('error' in metrics) return yield* fail(metrics.error);
  if (metrics.items.length === 0) return yield* fail('error: metrics not available yet');
  const nodes = yield* read<Node>(line, '/api/v1/nodes', TYPED);
  if ('error' in nodes) return yield* fail(nodes.error);
  const allocatable = new Map(
    nodes.items.map(({ metadata, status }) => [metadata.name ?? '', status?.allocatable ?? {}] as const),
  );
  yield* print(nodeTable(metrics.items, allocatable, optionsOf(line)));
  return 0;
}

/** Why there are no metrics of any Pod that was asked for; undefined when there is no such Pod. */
function* whyNone(line: CommandLine, { epochSeconds }: Shell): Step<string | undefined> {
  const pods = yield* read<KubeObject>(line, `/api/v1/namespaces/${namespaceOf(line)}/pods`, TYPED);
  if ('error' in pods) return pods.error;
  if (pods.items.length === 0) return undefined;
  for (const { metadata } of pods.items) {
    const ageInUs = pods.atUs - (virtualTimeOf(metadata.creationTimestamp, epochSeconds) ?? pods.atUs);
    if (ageInUs > DELAY_IN_US)
      return `error: Metrics not available for pod ${metadata.namespace}/${metadata.name}, age: ${formatDurationUs(ageInUs - (ageInUs % 1_000_000))}`;
  }
  return 'error: metrics not available yet';
}

function* topPod(line: CommandLine, shell: Shell): Script {
  const withNamespace = isOn(line, 'all-namespaces');
  const path = withNamespace ? `${METRICS}/pods` : `${METRICS}/namespaces/${namespaceOf(line)}/pods`;
  const metrics = yield* read<PodMetrics>(line, path, JSON_OR_ANY);
  if ('error' in metrics) return yield* fail(metrics.error);
  if (metrics.items.length === 0) {
    const why = yield* whyNone(line, shell);
    if (why !== undefined) return yield* fail(why);
    const where = withNamespace ? '' : ` in ${namespaceOf(line)} namespace.`;
    yield* printNotice(`No resources found${where}`);
    return 0;
  }
  const withContainers = isOn(line, 'containers');
  yield* print(podTable(metrics.items, { ...optionsOf(line), withNamespace, withContainers }));
  return 0;
}

/** The part of `kubectl top` behind the question whether there are metrics at all. */
export function* topUsage(line: CommandLine, shell: Shell): Script {
  const wrong = misuse(line);
  if (wrong !== undefined) return yield* fail(wrong);
  return yield* line.command.name === 'top node' ? topNode(line) : topPod(line, shell);
}
