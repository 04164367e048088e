/** The open node, with its daemons and its Pods as they really run, and the other nodes below it. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import { ANYONE } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { machineFaultOn, partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { type Box, type Child, column, firstFitting, row, SPACER, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { EMPTY } from '../../forms/parts/marks.ts';
import {
  bold,
  centred,
  clipped,
  GROUND,
  icon,
  INK,
  LINE,
  noteBox,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { partId, TRAY_SURFACE, wrappedNote } from '../../shapes/card.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { nodeShape, nodeTarget, nodeTitle } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { blockLook, closedPod, podInk, type PodLook, podTarget } from '../../shapes/things/pod.ts';
import { noteOf } from '../fault/opening.ts';
import { wasSound } from '../fault/pods.ts';
import { shortNameOf } from '../fault/roles.ts';
import { gaugeBox, listsBox, probesBox, rulesBox } from './mechanisms.ts';
import { arrivalOf, podNameOf, podStatusOf } from './records.ts';
import { type Entry, hasExited, isAggregated, podsAt } from './site.ts';
import type { Context } from './stage.ts';

/** The Pods lie level with their records, unless a packet has to leave them downward. */
const hasPodsOnTop = ({ subject, sketch }: Context): boolean => subject === 'node' && !sketch.isNarrow;

/** One other replica is enough for a Pod's story. */
export const shownPeersOf = ({ peers, subject }: Context): readonly string[] =>
  peers.slice(0, subject === 'pod' ? 1 : 2);

function partNoteOf({ trace, us, t, mark, fault, link }: Context, part: PartId): Note | undefined {
  if (mark && !link && 'part' in fault && fault.part === part) return mark;
  const kind = partFaultOn(trace, us, part);
  if (kind === null) return undefined;
  const text = t(`canvas.fault.${kind}`);
  return kind === 'slow' ? { text, tone: 'warning' } : { text, tone: 'bad', icon: 'fault' };
}

function machineNoteOf(context: Context, node: string): Note | undefined {
  const { trace, us, t, mark, fault, link, isRepair } = context;
  if (link?.a === `kernel/${node}` && link.b === ANYONE) return isRepair ? mark : noteOf(context, t);
  if (mark && 'machine' in fault && fault.machine === node) return mark;
  const isOff = partFaultOn(trace, us, `kubelet/${node}`) === 'power-off';
  const kind = isOff ? 'power-off' : machineFaultOn(trace, us, node);
  const tone = kind === 'clock-skew' ? 'warning' : 'bad';
  return kind ? { text: t(`canvas.fault.${kind}`), tone, icon: 'fault' } : undefined;
}

function daemonCard(
  context: Context,
  [part, symbol]: readonly [PartId, IconName],
  width: number,
  ...content: readonly Child[]
): Box {
  const { scale, isNarrow } = context.sketch;
  const note = partNoteOf(context, part);
  const paint = note
    ? surface(tint(TONES[note.tone], 0.06), { stroke: TONES[note.tone], strokeWidth: 3, radius: 10 })
    : surface(GROUND, { stroke: 'var(--t2)', strokeWidth: 1.6, radius: 10 });
  const size = scale.subject * (isNarrow ? 1 : 1.2);
  const title = panelTitle(symbol, shortNameOf(part), size, { hasIcon: !isNarrow, lettersMax: 14 });
  return centred(
    { id: partId(part), width, grow: 1, gap: 3, padding: [scale.gap, 6], paint },
    title,
    note && wrappedNote(note, scale.subject, width - 12),
    ...content,
  );
}

const runs = ({ health, cluster }: Context, { key, object }: Entry): boolean =>
  health.runs(key, cluster.index.get<Entry['object']>(key) ?? object);

/** With its suffix, if there is room for it. */
function podNameBox({ sketch }: Context, { object }: Entry, look: PodLook, width: number): Box {
  const { subject, label } = sketch.scale;
  const full = firstFitting([subject, Math.max(label, subject * 0.9)], { width }, (size) =>
    bold(podNameOf(object), size, podInk(look)),
  );
  return full.width <= width ? full : clipped(appOf(object).name, subject, width, podInk(look), true);
}

/** What the Pod's record says, if its containers contradict it. */
function differenceBox(context: Context, entry: Entry, width: number): Child {
  const { cluster, sketch, t } = context;
  const pod = cluster.index.get<Entry['object']>(entry.key);
  const status = pod && podStatusOf(context, pod);
  if (!status || !hasPodsOnTop(context) || (status.tone === 'good') === runs(context, entry))
    return undefined;
  const text = t('replay.node.recorded.label', { status: status.text });
  return { ...wrappedNote({ text, tone: 'warning' }, sketch.scale.label, width), cue: 0.84 };
}

