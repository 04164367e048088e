/** The first and the last step of a command whose writes set no controller or kubelet in motion. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { lazy } from '../../../base/lazy.ts';
import { lookupTable } from '../../../base/lookup.ts';
import { isolates } from '../../../kube/api/network-policy.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { fact } from '../../../protocol/cited-text.ts';
import { allOf, observed, stored } from '../../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { podKeyOf } from '../../forms/parts/pods.ts';
import type { Translate } from '../../kit/i18n.ts';
import { diagnosisAt } from '../../narration/diagnosis-at.ts';
import type { ReplayStep } from '../../narration/story-step.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import type { Episode } from '../../story/episode.ts';
import { reasonsOf } from '../../story/motions/reasons.ts';
import { verbOf } from '../../story/motions/sender.ts';
import { issuesToken } from '../../story/motions/write-caption.ts';
import type { DrawnStep, StageStep } from '../../story/stage-step.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import { reusedSetOf } from '../../story/writes/rollback.ts';
import { statusText } from '../../trace/api-requests/status-text.ts';
import type { Command } from '../command/command.ts';
import { eventsOf } from '../outcome/cause.ts';
import { verdictOfStory } from '../outcome/outcome-step.ts';
import { pathOf, times } from '../outcome/path.ts';
import { verdictBox } from '../outcome/pieces.ts';
import type { Result } from '../outcome/result.ts';
import { sentences, type Trouble, type Verdict, verdictOf } from '../outcome/verdict.ts';
import { clusterAt, isDown } from '../parts/places.ts';
import { caption } from '../parts/texts.ts';
import { labelChangesOf } from './lines.ts';
import { cardOf, type Link, type Others, referrersOf, type Scene, versionOf } from './links.ts';
import { meaningOf, paramsOf, problemOf } from './meaning.ts';
import { drawMeaning } from './meaning-picture.ts';
import type { VerdictBar, View } from './pieces.ts';
import { closedNodesCaptionOf, placementCaptionOf, placementOf } from './placement.ts';
import { drawPlacement } from './placement-picture.ts';
import { topicOf } from './topics.ts';
import { isChanged, trafficOf } from './traffic.ts';
import { drawTraffic } from './traffic-picture.ts';
import { drawWrite, writesSecrets } from './write-picture.ts';

export interface StoredStory {
  /** Takes the place of the write's motion. */
  readonly first: (motion: StageStep<ReplayStep>) => DrawnStep;
  /** Redraws the Outcome. If the records have no links, it is the first step with a verdict. */
  readonly finish: (steps: readonly ReplayStep[]) => readonly ReplayStep[];
}

/** One write for each record, from its first version to the last that the command wrote. */
const netWritesOf = (writes: readonly Write[]): readonly Write[] =>
  [...groupBy(writes, ({ key }) => key).values()].map((all) => ({
    ...(all.at(-1) as Write),
    before: all[0]?.before,
  }));

const deedOf = ({ before, after }: Write) => (after ? (before ? 'update' : 'create') : 'delete');

const isRecreated = ({ before, after }: Write): boolean =>
  before !== undefined && after !== undefined && before.metadata.uid !== after.metadata.uid;

/** A kubelet stops a Pod whose record is removed at once. */
const isOnNode = ({ object }: Write): boolean =>
  object.kind === 'Pod' && Boolean((object as Pod).spec.nodeName) && !isPodTerminal(object as Pod);

/** A new Pod has a path, a Service has endpoints or a DNS name, and a rollback renumbers a ReplicaSet. */
const isInert = (write: Write, scene: Scene): boolean =>
  !isReleaseSecretKey(write.key) &&
  reusedSetOf(write, scene.cluster) === undefined &&
  (write.before ?? write.after) !== undefined &&
  (!/^(?:Pod|Service)$/.test(write.object.kind) ||
    (!write.after && !isOnNode(write)) ||
    /^(?:label|annotation)$/.test(topicOf(write, scene) ?? ''));

