/** Chooses the motions of one action, by its events and their relations, never by the name of the command. */
import { isSystemObject } from '../../kube/relations/app.ts';
import { relationsFromObject } from '../../kube/relations/relations.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { readFitError } from '../../scheduling/framework/read-fit-error.ts';
import { observed } from '../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../protocol/helm.ts';
import { type SchedulingCycle, schedulingCyclesOf } from '../narration/decision/cycles.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { Episode } from './episode.ts';
import { withAgentWork } from './motions/agent-work.ts';
import { copyMotions } from './motions/copies.ts';
import { crashLoopMotions } from './motions/crash-loop.ts';
import { freedPodsOf, withWaitingPod } from './motions/freed-pod.ts';
import { gateMotions } from './motions/gates.ts';
import { isolationMotions } from './motions/isolation.ts';
import { firstInputsOf } from './motions/inputs.ts';
import type { Motion } from './poses/motion.ts';
import { runFlagFields } from './poses/run-flags.ts';
import { probeFailureMotions } from './motions/probe-failure.ts';
import { serviceMotions } from './motions/proxy.ts';
import { comparison, countedOwnerOf, notification } from './motions/reconcile.ts';
import { rolloutMotions } from './motions/rollout.ts';
import { startupMotions } from './motions/runtime.ts';
import { schedulingMotions } from './motions/schedule.ts';
import { keysOf, placeOf, writeTrail } from './motions/sender.ts';
import { commandOf } from './motions/terminal.ts';
import { waitBefore } from './motions/wait.ts';
import { remainder, writeMotion } from './motions/write.ts';
import { causalGroups, likenessOf, withJointSweeps, type Writes } from './writes/causal-groups.ts';
import { passingWritesOf } from './writes/passing.ts';
import { podLivesOf } from './writes/pod-lives.ts';
import { releasesOf } from './writes/released.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import { isApiRequest, type Write } from '../cluster-model/objects/writes.ts';

/** A longer story ends in a summary as soon as it repeats itself, and a much longer one in any case. */
const GROUPS = { repeatsFrom: 6, usualMax: 10, max: 13 } as const;

const SUCCESSION_IN_US = 500_000;

/** How many of the groups get a step of their own. */
function shownCountOf(groups: readonly Writes[]): number {
  if (groups.length <= GROUPS.usualMax) return groups.length;
  const kinds = groups.map(([write]) => likenessOf(write));
  const repeat = kinds.findIndex(
    (kind, i) => i >= GROUPS.repeatsFrom && groups[i]?.[0].effect === 'create' && kinds.indexOf(kind) < i,
  );
  return repeat >= 0
    ? Math.min(repeat + 1, GROUPS.max)
    : groups.length > GROUPS.max + 1
      ? GROUPS.max
      : groups.length;
}

/** It gets a step however long the story is. */
const isLastingFailure = (write: Write, writes: readonly Write[]): boolean =>
  (write.effect === 'fail' || write.effect === 'unschedulable') &&
  writes.findLast(({ key }) => key === write.key) === write;

/** Beside the Pods of an app, as in a drain, what routinely happens to system Pods alone gets no step. */
const isSystemAside = (group: Writes, writes: readonly Write[]): boolean =>
  group.every(
    (write) =>
      !write.isOwn &&
      (write.object.kind === 'Pod' || write.effect === 'endpoints') &&
      isSystemObject(write.object) &&
      !isLastingFailure(write, writes),
  ) && writes.some(({ object }) => object.kind === 'Pod' && !isSystemObject(object));

/** A Pod that the user creates alone is followed closely. */
function ownPodOf(writes: readonly Write[]): Write | undefined {
  const pods = writes.filter(({ effect, object }) => effect === 'create' && object.kind === 'Pod');
  const own = pods.filter(({ isOwn }) => isOwn);
  return own.length === 1 ? own[0] : undefined;
}

/** Up to the start of the Pod's first container. */
function firstStartup(trace: TraceWindow, report: Write): readonly Motion[] {
  const life = podLivesOf(trace, report.key).find(
    ({ pod }) => pod.metadata.uid === report.object.metadata.uid,
  );
  const motions = life ? startupMotions(life, report) : [];
  return motions.slice(0, motions.findIndex(({ kind }) => kind === 'start') + 1 || undefined);
}

