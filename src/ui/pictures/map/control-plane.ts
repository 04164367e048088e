/** kube-apiserver with its gates and replicas, and etcd with its members. */
import { counted } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { bold, centred, icon, INK, QUIET, surface, TONES } from '../../shapes/basics.ts';
import { recordPaint, slotSurface } from '../../shapes/things/record.ts';
import {
  band,
  DIM_FILL,
  DIM_INK,
  DIM_LINE,
  HUB,
  mono,
  ON_HUB,
  PAPER,
  plain,
  PURPOSES,
  strong,
} from './look.ts';
import type { Chip, MemberChip, Sheet } from './map-pose.ts';
import type { Painter } from './painter.ts';
import { optionsOf, outlineOf, type Site } from './stations.ts';

const GATES = ['authentication', 'authorization', 'admission'] as const;
const STORAGE = PURPOSES.storage.colour;
/** Between more members than this, there is no room for Raft's arrows. */
const SPACED_MEMBERS_MAX = 3;
/** Only beside the Evidence panel is a compact etcd this wide. */
const SPACED_WIDTH_MIN = 160;
const SLOTS_MAX = 8;
const NAME_LETTERS_MAX = 22;

function replicaBox({ target, isDown }: Chip, ink: string): Box {
  const colour = isDown ? ON_HUB : ink;
  return centred(
    {
      id: `replica ${target.id}`,
      target,
      width: 20,
      height: 20,
      paint: surface(isDown ? TONES.bad : 'transparent', { radius: 5, stroke: colour, strokeWidth: 1 }),
    },
    isDown ? icon('cross', 14, 'var(--pill-ink)') : icon('apiserver', 13, colour),
  );
}

function gatesBox(site: Site, painter: Painter, isHub: boolean): Box {
  const width = site.area.width / 3 - 4;
  const rail = row({ height: 2.5, grow: 1, paint: surface(isHub ? mix(HUB, ON_HUB, 0.5) : DIM_LINE) });
  const gate = (name: (typeof GATES)[number]) =>
    centred(
      {
        width: 30,
        height: 30,
        paint: surface(isHub ? ON_HUB : PAPER, { radius: 15, stroke: isHub ? ON_HUB : DIM_LINE }),
      },
      icon(name, 17, isHub ? HUB : DIM_INK),
    );
  const names = GATES.map((name) => centred({ width }, plain(painter.say(name), width, ON_HUB)));
  const foot = site.action === undefined ? (isHub ? names : []) : [band(site.action, 170, site.accent)];
  return column(
    { gap: 1 },
    row({ padding: [0, 6] }, ...GATES.flatMap((name) => [rail, gate(name), rail])),
    row({ justify: 'centre', height: 23 }, ...foot),
  );
}

/** The tour only counts them. */
function replicasBox({ pose: { replicas, built }, t }: Painter, ink: string): Box {
  if (built === undefined || replicas.length < 2)
    return row({ gap: 4 }, ...replicas.slice(0, 3).map((chip) => replicaBox(chip, ink)));
  const paint = surface('transparent', { radius: 8, stroke: ink, strokeWidth: 1.25 });
  return row(
    { padding: [0, 7], paint, evidence: counted(replicas) },
    bold(t('map.times', { n: replicas.length }), 17, ink),
  );
}

/** The other replicas lie behind the first. */
function drawReplicaStack({ area }: Site, painter: Painter): void {
  const step = painter.plan.isCompact ? 4 : 8;
  for (let i = Math.min(painter.pose.replicas.length, 3) - 1; i > 0; i -= 1)
    painter.put(
      row({
        id: `replica ${i}`,
        paint: surface(mix(HUB, PAPER, 0.25 * i), { radius: 22, stroke: PAPER, strokeWidth: 1.5 }),
      }),
      { ...area, x: area.x + step * i * 0.5, y: area.y - step * i },
    );
}

export function drawApiserver(site: Site, painter: Painter): void {
  const { isCompact } = painter.plan;
  const isHub = !site.isDim && site.fault === undefined;
  const ink = isHub ? ON_HUB : site.isDim ? DIM_INK : INK;
  const paint = { ...(isHub ? surface(HUB) : outlineOf(site)), radius: isCompact ? 16 : 22 };
  const replicas = replicasBox(painter, ink);
  const name = (content: string, size: number) =>
    site.isDim ? plain(content, 170, ink, size - 1) : strong(content, 170, size, ink);
  const box = isCompact
    ? centred({ ...optionsOf(site, paint), gap: 2 }, name('kube-', 16), name('apiserver', 16), replicas)
    : column(
        { ...optionsOf(site, paint), justify: 'centre', gap: 3 },
        row({ gap: 7, justify: 'centre' }, icon('apiserver', 21, ink), name('kube-apiserver', 20), replicas),
        gatesBox(site, painter, isHub),
      );
  if (painter.isFirstStep) drawReplicaStack(site, painter);
  painter.put(box, site.area);
}

