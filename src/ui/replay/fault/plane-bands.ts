/** Each component of the control plane as a band: open with its replicas, or folded. */
import { isConditionTrue } from '../../../kube/pods/pod-status.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import { elide } from '../../diagram/measure-text.ts';
import { memberAt, quorumSizeOf, TIMEOUT_MAX_IN_US } from '../../forms/control-plane/raft/members.ts';
import { RAFT } from '../../forms/control-plane/raft/pieces.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  noteBox,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { chipPaint, WORK_CUE, workBox } from './cards.ts';
import { recordBox } from './plane-records.ts';
import { dutyOf, linkStateOf, type Plane, troubleOf } from './plane-states.ts';
import type { Elected, Tier } from './plane-view.ts';
import { podBlocks, podsOn } from './pods.ts';
import { machineOf, partsWith, shortNameOf } from './roles.ts';
import { shownNodesOf } from './wires.ts';

const DOTS_MAX = 10;
export const BALANCER = 'balancer';
export const NODES = 'nodes';
/** Below a folded band's title, where messages run sideways. */
export const LANE_HEIGHT = 18;

export const titleWidthOf = ({ sketch, isCompact, isGrid }: Plane): number =>
  isCompact ? 0 : sketch.scale.subject * (isGrid ? 14.6 : 10.4);

/** How far above the members of etcd a link runs: one between neighbours, its twin, and one that passes a member. */
export const arcHeightsOf = ({ isCompact, flows = [] }: Plane): readonly [number, number, number] => {
  const hasTwin = flows.some(({ side }) => side);
  if (isCompact) return [16, 46, hasTwin ? 76 : 46];
  return hasTwin ? [18, 49, 49] : [11, 24, 24];
};

const titleOf = (
  { sketch: { scale, isNarrow } }: Plane,
  symbol: IconName,
  name: string,
  isOpen: boolean,
): Box =>
  panelTitle(symbol, name, isOpen ? scale.subject : scale.label, {
    colour: isOpen ? INK : 'var(--t2)',
    hasIcon: !isNarrow,
  });

export function nameOf({ trace, isCompact }: Plane, tier: Tier): string {
  const name = tier === 'etcd' ? tier : shortNameOf(partsWith(trace, tier)[0] ?? tier);
  return isCompact && tier !== 'apiserver' ? name.replace(/^kube-/, '') : name;
}

function stateLine(plane: Plane, note: Note | undefined, size: number): Child {
  if (note === undefined) return undefined;
  const ink = inkOf(TONES[note.tone]);
  const isPlain = note.tone === 'plain' && !note.icon;
  return row(
    { gap: 4 },
    !isPlain && icon(note.icon ?? note.tone, size, ink),
    (isPlain ? word : bold)(note.text, plane.sketch.isNarrow ? 13 : size, ink),
  );
}

function timerBox({ trace, us, t, health, sketch: { scale } }: Plane, part: PartId): Child {
  const { role, leftInUs } = memberAt(trace, part, us);
  if (!health.works(part) || role === 'Leader') return undefined;
  const width = scale.subject * 7;
  const seconds = (leftInUs / SECOND_IN_US).toFixed(1);
  return centred(
    { gap: 2 },
    row(
      { width, paint: surface(GROUND, { stroke: RAFT, radius: 4 }) },
      row({
        width: Math.max(4, (width * leftInUs) / TIMEOUT_MAX_IN_US),
        height: 12,
        paint: surface(RAFT, { radius: 4 }),
      }),
    ),
    bold(t('replay.fault.timer', { seconds }), scale.label, inkOf(RAFT)),
  );
}

function entryBox(plane: Plane, note: Note): Box {
  const paint = recordPaint({ colour: TONES[note.tone], isCopy: note.tone !== 'good' });
  const line = stateLine(plane, note, plane.sketch.scale.label);
  return row({ paint, padding: [3, plane.sketch.isNarrow ? 2 : 12], cue: WORK_CUE }, line);
}