/** A step that is about nothing but the user's own Pod is a close-up, as on the first page. */
const closely =
  (creation: Write) =>
  (motion: Motion): Motion => ({
    ...motion,
    show(cluster, t) {
      const shot = motion.show(cluster, t);
      const { key, object } = creation;
      const isAtGates = shot.passage?.response === '';
      // The command may first delete another Pod of the same name.
      const isOwnPod = shot.subjects.join() === key && cluster.get(key)?.metadata.uid === object.metadata.uid;
      const hasRelations =
        shot.aspect === 'relations' && relationsFromObject(cluster.index, { key, object }).length > 0;
      const isAboutClaim = /^stage\.unschedulable\.(?:claim|missing)/.test(shot.why.code);
      if (shot.followed || shot.openPod || hasRelations || isAboutClaim || !(isAtGates || isOwnPod))
        return shot;
      const followed = { pod: object as Pod, command: commandOf(cluster.trace, creation) };
      const trails = [writeTrail([creation], cluster)];
      const evidence = observed(creation.request);
      if (isAtGates)
        return {
          ...shot,
          trails,
          followed: { ...followed, draft: { evidence, place: 'client', from: 'sender', to: 'exit' } },
        };
      return motion.writes.includes(creation)
        ? {
            ...shot,
            trails,
            followed: {
              ...followed,
              isUndelivered: true,
              typedFields: runFlagFields(creation),
              draft: { evidence, place: 'client', from: 'exit', to: 'etcd' },
            },
          }
        : {
            ...shot,
            followed: { pod: followed.pod, isQueued: motion.writes[0]?.effect === 'unschedulable' },
          };
    },
  });

/** The scheduler has chosen a node before a volume that waits for its consumer is provisioned or bound. */
const isStorage = ([{ object, isOwn }]: Writes): boolean =>
  !isOwn && object.kind.startsWith('PersistentVolume');

/** The scheduling decision for a Pod that has led to a group of writes, if it was made within the story. */
function cycleBefore({ trace, action }: Episode, pod: string, group: Writes): SchedulingCycle | undefined {
  const isVictim = group[0].effect === 'mark';
  const result = isStorage(group) ? group.at(-1) : group.find(({ key }) => key === pod || isVictim);
  const cycle = schedulingCyclesOf(trace, pod).findLast(
    ({ decision: { startedAtUs } }) =>
      startedAtUs >= action.atUs && startedAtUs <= (result?.request.atUs ?? 0),
  );
  return isStorage(group) && cycle?.decision.chosen === '' ? undefined : cycle;
}

/** With many objects, the step that creates the Pods also shows the comparison. */
const compares = (writes: readonly Write[]): boolean => writes.filter(({ isOwn }) => isOwn).length < 3;

/** Returns a function that gives the motions that explain a group of writes. Each explanation is given once. */
function explainer(
  episode: Episode,
  failsLater: boolean,
  inputs: ReturnType<typeof firstInputsOf>,
): (group: Writes, reached: ReadonlySet<Write>) => readonly Motion[] {
  const { trace, writes } = episode;
  const ownPod = ownPodOf(writes);
  const followed =
    ownPod ?? writes.find(({ effect }) => effect === 'unschedulable') ?? freedPodsOf(writes)[0];
  const given = new Set<string>();
  const once = (name: string, motions: readonly Motion[]) =>
    given.has(name) || motions.length === 0 ? [] : given.add(name) && motions;
  const decision = (group: Writes) => {
    const cycle = followed && cycleBefore(episode, followed.key, group);
    // No node is checked for a Pod whose claim is not ready, and the step that marks it shows the claim.
    return cycle && !readFitError(cycle.decision.fitError).blamesClaim
      ? once(
          `decision ${cycle.decision.chosen}`,
          schedulingMotions(trace, cycle, followed.object as Pod, true),
        )
      : [];
  };
  const atClient = ([first, second]: Writes, reached: ReadonlySet<Write>) => {
    if (first.isOwn)
      return first === ownPod && second === undefined && !inputs ? gateMotions(trace, first.request) : [];
    const { trigger } = first;
    return trigger && [...reached].some(({ key }) => key === trigger.subject)
      ? once('notification', [notification(first, trigger)])
      : [];
  };
  // A failing probe or a crash loop is the point of its story, so the sandbox and the pull make room for it.
  const atNodes = (group: Writes) => {
    if (inputs) return group.includes(inputs.report) ? [inputs.motion] : [];
    const report = group.find(({ object }) => object.metadata.uid === ownPod?.object.metadata.uid);
    return report ? once('startup', firstStartup(trace, report).slice(failsLater ? -1 : 0)) : [];
  };
  return (group, reached) => {
    const [first] = group;
    const place = placeOf(first.request.from);
    const wait = waitBefore(group, writes);
    if (wait) return once(`wait ${first.effect}`, [wait]);
    const decided = place === 'scheduler' || isStorage(group) ? decision(group) : [];
    if (decided.length > 0) return decided;
    if (place === 'client') return atClient(group, reached);
    if (place === 'nodes') return atNodes(group);
    if (place !== 'controllers' || given.has('comparison') || !compares(writes)) return [];
    const cluster = new Snapshot(trace, first.request.atUs, writes, reached);
    const owner = countedOwnerOf(group, cluster);
    return owner && first.request.reason?.rule === 'pods'
      ? once('comparison', [comparison(group, owner)])
      : [];
  };
}