/** A component has recorded a decision or an Event about a record, even if it has not changed it. */
function hasReaction({ writes, cluster }: Scene, episode: Episode): boolean {
  const decided = new Set(reasonsOf(episode).map(({ reason }) => reason.subject));
  const before = clusterAt(episode.trace, episode.action.atUs);
  return writes.some(
    ({ key, object }) => decided.has(key) || !jsonEqual(eventsOf(object, cluster), eventsOf(object, before)),
  );
}

function viewOf(scene: Scene, command: Command, episode: Episode): View {
  const { writes, cluster, t } = scene;
  const calls = command.exchanges.flatMap((exchange) => (exchange.kind === 'write' ? exchange.calls : []));
  const [verb = '', other] = new Set(writes.map(({ request }) => verbOf(request)));
  const isUntouched = writes.every(
    ({ key, after }) => cluster.index.get(key)?.metadata.resourceVersion === after?.metadata.resourceVersion,
  );
  const hasPolicies = cluster.index.list('networkpolicies.networking.k8s.io').length > 0;
  // These have a reader that may act at once, without a write.
  const isWatched = writes.some(
    (write) =>
      (write.object.kind === 'Namespace' && !write.before) ||
      (write.object.kind === 'HorizontalPodAutoscaler' && write.after !== undefined) ||
      (hasPolicies && /^(?:Pod|Namespace)$/.test(write.object.kind) && labelChangesOf(write).length > 0) ||
      /^(?:ingress|policy|custom)$/.test(topicOf(write, scene) ?? ''),
  );
  const isAlike = (write: Write) => writes.length > 4 || labelChangesOf(write).length > 0;
  const groups = groupBy(writes, (write) =>
    isAlike(write) ? `${write.object.kind} ${deedOf(write)}` : write.key,
  );
  const [first, ...rest] = writes as Writes;
  const evidence = observed(first.request, ...rest.map(({ request }) => request));
  const response = calls.findLast(({ request }) => evidence.events.includes(request.id))?.response;
  const isIgnored = isUntouched && !isWatched && !hasReaction(scene, episode);
  return {
    ...scene,
    command,
    request: { verb: times(other ? 'write' : verb, evidence.events.length), evidence },
    response: response && { verb: statusText(response.verb), evidence: observed(response) },
    cards: [...groups.values()].map((group) => cardOf(group, scene)),
    absence: t(isIgnored ? 'replay.stored.noReaction' : 'replay.stored.noPods'),
  };
}

const PARTS = lookupTable<'labels' | 'annotations' | 'taints'>({
  label: 'labels',
  placement: 'labels',
  security: 'labels',
  annotation: 'annotations',
  taint: 'taints',
});

function writeCaptionOf(scene: Scene) {
  const { writes } = scene;
  const [deed = 'update', other] = new Set(writes.map(deedOf));
  const [topic, second] = new Set(writes.map((write) => topicOf(write, scene)));
  const part = second === undefined ? PARTS[topic ?? ''] : undefined;
  const name = writes.every(isRecreated) ? 'recreate' : other ? 'write' : (part ?? deed);
  const isSecret = writesSecrets(scene);
  const why = name === 'annotations' || name === 'delete' ? name : isSecret ? 'secret' : 'write';
  return caption(`stored.${name}`, `stored.${why}`, paramsOf(writes, scene));
}

const namesIn = (links: readonly Link[]): readonly string[] =>
  links.flatMap(({ card, next = [] }) => [
    ...card.names.map((name) => `${card.kind} ${name}`),
    ...namesIn(next),
  ]);

function othersOf(drawn: readonly string[], scene: Scene): Others | undefined {
  const { writes, t } = scene;
  const titleOf = ({ object }: Write) => `${object.kind} ${object.metadata.name}`;
  const rest = writes.filter((write) => !drawn.includes(titleOf(write)));
  const [deed, other] = new Set(rest.map(deedOf));
  const params = { n: rest.length - 1, first: rest.map(titleOf)[0] ?? '' };
  const [first, ...more] = rest.map((write) => versionOf(write, scene));
  if (!deed || !first) return undefined;
  return { text: t(`replay.stored.also.${other ? 'write' : deed}`, params), evidence: allOf(first, ...more) };
}