function memberBox(chip: Chip, { width, height }: Rect, site: Site, painter: Painter): Box {
  const { title, target, isLeader, isDown } = chip;
  const colour = isDown ? TONES.bad : STORAGE;
  const options = { id: `member ${target.id}`, target, ...(site.cue !== undefined && { cue: site.cue }) };
  const disk = (fill: string, stroke: string) => ({ kind: 'disk', fill, stroke, strokeWidth: 1.25 }) as const;
  const fill = mix(PAPER, colour, isLeader || isDown ? 0.2 : 0.09);
  if (site.isDim || painter.plan.isCompact) {
    const paint = site.isDim ? disk(DIM_FILL, DIM_LINE) : disk(fill, colour);
    return centred(options, row({ width: width * 0.8, height: height * 0.7, paint }));
  }
  const inner = width - (width > 56 ? 14 : 6);
  const role = isLeader ? strong(title, width - 2, 14, colour) : plain(title, width - 2, colour);
  const isNamed = width > 56;
  const layer = (name: string) => (inner < 36 ? false : strong(painter.say(name), inner - 2, 14, INK));
  return column(
    { ...options, align: 'centre', justify: 'centre', paint: surface(fill, { radius: 8 }) },
    centred(
      { height: 21 },
      isNamed ? role : (isLeader || isDown) && icon(isDown ? 'cross' : 'leader', 15, colour),
    ),
    centred(
      { width: inner, height: 21, paint: surface(PAPER, { radius: 3, stroke: colour, strokeWidth: 1.25 }) },
      layer('wal'),
    ),
    row({ width: 1.5, height: 8, paint: surface(colour) }),
    column(
      {
        width: inner,
        height: height * 0.36,
        align: 'centre',
        justify: 'end',
        padding: [3, 0],
        paint: disk(PAPER, colour),
      },
      layer('store'),
    ),
  );
}

function drawRaft(
  members: readonly MemberChip[],
  places: readonly Rect[],
  leader: number,
  painter: Painter,
): void {
  for (const [i, place] of places.slice(0, -1).entries()) {
    const y = place.y + place.height * 0.38;
    const ends = [point(rightOf(place), y), point((places[i + 1] as Rect).x, y)];
    const target = { kind: 'group', id: 'raft-wires', label: 'Raft' } as const;
    const points = i < leader ? ends.toReversed() : ends;
    const evidence = members[i < leader ? i : i + 1]?.raftEvidence;
    painter.wires.push({ id: `raft ${i}`, points, colour: STORAGE, width: 2.5, evidence, target });
    painter.label(
      { ...bold('Raft', 14, STORAGE), id: `raft ${i} word`, evidence },
      point(rightOf(place) + 18, y - 17),
    );
  }
}

function drawMembers(area: Rect, site: Site, painter: Painter): void {
  const { members } = painter.pose;
  const isSpaced =
    members.length <= SPACED_MEMBERS_MAX && (!painter.plan.isCompact || area.width >= SPACED_WIDTH_MIN);
  const gap = isSpaced ? 36 : 4;
  const width = Math.min(84, (area.width + gap) / members.length - gap);
  const left = area.x + (area.width - members.length * (width + gap) + gap) / 2;
  const places = members.map((_, i) => rect(left + i * (width + gap), area.y, width, area.height));
  // The leader is in the middle, so that its arrows reach its neighbours.
  const [leaders, others] = [members.filter((one) => one.isLeader), members.filter((one) => !one.isLeader)];
  const middle = Math.floor((members.length - 1) / 2);
  const ordered = leaders.length === 1 ? others.toSpliced(middle, 0, ...leaders) : members;
  for (const [i, chip] of ordered.entries())
    painter.put(memberBox(chip, places[i] as Rect, site, painter), places[i] as Rect);
  if (isSpaced && !site.isDim && leaders.length === 1) drawRaft(ordered, places, middle, painter);
}

