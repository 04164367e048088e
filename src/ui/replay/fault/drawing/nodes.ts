/** The nodes with their Pods as the runtime has them, and whoever sends requests to those. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import { appOf, isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { type Cited, counted, stored } from '../../../../protocol/evidence.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { machineFaultOn, partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { type Box, type Child, column, firstFitting, row, SPACER, wrapped } from '../../../diagram/box.ts';
import type { PlaceContents } from '../../../floor-plan/picture.ts';
import {
  bold,
  centred,
  clipped,
  GROUND,
  INK,
  LINE,
  noteBox,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { partId, TRAY_SURFACE, wrappedNote } from '../../../shapes/card.ts';
import { countWord } from '../../../shapes/count.ts';
import { podsTray } from '../../../shapes/nodes/node.ts';
import type { Note, PodView } from '../../../shapes/poses/pose.ts';
import { nodeId, nodeShape, nodeTarget, nodeTitle } from '../../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../../shapes/things/panel.ts';
import { blockLook, closedPod, podId, podInk, type PodLook, podTarget } from '../../../shapes/things/pod.ts';
import { podViewOf } from '../../../story/poses/nodes.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { linesBox } from '../../parts/lines-box.ts';
import { isRemovedAt, isSilentAt } from '../../../cluster-model/objects/machines.ts';
import { type Entry, isAggregated, podsAt } from '../node/site.ts';
import { isNewPod, neverRuns, podNameOf, wasSound } from '../pods.ts';
import { nodeOf, podKeyOf, roleOf, shortNameOf } from '../../parts/roles.ts';
import { versionAt } from '../versions.ts';
import { NETWORK, NEW_POD, SERVICE, USERS } from '../view.ts';
import { type Context, WORK_CUE } from './context.ts';
import { listsBox, probesBox, rulesBox } from './mechanisms.ts';
import { isCell, podCells } from './pod-cells.ts';
import { cardPaint, faultNote, troubleOf } from './states.ts';

const processOf = ({ parts }: Context, key: string): PartId | undefined =>
  parts.find((part) => podKeyOf(part) === key);

type CitedPod = Entry & Cited;

/** The story's own Pods, whose containers may outlive their records. */
function sitePodsOf({ trace, us, site, health, uids, written = [] }: Context): readonly CitedPod[] {
  return (site ? [...site.pods, ...site.waiting] : []).flatMap(({ key, object: { metadata } }) => {
    const version = versionAt(trace, key, us, metadata.uid);
    if (version === undefined || uids?.get(key) !== metadata.uid) return [];
    const object = version.object as Pod;
    if (site?.subject === 'node' && object.spec.nodeName !== site.node) return [];
    const isShown = !version.isGone || written.includes(key) || health.runs(key, object);
    return isShown ? { key, object, evidence: version.evidence } : [];
  });
}

/** Beside a lost node, other commands may have created Pods too. */
const isNews = (context: Context, { key, object }: Entry): boolean =>
  isNewPod(context, key, object) &&
  (context.site?.subject !== 'node' || context.written?.includes(key) === true);

/** Those that the story names come first. A picture has only one Pod of each name. */
function podsOn(context: Context, node: string): readonly CitedPod[] {
  const { trace, us, site, visited } = context;
  const own = sitePodsOf(context);
  if (site?.node === node) return own;
  const isNamed = ({ key }: Entry) => visited.has(podId(key)) || processOf(context, key) !== undefined;
  const rankOf = (entry: Entry) => Number(isNamed(entry)) * 2 + Number(isNews(context, entry));
  return podsAt(trace, us)
    .filter((entry) => entry.object.spec.nodeName === node && !neverRuns(trace, entry))
    .filter((entry) => own.every(({ key }) => key !== entry.key))
    .filter((entry) => isNamed(entry) || (!isSystemObject(entry.object) && wasSound(context, entry.key)))
    .toSorted((a, b) => rankOf(b) - rankOf(a))
    .map((entry) => ({ ...entry, evidence: stored(entry.key, entry.object) }));
}