function clientsLine(plane: Plane, part: PartId): Child {
  const { trace, us, t, hasBalancer, isGrid, sketch } = plane;
  const balancer = viewStateDetailOf(
    trace.viewStateAt(partsWith(trace, 'balancer')[0] ?? '', us),
    'load-balancer',
  );
  const n = balancer?.servers.find(({ id }) => id === part)?.clients.length;
  const isShown = hasBalancer && !isGrid && n !== undefined;
  if (!isShown) return undefined;
  const dots = Array.from({ length: sketch.isNarrow ? 0 : Math.min(n, DOTS_MAX) }, () =>
    row({ width: 9, height: 9, paint: surface(TONES.plain, { radius: 9 }) }),
  );
  return row(
    { gap: 3 },
    ...dots,
    row({}),
    word(t('replay.fault.clients', { n }), sketch.scale.label, 'var(--t2)'),
  );
}

function cellPaint({ health }: Plane, part: PartId, note: Note | undefined): Surface {
  const paint = chipPaint(note?.tone === 'plain' ? undefined : note);
  // A paused or isolated process still exists.
  return { ...paint, radius: 9, isDashed: note?.icon === 'fault' && !health.works(part) };
}

function cellBox(plane: Plane, part: PartId, width: number): Box {
  const { trace, us, entries, hasTimers, size, sketch } = plane;
  const { label } = sketch.scale;
  const [trouble, duty, entry] = [troubleOf(plane, part), dutyOf(plane, part), entries?.get(part)];
  const [isMember, machine] = [!part.includes('/'), elide(machineOf(trace, us, part), 12)];
  const place = isMember && word(plane.t('replay.fault.onMachine', { machine }), label, 'var(--t2)');
  return centred(
    {
      id: partId(part),
      width,
      grow: 1,
      paint: cellPaint(plane, part, trouble ?? duty),
      gap: 2,
      padding: [5, 2],
    },
    (sketch.isNarrow ? centred : row)(
      { gap: sketch.isNarrow ? 0 : 7 },
      code(isMember ? part : machine, size),
      place,
    ),
    stateLine(plane, trouble ?? duty, size),
    trouble && stateLine(plane, duty, label),
    clientsLine(plane, part),
    hasTimers && isMember && timerBox(plane, part),
    entry && entryBox(plane, entry),
  );
}

/** Its column names its machine. */
function gridCell(plane: Plane, part: PartId, width: number): Box {
  const { subject, label } = plane.sketch.scale;
  const [trouble, duty] = [troubleOf(plane, part), dutyOf(plane, part)];
  const state = stateLine(plane, trouble ?? duty, subject);
  const first = row({ gap: 8 }, !part.includes('/') && code(part, subject), state);
  const options = {
    id: partId(part),
    width,
    grow: 1,
    padding: 4,
    paint: cellPaint(plane, part, trouble ?? duty),
  };
  return centred(options, first, trouble && !plane.lanes?.length && stateLine(plane, duty, label));
}

/** Replicas of the same machine are above each other. */
function cellsBox(plane: Plane, tier: Tier, width: number, gap: number): Box {
  const parts = partsWith(plane.trace, tier);
  const share = (width - gap * (parts.length - 1)) / parts.length;
  const cellOf = plane.isGrid ? gridCell : cellBox;
  return row({ gap, grow: 1, align: 'stretch' }, ...parts.map((part) => cellOf(plane, part, share)));
}

const dotBox = (size: number, colour: string, isFilled: boolean): Box =>
  row({
    width: size,
    height: size,
    paint: surface(isFilled ? colour : GROUND, { stroke: colour, radius: size }),
  });

/** One dot for each replica. */
function replicasBadge({ health, t, sketch: { scale } }: Plane, tier: Tier, parts: readonly PartId[]): Box {
  const up = parts.map((part) => health.works(part));
  const count = up.filter(Boolean).length;
  const isEnough = tier === 'etcd' ? health.quorum().length > 0 : count > 0;
  const text = t('replay.fault.up', { count, all: parts.length });
  return row(
    { gap: 3, padding: [2, 0] },
    ...up.map((isUp) => dotBox(scale.label * 0.8, TONES[isUp ? 'good' : 'bad'], isUp)),
    row({}),
    bold(text, scale.label, inkOf(TONES[isEnough ? 'good' : 'bad'])),
  );
}