function waitingBox({ kind, name, colour, evidence, fields: [field] }: Sheet, width: number): Box {
  const [reason = '', status = ''] = field ?? [];
  return column(
    {
      id: `waiting ${name}`,
      evidence,
      grow: 1,
      justify: 'centre',
      padding: [0, 10],
      paint: recordPaint({ colour }),
    },
    row(
      { gap: 6 },
      plain(kind, 90, 'var(--t2)', 15),
      mono(elide(name, NAME_LETTERS_MAX), width - kind.length * 9 - 44, 15, mix(colour, INK, 0.28)),
    ),
    row({}, plain(reason, width - 120, QUIET), SPACER, strong(status, 96, 17, 'var(--st-pending)')),
  );
}

/** The one record that a step of the tour is about. */
function subjectBox({ kind, name, colour, evidence, fields, slots }: Sheet, width: number): Box {
  const slotOf = (_: unknown, i: number) =>
    row({ width: 22, height: 27, paint: slotSurface(colour, i < (slots?.filled ?? 0)) });
  return column(
    {
      id: `waiting ${name}`,
      evidence,
      grow: 1,
      gap: 2,
      justify: 'centre',
      padding: [0, 14],
      paint: recordPaint({ colour }),
    },
    row({ gap: 7 }, plain(kind, 100, 'var(--t2)', 17), mono(name, width - 140, 20, mix(colour, INK, 0.28))),
    slots && row({ gap: 4 }, ...Array.from({ length: Math.min(SLOTS_MAX, slots.count) }, slotOf)),
    ...fields.map(([field, value]) =>
      row(
        { gap: 8 },
        field !== '' && plain(field, 90, QUIET, 16),
        strong(value, width - (field ? 122 : 30), 19, INK),
      ),
    ),
  );
}

const smallWaitingBox = ({ name, colour, evidence, fields: [field] }: Sheet, width: number): Box =>
  centred(
    { id: `waiting ${name}`, evidence, grow: 1, paint: recordPaint({ colour }) },
    strong(field?.[1] ?? '', width - 20, 13, 'var(--st-pending)'),
  );

function smallSubjectBox(
  { kind, name, colour, evidence, fields: [field], slots }: Sheet,
  width: number,
): Box {
  const slotOf = (_: unknown, i: number) =>
    row({ width: 12, height: 15, paint: slotSurface(colour, i < (slots?.filled ?? 0)) });
  const value = strong(field?.[1] ?? '', 200, 13, INK);
  return centred(
    { id: `waiting ${name}`, evidence, grow: 1, paint: recordPaint({ colour }) },
    slots && row({ gap: 2 }, ...Array.from({ length: Math.min(5, slots.count) }, slotOf)),
    plain(kind, width - 6, 'var(--t2)', 13),
    mono(name, width - 6, 13, mix(colour, INK, 0.28)),
    !slots && value.width < width - 6 && value,
  );
}

export function drawEtcd(site: Site, painter: Painter): void {
  const { area, isDim, isLit, action, role } = site;
  const { waiting = [] } = painter.pose;
  const { isCompact } = painter.plan;
  const paint = isDim || isLit ? outlineOf(site) : { ...outlineOf(site), stroke: STORAGE, strokeWidth: 1.8 };
  const [size, room] = [isCompact ? 15 : 20, area.width - 104];
  const name = isDim ? plain('etcd', 60, DIM_INK, size - 1) : bold('etcd', size);
  const note =
    action === undefined ? !isDim && plain(role, room, QUIET) : band(action, room, site.accent, false);
  const title = isCompact
    ? row({ justify: 'centre', height: 26 }, name)
    : row(
        { gap: 7, height: 38, padding: [0, 11] },
        icon('etcd', 20, isDim ? DIM_INK : STORAGE),
        name,
        SPACER,
        note,
      );
  painter.put(column(optionsOf(site, paint), title), area);
  const inner = rect(area.x + 9, area.y + title.height, area.width - 18, area.height - title.height - 8);
  if (waiting.length === 0) return drawMembers(inner, site, painter);
  const [large, small] = painter.pose.built ? [subjectBox, smallSubjectBox] : [waitingBox, smallWaitingBox];
  const boxOf = isCompact ? small : large;
  painter.put(
    column(
      { id: 'waiting', gap: isCompact ? 2 : 5 },
      ...waiting.slice(0, 2).map((one) => boxOf(one, inner.width)),
    ),
    inner,
  );
}
