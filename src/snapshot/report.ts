/** The result for a snapshot as plain data, which `--format json` prints. */
import { groupBy } from '../base/collections/group-by.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import { codeList } from '../diagnosis/objects.ts';
import { obstacleSentence } from '../diagnosis/rules/scheduling/evidence.ts';
import { keyOf } from '../kube/json/value.ts';
import type { Pod } from '../kube/types/pod.ts';
import type { Text } from '../protocol/text.ts';
import { explainPod } from '../scheduling/explain.ts';
import type { Explanation, NodeObstacles, Obstacle } from '../scheduling/explanation.ts';
import { notesOn } from '../scheduling/facts.ts';
import { groupedByObstacles, possibleNodesOf } from '../scheduling/groups.ts';
import type { Shell } from '../scheduling/remedies/shells.ts';
import {
  type Assessment,
  assess,
  commandOf,
  pendingIn,
  remediesFor,
  type Replicas,
  verdictKeyOf,
} from './pending.ts';
import { restartsIn } from './restarts.ts';
import type { ClusterSnapshot } from './snapshot.ts';
import { inEnglish, text } from './texts.ts';

export interface NodeGroup {
  readonly count: number;
  /** The nearest miss is first. */
  readonly nodes: readonly string[];
  readonly obstacles: readonly (Pick<Obstacle, 'kind' | 'plugin' | 'reason'> & { readonly detail: string })[];
}

export interface PodReport extends Pick<Assessment, 'comparison'> {
  readonly namespace: string;
  readonly name: string;
  readonly result: 'unschedulable' | 'preempts' | 'waits' | 'fits' | 'gated' | 'unknown';
  readonly message: string | null;
  readonly recordedMessage: string | null;
  readonly notes: readonly string[];
  /** The Pod whose entry has the same groups, and for a replica also the remedies. */
  readonly sameAs?: string;
  readonly nearestMiss?: string | null;
  readonly groups?: readonly NodeGroup[];
  /** Null if the search was skipped. */
  readonly remedies?:
    | readonly (Readonly<Record<'title' | 'sideEffect' | 'command', string>> & {
        readonly nodes: readonly string[];
      })[]
    | null;
}

export interface SnapshotReport {
  readonly formatVersion: 1;
  readonly nodeCount: number;
  readonly podCount: number;
  readonly notes: readonly string[];
  readonly pending: readonly PodReport[];
  readonly otherProblems: readonly (Readonly<Record<'symptom' | 'command', string>> & {
    readonly cause: string | null;
    readonly evidence: readonly string[];
  })[];
}

/** A search takes time in proportion to the nodes, so a larger cluster gets fewer. */
const SEARCHED_NODES_MAX = 60_000;
const ALIKE_MAX = 5;

export function nodeGroupsOf(
  nodes: readonly NodeObstacles[],
  say: (text: Text) => string,
): readonly NodeGroup[] {
  return groupedByObstacles(nodes).map((group) => ({
    count: group.length,
    nodes: group.map(({ name }) => name),
    obstacles: group[0].obstacles.map(({ kind, plugin, reason }, i) => {
      const sentence = obstacleSentence(
        group.map(({ obstacles }) => obstacles[i] as Obstacle),
        '',
      );
      return { kind, plugin, reason, detail: say(sentence).replace(/^[:：] ?/, '') };
    }),
  }));
}

function resultOf(
  { held, nodes, best, preemption }: Explanation,
  { isReliable, needsRemedy }: Assessment,
): PodReport['result'] {
  if (held === 'gated') return 'gated';
  if (nodes.length === 0 && !needsRemedy) return 'unknown';
  if (best.length > 0) return isReliable ? 'fits' : 'unknown';
  if (!needsRemedy) return 'waits';
  return preemption ? 'preempts' : 'unschedulable';
}

/** The caveats have their own sentence about resource claims. */
export const notesOf = ({ notes }: Explanation, { caveats }: Assessment): readonly Text[] => [
  ...caveats,
  ...notes.filter(({ code }) => !code.endsWith('resource-claims')),
];