function podNoteOf(context: Context, key: string): Note | undefined {
  const process = processOf(context, key);
  const own =
    process === undefined
      ? undefined
      : (context.marks?.get(process) ??
        (partFaultOn(context.trace, context.us, process) && troubleOf(context, process)));
  return context.marks?.get(key) ?? own ?? undefined;
}

function lookOf(context: Context, { key, object }: Entry): PodLook {
  const { cluster, health, trace, us, lists } = context;
  const colour = cluster.colourOf(object);
  const fault = partFaultOn(trace, us, processOf(context, key) ?? '');
  const runs = lists?.running.includes(key) === true || health.runs(key, object);
  // A process that hangs still exists.
  if (runs || fault === 'pause' || fault === 'isolate') return { colour, state: 'ready' };
  if (object.status?.phase === 'Pending' && !health.isDead(key, object)) return { colour, state: 'starting' };
  return { colour, state: podNoteOf(context, key)?.tone === 'bad' ? 'failing' : 'off' };
}

/** With its suffix, if there is room for it. */
const podNameBox = (pod: Pod, look: PodLook, size: number, width: number): Box =>
  firstFitting([true, false], { width }, (isWhole) =>
    isWhole
      ? bold(podNameOf(pod), size, podInk(look))
      : clipped(appOf(pod).name, size, width, podInk(look), true),
  );

const stateTextOf = ({ t }: Context, { state }: PodLook): string =>
  t(`replay.node.${state === 'ready' ? 'running' : 'down'}.label`);

function openPod(context: Context, entry: CitedPod, width: number): Box {
  const { scale, fold } = context;
  const look = lookOf(context, entry);
  const note = podNoteOf(context, entry.key);
  const status = note
    ? noteBox(note, scale.label)
    : word(stateTextOf(context, look), scale.label, podInk(look));
  const options = {
    width,
    height: fold > 0 ? 0 : scale.label * 3.4,
    gap: 1,
    padding: 4,
    target: podTarget(entry.key),
  };
  const isLine = fold > 1 && width > scale.label * 20;
  const size = width > scale.subject * 10 ? scale.subject : scale.label;
  const name = podNameBox(entry.object, look, size, width - (isLine ? status.width + 16 : 8));
  return closedPod(
    entry.key,
    { ...look, evidence: entry.evidence },
    options,
    isLine ? row({ gap: 8 }, name, status) : centred({ gap: 1 }, name, status),
  );
}

/** A cell has no room for its state, so that follows the cells that share it. */
function openCells(context: Context, entries: readonly CitedPod[], width: number): Box {
  const pods = entries.map((entry) => ({
    ...podViewOf(entry, 'subject', context.cluster),
    ...lookOf(context, entry),
  }));
  const boxes = [...groupBy(pods, (pod) => stateTextOf(context, pod))].flatMap(([state, group]) => [
    ...podCells(context, group),
    row({ padding: [0, 4] }, word(state, context.scale.label)),
  ]);
  return wrapped(width, 4, boxes);
}