/** Records share a card only if the same caption is true for each. */
function groupOf(write: Write, scene: Scene): string {
  const topic = topicOf(write, scene) ?? '';
  const isUsed =
    /^(?:config|role|priority|storage)$/.test(topic) && referrersOf([write.key], scene).length > 0;
  const alike = isUsed ? /^config$/ : /^(?:config|role|priority|storage|label|security|custom)$/;
  const labels = topic === 'label' || topic === 'security' ? JSON.stringify(labelChangesOf(write)) : '';
  return alike.test(topic) ? `${write.object.kind} ${deedOf(write)} ${topic} ${isUsed} ${labels}` : write.key;
}

interface Ending extends Pick<ReplayStep, 'what' | 'why'> {
  /** A broken reference, which the verdict must mention. */
  readonly problem?: string | undefined;
  readonly draw: (sketch: Sketch, bar: VerdictBar) => void;
}

/** Of several records, one with a broken reference, or else the one whose links reach most of the others. */
function linksEndingOf(view: View): Ending | undefined {
  const groups = groupBy(view.writes, (write) => groupOf(write, view));
  const all = [...groups.values()].slice(0, 12).flatMap((group) => {
    const meaning = meaningOf(group, view);
    if (!meaning) return [];
    const { subject, left, right, what, why } = meaning;
    const drawn = namesIn([{ label: '', card: subject }, ...left, ...right]);
    const reached = view.writes.filter(({ object }) =>
      drawn.includes(`${object.kind} ${object.metadata.name}`),
    );
    const problem = problemOf(meaning, view);
    const draw: Ending['draw'] = (sketch, bar) =>
      drawMeaning(sketch, view, meaning, othersOf(drawn, view), bar);
    // A binding is the middle of its chain, and a token is its start.
    const isKey = /^(?:binding|token)$/.test(topicOf(group[0] as Write, view) ?? '');
    const rank = (problem ? view.writes.length : 0) + reached.length + Number(isKey) / 2;
    return { what, why, draw, rank, problem };
  });
  return all.toSorted((a, b) => b.rank - a.rank)[0];
}

function trafficEndingOf(scene: Scene): Ending | undefined {
  const traffic = trafficOf(scene);
  if (!traffic) return undefined;
  const { pod, policies, flows } = traffic;
  const [isOpened, other] = new Set(flows.filter(isChanged).map(({ passes }) => passes[1]));
  const change = other === undefined ? (isOpened ? 'opened' : 'closed') : 'mixed';
  const drawn = policies.flat().map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  const [, now = []] = policies;
  const isFreed = flows.some((flow) => isChanged(flow) && now.every((one) => !isolates(one, pod, flow.type)));
  const why = now.length === 0 ? 'open' : isFreed ? 'direction' : now.length > 1 ? 'added' : 'isolated';
  const name = fact(appOf(pod).name, stored(podKeyOf(pod), pod));
  return {
    ...caption(`stored.traffic.${isOpened === undefined ? 'same' : change}`, `stored.traffic.${why}`, {
      name,
    }),
    draw: (sketch, bar) => drawTraffic(sketch, traffic, scene, othersOf(drawn, scene), bar),
  };
}

function placementEndingOf(scene: Scene): Ending | undefined {
  const placements = scene.writes.flatMap((write) => placementOf(write, scene) ?? []);
  const [placement] = placements;
  if (!placement) return undefined;
  const others = othersOf([`Node ${placement.name}`], scene);
  return {
    ...(closedNodesCaptionOf(placements, scene) ?? placementCaptionOf(placement, scene)),
    draw: (sketch, bar) => drawPlacement(sketch, placement, scene, others, bar),
  };
}

/** The Outcome's verdict, in the words of the diagnosis if it has any. */
function verdictBarOf(
  result: Result,
  verdict: Verdict,
  steps: readonly ReplayStep[],
  problem: string | undefined,
): VerdictBar {
  const { cluster, t } = result;
  const path = lazy(() => pathOf(result, verdict));
  return (width, sketch) => {
    const { state = 'ok', keys: [key = ''] = [] } = verdictOfStory(steps) ?? {};
    const chains = state === 'ok' ? [] : (diagnosisAt(cluster.trace, cluster.us)?.chains ?? []);
    const cause = chains.find(({ affected }) => affected.includes(key))?.rootCause;
    const diagnosis = cause && { message: t.say(cause.text).replaceAll('`', ''), diagnosed: key };
    const kind = state === 'ok' ? (problem ? 'waiting' : 'succeeded') : state;
    const message = sentences([verdict.message, problem ?? ''], t).trim();
    return verdictBox(
      { ...result, path: path(), verdict: { ...verdict, message, ...diagnosis, kind } },
      width,
      sketch,
    );
  };
}

