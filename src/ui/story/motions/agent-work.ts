/** Adds to a write what its sender did first: the scheduler chose among the nodes, or a kubelet started containers. */
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Write, writesTo } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames, scoresOf } from '../../narration/decision/checks.ts';
import { schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import type { Choice, Field } from '../../shapes/poses/pose.ts';
import type { Followed, Motion, Shot } from '../poses/motion.ts';
import { statusField } from '../poses/fields.ts';
import { nameOf } from '../poses/names.ts';
import { rejectionOf } from '../poses/rejection.ts';
import { standingOf } from '../poses/scores.ts';
import { deliveriesOf, isAbandoned, placeOf, watchTrail } from './sender.ts';

const PODS_MAX = 4;
const NODES_MAX = 3;

function cellOf(
  decision: Decision,
  pod: Pod,
  node: string,
  t: Translate,
): Choice['pods'][number]['cells'][number] {
  const decided = decision.nodes.find(({ name }) => name === node);
  if (decided === undefined) return { text: t('scene.notChecked'), tone: 'plain' };
  const rejection = rejectionOf(t, decided, pod);
  if (rejection) return { text: rejection.title, tone: 'bad' };
  return {
    score: decided.scores.length > 0 ? decided.total : undefined,
    isChosen: node === decision.chosen,
    standing: standingOf(t, decision, node),
  };
}

const isScheduler = ({ request }: Write): boolean => placeOf(request.from) === 'scheduler';

const claimsOf = (pod: Pod): readonly string[] =>
  claimKeysOf(pod).map((key) => `persistentvolumeclaims/${key}`);

/** A decision belongs to its first write. For a Pod whose volume waits for it, that is the one to the claim. */
function decisionsOf(
  write: Write,
  { trace, index }: Snapshot,
): readonly { readonly pod: Pod; readonly decision: Decision }[] {
  const isClaim = write.object.kind === 'PersistentVolumeClaim';
  const pods = isClaim
    ? index.list<Pod>('pods').filter(({ object }) => claimsOf(object).includes(write.key))
    : [{ key: write.key, object: write.object as Pod }];
  return pods.flatMap(({ key, object: pod }) => {
    const { decision } =
      schedulingCyclesOf(trace, key).findLast((one) => one.decision.startedAtUs <= write.request.atUs) ?? {};
    if (decision === undefined) return [];
    const first = claimsOf(pod)
      .flatMap((claim) => writesTo(trace, claim))
      .find((one) => isScheduler(one) && one.request.atUs >= decision.startedAtUs);
    const isShownEarlier = write.effect === 'bind' && first !== undefined;
    return (isClaim ? first?.event === write.event : !isShownEarlier) ? { pod, decision } : [];
  });
}

/** The chosen nodes get a row first, and a Pod gets a column only if its node has one. */
function choiceOf(writes: readonly Write[], cluster: Snapshot, t: Translate): Choice | undefined {
  const own = writes.filter(
    (write) =>
      isScheduler(write) &&
      (write.object.kind === 'PersistentVolumeClaim' || /^(?:bind|unschedulable)$/.test(write.effect)),
  );
  const decided = own.slice(0, PODS_MAX).flatMap((write) => decisionsOf(write, cluster));
  const names = [
    ...decided.map(({ decision }) => decision.chosen).filter(Boolean),
    ...decided.flatMap(({ decision }) => decision.nodes.map(({ name }) => name)).toSorted(compareNames),
  ];
  const nodes = [...new Set(names)].slice(0, NODES_MAX).toSorted(compareNames);
  if (nodes.length === 0) return undefined;
  const isScored = decided.some(({ decision }) => scoresOf(decision).length > 0);
  return {
    kind: 'choice',
    title: t(isScored ? 'scene.choice.scores' : 'scene.choice.filters'),
    nodes,
    podCount: Math.max(decided.length, own.filter(({ object }) => object.kind === 'Pod').length),
    pods: decided
      .filter(({ decision }) => ['', ...nodes].includes(decision.chosen))
      .map(({ pod, decision }) => ({
        name: nameOf(pod),
        colour: cluster.colourOf(pod),
        cells: nodes.map((node) => cellOf(decision, pod, node, t)),
      })),
  };
}

/** A close-up has shown the details in earlier steps. */
export function notesOf({ effect, object, request }: Write, t: Translate): NonNullable<Followed['notes']> {
  if (effect === 'bind' && placeOf(request.from) === 'scheduler')
    return {
      scheduler: {
        text: t('scene.choice.picked', { node: (object as Pod).spec.nodeName ?? '' }),
        tone: 'good',
      },
    };
  if (effect === 'ready') return { kubelet: { text: t('scene.kubelet.isReady'), tone: 'good' } };
  return effect === 'fail' ? { kubelet: { text: t('scene.kubelet.backOff'), tone: 'warning' } } : {};
}

/** The caption says that nothing replaces a Pod without an owner. */
const withoutOwners = ({ fields }: Shot, cluster: Snapshot, t: Translate): NonNullable<Shot['fields']> =>
  new Map(
    [...(fields ?? [])].map(([key, own]) => {
      const blank: Field = { name: 'ownerReferences', value: t('stage.none'), look: 'blank' };
      return [key, cluster.get(key)?.metadata.ownerReferences ? own : [...own, blank]];
    }),
  );

/** Why kube-apiserver removes a Pod's record without waiting for a kubelet. */
function promptnessOf({ effect, object, request }: Write): 'unbound' | 'finished' | 'graceless' | undefined {
  const pod = object as Pod;
  if (
    effect !== 'remove' ||
    pod.kind !== 'Pod' ||
    request.verb !== 'DELETE' ||
    placeOf(request.from) === 'nodes'
  )
    return undefined;
  if (!pod.spec.nodeName) return 'unbound';
  if (isPodTerminal(pod)) return 'finished';
  return pod.spec.terminationGracePeriodSeconds === 0 ? 'graceless' : undefined;
}

/** Each such Pod says why on its record, and the caption does if it is true of all. */
function withPromptness(writes: readonly Write[], shot: Shot, cluster: Snapshot, t: Translate): Shot {
  const [first, ...rest] = writes.filter((write) => shot.subjects.includes(write.key) && promptnessOf(write));
  if (first === undefined || isAbandoned(first)) return shot;
  const [{ fields = [], trails = [] }, cause] = [shot, promptnessOf(first)];
  const stamps = [first, ...rest].map((write): readonly [string, readonly Field[]] => {
    const own = promptnessOf(write);
    const name =
      own === 'finished' ? (statusField(write.object)?.value ?? '') : t.say({ code: `stage.prompt.${own}` });
    return [write.key, [{ name, value: t('stage.gone'), look: 'stamp' }]];
  });
  const isAll =
    stamps.length === shot.subjects.length && rest.every((write) => promptnessOf(write) === cause);
  const isUntold = cause === 'graceless' && trails.every(({ place }) => place !== 'nodes');
  return {
    ...shot,
    ...(isAll && { why: { code: `stage.prompt.${cause}.why` } }),
    fields: new Map([...fields, ...stamps]),
    trails: [
      ...trails,
      ...(isUntold ? watchTrail(deliveriesOf(cluster, [first, ...rest], 'kubelet'), cluster) : []),
    ],
  };
}

export function withAgentWork(motion: Motion): Motion {
  const [first] = motion.writes;
  if (!first || motion.writes.every((write) => write.object.kind !== 'Pod' && !isScheduler(write)))
    return motion;
  return {
    ...motion,
    show(cluster, t) {
      const shot = withPromptness(motion.writes, motion.show(cluster, t), cluster, t);
      if (shot.followed) return { ...shot, followed: { notes: notesOf(first, t), ...shot.followed } };
      if (shot.why.code === 'stage.stopped.bare.why')
        return { ...shot, fields: withoutOwners(shot, cluster, t) };
      const inside = shot.trails?.[0]?.place === 'scheduler' && choiceOf(motion.writes, cluster, t);
      return inside ? { ...shot, scheduler: { ...shot.scheduler, inside } } : shot;
    },
  };
}