function openTray(context: Context, all: readonly CitedPod[], width: number): Box {
  const { scale, trial, site, t } = context;
  const cells = all.filter((entry) => isCell(context, entry) && !podNoteOf(context, entry.key));
  const pods = all.filter((entry) => !cells.includes(entry));
  const unborn = site?.subject === 'node' && trial;
  const shown = pods.slice(0, (width < scale.label * 25 ? 2 : 3) - Number(Boolean(unborn)));
  const hidden = pods.slice(shown.length);
  const more = hidden.length > 0 && centred({}, countWord('+', hidden, scale.label));
  const each =
    (width - 8 - (more ? more.width + 4 : 0)) / Math.max(1, shown.length + Number(Boolean(unborn))) - 4;
  const cards: readonly Child[] = [
    ...shown.map((entry) => openPod(context, entry, each)),
    more,
    unborn &&
      centred(
        {
          id: NEW_POD,
          evidence: unborn.evidence,
          grow: 1,
          padding: 4,
          paint: blockLook({ state: 'starting' }, TONES.plain).paint,
          cue: WORK_CUE,
        },
        bold(t('replay.node.trial.label', { kind: 'Pod' }), scale.label),
        noteBox(unborn, scale.label),
      ),
    all.length === 0 &&
      !unborn &&
      centred({ grow: 1, padding: 6 }, word(t('replay.fault.noPods'), scale.label, 'var(--t2)')),
  ];
  const tray = { id: partId(`process/${site?.node}`), grow: 1, gap: 4, padding: 4, paint: TRAY_SURFACE };
  if (cells.length === 0) return row(tray, ...cards);
  return column(tray, openCells(context, cells, width - 8), cards.some(Boolean) && row({ gap: 4 }, ...cards));
}

const findingBox = (note: Note, size: number, width: number): Box =>
  note.tone === 'plain'
    ? linesBox(note.text, width, { size, colour: QUIET })
    : wrappedNote(note, size, width);

function daemonCard(context: Context, part: PartId, width: number): Box {
  const { scale, isNarrow, duties, site } = context;
  const role = roleOf(part);
  const isOff = partFaultOn(context.trace, context.us, part) === 'power-off';
  const trouble =
    isOff || machineFaultOn(context.trace, context.us, nodeOf(part)) === 'clock-skew'
      ? undefined
      : troubleOf(context, part);
  const finding = duties?.get(part);
  const symbol =
    role === 'kubelet'
      ? 'kubelet'
      : role === 'runtime'
        ? 'container'
        : role === 'network'
          ? 'kernel'
          : 'proxy';
  const paint = isOff ? blockLook({ state: 'off' }, INK).paint : cardPaint(trouble);
  const target = { kind: 'part', id: part, label: `${shortNameOf(part)} (${nodeOf(part)})` } as const;
  return centred(
    { id: partId(part), target, width, grow: 1, gap: 3, padding: [scale.gap, 5], paint },
    panelTitle(symbol, shortNameOf(part), width < scale.subject * 8 ? scale.label : scale.subject, {
      hasIcon: !isNarrow,
      lettersMax: 14,
    }),
    trouble && wrappedNote(trouble, scale.label, width - 10),
    finding && { ...findingBox(finding, scale.label, width - 10), cue: 0.6 },
    ...(part === site?.agent ? [probesBox(context, part), listsBox(context)] : []),
    role === 'network' && site && rulesBox(context, site, width - 10),
  );
}

/** The daemons that the story is about. A node that only fails as a whole shows none. */
function daemonsOn({ site, visited, parts, fault }: Context, node: string): readonly PartId[] {
  if (site?.node !== node)
    return fault && 'machine' in fault
      ? []
      : parts
          .filter((part) => nodeOf(part) === node && !/^(?:network|program)$/.test(roleOf(part)))
          .slice(0, 2);
  const isWhole = 'machine' in site.fault || site.subject === 'network';
  return isWhole && !visited.has(site.engine) ? [] : [site.agent, site.engine];
}

function machineNoteOf(context: Context, node: string): Note | undefined {
  const { trace, us, marks, t } = context;
  const active = trace.faultsAt(us).findLast(({ fault }) => 'machine' in fault && fault.machine === node);
  const removed = isRemovedAt(trace, us, node)
    ? ({ text: t('replay.fault.taken.label'), tone: 'bad' } as const)
    : undefined;
  return marks?.get(`nodes/${node}`) ?? removed ?? (active && faultNote(active.fault, t));
}

