/** Karmada's card and the cards of its members. */
import { allOf, counted } from '../../../protocol/evidence.ts';
import { nameIn } from '../../../protocol/cluster-id.ts';
import { type Box, type Child, column, firstFitting, row, SPACER, wrapped } from '../../diagram/box.ts';
import type { Target } from '../../diagram/frame.ts';
import { elide } from '../../diagram/measure-text.ts';
import { statusBox } from '../../forms/parts/marks.ts';
import { panel, standsFor } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { PodState } from '../../shapes/poses/pose.ts';
import {
  bold,
  centred,
  code,
  icon,
  INK,
  LINE,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import { nodeShape, nodeTitle } from '../../shapes/things/node.ts';
import { closedPod, podInk } from '../../shapes/things/pod.ts';
import { recordPaint, recordShape, recordTitle } from '../../shapes/things/record.ts';
import { replicasIn } from './changes.ts';
import type { ClusterView, NodeOfCluster, PodOfCluster } from './cluster-view.ts';
import type { ObjectSummary } from './object-summaries.ts';
import type { Coloured, Member, Overview } from './overview.ts';

export interface Style {
  readonly scale: Scale;
  readonly isNarrow: boolean;
  readonly subjects: readonly string[];
  /** The width of a member's card. */
  readonly width: number;
  /** The page puts a member's buttons beside its name. */
  readonly hasButtons: boolean;
  /** The shares have just changed, so they show their former counts too. */
  readonly isDividing: boolean;
  readonly cues: Readonly<Record<'divide' | 'send' | 'run', number>>;
  readonly t: Translate;
}

/** The places of the page's controls, and the ends of the wires. */
export const clusterId = (name: string, part = 'card'): string => `cluster:${name}:${part}`;

/** More cells would be too thin to see. */
const CELLS_MAX = 8;
const BUTTONS = { width: 84, height: 28 } as const;
const SOFT = 'var(--t2)';

const image = (label: string, ...keys: readonly string[]): Target => ({
  kind: 'image',
  id: keys.join(' '),
  label,
});

const iconOf = (kind: string): IconName =>
  kind === 'etcd'
    ? kind
    : kind.endsWith('apiserver')
      ? 'apiserver'
      : kind.endsWith('scheduler')
        ? 'scheduler'
        : 'controllers';

/** Components are icons. Those that the step is about have their names, or else the only one that is down. */
function partsBox({ name, parts }: ClusterView, { scale, subjects, t }: Style, width: number): Box {
  const keysOf = ({ kind, ids }: ClusterView['parts'][number]) => [nameIn(name, kind), ...ids];
  const [meant, down] = [
    parts.filter((part) => keysOf(part).some((key) => subjects.includes(key))),
    parts.filter(({ isDown }) => isDown),
  ];
  const named = meant.length === 0 && down.length === 1 ? down : meant;
  const boxOf = (part: (typeof parts)[number], label: string) => {
    const { kind, isDown } = part;
    const colour = isDown ? TONES.bad : named.includes(part) ? INK : SOFT;
    return row(
      {
        id: `part:${name}:${kind}`,
        gap: 5,
        padding: 4,
        height: scale.label * 1.25 + 8,
        target: image(isDown ? `${kind}, ${t('canvas.fault.stop')}` : kind, ...keysOf(part)),
        paint: surface('var(--s3)', {
          stroke: colour === SOFT ? LINE : colour,
          strokeWidth: colour === SOFT ? 1 : 2,
        }),
      },
      icon(isDown ? 'fault' : iconOf(kind), scale.label, colour),
      named.includes(part) && bold(label, Math.min(scale.subject, scale.label + 2), colour),
    );
  };
  const forms = [
    parts.map((part) => boxOf(part, part.kind)),
    ...[/^$/, /^\w+-/].map((prefix) =>
      (named.length > 0 ? named : parts).map((part) => boxOf(part, part.kind.replace(prefix, ''))),
    ),
  ];
  return firstFitting(forms, { width }, (boxes) =>
    row({ id: clusterId(name, 'plane'), gap: 3, target: standsFor(nameIn(name, 'control-plane')) }, ...boxes),
  );
}

const cellBox = (id: string, colour: string, size: number, isEvicted = false): Box =>
  row({
    id,
    width: size,
    height: size * 1.1,
    paint: surface(tint(colour, isEvicted ? 0 : 0.55), {
      stroke: colour,
      strokeWidth: 1.8,
      radius: 4,
      isDashed: isEvicted,
    }),
  });

function sheetBox(sheet: Coloured<ObjectSummary>, { scale, subjects, isNarrow, t }: Style): Box {
  const { key, kind, name, colour, replicas, rule, placement, evidence } = sheet;
  const detail = rule ?? (placement && t(`canvas.clusters.policy.${placement}`));
  const cells = Array.from({ length: isNarrow ? 0 : Math.min(CELLS_MAX, replicas ?? 0) }, (_, i) =>
    cellBox(`${key} cell ${i}`, colour, scale.subject * 0.9),
  );
  return column(
    {
      ...recordShape(key, { colour, evidence, role: subjects.includes(key) ? 'subject' : 'source' }),
      gap: 2,
      padding: [scale.gap, scale.padding],
      justify: 'centre',
      target: image(`${kind} ${name}`, key),
    },
    recordTitle({ kind, name: elide(name, 20), colour }, scale),
    detail !== undefined && bold(elide(detail, 30), scale.label),
    replicas !== undefined &&
      row({ gap: 4 }, ...cells, bold(t('canvas.clusters.replicas', { n: replicas }), scale.label)),
  );
}

function bindingBox({ karmada, placements, members }: Overview, style: Style): Box {
  const { scale, isNarrow, subjects, cues, t } = style;
  const height = scale.subject * (isNarrow ? 3.8 : 2.4);
  const [binding, ...others] = placements.map(({ evidence }) => evidence);
  if (binding === undefined)
    return centred(
      { id: 'no binding', height, paint: surface('none', { stroke: LINE, isDashed: true }) },
      word(t('canvas.clusters.nothing'), scale.label, SOFT),
    );
  const keys = placements.map(({ key }) => nameIn(karmada.name, key));
  const shareBox = ({ name }: Member, i: number) => {
    const { count, former: before } = replicasIn(placements, name);
    const former = style.isDividing ? before : count;
    const cells = placements.flatMap(({ key, shares, colour }) => {
      // An object without replicas, such as a Service, is one cell.
      const assigned = shares[name]?.replicas ?? 1;
      return Array.from(
        { length: Math.min(CELLS_MAX, Math.max(assigned, (style.isDividing && shares[name]?.before) || 0)) },
        (_, j) => cellBox(`${key} ${name} ${j}`, colour, scale.subject, j >= assigned),
      );
    });
    const share = (shown: readonly Box[]) =>
      row(
        { id: clusterId(name, 'share'), gap: 4, cue: cues.divide },
        word(isNarrow ? name : `${name} `, scale.label, SOFT),
        ...shown,
        bold(former === count ? ` ${count}` : ` ${former} → ${count}`, scale.subject),
      );
    const title = i === 0 && !isNarrow && word('ResourceBinding', scale.label, SOFT);
    const width = style.width - scale.padding;
    const box = firstFitting(
      [cells, cells.slice(0, 1), []],
      { width: width - (title ? title.width + 16 : 0) },
      share,
    );
    return row(
      { width, grow: 1 },
      row({ width: Math.max(title ? title.width + 8 : 0, (width - box.width) / 2) }, title),
      box,
    );
  };
  return column(
    {
      id: 'binding',
      evidence: allOf(binding, ...others),
      height,
      justify: 'centre',
      padding: [0, 6],
      target: image(`ResourceBinding: ${placements.map(({ name }) => name).join(', ')}`, ...keys),
      paint: recordPaint({
        colour: QUIET,
        role: keys.some((key) => subjects.includes(key)) ? 'subject' : 'source',
      }),
    },
    isNarrow && word('ResourceBinding', scale.label, SOFT),
    row({}, ...members.map(shareBox)),
  );
}

/** Each member's Work is stored in Karmada, above that member. */
function worksBox({ placements, members }: Overview, { scale, cues }: Style): Box {
  const workBox = ({ name }: Member) => {
    const works = placements
      .flatMap(({ shares }) => shares[name] ?? [])
      .filter(({ work }) => work !== 'none');
    const state = works.every(({ work }) => work === 'going') ? 'gone' : 'stored';
    const [first, ...others] = works.flatMap(({ workEvidence }) => workEvidence ?? []);
    const own = {
      id: clusterId(name, 'work'),
      evidence: first && allOf(first, ...others),
      padding: [1, 12],
      paint: recordPaint({ colour: QUIET, state }),
      cue: cues.divide,
      target: standsFor(works.map(({ workKey }) => workKey).join(' ')),
    } as const;
    return centred(
      { grow: 1, width: scale.label * 5 },
      works.length > 0 && row(own, code('Work', scale.label)),
    );
  };
  return row({ height: scale.label * 1.25 + 7, align: 'end' }, ...members.map(workBox));
}

const nameBox = (cluster: string, symbol: IconName, title: string, scale: Scale): Box =>
  row(
    { id: clusterId(cluster, 'name'), gap: 6 },
    scale.subject > 13 && icon(symbol, scale.subject, INK),
    bold(title, scale.subject),
  );

/** A member that Karmada cannot reach keeps its Pods, so more may run than the templates ask for. */
function surplusOf({ inputs, members }: Overview, { scale, cues, isNarrow, t }: Style): readonly Box[] {
  const templates = inputs.filter(({ isTemplate, replicas }) => isTemplate && replicas !== undefined);
  const wanted = templates.reduce((sum, { replicas = 0 }) => sum + replicas, 0);
  const running = members
    .flatMap((member) =>
      member.nodes.flatMap(({ pods }) => pods.filter((pod) => stateOf(pod, member) === 'ready')),
    )
    .filter(({ app }) => templates.some(({ name }) => name === app));
  if (running.length <= wanted || isNarrow) return [];
  return [
    centred(
      { id: 'surplus', evidence: counted(running), cue: cues.run },
      bold(`${running.length} ≠ ${wanted}`, scale.subject * 1.5, TONES.bad),
      word(t('canvas.clusters.running'), scale.label, SOFT),
    ),
  ];
}

export function karmadaBox(overview: Overview, style: Style): Box {
  const { karmada, inputs } = overview;
  const { scale, isNarrow, width, t } = style;
  const parts = partsBox(
    { ...karmada, parts: karmada.parts.filter(({ kind }) => kind !== 'kube-controller-manager') },
    style,
    isNarrow ? 2 * width : width,
  );
  const head = column(
    { gap: scale.gap, width: isNarrow ? 0 : width - scale.padding },
    row(
      { gap: scale.gap * 2 },
      nameBox(karmada.name, 'system', 'Karmada', scale),
      word(t('canvas.clusters.noPods'), scale.label, SOFT),
    ),
    parts,
  );
  const sheets = [...inputs.map((sheet) => sheetBox(sheet, style)), ...surplusOf(overview, style)];
  return panel(
    {
      id: clusterId(karmada.name),
      gap: 0,
      padding: [scale.gap + 2, scale.gap],
      target: standsFor(karmada.name),
    },
    scale,
    isNarrow
      ? column({ gap: scale.gap, height: 130 }, head, wrapped(3 * width, 6, sheets))
      : row({ gap: scale.padding, align: 'stretch', height: scale.subject * 3.9 }, head, ...sheets),
    row({ height: scale.subject * 1.7 }),
    bindingBox(overview, style),
    worksBox(overview, style),
  );
}

function stateOf({ status, word: text }: PodOfCluster, { outage }: Member): PodState {
  if (outage === 'off') return 'off';
  if (status === 'warning' || status === 'failed') return 'failing';
  return status === 'terminating' ? status : status === 'ready' || text === 'Running' ? 'ready' : 'starting';
}

function nodeBox({ name, isReady, pods }: NodeOfCluster, member: Member, style: Style, width: number): Box {
  const { scale, cues, t } = style;
  const block = (pod: PodOfCluster, size: number, isNamed: boolean) => {
    const look = { state: stateOf(pod, member), colour: pod.colour, evidence: pod.evidence };
    return closedPod(
      pod.key,
      look,
      {
        cue: cues.run,
        width: size,
        height: size * (isNamed ? 2.2 : 1),
        padding: [0, isNamed ? 9 : 0],
        target: image(`Pod ${pod.name}, ${pod.word}`, pod.key),
      },
      isNamed && code(elide(pod.app, 8), size, podInk(look)),
    );
  };
  const forms = [
    [scale.subject, true],
    [SMALL.label, true],
    [14, false],
    [7, false],
    [3, false],
  ] as const;
  const tray = firstFitting(forms, { width: width - 12, height: scale.subject * 2.6 }, ([size, isNamed]) =>
    wrapped(
      width - 12,
      Math.min(4, size / 3),
      pods.map((pod) => block(pod, size, isNamed)),
    ),
  );
  return column(
    {
      ...nodeShape(name, { emphasis: 'normal', isBroken: !isReady, isSmall: true }),
      id: clusterId(member.name, name),
      grow: 1,
      width,
      gap: 2,
      padding: 6,
      target: standsFor(nameIn(member.name, `nodes/${name}`)),
    },
    nodeTitle(name || t('canvas.clusters.noNode'), Math.max(13, scale.label - 2), {
      colour: isReady ? SOFT : TONES.bad,
      hasIcon: width > 90,
    }),
    column({ grow: 1, justify: 'centre', height: scale.subject * 1.8 }, tray),
  );
}

function conditionOf({ outage, isUp }: Member, { scale, t }: Style): Child {
  if (outage === null && isUp) return false;
  return statusBox(
    { text: t(outage === null ? 'canvas.clusters.apiDown' : `canvas.clusters.${outage}Seen`), tone: 'bad' },
    scale,
  );
}

export function memberBox(member: Member, style: Style): Box {
  const { name, nodes, waiting, objects } = member;
  const { scale, isNarrow, width, cues } = style;
  const inner = width - 2 * scale.gap;
  const all = waiting.length === 0 ? nodes : [...nodes, { name: '', isReady: true, pods: waiting }];
  const columns = isNarrow ? 1 : Math.min(3, all.length);
  const copies = objects.slice(0, 2).map(({ key, kind, name: own, colour, replicas, evidence }) =>
    row(
      {
        ...recordShape(key, { colour, evidence }),
        padding: [2, 6],
        cue: cues.send,
        target: image(`${kind} ${own}`, key),
      },
      recordTitle(
        {
          kind: isNarrow ? '' : kind,
          name: `${elide(own, 8)}${replicas === undefined ? '' : ` ×${replicas}`}`,
          colour,
        },
        { ...scale, subject: scale.label },
        true,
      ),
    ),
  );
  const buttons = style.hasButtons && row({ id: clusterId(name, 'buttons'), ...BUTTONS });
  const header = [nameBox(name, 'cluster', name, scale), conditionOf(member, style)];
  return panel(
    {
      id: clusterId(name),
      grow: 1,
      width,
      gap: scale.gap - 1,
      padding: scale.gap,
      isBroken: member.outage !== null || !member.isUp,
      target: { ...standsFor(name), id: `${name} cluster/${name}` },
    },
    scale,
    isNarrow
      ? column({ gap: 3, align: 'start' }, ...header, buttons)
      : row({ gap: scale.gap }, ...header, SPACER, buttons),
    partsBox(member, style, inner),
    column({ height: scale.label * 1.25 + 4 }, wrapped(inner, 4, copies)),
    {
      ...wrapped(
        inner + 0.1,
        4,
        all.map((node) => nodeBox(node, member, style, (inner + 4) / columns - 4)),
      ),
      grow: 1,
      justify: 'end',
    },
  );
}
