/** The Pods of a node as its runtime has them, and beside them what their records say. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { bold, centred, clipped, icon, inkOf, noteBox, QUIET, TONES, word } from '../../shapes/basics.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { blockLook, closedPod, podInk, type PodLook, podTarget } from '../../shapes/things/pod.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { type Context, faultNoteOf, smallOf, WORK_CUE } from './cards.ts';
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

function recordNoteOf({ t }: Context, pod: Pod): Note {
  if (pod.metadata.deletionTimestamp) return { text: 'Terminating', tone: 'bad' };
  if (pod.status?.reason === 'Evicted') return { text: 'Evicted', tone: 'bad' };
  if (isPodReady(pod)) return { text: 'Ready', tone: 'good' };
  const text = pod.status?.phase === 'Pending' ? 'Pending' : t('replay.fault.unready.label');
  return { text, tone: 'warning' };
}

function paper({ sketch: { scale } }: Context, { text, tone }: Note, detail: Child): Box {
  return column(
    { padding: [3, 8], grow: 1, justify: 'centre', paint: recordPaint({ colour: TONES[tone] }) },
    bold(text, scale.label, inkOf(TONES[tone])),
    detail,
  );
}

/** The widths of the record, the sign between and the block. */
function columnsOf({ sketch: { scale } }: Context, width: number): readonly [number, number, number] {
  const [record, sign] = [Math.max(scale.label * 7.4, width * 0.26), scale.subject * 1.7];
  return [record, sign, width - record - sign];
}

function tableRow(context: Context, width: number, record: Box, differs: boolean, block: Box): Box {
  const [left, sign] = columnsOf(context, width);
  return row(
    { align: 'stretch' },
    row({ width: left, align: 'stretch' }, record),
    centred({ width: sign }, differs && icon('unequal', context.sketch.scale.subject * 1.25, TONES.bad)),
    { ...block, grow: 1 },
  );
}

/** The state gives way if the name needs the room. */
function blockLine(context: Context, name: string, ink: string, state: Box, width: number): Box {
  const { subject } = context.sketch.scale;
  const room = columnsOf(context, width)[2] - 18;
  const hasState = room - state.width > subject * 5;
  const title = clipped(name, subject, hasState ? room - state.width - 8 : room, ink, true);
  return row({ width: room }, title, SPACER, hasState && state);
}

function podRow(context: Context, entry: Entry, width: number): Box {
  const [{ key, object }, { t, sketch }] = [entry, context];
  const [look, note, record] = [lookOf(context, entry), noteOf(context, key), recordNoteOf(context, object)];
  const [runs, ink] = [look.state === 'ready', podInk(look)];
  const state = note
    ? noteBox(note, sketch.scale.label)
    : word(t(`replay.fault.${runs ? 'running' : 'notRunning'}`), sketch.scale.label, ink);
  const restarts =
    processOf(context, key) !== undefined &&
    bold(t('replay.fault.restarts', { n: restartsOf(object) }), sketch.scale.label);
  const block = closedPod(
    key,
    look,
    { padding: [3, 8], target: podTarget(key) },
    blockLine(context, appOf(object).name, ink, state, width),
  );
  return tableRow(context, width, paper(context, record, restarts), runs !== (record.tone === 'good'), block);
}

/** The Pod that nobody has created. */
function trialRow(context: Context, width: number): Child {
  const { trial, t, sketch } = context;
  if (trial?.need !== 'start') return undefined;
  const { paint, ink } = blockLook({ state: trial.fails ? 'failing' : 'ready' }, TONES.plain);
  const state = word(t(`replay.fault.${trial.fails ? 'start.stuck' : 'running'}`), sketch.scale.label, ink);
  const record: Note = trial.fails ? { text: 'Pending', tone: 'warning' } : { text: 'Ready', tone: 'good' };
  const line = blockLine(context, t('replay.fault.new', { kind: 'Pod' }), ink, state, width);
  const block = centred({ paint, padding: [3, 8] }, line);
  return { ...tableRow(context, width, paper(context, record, false), false, block), cue: WORK_CUE };
}

export function podTable(context: Context, pods: readonly Entry[], max: number, width: number): Box {
  const { t } = context;
  const trial = trialRow(context, width);
  if (pods.length === 0 && !trial) return podBlocks(context, pods, max, width);
  const shown = pods.slice(0, trial ? max - 1 : max);
  const [left, sign] = columnsOf(context, width);
  return column(
    { gap: 4 },
    row(
      {},
      row({ width: left + sign }, word(t('replay.fault.inApi'), smallOf(context), 'var(--t2)')),
      word(t('replay.fault.onNode'), smallOf(context), 'var(--t2)'),
      SPACER,
      ...moreOf(context, pods.length - shown.length),
    ),
    ...shown.map((entry) => podRow(context, entry, width)),
    trial,
  );
}