function podBlock(context: Context, entry: Entry, width: number): Box {
  const { cluster, sketch, t, podNote, parts, subject } = context;
  const [{ key, object }, { label }] = [entry, sketch.scale];
  const note = podNote ?? (subject === 'pod' ? partNoteOf(context, parts[0] ?? '') : undefined);
  // A process that hangs still exists.
  const isUp = note && subject === 'pod' ? note.tone === 'good' || !hasExited(context) : runs(context, entry);
  const look: PodLook = {
    colour: cluster.colourOf(object),
    state: isUp ? 'ready' : note ? 'failing' : 'off',
  };
  const state = note
    ? noteBox(note, subject === 'pod' ? sketch.scale.subject : label)
    : word(t(`replay.node.${isUp ? 'running' : 'down'}.label`), label, podInk(look));
  const isLine = subject === 'pod';
  const name = podNameBox(context, entry, look, width - 10 - (isLine ? state.width + label * 3 : 0));
  return closedPod(
    key,
    look,
    {
      grow: 1,
      padding: [3, 4],
      target: podTarget(key),
      ...arrivalOf(context, ({ to, tone }) => to === 'pods' && tone === 'plain'),
    },
    isLine
      ? row({ gap: 8 }, word('Pod', label, podInk(look)), name, state)
      : centred({ gap: 1 }, name, state, differenceBox(context, entry, width - 8)),
  );
}

function podsBox(context: Context, width: number): Box {
  const { sketch, t, trial, subject, cluster, written } = context;
  const pods = context.pods.filter(
    (pod) => cluster.index.get(pod.key) ?? (written?.includes(pod.key) || runs(context, pod)),
  );
  const { label } = sketch.scale;
  const unborn = subject === 'node' && trial;
  const shown = pods.slice(0, (sketch.isNarrow ? 2 : 3) - Number(Boolean(unborn)));
  const more = pods.length > shown.length && centred({}, word(`+${pods.length - shown.length}`, label));
  const each = (width - 8 - (more ? more.width + 4 : 0)) / (shown.length + Number(Boolean(unborn))) - 4;
  const blank = t(`replay.node.${subject === 'node' ? 'no-pods' : 'any-pod'}.label`);
  return row(
    {
      id: 'pods',
      grow: subject === 'node' ? 0.6 : 1,
      gap: 4,
      align: 'stretch',
      ...(subject === 'node' && { padding: 4, paint: TRAY_SURFACE }),
    },
    ...shown.map((entry) => podBlock(context, entry, each)),
    more,
    unborn &&
      centred(
        { grow: 1, paint: blockLook({ state: 'starting' }, TONES.plain).paint, cue: 0.84 },
        bold(t('replay.node.trial.label', { kind: 'Pod' }), sketch.scale.subject),
        noteBox(unborn, label),
      ),
    pods.length === 0 &&
      !unborn &&
      centred({ grow: 1, padding: 6, paint: EMPTY }, word(blank, label, 'var(--t2)')),
  );
}

function contentsOf(context: Context, width: number): readonly Child[] {
  const { agent, engine, subject, finding, sketch } = context;
  const { label, subject: unit } = sketch.scale;
  const gap = label * (sketch.isNarrow ? 8.6 : 10.6);
  const share = subject === 'rules' ? 0.4 : 0.55;
  const [left, right] = [(width - gap) * share, (width - gap) * (1 - share)];
  const found = finding && {
    ...wrappedNote(finding, noteBox(finding, unit).width < left - 12 ? unit : label, left - 12),
    cue: 0.6,
  };
  const own = daemonCard(
    context,
    [agent, subject === 'rules' ? 'proxy' : 'kubelet'],
    left,
    found,
    probesBox(context),
    listsBox(context),
  );
  if (subject === 'rules')
    return [
      row(
        { grow: 1, align: 'stretch' },
        column({ gap: unit, width: left }, own, podsBox(context, left)),
        row({ width: gap }),
        daemonCard(context, [engine, 'kernel'], right, rulesBox(context, right - 12)),
      ),
    ];
  if (subject === 'network')
    return [{ ...own, grow: 0.5 }, row({ height: label / 2 }), podsBox(context, width)];
  const daemons = row(
    { grow: 1, align: 'stretch' },
    own,
    row({ width: gap }),
    daemonCard(context, [engine, 'container'], right),
  );
  const rows = [
    daemons,
    row({ height: label * 2.3, grow: sketch.isNarrow ? 0 : 0.3 }),
    podsBox(context, width),
  ];
  return hasPodsOnTop(context) ? rows.toReversed() : rows;
}

export function openNode(context: Context, width: number): Box {
  const { node, sketch } = context;
  const { gap, padding, subject } = sketch.scale;
  const [note, inner] = [machineNoteOf(context, node), width - padding * 1.6];
  const gauge = gaugeBox(context, inner);
  const heading = [nodeTitle(node, subject), SPACER, note && noteBox(note, subject)];
  return column(
    {
      ...nodeShape(node, {
        emphasis: 'normal',
        isBroken: note?.tone === 'bad',
        outline: note !== undefined && TONES[note.tone],
      }),
      target: nodeTarget(node),
      grow: context.subject === 'network' ? 1 : 3,
      padding: [gap, padding * 0.8],
    },
    // On a phone, the kubelet's wire enters at the top left.
    row({ gap, padding: [2, 0] }, ...(sketch.isNarrow ? [SPACER, heading[0], heading[2]] : heading)),
    !sketch.isNarrow && gauge,
    row({ height: gap / 2 }),
    ...contentsOf(context, inner),
    sketch.isNarrow && gauge,
  );
}

