/** The cards of a controller's loop, and their places. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { counted } from '../../../../protocol/evidence.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { formatDuration } from '../../../kit/template.ts';
import { spanOf } from '../../../shapes/timing.ts';
import {
  bold,
  centred,
  code,
  LINE,
  panelSurface,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import type { IconName } from '../../../shapes/icons.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { panel, standsFor, titleRow } from '../../parts/panels.ts';
import { foldPods, type FormPod, morePods, podBlock } from '../../parts/pods.ts';
import type { Loop, LoopMove } from './controller-loop.ts';
import { storeRows } from './controller-stores.ts';
import { callsBox, sourceBox } from './controller-worker.ts';

export interface LoopView {
  readonly loop: Loop;
  readonly t: Translate;
  /** The cards that a lesson's step points at. */
  readonly subjects: readonly string[];
  readonly markedLines?: readonly number[];
  /** Without it, the worker lists its calls. */
  readonly source?: string | undefined;
  /** The Pods that the key has led to. */
  readonly pods?: readonly (FormPod & { readonly node: string })[];
  readonly hasChanged?: (key: string, object: KubeObject) => boolean;
}

interface Cards extends LoopView {
  readonly scale: Scale;
  readonly isNarrow: boolean;
  /** The back-off is below the queue, not beside it. */
  readonly isStacked: boolean;
}

export const OWN_COLOUR = 'var(--own)';
export const STACKED_BELOW = 900;
const BAR_COUNT = 5;
const PODS_MAX = 3;

/** When a move starts and arrives. What no move changes has changed before they start. */
function spanOfMove({ moves }: Loop, ...kinds: readonly LoopMove['kind'][]): readonly [number, number] {
  const index = moves.findLastIndex(({ kind }) => kinds.includes(kind));
  return index < 0 ? [0.2, 0.2] : spanOf(index, moves.length);
}

export const keyChip = (key: string, size: number): Box =>
  centred(
    { padding: [2, 6], paint: surface(tint(OWN_COLOUR, 0.25), { stroke: OWN_COLOUR, strokeWidth: 2 }) },
    code(elide(key.length > 15 ? (key.split('/')[1] ?? key) : key, 15), size),
  );

/** A key arrives with one of `moves`, or stays until one of them takes it away. */
function slot(
  { loop, scale }: Cards,
  id: string,
  key: string | undefined,
  ...moves: LoopMove['kind'][]
): Box {
  const [start, end] = spanOfMove(loop, ...moves);
  return column(
    {
      id,
      cue: key === undefined ? start : end,
      width: scale.label * 8.6,
      height: scale.label * 1.25 + 4,
      paint: surface('none', { stroke: LINE, isDashed: true }),
    },
    key !== undefined && { ...keyChip(key, scale.label), id: `${id}:${key}` },
  );
}

function card(
  { loop, subjects, scale }: Cards,
  subject: string,
  [symbol, title, ...notes]: readonly [IconName, string, ...Child[]],
  options: BoxOptions,
  ...content: readonly Child[]
): Box {
  const isSubject = subjects.includes(subject);
  const isBroken = loop.detail === undefined && subject !== 'kube-apiserver';
  const evidence = subject === 'kube-apiserver' ? undefined : loop.state;
  const lit = isSubject && { paint: { ...panelSurface(true), stroke: 'var(--barrier)', strokeWidth: 4 } };
  const heading = { ...scale, subject: Math.max(scale.subject, isSubject ? 20 : 0) };
  return panel(
    { id: subject, target: standsFor(subject), evidence, isBroken, ...lit, ...options },
    scale,
    titleRow(symbol, title, heading, ...notes),
    ...content,
  );
}

function storeCard(cards: Cards, isCache: boolean): Box {
  const { loop, scale, t, isNarrow, hasChanged = () => false } = cards;
  const cue = spanOfMove(loop, isCache ? 'watch' : 'request')[1];
  const rows = storeRows(loop, { scale, t, isNarrow, isCache, cue, hasChanged });
  const count = loop.otherCount;
  const others = count > 0 && loop.detail && word(t('form.controller.others', { count }), scale.label);
  const stale =
    loop.delayedCount > 0 && statusBox({ text: t('form.controller.stale'), tone: 'warning' }, scale);
  const note = (isCache && stale) || others;
  const [id, subject, symbol, title] = isCache
    ? (['informer-cache', 'informer-cache', 'system', t('form.controller.cache')] as const)
    : (['apiserver', 'kube-apiserver', 'apiserver', 'kube-apiserver'] as const);
  const options = { id, grow: 1, height: scale.subject * 6 };
  return card(
    cards,
    subject,
    [symbol, title, SPACER, !isNarrow && note],
    options,
    ...rows,
    isNarrow && note && row({}, note),
  );
}

function queueCard(cards: Cards, slotCount: number): Box {
  const { loop, scale, t } = cards;
  const { queue = [], queueLength = 0, running, isQueuedAgain } = loop.detail ?? {};
  const keys = running && isQueuedAgain ? [...queue, running.key] : queue;
  const more = queueLength + keys.length - queue.length - slotCount;
  return card(
    cards,
    'work-queue',
    ['more', t('form.controller.queue'), SPACER, more > 0 && bold(`+${more}`, scale.label)],
    { grow: cards.isStacked ? 0 : 1 },
    row(
      { gap: scale.gap },
      ...Array.from({ length: slotCount }, (_, i) =>
        slot(cards, `queued:${i}`, keys[i], 'queue', 'retry', 'take'),
      ),
    ),
  );
}

