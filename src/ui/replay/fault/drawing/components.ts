/** kubectl and the components of the control plane: open with their replicas, or folded. */
import { type Evidence, stateOf } from '../../../../protocol/evidence.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { type Box, type BoxOptions, type Child, column, row, wrapped } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { PlaceContents } from '../../../floor-plan/picture.ts';
import { memberAt, quorumSizeOf, TIMEOUT_MAX_IN_US } from '../../../forms/control-plane/raft/members.ts';
import { RAFT } from '../../../forms/control-plane/raft/pieces.ts';
import {
  bold,
  centred,
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  noteBox,
  surface,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { partId, wrappedNote } from '../../../shapes/card.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import { panelPaint, panelTitle } from '../../../shapes/things/panel.ts';
import { recordPaint } from '../../../shapes/things/record.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { cardOf, machineOf, partsWith, shortNameOf } from '../../parts/roles.ts';
import type { Tier } from '../view.ts';
import { type Context, WORK_CUE } from './context.ts';
import { waitBox } from './gauges.ts';
import { recordsBox } from './records.ts';
import { cardPaint, dutyOf, linkStateOf, stateLine, troubleOf } from './states.ts';

export const BALANCER = 'balancer';

const NEEDS = { etcd: 'store', apiserver: 'api', controllers: 'control', scheduler: 'schedule' } as const;

const JOBS = {
  etcd: [],
  apiserver: ['authenticate', 'authorize', 'admit', 'persist'],
  controllers: ['deployments', 'replicaSets', 'jobs', 'lifecycle'],
  scheduler: ['queue', 'filter', 'score', 'assign'],
} as const;

/** etcd shows its members instead of records. Another component shows its replicas if it has several. */
export function hasReplicaCards({ trace, opened, open = [], records = [] }: Context, tier: Tier): boolean {
  if (!opened.includes(tier)) return false;
  return tier === 'etcd' ? open.includes(tier) || records.length === 0 : partsWith(trace, tier).length > 1;
}

function timerBox({ trace, us, t, health, scale }: Context, part: PartId, width: number): Child {
  const { role, leftInUs } = memberAt(trace, part, us);
  if (!health.works(part) || role === 'Leader') return undefined;
  const left = row({
    width: Math.max(4, (width * leftInUs) / TIMEOUT_MAX_IN_US),
    height: 10,
    paint: surface(RAFT, { radius: 4 }),
  });
  return centred(
    { gap: 2 },
    row({ width, paint: surface(GROUND, { stroke: RAFT, radius: 4 }) }, left),
    bold(
      t('replay.fault.timer', { seconds: (leftInUs / SECOND_IN_US).toFixed(1) }),
      scale.label,
      inkOf(RAFT),
    ),
  );
}

const balancerOf = ({ trace, us }: Context) =>
  viewStateDetailOf(trace.viewStateAt(partsWith(trace, 'balancer')[0] ?? '', us), 'load-balancer');

function entryBox({ us, entries, scale }: Context, part: PartId, width: number): Child {
  const entry = entries?.get(part);
  if (entry === undefined) return undefined;
  const paint = recordPaint({ colour: TONES[entry.tone], isCopy: entry.tone !== 'good' });
  return row(
    { paint, padding: [4, 10], cue: WORK_CUE, evidence: stateOf(part, us) },
    stateLine(entry, scale.label, width - 26),
  );
}

function clientsLine(context: Context, part: PartId): Child {
  const n = balancerOf(context)?.servers.find(({ id }) => id === part)?.clients.length;
  // The load balancer may still count connections to a process that has ended.
  const isHung = /^(?:pause|isolate)$/.test(partFaultOn(context.trace, context.us, part) ?? '');
  if (n === undefined || !(isHung || context.health.works(part))) return undefined;
  const evidence = stateOf(partsWith(context.trace, 'balancer')[0] ?? '', context.us);
  return { ...word(context.t('replay.fault.clients', { n }), context.scale.label, 'var(--t2)'), evidence };
}

function replicaCard(context: Context, part: PartId, width: number): Box {
  const { trace, us, hasTimers, scale, fold, opened } = context;
  const trouble = troubleOf(context, part);
  const duty = dutyOf(context, part);
  const isMember = cardOf(part) === 'etcd';
  const isRoomy = opened.length < 3 && fold < 2;
  const size = scale.subject * (opened.length === 1 && width > scale.subject * 8 ? 1.15 : 1);
  return centred(
    {
      id: partId(part),
      evidence: stateOf(part, us),
      width,
      grow: 1,
      gap: 2,
      padding: [isRoomy ? 5 : 2, 3],
      paint: cardPaint(trouble ?? duty),
    },
    code(isMember ? part : elide(machineOf(trace, us, part), 12), size),
    stateLine(trouble ?? duty, width < scale.subject * 6 ? 13 : size, width - 6),
    isRoomy && trouble && stateLine(duty, scale.label, width - 6),
    isRoomy && clientsLine(context, part),
    hasTimers && isMember && timerBox(context, part, width * 0.8),
    entryBox(context, part, width),
  );
}

/** Members of etcd have room between them for Raft's messages. */
function replicasBox(context: Context, tier: Tier, width: number): Box {
  const { trace, scale, isNarrow } = context;
  const parts = partsWith(trace, tier);
  const gap =
    tier === 'etcd' && parts.length <= 3 ? Math.min(scale.label * 7, width * (isNarrow ? 0.04 : 0.15)) : 6;
  const each = (width - gap * (parts.length - 1)) / parts.length;
  return row({ gap, grow: 1, align: 'stretch' }, ...parts.map((part) => replicaCard(context, part, each)));
}

const dotBox = (size: number, colour: string, isFilled: boolean): Box =>
  row({
    width: size,
    height: size,
    paint: surface(isFilled ? colour : GROUND, { stroke: colour, radius: size }),
  });

/** One dot for each member that counts toward a majority. */
function quorumBox(context: Context): Box {
  const { trace, us, action, health, entries, t, scale, isNarrow } = context;
  const members = partsWith(trace, 'etcd');
  const running = members.filter((one) => health.works(one));
  const leader = running.find((one) => health.leads(one));
  const reached = running.filter(
    (one) => one === leader || linkStateOf(context, leader ?? '', one)?.tone !== 'bad',
  );
  const quorum = health.quorum();
  const up = leader ? reached : quorum.length > 0 ? quorum : running.slice(0, 1);
  const counted = entries ? members.filter((one) => entries.get(one)?.tone === 'good') : up;
  const needed = quorumSizeOf(members.length);
  const hasMajority = counted.length >= needed;
  const colour = TONES[hasMajority ? (leader ? 'good' : 'warning') : 'bad'];
  const isCommitted = entries !== undefined && action.params['healed'] === undefined;
  const name = leader === undefined ? 'election.wait' : isCommitted ? 'committed' : 'hasQuorum';
  const evidence: Evidence = { kind: 'all', of: members.map((one) => stateOf(one, us)) };
  return row(
    { gap: 4, evidence, ...(entries && { cue: WORK_CUE }) },
    ...(isNarrow ? [] : members.map((one) => dotBox(scale.label, colour, counted.includes(one)))),
    bold(t('replay.fault.share', { count: counted.length, all: members.length, needed }), scale.label),
    row({ width: 4 }),
    bold(t(`replay.fault.${hasMajority ? name : 'noQuorum'}`), scale.subject, inkOf(colour)),
  );
}

/** What a component without replica cards says of its state. */
function notesOf(context: Context, tier: Tier): readonly Note[] {
  const { trace, us, health, opened, duties, t } = context;
  const parts = partsWith(trace, tier);
  const notes = parts.map((part) => {
    const duty = dutyOf(context, part);
    const isShown =
      duty?.tone === 'warning' || duties?.has(part) === true || (opened.includes(tier) && tier !== 'etcd');
    return troubleOf(context, part) ?? (isShown ? duty : undefined);
  });
  const [first] = notes;
  if (first && notes.every((note) => note?.text === first.text)) return [first];
  const count = parts.filter((part) => health.works(part)).length;
  const isEnough = tier === 'etcd' ? health.quorum().length > 0 : count > 0;
  const up = {
    text: t('replay.fault.up', { count, all: parts.length }),
    tone: isEnough ? 'warning' : 'bad',
  } as const;
  const named = parts.flatMap((part, i) => {
    const name = tier === 'etcd' ? part : machineOf(trace, us, part);
    const note = notes[i];
    return note && health.works(part)
      ? { ...note, text: duties?.has(part) ? note.text : `${name}: ${note.text}` }
      : [];
  });
  return count < parts.length ? [up, ...named] : named;
}

/** Beside other control plane machines, one would expect a standby to take over. */
function onlyReplicaNoteOf({ trace, us, health, fold, t }: Context, tier: Tier): readonly Note[] {
  const [part, standby] = partsWith(trace, tier);
  if (part === undefined || standby !== undefined || health.works(part)) return [];
  if (partsWith(trace, 'apiserver').length < 2 || fold > 2) return [];
  return [{ text: t('replay.fault.onlyReplica', { machine: machineOf(trace, us, part) }), tone: 'warning' }];
}

/** Beside a verdict: what the component cannot do. */
function outageNoteOf({ verdict, outages = [], t }: Context, tier: Tier): readonly Note[] {
  const lacks = (need: string) => outages.some((outage) => outage.need === need);
  // With kube-apiserver down, etcd is only idle.
  const isIdle = tier === 'etcd' && lacks('api');
  // No Pod waits for the scheduler while none can be created.
  const hasNoWork = tier === 'scheduler' && (lacks('api') || lacks('store'));
  const isOut = verdict !== undefined && lacks(NEEDS[tier]) && !isIdle && !hasNoWork;
  return isOut ? [{ text: t(`replay.fault.${NEEDS[tier]}.out`), tone: 'warning' }] : [];
}

/** Some of a component's controllers or stages, which are idle while it does not work. */
function jobsBox({ trace, health, t, scale }: Context, tier: Tier, width: number): Box {
  const [part = ''] = partsWith(trace, tier);
  const isIdle = tier === 'apiserver' ? !health.works(part) : !health.leads(part) || !health.reaches(part);
  const paint = surface(GROUND, { stroke: isIdle ? LINE : TONES.good, isDashed: isIdle });
  const chips = JOBS[tier].map((job) =>
    row(
      { gap: 4, padding: [4, 7], paint },
      icon(isIdle ? 'standby' : 'check', scale.label, isIdle ? TONES.plain : TONES.good),
      bold(t(`replay.fault.${job}.part`), scale.label, 'var(--t2)'),
    ),
  );
  return wrapped(width, 5, chips);
}

function balancerBox(context: Context): Child {
  const [part] = partsWith(context.trace, 'balancer');
  if (part === undefined) return undefined;
  const trouble = troubleOf(context, part);
  return row(
    { id: BALANCER, gap: 8, padding: [context.fold > 0 ? 3 : 6, 8], paint: cardPaint(trouble) },
    panelTitle('balancer', context.t('replay.fault.loadBalancer'), context.scale.label),
    trouble && noteBox(trouble, context.scale.label),
  );
}

function cardsOf(context: Context, tier: Tier, width: number): readonly Child[] {
  const { opened, scale, fold } = context;
  // Raft's messages pass above the members.
  const lane = tier === 'etcd' && opened.length < 3 && row({ height: scale.label * (fold > 0 ? 1 : 1.7) });
  const balancer = tier === 'apiserver' && balancerBox(context);
  return [lane, replicasBox(context, tier, width), balancer && row({ height: scale.label * 0.8 }), balancer];
}

function controllerBox(context: Context, width: number): Child {
  const { controller, wait, scale } = context;
  if (controller === undefined) return undefined;
  const { detail, note } = controller;
  const lines = wait
    ? [waitBox(context, wait, width, detail)]
    : [
        detail !== undefined && clipped(detail, scale.label, width, 'var(--t2)'),
        note && wrappedNote(note, scale.subject, width),
      ];
  return column({ grow: 1, gap: scale.gap, justify: 'centre' }, ...lines);
}

function bodyOf(context: Context, tier: Tier, width: number): readonly Child[] {
  const { opened, fold } = context;
  if (hasReplicaCards(context, tier)) return cardsOf(context, tier, width);
  if (tier === 'etcd') return [recordsBox(context, width)];
  if (tier === 'controllers' && context.controller) return [controllerBox(context, width)];
  const isAlone = opened.length === 1 && opened[0] === tier;
  return [
    isAlone &&
      fold === 0 &&
      tier !== 'apiserver' &&
      column({ grow: 1, justify: 'centre' }, jobsBox(context, tier, width)),
  ];
}

const isAlwaysUsed = (tier: Tier): boolean => tier === 'etcd' || tier === 'apiserver';

function titleOf(
  { trace, controller, scale, isNarrow, isBesidePanel }: Context,
  tier: Tier,
  isOpen: boolean,
): Box {
  const whole = tier === 'etcd' ? tier : shortNameOf(partsWith(trace, tier)[0] ?? `kube-${tier}`);
  const name =
    (isOpen && !isNarrow && !isBesidePanel) || tier === 'apiserver' ? whole : whole.replace(/^kube-/, '');
  const own = tier === 'controllers' ? controller?.name : undefined;
  return panelTitle(tier, own ?? name, isOpen ? (scale.subject + scale.label) / 2 : scale.label, {
    colour: isOpen || isAlwaysUsed(tier) ? INK : 'var(--t2)',
    hasIcon: !isNarrow,
  });
}

function componentBox(context: Context, tier: Tier, isOpen: boolean, width: number): Box {
  const { trace, scale, isNarrow, fold } = context;
  const parts = partsWith(trace, tier);
  const trouble = parts.length === 1 ? troubleOf(context, parts[0] ?? '') : undefined;
  const hasCards = hasReplicaCards(context, tier);
  const title = titleOf(context, tier, isOpen);
  const said = [
    ...(hasCards ? [] : notesOf(context, tier)),
    ...onlyReplicaNoteOf(context, tier),
    ...outageNoteOf(context, tier),
  ];
  const inner = Math.max(title.width, width - 2 * scale.padding, said.length > 0 ? scale.label * 7.5 : 0);
  const notes = said.map((note) =>
    note.tone === 'plain' && !note.icon
      ? word(note.text, scale.label, 'var(--t2)')
      : wrappedNote(note, isOpen ? scale.subject : scale.label, inner),
  );
  const options: BoxOptions = {
    id: tier,
    gap: fold > 0 ? 2 : scale.gap,
    padding: [scale.gap + 1, scale.padding],
    paint: panelPaint({
      emphasis: isOpen || isAlwaysUsed(tier) ? 'normal' : 'muted',
      isBroken: trouble?.tone === 'bad',
      outline: trouble !== undefined && TONES[trouble.tone],
    }),
  };
  const heading = [
    title,
    ...(hasCards && tier === 'etcd' && parts.length > 1 ? [quorumBox(context)] : []),
    ...notes,
  ];
  // Messages run through a folded kube-apiserver above its title.
  const lane = tier === 'apiserver' && !hasCards && !isNarrow && row({ height: scale.label * 0.7, grow: 1 });
  const header = wrapped(
    inner,
    scale.padding,
    heading.map((box) => row({}, box)),
  );
  return column(options, lane, header, ...bodyOf(context, tier, inner));
}

export function componentPlace(context: Context, tier: Tier): PlaceContents {
  const { trace, opened, visited, controller, records = [], duties, health } = context;
  const parts = partsWith(trace, tier);
  const isOpen =
    opened.includes(tier) ||
    (tier === 'controllers' && controller !== undefined) ||
    (tier === 'etcd' && records.length > 0);
  const isUsed = isAlwaysUsed(tier) || parts.some((part) => visited.has(part) || duties?.has(part));
  // A paused process keeps its connections.
  const isPaused = (part: PartId) => partFaultOn(context.trace, context.us, part) === 'pause';
  return {
    id: tier,
    role: isOpen ? 'open' : isUsed ? 'used' : 'idle',
    isCutOff: parts.length > 0 && parts.every((part) => !health.works(part) && !isPaused(part)),
    draw: (width) => componentBox(context, tier, isOpen, width),
  };
}

export function clientPlace(context: Context): PlaceContents {
  const { visited, scale, isNarrow } = context;
  const trouble = context.parts.includes(KUBECTL) && !context.link ? troubleOf(context, KUBECTL) : undefined;
  const isUsed = visited.has(KUBECTL);
  const colour = isUsed ? INK : 'var(--t2)';
  const paint = panelPaint({ emphasis: isUsed ? 'normal' : 'muted', isBroken: trouble?.tone === 'bad' });
  return {
    id: 'client',
    role: isUsed ? 'used' : 'idle',
    draw: () =>
      centred(
        { id: 'client', gap: 2, padding: [6, 8], paint },
        !isNarrow && icon('client', scale.label, colour),
        bold(KUBECTL, scale.label, colour),
        trouble && noteBox(trouble, scale.label),
      ),
  };
}
