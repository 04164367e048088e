/** The clients and the components as cards of a given width. */

import { groupBy } from '../../../base/collections/group-by.ts';
import { countWord } from '../count.ts';
import { type Box, column, firstFitting, row, text, wrapped } from '../../diagram/box.ts';
import { elide, LINE_HEIGHT_IN_EM, measureText } from '../../diagram/measure-text.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import {
  type ApiserverView,
  type ClientView,
  type ControllersView,
  type NamedPod,
  type SchedulerView,
  SLOTS,
} from '../poses/cluster-pose.ts';
import { panelPaint } from '../things/panel.ts';
import { sheetSurface } from '../things/record.ts';
import { gateBox } from './apiserver.ts';
import {
  centred,
  clipped,
  code,
  icon,
  INK,
  inkOf,
  paragraph,
  QUIET,
  type Scale,
  SMALL,
  TONES,
  word,
} from '../basics.ts';
import {
  cardHeader,
  cardOptions,
  type CardStyle,
  innerWidthOf,
  replicasBox,
  TRAY_SURFACE,
  wrappedNote,
} from '../card.ts';
import { podName, podNote } from '../pods/named-pod.ts';

/** Wires cross kube-apiserver this far from its sides, so its text keeps clear of them. */
export const RAIL_INSET = { left: 12, right: 22 } as const;
const COMMAND_LINES = 4;
const QUEUE_HEIGHT = 53;

const clientId = (card: string): string => (card === KUBECTL ? 'client' : `client:${card}`);

/** A line ends at a space, or else inside a long flag or path. */
export function commandLines(command: string, letters: number): readonly string[] {
  const rest = command.replaceAll(/\s+/g, ' ').trim();
  if (rest.length <= letters) return [rest];
  const [line = rest.slice(0, letters)] =
    /^.+ /.exec(rest.slice(0, letters + 1)) ?? /^.{3,}[=/-]/.exec(rest.slice(0, letters)) ?? [];
  return [line.trimEnd(), ...commandLines(rest.slice(line.length), letters)];
}

export function commandBox(command: string, size: number, width: number, linesMin = COMMAND_LINES): Box {
  const font = { size, isMono: true, colour: 'var(--t2)' };
  const letters = Math.max(2, Math.floor(width / measureText(' ', font)));
  const lines = commandLines(`$ ${command}`, letters);
  const shown = lines
    .slice(0, COMMAND_LINES)
    .map((line, i) =>
      i === COMMAND_LINES - 1 && lines.length > COMMAND_LINES ? `${line.slice(0, letters - 1)}…` : line,
    );
  return column(
    { height: linesMin * size * LINE_HEIGHT_IN_EM },
    ...shown.map((line) =>
      measureText(line, font) > width ? clipped(line, size, width, font.colour) : text(line, font),
    ),
  );
}

/** kubectl's card with room for Submit. Only its title selects it. */
export function submitCard(client: ClientView, style: CardStyle): Box {
  const { card = KUBECTL, ...target } = client.target;
  return column(
    {
      ...cardOptions('client', client, style),
      gap: 8,
      target: { kind: 'group', id: 'submit', label: '', card },
      paint: panelPaint({ emphasis: 'subject' }),
    },
    { ...cardHeader(client, style.scale, innerWidthOf(style)), id: 'client-title', target },
    row({ id: SLOTS.submit, height: 222 }),
  );
}

export function clientCard(client: ClientView, style: CardStyle): Box {
  const { target, origin, command, emphasis, note, name } = client;
  const [{ scale, isLow }, width] = [style, innerWidthOf(style)];
  const own = cardOptions(clientId(target.card ?? ''), client, style);
  if (origin === 'built-in')
    return column(
      { ...own, justify: 'centre', height: 44 },
      cardHeader(client, scale, width),
      command !== undefined &&
        !isLow &&
        commandBox(command, emphasis === 'subject' ? scale.label + 2 : SMALL.label, width),
    );
  const paint = {
    ...panelPaint({ emphasis, isBroken: note?.tone === 'bad' }),
    ...(origin === 'own' ? { stroke: note?.tone === 'bad' ? TONES.bad : 'var(--own)' } : { isDashed: true }),
  };
  return column(
    { ...own, paint, gap: 0 },
    clipped(name, emphasis === 'subject' ? scale.subject : SMALL.label, width, INK, true),
    note && wrappedNote(note, SMALL.label, width),
  );
}

const activityBox = (activity: string, width: number): Box =>
  row(
    { justify: 'centre', height: SMALL.label * LINE_HEIGHT_IN_EM },
    activity !== '' && clipped(activity, SMALL.label, width, INK),
  );

export function apiserverCard(view: ApiserverView, style: CardStyle): Box {
  const { gates, activity } = view;
  const { scale, isLow, isEnlarged } = style;
  const width = innerWidthOf(style) - RAIL_INSET.right;
  const pitch = (width - RAIL_INSET.left) / gates.length;
  const spread = (boxes: readonly Box[], id?: string) =>
    row({ ...(id && { id }) }, ...boxes.map((box) => centred({ width: pitch }, box)));
  const names = gates.map(({ name }) => word(name, isEnlarged && pitch > 120 ? scale.label : SMALL.label));
  const hasNames = activity === '' && names.every((name) => name.width <= pitch);
  return column(
    { ...cardOptions('apiserver', view, style), align: 'start', justify: 'centre' },
    column({ width }, cardHeader(view, scale, width)),
    replicasBox(view, scale, width),
    row(
      {},
      row({ width: RAIL_INSET.left }),
      column(
        { gap: 3 },
        spread(
          gates.map(({ id, tone }) =>
            gateBox(id, tone, Math.min(isLow ? 13 : scale.subject * (isEnlarged ? 1.7 : 1), pitch / 1.7)),
          ),
          'gates',
        ),
        !isLow &&
          (hasNames
            ? spread(names)
            : pitch < 45 && activity !== ''
              ? paragraph(activity, SMALL.label, width - RAIL_INSET.left, INK)
              : activityBox(activity, width - RAIL_INSET.left)),
      ),
    ),
  );
}