/** What a folded band says of its replicas. */
export function badgesOf(plane: Plane, tier: Tier): readonly Box[] {
  const { trace, us, health, open, sketch } = plane;
  const parts = partsWith(trace, tier);
  const notes = parts.map((part) => {
    const duty = dutyOf(plane, part);
    return troubleOf(plane, part) ?? (duty?.tone === 'warning' ? duty : undefined);
  });
  const [first] = notes;
  if (first && notes.every((note) => note?.text === first.text)) return [noteBox(first, sketch.scale.label)];
  // The count also explains why one band has a wire to each member of etcd.
  const isCounted =
    parts.some((part) => !health.works(part)) || (tier === 'apiserver' && open.includes('etcd'));
  const named = parts.flatMap((part, i) => {
    const [note, name] = [notes[i], tier === 'etcd' ? part : machineOf(trace, us, part)];
    return note && health.works(part)
      ? noteBox({ ...note, text: `${name}: ${note.text}` }, sketch.scale.label)
      : [];
  });
  return isCounted && parts.length > 1 ? [replicasBadge(plane, tier, parts), ...named] : named;
}

const JOBS = {
  etcd: [],
  apiserver: ['authenticate', 'authorize', 'admit', 'persist'],
  controllers: ['deployments', 'replicaSets', 'jobs', 'lifecycle'],
  scheduler: ['queue', 'filter', 'score', 'assign'],
} as const;

/** Some of a component's controllers or stages, which are idle while it does not work. */
function jobsBox({ health, t, sketch: { scale } }: Plane, tier: Tier, part: PartId): Box {
  const isIdle = tier === 'apiserver' ? !health.works(part) : !health.leads(part) || !health.reaches(part);
  const state: Note = isIdle
    ? { text: t('replay.fault.idle'), tone: 'plain', icon: 'standby' }
    : { text: t('replay.fault.active'), tone: 'good' };
  const chips = JOBS[tier].map((job) =>
    centred(
      { width: scale.label * 6, padding: [3, 6], paint: { ...chipPaint(undefined), isDashed: isIdle } },
      bold(t(`replay.fault.${job}.part`), scale.label, 'var(--t2)'),
      noteBox(state, scale.label),
    ),
  );
  const name = t(`replay.fault.${tier === 'controllers' ? 'control.lane' : 'stages'}`);
  return row({ gap: 6, padding: [4, 0] }, word(name, scale.label, 'var(--t2)'), ...chips);
}

/** An open component without replicas. */
function singleBand(plane: Plane, tier: Tier, grow: number): Box {
  const { trace, us, t, size, open, isCompact, sketch } = plane;
  const [part = ''] = partsWith(trace, tier);
  const note = troubleOf(plane, part) ?? dutyOf(plane, part);
  return centred(
    { ...bandOptions(plane, tier), gap: 4, grow },
    row(
      { gap: 8 },
      panelTitle(tier, nameOf(plane, tier), size, { hasIcon: !isCompact }),
      !isCompact &&
        word(
          t('replay.fault.onMachine', { machine: machineOf(trace, us, part) }),
          sketch.scale.label,
          'var(--t2)',
        ),
    ),
    (isCompact ? centred : row)(
      { gap: 6 },
      note && noteBox(note.tone === 'plain' ? { ...note, tone: 'good' } : note, size),
      workBox(plane, tier),
    ),
    !isCompact && open.length === 1 && jobsBox(plane, tier, part),
  );
}

function majorityNameOf({ entries, action }: Plane, leader: PartId | undefined) {
  if (leader === undefined) return 'election.wait';
  return entries && action.params['healed'] === undefined ? 'committed' : 'hasQuorum';
}

