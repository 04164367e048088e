/** The scheduler filters and scores the nodes for one Pod. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Decision } from '../../../../protocol/view-state.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { formatMemory, milliCpuToCores, shownResourceOf } from '../../../narration/decision/captions.ts';
import { type DecidedNode, nodesInOrder } from '../../../narration/decision/checks.ts';
import type { SchedulingCycle } from '../../../narration/decision/cycles.ts';
import { rejectionOf } from '../../model/rejection.ts';
import { hasPluginText, rankedRowsOf, scoreTableOf } from '../../model/scores.ts';
import { captionOf } from '../../story/captions.ts';
import type { Candidate, Ranking } from '../pose.ts';
import { isWatchEvent } from '../story/writes.ts';
import { nameOf } from '../views/names.ts';
import type { Motion } from './motion.ts';
import { watchTrail } from './sender.ts';

const ROWS_MAX = 4;

type Table = Pick<Ranking, 'candidates' | 'plugins' | 'footnote'>;

function usageOf(
  decision: Decision,
  { capacity, freeMilliCpu, freeMemoryInBytes }: DecidedNode,
): Candidate['usage'] {
  const resource = shownResourceOf(decision);
  const [field, free] =
    resource === 'cpu'
      ? (['milliCpu', freeMilliCpu] as const)
      : (['memoryInBytes', freeMemoryInBytes] as const);
  const total = capacity[field];
  return resource === 'nothing' || total === 0
    ? undefined
    : { used: 1 - free / total, requested: decision.asks[field] / total };
}

function amountsOf(decision: Decision, node: DecidedNode, t: Translate): string {
  const [resource, { asks }] = [shownResourceOf(decision), decision];
  if (resource === 'cpu')
    return t('scene.out.cpus', {
      asked: milliCpuToCores(asks.milliCpu),
      free: milliCpuToCores(node.freeMilliCpu),
    });
  return resource === 'memory'
    ? t('scene.out.amounts', {
        asked: formatMemory(asks.memoryInBytes),
        free: formatMemory(node.freeMemoryInBytes),
      })
    : '';
}

/** Many nodes are grouped by their verdict. */
function filtered(decision: Decision, pod: Pod, t: Translate): Table {
  const all = nodesInOrder(decision).map((node): Candidate => {
    const rejection = rejectionOf(t, node, pod);
    const verdict = rejection
      ? ({ text: rejection.title, tone: 'bad' } as const)
      : ({ text: t('scene.fits'), tone: 'good' } as const);
    return {
      name: node.name,
      usage: usageOf(decision, node),
      verdict,
      detail: rejection?.detail ?? amountsOf(decision, node, t),
    };
  });
  const groups = [
    ...groupBy(all, ({ name, verdict }) => (all.length > ROWS_MAX ? verdict?.text : name)).values(),
  ];
  const candidates = groups.map(
    (nodes): Candidate =>
      nodes.length === 1
        ? (nodes[0] as Candidate)
        : { name: t('stage.nodes', { count: nodes.length }), verdict: nodes[0]?.verdict, detail: '' },
  );
  return { candidates, plugins: [], footnote: all.length === 0 ? decision.message : '' };
}

function scored(decision: Decision, t: Translate): Table {
  const { plugins, foldedPoints, rows } = scoreTableOf(decision);
  const best = rankedRowsOf(decision).slice(0, rows.length > ROWS_MAX ? ROWS_MAX - 1 : ROWS_MAX);
  return {
    candidates: rows
      .filter((row) => best.includes(row))
      .map(({ node, points }) => ({
        name: node,
        points,
        detail: '',
        verdict: node === decision.chosen ? { text: t('stage.chosen'), tone: 'good' } : undefined,
      })),
    plugins: plugins.map((plugin) =>
      hasPluginText(plugin) ? t.say({ code: `scene.plugin.${plugin}` }) : plugin,
    ),
    footnote:
      rows.length > best.length
        ? t('stage.best', { shown: best.length, count: rows.length })
        : foldedPoints > 0
          ? t('scene.folded', { points: foldedPoints })
          : '',
  };
}

export function schedulingMotions(
  { scheduler, decision, marks }: SchedulingCycle,
  pod: Pod,
): readonly Motion[] {
  const key = `pods/${decision.pod}`;
  const isScored = decision.chosen !== '' && decision.nodes.some(({ scores }) => scores.length > 0);
  const [atUs, event] = [decision.startedAtUs, marks[0]?.event ?? 0];
  return (isScored ? (['filter', 'choose'] as const) : (['filter'] as const)).map((kind) => ({
    atUs,
    writes: [],
    scheduled: key,
    show(cluster, t) {
      const arrival = cluster.trace.causesOf(event).find(isWatchEvent);
      const table = kind === 'filter' ? filtered(decision, pod, t) : scored(decision, t);
      return {
        chapter: 'schedule',
        ...captionOf({ kind, scheduler, decision, event, fromUs: atUs, untilUs: atUs }, [], {
          pod: nameOf(pod),
        }),
        // With a third node in view, "the biggest difference" would be ambiguous.
        ...(kind === 'choose' &&
          table.candidates.length > 2 &&
          decision.tied.length <= 1 &&
          !decision.user && { why: { code: 'scene.schedule.score.why' } }),
        subjects: [key],
        topic: [`scheduling:${kind}`, key],
        trails: kind === 'filter' && arrival?.subject === key ? watchTrail([arrival], cluster) : [],
        scheduler: { part: scheduler, inside: { kind: 'ranking', colour: cluster.colourOf(pod), ...table } },
      };
    },
  }));
}