export function loopsBox(loops: readonly boolean[], size: number): Box {
  const loop = (isWorking: boolean) =>
    centred(
      {
        width: size,
        height: size,
        paint: { ...TRAY_SURFACE, radius: size, ...(isWorking && { stroke: INK }) },
      },
      icon('controllers', size / 2, isWorking ? INK : QUIET),
    );
  return row({ grow: 1, gap: 4, justify: 'centre' }, ...loops.map(loop));
}

export function controllersCard(view: ControllersView, style: CardStyle): Box {
  const { scale, isLow } = style;
  const width = innerWidthOf(style);
  const size = Math.min(style.isEnlarged ? 48 : 34, width / view.loops.length - 4);
  const hasLoops = !isLow && view.replicas.length === 0 && view.note === undefined && size > 16;
  return column(
    cardOptions('controllers', view, style),
    cardHeader(view, scale, width),
    replicasBox(view, scale, width),
    hasLoops && loopsBox(view.loops, size),
    !isLow && activityBox(view.activity, width),
  );
}

/** A Pod without a node is only a copy of its record. The first is named, and clicks go through the others. */
function waitingBox(pod: NamedPod, queue: readonly NamedPod[], scale: Scale, width: number): Box {
  const more =
    queue.length > 1 &&
    countWord(
      '+',
      queue.filter(({ key }) => key !== pod.key),
      SMALL.label,
      INK,
    );
  const room = width - 12 - (more ? more.width + 4 : 0);
  return column(
    {
      id: `queued:${pod.key}`,
      evidence: pod.evidence,
      padding: [4, 6],
      paint: { ...sheetSurface(pod.colour), isDashed: true },
      target: { kind: 'pod', id: pod.key, label: pod.label, keys: queue.flatMap(({ keys }) => keys) },
    },
    row(
      { gap: 4 },
      podName(pod, pod.role === 'subject' ? scale.subject : SMALL.label, room, inkOf(pod.colour)),
      more,
    ),
    podNote(pod, pod.role === 'subject' ? scale.label : SMALL.label, width - 12, inkOf(TONES.warning)),
  );
}

/** One copy for each app, as far as they fit in the height of a single one. The last also leads to the rest. */
function waitingAppsBox(apps: readonly (readonly NamedPod[])[], width: number): Box {
  const chip = (pods: readonly NamedPod[], more: number, size: number) => {
    const [pod] = pods as [NamedPod];
    return row(
      {
        id: `queued:${pod.key}`,
        evidence: pod.evidence,
        gap: 3,
        padding: [0, 5],
        height: 24,
        paint: { ...sheetSurface(pod.colour), isDashed: true },
        target: { kind: 'pod', id: pod.key, label: pod.label, keys: pods.flatMap(({ keys }) => keys) },
      },
      code(elide(pod.app, 9), size, inkOf(pod.colour)),
      pods.length > more + 1 && countWord('×', pods.slice(0, pods.length - more), SMALL.label, INK),
    );
  };
  const forms = [
    ...(apps.length <= 2 ? [18, 15] : []).map((size) => [2, size] as const),
    ...[3, 2, 1].map((count) => [count, SMALL.label] as const),
  ];
  return firstFitting(forms, { width, height: QUEUE_HEIGHT }, ([count, size]) => {
    const [shown, rest] = [apps.slice(0, count), apps.slice(count).flat()];
    const chips = shown.map((pods, i) =>
      i < shown.length - 1 ? chip(pods, 0, size) : chip([...pods, ...rest], rest.length, size),
    );
    const hint = row(
      { gap: 5 },
      rest.length > 0 && countWord('+', rest, SMALL.label, INK),
      podNote(apps[0]?.[0] as NamedPod, Math.min(size, 16), width - 30, inkOf(TONES.warning)),
    );
    return column({ height: QUEUE_HEIGHT }, wrapped(width, 5, [...chips, hint]));
  });
}

export function schedulerCard(view: SchedulerView, style: CardStyle & { readonly hasSlot?: boolean }): Box {
  const { queue, emptyText } = view;
  const { scale, isLow, hasSlot } = style;
  const width = innerWidthOf(style);
  const apps = hasSlot ? [...groupBy(queue, ({ app, colour }) => app + colour).values()] : [];
  return column(
    cardOptions('scheduler', view, style),
    cardHeader(view, scale, width),
    replicasBox(view, scale, width),
    apps.length > 1
      ? waitingAppsBox(apps, width)
      : queue[0]
        ? waitingBox(hasSlot ? { ...queue[0], role: 'subject' } : queue[0], queue, scale, width)
        : !isLow &&
          centred(
            { grow: 1, height: hasSlot ? QUEUE_HEIGHT : 0, paint: TRAY_SURFACE },
            clipped(emptyText, scale.label, width, 'var(--t2)'),
          ),
  );
}