/** One dot for each member that counts toward a majority. */
function quorumBox(plane: Plane): Child {
  const { trace, health, entries, t, sketch } = plane;
  const { label } = sketch.scale;
  const members = partsWith(trace, 'etcd');
  const running = members.filter((one) => health.works(one));
  const leader = running.find((one) => health.leads(one));
  const reached = running.filter(
    (one) => one === leader || linkStateOf(plane, leader ?? '', one)?.tone !== 'bad',
  );
  const quorum = health.quorum();
  const up = leader ? reached : quorum.length > 0 ? quorum : running.slice(0, 1);
  const counted = entries ? members.filter((one) => entries.get(one)?.tone === 'good') : up;
  const [count, needed] = [counted.length, quorumSizeOf(members.length)];
  const hasMajority = count >= needed;
  const colour = TONES[hasMajority ? (leader ? 'good' : 'warning') : 'bad'];
  const dots = members.map((one) => dotBox(label, colour, counted.includes(one)));
  const name = hasMajority ? majorityNameOf(plane, leader) : 'noQuorum';
  return (plane.isCompact ? row : column)(
    { gap: 4, ...(entries && { cue: WORK_CUE }) },
    row({ gap: 4 }, ...dots, bold(t('replay.fault.share', { count, all: members.length, needed }), label)),
    bold(t(`replay.fault.${name}`), sketch.scale.subject, inkOf(colour)),
  );
}

export function bandOptions(plane: Plane, tier: Tier): BoxOptions {
  const [first = '', second] = partsWith(plane.trace, tier);
  const trouble = first !== '' && second === undefined ? troubleOf(plane, first) : undefined;
  const isOpen = plane.open.includes(tier);
  const outline = trouble !== undefined && TONES[trouble.tone];
  if (plane.isGrid) return { id: tier, padding: [0, plane.sketch.scale.padding] };
  return {
    id: tier,
    padding: [5, plane.sketch.scale.padding],
    paint: panelPaint({ emphasis: isOpen ? 'normal' : 'muted', isBroken: trouble?.tone === 'bad', outline }),
  };
}

function headed(plane: Plane, options: BoxOptions, heading: readonly Child[], body: Child): Box {
  if (plane.isCompact) {
    const boxes = heading.filter((box) => box !== undefined && box !== false);
    return column({ ...options, gap: 3 }, wrapped(plane.sketch.area.width - 40, 8, boxes), body);
  }
  const head = column({ width: titleWidthOf(plane), gap: 3, align: 'start', justify: 'centre' }, ...heading);
  return row({ ...options, align: 'stretch' }, head, body);
}

const innerWidthOf = (plane: Plane, width: number): number =>
  width - titleWidthOf(plane) - 2 * plane.sketch.scale.padding;

function openBand(plane: Plane, tier: Tier, width: number): Box {
  const { trace, isGrid, isCompact } = plane;
  const isEtcd = tier === 'etcd';
  // Links between members need the gaps.
  const gap = isCompact || partsWith(trace, 'etcd').length > 3 ? 8 : 160;
  const cells = cellsBox(plane, tier, innerWidthOf(plane, width), isGrid ? 30 : gap);
  const body = column({ grow: 1 }, isEtcd && !isGrid && row({ height: arcHeightsOf(plane)[2] + 10 }), cells);
  const detail = !isGrid && (isEtcd ? quorumBox(plane) : workBox(plane, tier));
  return headed(
    plane,
    { ...bandOptions(plane, tier), grow: 1 },
    [titleOf(plane, tier, nameOf(plane, tier), true), detail],
    body,
  );
}

export function wideBand(plane: Plane, tier: Tier, width: number): Box {
  const { trace, open, records = [], flows = [], sketch, isCompact } = plane;
  if (open.includes(tier))
    return partsWith(trace, tier).length === 1 ? singleBand(plane, tier, 1) : openBand(plane, tier, width);
  const papers = tier === 'etcd' ? records.map((record) => recordBox(plane, record)) : [];
  const body =
    papers.length > 0 &&
    row({ grow: 1, gap: sketch.scale.subject, justify: 'centre', align: 'stretch' }, ...papers);
  const lane = tier !== 'etcd' && !isCompact && flows.length > 0 && row({ height: LANE_HEIGHT - 8 });
  const heading = [
    titleOf(plane, tier, nameOf(plane, tier), false),
    ...badgesOf(plane, tier),
    workBox(plane, tier),
    lane,
  ];
  return headed(plane, { ...bandOptions(plane, tier), height: sketch.scale.label * 2.6 }, heading, body);
}