/** The Pods of another node that matter to the story, new ones first. */
function relatedPodsOn(context: Context, node: string): readonly Entry[] {
  const { trace, us, service } = context;
  const matters = ({ key, object }: Entry) =>
    service ? service.ready.includes(key) : !isSystemObject(object) && isPodReady(object);
  return podsAt(trace, us)
    .filter((entry) => entry.object.spec.nodeName === node && matters(entry) && wasSound(context, entry.key))
    .toSorted((a, b) => Number(isNew(context, b.key)) - Number(isNew(context, a.key)));
}

const isNew = ({ trace, action }: Context, key: string): boolean =>
  trace.objectAt(key, action.atUs) === undefined;

function peerBlock(context: Context, entry: Entry, width: number): Box {
  const { cluster, sketch, t } = context;
  const { label } = sketch.scale;
  const tag =
    isNew(context, entry.key) &&
    noteBox({ text: t('replay.node.new.label'), tone: 'good' }, Math.max(13, label - 2));
  const state = runs(context, entry) ? 'ready' : tag ? 'starting' : 'off';
  const look: PodLook = { colour: cluster.colourOf(entry.object), state };
  const name =
    tag || context.subject === 'pod'
      ? podNameBox(context, entry, look, width - 18 - (tag ? tag.width : 0))
      : clipped(appOf(entry.object).name, label, width - 18, podInk(look), true);
  const large = { width, padding: [sketch.isNarrow ? 3 : 7, 6], cue: 0.84 } as const;
  const options = { padding: [3, 6], target: podTarget(entry.key), ...(tag && large) } as const;
  return closedPod(entry.key, look, options, row({ gap: 6 }, name, tag));
}

function peerCard(context: Context, node: string, index: number, width: number): Box {
  const { sketch, subject, t, written } = context;
  const { label, gap } = sketch.scale;
  const [note, related] = [machineNoteOf(context, node), relatedPodsOn(context, node)];
  const news = related.filter(({ key }) => isNew(context, key)).length;
  const max = subject === 'node' && !sketch.isNarrow && news !== 1 ? 2 : 1;
  const blocks = related
    .slice(0, max)
    .map((entry) =>
      peerBlock(context, entry, width - (subject === 'node' || sketch.isNarrow ? 16 : label * 8)),
    );
  const more = subject === 'node' && related.length > max && word(`+${related.length - max}`, label);
  const heading = row(
    { gap },
    nodeTitle(node, label, { hasIcon: !sketch.isNarrow }),
    SPACER,
    note && noteBox(note, label),
    more,
  );
  const [block = centred({ paint: EMPTY, padding: 3 }, word(t('replay.node.any-pod.label'), label))] = blocks;
  const slot = column(
    { id: `peer:${index}`, grow: 1, height: label * (sketch.isNarrow ? 1.6 : 2.8) },
    { ...block, grow: 1 },
  );
  const isLit = subject !== 'node' || related.some(({ key }) => written?.includes(key));
  return column(
    {
      ...nodeShape(node, { emphasis: isLit ? 'normal' : 'muted' }),
      target: nodeTarget(node),
      width,
      grow: 1,
      gap: 3,
      padding: [gap, 8],
    },
    ...(subject === 'node'
      ? [heading, wrapped(width - 16, 4, blocks)]
      : [sketch.isNarrow ? column({}, slot, heading) : row({ gap }, heading, slot)]),
  );
}

export function peersBox(context: Context, width: number): Child {
  const peers = shownPeersOf(context);
  const each = (width - 8 * (peers.length - 1)) / peers.length;
  const cards = peers.map((peer, i) => peerCard(context, peer, i, each));
  return peers.length > 0 && row({ id: 'peers', gap: 8, align: 'stretch' }, ...cards);
}

/** Who sends requests to the Pod, and the Service that they pass. */
export function clientsBox(context: Context, width: number): Box {
  const { service, sketch, t } = context;
  const { label, subject } = sketch.scale;
  const isTop = isAggregated(context);
  const caller = row(
    {
      id: 'caller',
      width: isTop ? 0 : width * 0.3,
      justify: 'centre',
      padding: [4, 8],
      paint: panelPaint({ emphasis: 'normal' }),
    },
    bold(isTop ? 'API' : t('replay.node.client.label'), subject),
  );
  if (service === undefined) return row({ justify: 'centre' }, caller);
  const room = width - caller.width - label * (sketch.isNarrow && !isTop ? 4 : 8);
  return row(
    { align: 'stretch', height: sketch.isNarrow ? 0 : subject * 2.2 },
    (sketch.isNarrow || !isTop) && caller,
    SPACER,
    row(
      {
        id: 'service',
        width: room,
        gap: 6,
        justify: 'centre',
        padding: [4, 8],
        paint: surface(GROUND, { stroke: LINE, strokeWidth: 2, isDashed: true, radius: subject }),
      },
      !sketch.isNarrow && icon('balancer', label, INK),
      word('Service', label, 'var(--t2)'),
      clipped(elide(service.name, 24), subject, room - label * 6.5, INK, true),
    ),
  );
}