function openBody(context: Context, node: string, width: number): readonly Child[] {
  const { scale, fold, isNarrow } = context;
  const daemons = daemonsOn(context, node);
  const wanted = scale.label * (isNarrow ? 5.5 : 8);
  const each = (width - wanted * (daemons.length - 1)) / daemons.length;
  const cards = daemons.map((part) => daemonCard(context, part, each));
  // The gap for their messages gives way to a card that needs more.
  const left = cards.reduce((room, card) => room - card.width, width);
  const gap = Math.max(scale.label * 2, Math.min(wanted, left));
  return [
    cards.length > 0 && row({ gap, grow: 2, align: 'stretch' }, ...cards),
    cards.length > 1 && row({ height: scale.label * (fold > 0 ? 1.7 : 2.3) }),
    openTray(context, podsOn(context, node), width),
  ];
}

/** The Pods that a message goes to, the new ones and the other replicas of the open node's Pods stand out. */
function foldedBody(context: Context, node: string, width: number): readonly Child[] {
  const { cluster, scale, fold, visited, site, app, featured, t } = context;
  const apps = new Set(site?.subject === 'node' ? site.pods.map(({ object }) => appOf(object).id) : []);
  const viewOf = (entry: CitedPod): PodView => {
    const isFresh = isNews(context, entry) && isPodReady(entry.object);
    const isFeatured = featured?.keys.includes(entry.key) === true;
    const isMain = site === undefined && appOf(entry.object).id === app?.id;
    const role =
      isFresh || isFeatured || isMain
        ? 'subject'
        : visited.has(podId(entry.key)) || apps.has(appOf(entry.object).id)
          ? 'related'
          : 'other';
    const tag = isFresh ? t('replay.node.new.label') : isFeatured ? featured?.tag : undefined;
    return { ...podViewOf(entry, role, cluster), ...lookOf(context, entry), status: '', tag };
  };
  const all = podsOn(context, node);
  const cells = podCells(context, all.filter((entry) => isCell(context, entry)).map(viewOf));
  const pods = all.filter((entry) => !isCell(context, entry)).map(viewOf);
  const evidence = cluster.evidenceOf(`nodes/${node}`);
  const view = { name: node, evidence, pods, notes: [], isSubject: false, order: 0, othersLabel: 'Pod' };
  // Beside an open node there is no room for large names.
  const size = site === undefined && fold === 0 ? scale.subject : scale.label;
  const style = { scale: { ...scale, subject: size }, width, cellSize: 0, cue: WORK_CUE };
  const tray = podsTray(view, fold > 2 ? 'card' : fold > 0 ? 'open' : 'full', width, style);
  if (cells.length === 0) return [tray];
  return [
    column({ grow: 1, padding: 4, paint: TRAY_SURFACE }, wrapped(width - 8, 4, cells)),
    pods.length > 0 && tray,
  ];
}

function nodeBox(context: Context, node: string, isOpen: boolean, width: number): Box {
  const { scale, outages, verdict, t, isNarrow } = context;
  const note = machineNoteOf(context, node);
  const outage = verdict && !note && outages?.find((one) => one.node === node);
  const size = isOpen ? scale.subject : scale.label;
  const title = nodeTitle(node, size, { hasIcon: !isNarrow });
  const inner = Math.max(title.width, width - scale.padding * 1.6);
  const look = {
    emphasis: isOpen ? 'normal' : 'muted',
    isBroken: note?.tone === 'bad',
    outline: note !== undefined && TONES[note.tone],
  } as const;
  return column(
    {
      ...nodeShape(node, look),
      target: nodeTarget(node),
      evidence: evidenceAt(context.trace, `nodes/${node}`, context.us),
      gap: scale.gap - 1,
      padding: [scale.gap + 1, scale.padding * 0.8],
    },
    row({ gap: scale.gap }, title, SPACER, note && wrappedNote(note, size, inner - title.width - 12)),
    outage &&
      wrappedNote({ text: t(`replay.fault.${outage.need}.out`), tone: 'warning' }, scale.label, inner),
    ...(isOpen ? openBody : foldedBody)(context, node, inner),
  );
}