export function balancerBand(plane: Plane): Box {
  const { trace, t, isGrid, sketch } = plane;
  const [part = ''] = partsWith(trace, 'balancer');
  const trouble = troubleOf(plane, part);
  const colour = trouble ? TONES[trouble.tone] : TONES.plain;
  return column(
    {
      id: BALANCER,
      padding: [3, sketch.scale.padding],
      paint: surface(tint(colour, 0.12), { stroke: colour, radius: 13 }),
    },
    row(
      { gap: 8 },
      panelTitle('balancer', t('replay.fault.loadBalancer'), sketch.scale.label, {
        hasIcon: !sketch.isNarrow,
      }),
      trouble && noteBox(trouble, sketch.scale.label),
      SPACER,
    ),
    !isGrid && row({ height: LANE_HEIGHT - 3 }),
  );
}

/** The scheduler or the controller manager, among the other clients. */
export function lowBand(plane: Plane, tier: Elected, width: number): Box {
  const { open, sketch } = plane;
  const [options, isOpen] = [bandOptions(plane, tier), open.includes(tier)];
  const [title, work] = [titleOf(plane, tier, nameOf(plane, tier), isOpen), workBox(plane, tier)];
  if (!isOpen) return centred({ ...options, gap: 3, grow: 1 }, title, ...badgesOf(plane, tier), work);
  if (partsWith(plane.trace, tier).length === 1) return singleBand(plane, tier, 3);
  const cells = cellsBox(plane, tier, width - 2 * sketch.scale.padding, sketch.scale.gap * 1.5);
  const heading = (plane.isCompact ? centred : row)({ gap: 6, justify: 'centre' }, title, work);
  return column({ ...options, gap: 4, grow: 3 }, cells, heading);
}

const clientOptions = ({ sketch }: Plane, id: string): BoxOptions => ({
  id,
  gap: 3,
  padding: [5, sketch.scale.padding],
  paint: panelPaint({ emphasis: 'muted' }),
});

export const kubectlCard = (plane: Plane): Box =>
  centred(clientOptions(plane, 'client'), titleOf(plane, 'client', 'kubectl', false));

/** All nodes as one card. If a kubelet sends the step's message, it is that kubelet's node. */
export function nodesCard(plane: Plane, node: string | undefined): Box {
  const { t, health, outages, isCompact, sketch } = plane;
  const pods = (node ? [node] : shownNodesOf(plane)).flatMap((name) => podsOn(plane, name));
  const isRunning = outages !== undefined && pods.some(({ key, object }) => health.runs(key, object));
  const all = plane.cluster.index.list<Node>('nodes');
  const lost = all
    .filter(({ object }) => !isConditionTrue(object.status, 'Ready'))
    .map(({ object }) => object.metadata.name);
  const own = node && (isCompact ? node : t('replay.fault.on', { name: 'kubelet', machine: node }));
  const name = own || t('replay.fault.nodes', { n: all.length });
  const notReady = {
    text: `${lost.length > 1 ? t('replay.fault.nodes', { n: lost.length }) : lost[0]}: NotReady`,
    tone: 'bad',
  } as const;
  return centred(
    clientOptions(plane, NODES),
    row(
      { gap: 6 },
      titleOf(plane, 'node', name, false),
      isRunning &&
        !isCompact &&
        noteBox({ text: t('replay.fault.pods.on'), tone: 'good' }, sketch.scale.label),
    ),
    lost.length > 0 && !isCompact && noteBox(notReady, sketch.scale.label),
    !isCompact && podBlocks(plane, pods, plane.isGrid ? 6 : 2, plane.isGrid ? 150 : 300),
  );
}