function backoffCard(cards: Cards): Box {
  const { loop, scale, t, isNarrow } = cards;
  const all = loop.detail?.delayed ?? [];
  const delayed = all.find(({ key }) => key === loop.key) ?? all[0];
  const waiting = delayed && delayed.untilUs > loop.us ? delayed : undefined;
  const failures = Math.min(BAR_COUNT, delayed?.failures ?? 0);
  const bars = Array.from({ length: BAR_COUNT }, (_, i) =>
    row({
      width: scale.label / 2,
      height: (scale.label * 1.4 * 2 ** i) / 2 ** (BAR_COUNT - 1) + 1,
      paint: surface(i < failures ? TONES.warning : LINE, { radius: 1 }),
    }),
  );
  const left = waiting && bold(formatDuration(waiting.untilUs - loop.us), scale.label, TONES.warning);
  const title = t(delayed?.failures === 0 ? 'form.controller.requeue' : 'form.controller.backoff');
  return card(
    cards,
    'back-off',
    ['standby', title, SPACER, left],
    { grow: cards.isStacked ? 1 : 0 },
    row(
      { gap: scale.gap },
      slot(cards, 'delayed', waiting?.key, 'backoff', 'retry'),
      SPACER,
      !isNarrow && row({ gap: 2, align: 'end' }, ...bars),
    ),
  );
}

function workerCard(cards: Cards, width: number): Box {
  const { loop, scale, t, source, isStacked, isNarrow } = cards;
  const running = loop.detail?.running;
  const key = slot(cards, 'running', running?.key, running ? 'take' : 'backoff');
  const failed =
    loop.reconcile?.error && statusBox({ text: t('form.controller.failed'), tone: 'bad' }, scale);
  const [change] = running?.calls.at(-1)?.changes ?? [];
  const cues = { read: spanOfMove(loop, 'read')[0], request: spanOfMove(loop, 'request')[0] };
  const changed =
    !isStacked &&
    change !== undefined &&
    row({ cue: cues.request, padding: [0, 8], paint: HIGHLIGHT }, code(elide(change, 24), scale.label));
  return card(
    cards,
    'worker',
    [
      'controllers',
      t('form.controller.worker'),
      !isStacked && row({ padding: [0, 8] }, key),
      SPACER,
      failed || changed,
    ],
    { grow: 1 },
    isStacked && row({}, key),
    source === undefined || isStacked
      ? callsBox(loop, scale, t, isNarrow)
      : sourceBox(cards, source, scale, width - 2 * scale.padding, cues),
  );
}

function podsRow({ pods, scale, isNarrow, t }: Cards): Child {
  if (pods === undefined) return undefined;
  // On a phone, the count takes the place of two Pods.
  const [shown, folded] = foldPods(pods, isNarrow && pods.length > PODS_MAX ? 1 : PODS_MAX);
  const own = { ...scale, subject: scale.label, label: Math.max(13, scale.label - 2), lettersMax: 16 };
  const options = { padding: [2, isNarrow ? 3 : scale.gap], height: scale.label * 3, cue: 0.6 } as const;
  const count = word(
    t('form.controller.count', { count: pods.length, kind: 'Pod' }),
    scale.label,
    'var(--t2)',
  );
  return row(
    { id: 'pods', gap: isNarrow ? 2 : scale.gap, height: scale.label * 3 + scale.gap, align: 'end' },
    !isNarrow && shown.length > 0 && centred({ height: options.height, evidence: counted(pods) }, count),
    ...shown.map((pod) => podBlock(pod, own, isNarrow ? '' : pod.node, options)),
    morePods(folded, own, t, options),
  );
}

/** The loop runs clockwise: from kube-apiserver at the bottom left, through the cache and the queue, to the worker. */
export function loopBox(view: LoopView, { area, scale }: Pick<Sketch, 'area' | 'scale'>): Box {
  const [isNarrow, isStacked] = [area.width < 520, area.width < STACKED_BELOW];
  const cards = { ...view, scale, isNarrow, isStacked };
  const { loop, t } = view;
  const [margin, lane] = [isNarrow ? 3 : 8, scale.label * (isNarrow ? 3.4 : 4)];
  const gap = (height: number) => row({ height });
  const down =
    loop.detail === undefined && statusBox({ text: t('form.controller.down'), tone: 'bad' }, scale);
  const left = column(
    { width: isNarrow ? 0 : Math.min(scale.subject * 17, area.width * 0.42) },
    row(
      { id: 'controller', gap: scale.gap, height: scale.label * 1.9 },
      !down && word(t('form.controller.title'), scale.label, 'var(--t2)'),
      code(elide(loop.name, isNarrow ? 8 : 14), scale.label),
      down,
    ),
    storeCard(cards, true),
    gap(scale.label * 4.4),
    storeCard(cards, false),
    podsRow(cards),
  );
  const width = area.width - 2 * margin - left.width - lane;
  const slotCount = Math.max(1, Math.min(3, Math.floor(width / (isStacked ? 1 : 2) / (scale.label * 10))));
  const [queue, backoff] = [queueCard(cards, slotCount), backoffCard(cards)];
  const pitch = scale.label * (isStacked ? 2.2 : 2.7);
  const waiting = isStacked
    ? column({}, queue, gap(pitch), row({}, row({ width: scale.label * 2.2 }), backoff))
    : row({ align: 'stretch', gap: lane }, queue, backoff);
  return row(
    { align: 'stretch', gap: lane, padding: [0, margin] },
    left,
    column({ grow: 1, padding: [margin, 0] }, waiting, gap(pitch), workerCard(cards, width)),
  );
}