/** The picture of the stored object explains these. */
const DRAWN_TROUBLES: ReadonlySet<Trouble['name']> = new Set(['unserved', 'paused']);

/** Undefined if the writes have consequences, or if the command has failed or waits for a controller. */
export function storedStory(episode: Episode, command: Command, t: Translate): StoredStory | undefined {
  const { trace, writes: all, untilUs } = episode;
  const writes = netWritesOf(all.filter(({ isOwn }) => isOwn));
  const isOwn = (write: Write) =>
    write.isOwn ||
    ((write.effect === 'status' || issuesToken(write)) && writes.some(({ key }) => key === write.key));
  // The status of an autoscaler or a claim is a controller's decision, which has a picture.
  const isDecided = all.some(
    ({ isOwn: isUsers, object }) =>
      !isUsers && /^(?:HorizontalPodAutoscaler|PersistentVolumeClaim)$/.test(object.kind),
  );
  if (writes.length === 0 || isDecided || !all.every(isOwn)) return undefined;
  // A rollback also lists ReplicaSets by their labels, which does not choose the Deployment.
  const written = new Set(writes.map(({ key }) => key.split(/[./]/)[0]));
  const selectors = command.exchanges
    .flatMap(({ allCalls }) => allCalls)
    .filter(({ attributes }) => written.has(attributes.resource ?? ''))
    .map(({ query }) => query.get('labelSelector'));
  const chosen = selectors.flatMap(
    (one) => one?.split(',').map((term) => term.split(/[=! ]/)[0] ?? '') ?? [],
  );
  const scene = { cluster: clusterAt(trace, untilUs), writes, chosen, t };
  if (!writes.every((write) => isInert(write, scene)) || isDown(scene.cluster, 'kube-controller-manager'))
    return undefined;
  const result = { cluster: scene.cluster, writes: all as Writes, command, hasWholeNames: true, t };
  const verdict = verdictOf(result);
  if (verdict.refusal || (verdict.trouble && !DRAWN_TROUBLES.has(verdict.trouble.name))) return undefined;
  const [view, traffic, words] = [
    viewOf(scene, command, episode),
    trafficEndingOf(scene),
    writeCaptionOf(scene),
  ];
  // A token Secret has its token only at the end.
  const issued = netWritesOf(all.filter((write) => write.isOwn || issuesToken(write)));
  const links = linksEndingOf({ ...view, writes: issued });
  const focus = traffic ?? placementEndingOf(scene) ?? links;
  return {
    first({ pose: _pose, poseBefore: _before, opening: _opening, reason: _reason, ...step }) {
      // It draws all the writes of the line, which may be seconds apart.
      const standUs = Math.max(step.standUs, ...writes.map(({ event }) => event.atUs));
      const own = lazy(() => ({ ...view, cluster: clusterAt(trace, standUs) }));
      return {
        ...step,
        ...words,
        standUs,
        subjects: [],
        motionInSeconds: 3,
        draw: (sketch) => drawWrite(sketch, own()),
      };
    },
    finish(steps) {
      const [bar, outcome] = [
        verdictBarOf(result, verdict, steps, links?.problem),
        steps.at(-1) as DrawnStep,
      ];
      if (!focus && steps.length > 2) return steps;
      const last: DrawnStep = focus
        ? {
            ...outcome,
            what: focus.what,
            why: focus.why,
            draw: (sketch) => focus.draw(sketch, bar),
          }
        : {
            ...outcome,
            ...words,
            details: steps[0]?.details,
            draw: (sketch) => drawWrite(sketch, view, bar),
          };
      // The picture of the traffic includes what the policy's form shows.
      const earlier = steps.slice(0, -1).filter(({ form }) => !traffic || !form);
      return focus ? [...earlier, last] : [last];
    },
  };
}
