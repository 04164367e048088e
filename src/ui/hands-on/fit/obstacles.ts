/** An obstacle in a few words, with the half of a pair that is missing. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Explanation, Obstacle } from '../../../scheduling/explanation.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Mark, Note } from '../../shapes/poses/pose.ts';
import { shortLabelKey } from '../../story/poses/constraints.ts';
import { shortTaintText } from '../../story/poses/marks.ts';
import { shortfallOf } from '../../story/poses/rejection.ts';
import '../texts.ts';
import { isConditionTaint } from '../../../scheduling/nodes.ts';

export interface Verdict extends Note {
  readonly detail: string;
  readonly mark?: Mark;
}

export const podNameOf = (key: string): string => key.slice(key.lastIndexOf('/') + 1);

export const namesOf = ([first = '', ...others]: readonly string[]): string =>
  `${first}${others.length > 0 ? ` +${others.length}` : ''}`;

/** The blocks have their app's name, so the words use it too. */
export function podNamesOf(keys: readonly string[], { nodes }: Explanation): string {
  const names = appNamesOf(nodes);
  return namesOf([...new Set(keys.map((key) => names.get(key) ?? podNameOf(key)))]);
}

const appNamesOf = memoizeByIdentity(
  (nodes: Explanation['nodes']) =>
    new Map(nodes.flatMap(({ pods }) => pods.map(({ key, pod }) => [key, appOf(pod).name] as const))),
);

function spreadWords(
  { topologyKey, domain }: Extract<Obstacle, { kind: 'spread' }>,
  { spread }: Explanation,
  t: Translate,
): readonly [string, string] {
  const counts = spread.find((one) => one.topologyKey === topologyKey);
  if (domain === null || counts === undefined) return [t('scene.out.PodTopologySpread.label'), topologyKey];
  const n = counts.domains.find(({ name }) => name === domain)?.count ?? 0;
  return [
    t('hands.out.spread'),
    t('hands.out.spread.detail', { domain, n, limit: counts.fewest + counts.maxSkew }),
  ];
}

function wordsOf(
  obstacle: Obstacle,
  explanation: Explanation,
  t: Translate,
): readonly [title: string, detail: string] {
  switch (obstacle.kind) {
    case 'resource': {
      const { title, detail } = shortfallOf(t, { ...obstacle, asked: obstacle.requested });
      return [title, detail];
    }
    case 'taint':
      return [t('scene.out.taint'), shortTaintText(obstacle.taint)];
    case 'cordon':
      return [t('scene.out.cordon'), t('scene.out.cordon.detail')];
    case 'selector':
      return [t('hands.out.selector'), obstacle.missing.map(shortLabelKey).join(', ')];
    case 'affinity':
      return [
        t('scene.out.InterPodAffinity.together'),
        t('scene.out.InterPodAffinity.together.detail', { together: obstacle.selector }),
      ];
    case 'anti-affinity':
      return [
        t('hands.constraint.antiAffinity'),
        t(obstacle.isTheirs ? 'hands.out.repelled' : 'hands.out.avoids', {
          pods: podNamesOf(obstacle.pods, explanation),
        }),
      ];
    case 'spread':
      return spreadWords(obstacle, explanation, t);
    case 'volume':
      return [t('hands.out.volume'), obstacle.reason.replace('node(s) ', '')];
    case 'host-port':
      return [
        t('scene.out.NodePorts'),
        t('hands.out.port', { port: String(obstacle.port), pods: podNamesOf(obstacle.pods, explanation) }),
      ];
    case 'other':
      return [obstacle.plugin, obstacle.reason];
  }
}

export function verdictOf(obstacle: Obstacle, explanation: Explanation, t: Translate): Verdict {
  const [text, detail] = wordsOf(obstacle, explanation, t);
  const kind = obstacle.kind === 'taint' ? 'taint' : obstacle.kind === 'selector' ? 'label' : undefined;
  // A node's card leaves out the taints that only repeat its state.
  const isOnCard = obstacle.kind === 'taint' && !isConditionTaint(obstacle.taint);
  return {
    text,
    detail,
    tone: 'bad',
    ...(obstacle.kind === 'volume' && { icon: 'volume' }),
    ...(kind && {
      mark: { kind, text: isOnCard ? t('hands.noToleration') : detail, state: 'missing' },
    }),
  };
}

/** Without the details that hold for only one node of a group. A group has no card, so the verdict names its taint. */
export function groupVerdictOf(verdict: Verdict, obstacle: Obstacle | undefined): Verdict {
  if (obstacle?.kind === 'taint')
    return { ...verdict, mark: { kind: 'taint', text: verdict.detail, state: 'set' } };
  return obstacle === undefined || ['resource', 'cordon', 'spread'].includes(obstacle.kind)
    ? { ...verdict, detail: '' }
    : verdict;
}