export function nodePlace(context: Context, node: string): PlaceContents {
  const { trace, us, site, nodes, visited, featured, app } = context;
  const isMeant = ({ key, object }: Entry) =>
    visited.has(podId(key)) ||
    featured?.keys.includes(key) === true ||
    isCell(context, { key, object }) ||
    (!site && appOf(object).id === app?.id);
  const isOpen = node === (site?.node ?? (nodes.length === 1 ? nodes[0] : undefined));
  const isUsed =
    nodes.includes(node) ||
    [...visited].some((stop) => nodeOf(stop) === node) ||
    podsAt(trace, us).some((entry) => entry.object.spec.nodeName === node && isMeant(entry));
  return {
    id: nodeId(node),
    role: isOpen ? 'open' : isUsed ? 'used' : 'idle',
    widthInEm: isOpen ? (daemonsOn(context, node).length > 1 ? 29 : 22) : 15,
    isCutOff: isSilentAt(trace, us, node),
    draw: (width) => nodeBox(context, node, isOpen, width),
  };
}

export function moreNodesBox({ trace, us, scale, t }: Context, drawn: readonly string[]): Box | undefined {
  const hidden = trace
    .objectsAt(us, 'nodes/')
    .filter(({ key }) => !drawn.includes(nodeId(key.slice('nodes/'.length))))
    .map(({ key }) => ({ evidence: evidenceAt(trace, key, us) }));
  if (hidden.length === 0) return undefined;
  return centred(
    { evidence: counted(hidden) },
    word(t('replay.moreNodes', { n: hidden.length }), scale.label),
  );
}

function usersBox(context: Context, width: number): Box {
  const { trace, us, site, visited, scale, isNarrow, t } = context;
  if (visited.has(NETWORK)) {
    const paint = surface(tint(TONES.plain, 0.1), { stroke: LINE, isDashed: true, radius: 13 });
    return column(
      { id: NETWORK, width, grow: 1, align: 'centre', padding: scale.gap + 2, paint },
      bold(t('replay.node.network.label'), scale.label),
    );
  }
  const isInside = site !== undefined || context.service?.isExternal === false;
  const name =
    site && isAggregated(site) ? 'API' : t(isInside ? 'replay.node.client.label' : 'replay.fault.users');
  const padding = [scale.gap * 2, 8] as const;
  const service = visited.has(SERVICE) ? (site ?? context).service : undefined;
  const caller = centred(
    { id: USERS, grow: isNarrow ? 1 : 0, padding, paint: panelPaint({ emphasis: 'normal' }) },
    panelTitle('users', name, scale.label),
  );
  if (service === undefined) return caller;
  const paint = surface(GROUND, { stroke: LINE, strokeWidth: 2, isDashed: true, radius: scale.subject });
  const room = isNarrow ? width / 3 : width - 16;
  const title = [
    word('Service', scale.label, 'var(--t2)'),
    clipped(service.name, scale.label, room, INK, true),
  ];
  // Requests turn toward their Pods inside it, above its title.
  const options = {
    id: SERVICE,
    evidence: evidenceAt(trace, service.key, us),
    grow: 2,
    justify: site ? 'end' : 'centre',
    padding: [scale.gap, 8],
    paint,
  } as const;
  const card = isNarrow ? row({ ...options, gap: 5 }, ...title) : centred(options, ...title);
  return (isNarrow ? row : column)({ gap: scale.label * (site ? 2 : 4.5), align: 'stretch' }, caller, card);
}

export function usersPlace(context: Context): PlaceContents | undefined {
  const { visited, parts, isNarrow } = context;
  // On a phone, packets go straight from one node to the next.
  const isPassed = visited.has(SERVICE) || (visited.has(NETWORK) && !isNarrow);
  if (!isPassed && !visited.has(USERS) && parts.every((part) => roleOf(part) !== 'users')) return undefined;
  return {
    id: 'users',
    role: isPassed ? 'open' : 'used',
    draw: (width) => column({ id: 'users' }, { ...usersBox(context, width), grow: 1 }),
  };
}