const remedyReportsOn = (snapshot: ClusterSnapshot, pod: Pod, shell: Shell): PodReport['remedies'] =>
  remediesFor(snapshot, pod).map((remedy) => ({
    title: remedy.changes.map(({ title }) => inEnglish(title)).join(' + '),
    sideEffect: inEnglish(remedy.sideEffect),
    nodes: possibleNodesOf(remedy.after),
    command: commandOf(remedy, shell),
  }));

/** `alike` are workloads with the same verdicts. Hundreds of Jobs can be, so only the first few are spelled out. */
function reportsOn(
  snapshot: ClusterSnapshot,
  alike: readonly Replicas[],
  maySearch: () => boolean,
  shell: Shell,
): readonly PodReport[] {
  const [model] = alike[0] as Replicas;
  const shared = explainPod(snapshot.cluster, model);
  const groups = nodeGroupsOf(shared.nodes, inEnglish);
  const nearestMiss = (shared.best.length === 0 && groups[0]?.nodes[0]) || null;
  return alike.flatMap((pods, i) => {
    const [first] = pods;
    const isSpelledOut = i < ALIKE_MAX;
    const notes = i === 0 ? shared.notes : isSpelledOut ? notesOn(snapshot.cluster, first, shared.nodes) : [];
    const details = isSpelledOut
      ? { nearestMiss, groups, remedies: maySearch() ? remedyReportsOn(snapshot, first, shell) : null }
      : { sameAs: keyOf(model), remedies: null };
    return pods.map((pod) => {
      const assessment = assess(snapshot, pod);
      return {
        namespace: pod.metadata.namespace ?? '',
        name: pod.metadata.name ?? '',
        result: resultOf(shared, assessment),
        message: assessment.message || null,
        recordedMessage: assessment.recorded || null,
        comparison: assessment.comparison,
        notes: notesOf({ ...shared, notes }, assessment).map(inEnglish),
        ...(pod === first || !isSpelledOut ? details : { sameAs: keyOf(first) }),
      };
    });
  });
}

function otherProblemsIn(snapshot: ClusterSnapshot): SnapshotReport['otherProblems'] {
  const pending = new Set(snapshot.cluster.pending.map((pod) => `pods/${keyOf(pod)}`));
  // The unscheduled Pods have their own section.
  const rules = snapshot.rules?.map((rule) => ({
    ...rule,
    check: (subject: string) => (pending.has(subject) ? undefined : rule.check(subject, snapshot)),
  }));
  return diagnose({ ...snapshot, rules }).flatMap(({ links, rootCause }) =>
    links.slice(-1).map(({ claim, evidence, command }) => ({
      symptom: inEnglish(claim),
      evidence: evidence.map((one) => ('text' in one ? inEnglish(one.text) : `${one.label}: ${one.quote}`)),
      cause: rootCause.isUnknown ? null : inEnglish(rootCause.text),
      command,
    })),
  );
}

export function snapshotNotesOf(snapshot: ClusterSnapshot): readonly Text[] {
  const { gaps, ignoredKinds } = snapshot;
  const restarted = [...restartsIn(snapshot).keys()];
  return [
    ...gaps,
    ...(ignoredKinds.length > 0 ? [text('snapshot.gap.ignored', { kinds: ignoredKinds.join(', ') })] : []),
    ...(restarted.length > 0 ? [text('snapshot.restarted', { nodes: codeList(restarted) })] : []),
  ];
}

/** `only` limits the report to these Pods. */
export function reportOf(
  snapshot: ClusterSnapshot,
  only?: readonly Replicas[],
  shell: Shell = 'posix',
): SnapshotReport {
  const nodeCount = snapshot.objects.list('nodes').length;
  let searchCount = 0;
  const maySearch = () => nodeCount * searchCount++ < SEARCHED_NODES_MAX;
  const alike = groupBy(only ?? pendingIn(snapshot), ([pod]) => verdictKeyOf(snapshot, pod));
  return {
    formatVersion: 1,
    nodeCount,
    podCount: snapshot.objects.list('pods').length,
    notes: snapshotNotesOf(snapshot).map(inEnglish),
    pending: [...alike.values()].flatMap((workloads) => reportsOn(snapshot, workloads, maySearch, shell)),
    otherProblems: only ? [] : otherProblemsIn(snapshot),
  };
}
