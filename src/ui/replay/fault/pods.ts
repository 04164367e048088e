/** The Pods of a node as its runtime has them. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Box, row, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { bold, centred, noteBox, QUIET, word } from '../../shapes/basics.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { closedPod, podInk, type PodLook, podTarget } from '../../shapes/things/pod.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { type Context, faultNoteOf, smallOf } from './cards.ts';
import { podKeyOf } from './roles.ts';
import type { Scene } from './view.ts';

interface Entry {
  readonly key: string;
  readonly object: Pod;
}

/** A Pod that was failing anyway is beside the point. */
export function wasSound({ trace, action }: Pick<Scene, 'trace' | 'action'>, key: string): boolean {
  const pod = trace.objectAt(key, action.atUs - 1)?.object as Pod | undefined;
  const hasCrashed = pod?.status?.containerStatuses?.some(
    ({ lastState }) => lastState?.terminated?.reason === 'Error',
  );
  return pod === undefined || (podStateOf(pod) !== 'failing' && (isPodReady(pod) || hasCrashed !== true));
}

/** The kubelet has refused to admit it. Its reason may be Evicted, although it never ran. */
export const isRejected = (pod: Pod | undefined): boolean =>
  pod?.status?.message?.startsWith('Pod was rejected') === true;

export const restartsOf = (pod: Pod | undefined): number =>
  (pod?.status?.containerStatuses ?? []).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);

const processOf = ({ parts }: Context, key: string) => parts.find((part) => podKeyOf(part) === key);

const neverRuns = ({ trace }: Context, { key, object }: Entry): boolean =>
  trace.objectHistory(key).some((version) => {
    const pod = (version.object ?? undefined) as Pod | undefined;
    return isRejected(pod) && pod?.metadata.uid === object.metadata.uid;
  });

/** Those that the step is about come first. */
export function podsOn(context: Context, node: string): readonly Entry[] {
  const { cluster, marks } = context;
  const isHit = (key: string) => marks?.has(key) === true || processOf(context, key) !== undefined;
  return cluster.index
    .list<Pod>('pods')
    .filter((entry) => entry.object.spec.nodeName === node && !neverRuns(context, entry))
    .filter(({ key, object }) => isHit(key) || (!isSystemObject(object) && wasSound(context, key)))
    .toSorted((a, b) => Number(isHit(b.key)) - Number(isHit(a.key)));
}

function noteOf(context: Context, key: string): Note | undefined {
  const process = processOf(context, key);
  return context.marks?.get(key) ?? (process === undefined ? undefined : faultNoteOf(context, process));
}

function lookOf({ health, cluster }: Context, { key, object }: Entry): PodLook {
  const isStarting = object.status?.phase === 'Pending' && !health.isDead(key, object);
  const state = health.runs(key, object) ? 'ready' : isStarting ? 'starting' : 'off';
  return { colour: cluster.colourOf(object), state };
}

const moreOf = (context: Context, count: number): readonly Box[] =>
  count > 0 ? [centred({}, word(`+${count}`, smallOf(context)))] : [];

export function podBlocks(context: Context, pods: readonly Entry[], max: number, width: number): Box {
  const { sketch, t } = context;
  if (pods.length === 0) return word(t('replay.fault.noPods'), smallOf(context), QUIET);
  const blocks = pods.slice(0, max).map((entry) => {
    const [look, note] = [lookOf(context, entry), noteOf(context, entry.key)];
    return closedPod(
      entry.key,
      look,
      { padding: [3, 6], target: podTarget(entry.key) },
      row(
        { gap: 6 },
        bold(elide(appOf(entry.object).name, 20), note ? sketch.scale.label : smallOf(context), podInk(look)),
        note && noteBox(note, smallOf(context)),
      ),
    );
  });
  return wrapped(width, 4, [...blocks, ...moreOf(context, pods.length - max)]);
}