/** Unless Helm waits, it records its success ahead of the first reactions to its objects. */
function startOf({ writes: [first], atUs }: Motion): number {
  let write = first;
  const isNext = ({ isOwn, key, cause, request, object }: Write) =>
    isOwn &&
    object.metadata.labels?.['status'] !== 'failed' &&
    isReleaseSecretKey(key) &&
    cause?.isOwn &&
    request.atUs - cause.event.atUs < SUCCESSION_IN_US;
  while (write !== undefined && isNext(write)) write = write.cause;
  return write?.event.atUs ?? atUs;
}

const withPassing = (motion: Motion, passing: ReadonlyMap<Write, Write>): Motion => ({
  ...motion,
  writes: [
    ...motion.writes,
    ...[...passing].flatMap(([write, host]) => (motion.writes.includes(host) ? write : [])),
  ],
});

/** A released Pod no longer hangs from its owner, but its record must stay in sight, except beside an EndpointSlice. */
const withReleasedPods = (motion: Motion, releases: readonly Write[]): Motion =>
  releases.length === 0 || motion.writes[0]?.effect === 'endpoints'
    ? motion
    : {
        ...motion,
        show(cluster, t) {
          const shot = motion.show(cluster, t);
          return { ...shot, sources: [...(shot.sources ?? []), ...keysOf(releases)] };
        },
      };

/** When the line's commands that wrote nothing tried to. Each has a step of its own between its neighbours. */
function fruitlessAttemptsOf({ trace, action, writes }: Episode): readonly number[] {
  const own = writes.filter(({ isOwn }) => isOwn);
  const writers = new Set(own.map(({ request }) => request.programs?.by));
  return trace
    .eventsBetween(action.atUs, own.at(-1)?.request.atUs ?? action.atUs)
    .filter(isApiRequest)
    .filter(({ verb, programs }) => verb !== 'GET' && programs !== undefined && !writers.has(programs.by))
    .map(({ atUs }) => atUs);
}

export function selectMotions(episode: Episode): readonly Motion[] {
  const { trace, writes, untilUs } = episode;
  const loop = crashLoopMotions(episode);
  const repeated = new Set(loop.flatMap((motion) => motion.writes));
  const rollout = rolloutMotions(writes.filter((write) => !repeated.has(write)));
  const rolledOut = new Set([...repeated, ...rollout.flatMap((motion) => motion.writes)]);
  const passing = passingWritesOf(writes.filter((write) => !rolledOut.has(write)));
  const groups = withJointSweeps(
    causalGroups(
      writes.filter((write) => !rolledOut.has(write) && !passing.has(write)),
      fruitlessAttemptsOf(episode),
    ),
  ).filter((group) => !isSystemAside(group, writes));
  const count = shownCountOf(groups);
  const shown = groups.filter(
    (group, i) => i < count || group.some((write) => isLastingFailure(write, writes)),
  );
  const folded = groups.filter((group) => !shown.includes(group));
  const probing = probeFailureMotions(episode);
  const failsLater = probing.length + loop.length > 0;
  const inputs = firstInputsOf(trace, shown.flat());
  const explain = explainer(episode, failsLater, inputs);
  const reached = new Set<Write>();
  const parts = shown.map((group) => {
    const motions = [...explain(group, reached), writeMotion(group, compares(writes))];
    for (const write of group) reached.add(write);
    return motions;
  });
  const [next, ...rest] = folded.flat().toSorted((a, b) => a.event.id - b.event.id);
  const seen = new Set([...reached].map(likenessOf));
  const isRepetition = folded.every(([write]) => write.effect === 'endpoints' || seen.has(likenessOf(write)));
  const others = [...rollout, ...(next ? [remainder([next, ...rest], isRepetition)] : [])];
  const rules = serviceMotions(trace, writes, untilUs);
  // The rules usually close a story, but not one that goes on to a failure.
  const [earlyRules, lastRules] = failsLater ? [rules, []] : [[], rules];
  const ordered = [...parts, ...others.map((motion) => [motion]), earlyRules, probing, loop]
    .filter(({ length }) => length > 0)
    .toSorted((a, b) => startOf(a.at(-1) as Motion) - startOf(b.at(-1) as Motion));
  const [ownPod, freed] = [ownPodOf(writes), freedPodsOf(writes)[0]];
  const main = ordered
    .flat()
    .map((motion) => withPassing(motion, passing))
    .map((motion) => withReleasedPods(motion, releasesOf(writes)))
    .map((motion) => (freed ? withWaitingPod(motion, freed) : motion));
  return [
    ...(ownPod && !inputs ? main.map(closely(ownPod)) : main).map(withAgentWork),
    ...lastRules,
    ...(writes.length === 1 && writes[0]?.isOwn ? copyMotions(trace, writes[0], untilUs) : []),
    ...isolationMotions(trace, writes),
  ];
}
