/** What an open node shows of the way a fault takes effect: its disk, its clock, its kernel's rules, or a Service's endpoints. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { EPOCH_SECONDS } from '../../../protocol/epoch.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { machineFaultOn } from '../../cluster-model/components/part-fault.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import {
  bold,
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  noteBox,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { type Context, smallOf, WORK_CUE } from './cards.ts';

/** The kubelet's default is `nodefs.available<10%`. */
const DISK_LIMIT = 0.9;
const ENDPOINTS_MAX = 3;

interface Endpoint {
  readonly nodeName?: string;
  readonly conditions?: { readonly ready?: boolean };
  readonly targetRef?: { readonly namespace?: string; readonly name?: string };
}

interface Slice extends KubeObject {
  readonly endpoints?: readonly Endpoint[] | null;
}

export function diskBox({ trace, us, t, sketch: { scale } }: Context, node: string, width: number): Child {
  if (machineFaultOn(trace, us, node) !== 'disk-full') return undefined;
  const piece = (share: number, colour: string) =>
    row({
      width: width * share - 2,
      height: scale.subject,
      paint: surface(tint(colour, 0.5), { radius: 2 }),
    });
  return column(
    { id: 'disk' },
    row(
      { width: width * DISK_LIMIT },
      bold(t('replay.fault.disk'), scale.label, inkOf(TONES.bad)),
      SPACER,
      word(t('replay.fault.threshold'), scale.label, INK),
      row({ width: width * (1 - DISK_LIMIT) }),
    ),
    row(
      {},
      piece(DISK_LIMIT, TONES.plain),
      row({ width: 3, height: scale.subject * 1.4, paint: surface(INK, { radius: 0 }) }),
      { ...piece(1 - DISK_LIMIT, TONES.bad), paint: surface(TONES.bad, { radius: 2 }) },
    ),
  );
}

/** The wrong clock of one of these machines, beside the right one. */
export function clocksBox({ trace, us, t, sketch: { scale } }: Context, machines: readonly string[]): Child {
  const [skew] = trace
    .faultsAt(us)
    .flatMap(({ fault }) => (fault.kind === 'clock-skew' && machines.includes(fault.machine) ? fault : []));
  if (skew === undefined) return undefined;
  const clock = (name: string, offsetInSeconds: number, colour: string) => {
    const seconds = EPOCH_SECONDS + us / SECOND_IN_US + offsetInSeconds;
    const size = scale.subject * 2.6;
    return row(
      { gap: 8 },
      row({ width: size, height: size, paint: { kind: 'clock', minutes: (seconds / 60) % 720, colour } }),
      column(
        {},
        code(new Date(seconds * 1000).toISOString().slice(11, 19), scale.subject, colour),
        word(name, scale.label, 'var(--t2)'),
      ),
    );
  };
  return row(
    { id: 'clocks', gap: scale.subject, justify: 'centre' },
    clock(t('replay.fault.trueTime'), 0, INK),
    icon('unequal', scale.subject * 1.25, TONES.warning),
    clock(elide(skew.machine, 12), skew.offsetInSeconds, inkOf(TONES.warning)),
  );
}

const slicesAt = ({ trace }: Context, us: number): readonly Slice[] =>
  trace
    .objectsAt(us, 'endpointslices.discovery.k8s.io/')
    .map(({ object }) => object as Slice)
    .toSorted((a, b) => Number(isAddOn(a)) - Number(isAddOn(b)));

const serviceOf = ({ metadata }: Slice): string => metadata.labels?.['kubernetes.io/service-name'] ?? '';

const isAddOn = (slice: Slice): boolean => isSystemObject(slice) || serviceOf(slice) === 'kubernetes';

const podOf = ({ targetRef }: Endpoint): string => `pods/${targetRef?.namespace}/${targetRef?.name}`;

function ruleRow(context: Context, name: string, note: Note, width: number): Box {
  const { scale } = context.sketch;
  const [result, colour] = [noteBox(note, scale.label), TONES[note.tone]];
  const isMissing = note.tone === 'bad';
  return row(
    {
      gap: 6,
      padding: [3, 8],
      paint: surface(GROUND, { stroke: isMissing ? colour : LINE, strokeWidth: 1.6, isDashed: isMissing }),
    },
    icon('packet', scale.subject, INK),
    clipped(name, scale.subject, width - result.width - scale.subject * 3 - 44, INK, true),
    row({ grow: 1, height: 2, paint: surface(colour, { radius: 0 }) }),
    icon(isMissing ? 'cross' : 'plain', scale.subject, colour),
    result,
  );
}

/** The rules that kube-proxy or the policy agent had written when the fault began. */
export function rulesBox(context: Context, width: number): Child {
  const { trace, action, role, trial, t, sketch } = context;
  if (role !== 'proxy' && role !== 'policy') return undefined;
  const rules =
    role === 'proxy'
      ? slicesAt(context, action.atUs).map((slice) => {
          const n = slice.endpoints?.filter(({ conditions }) => conditions?.ready).length ?? 0;
          return { name: serviceOf(slice), text: t('replay.fault.endpoints', { n }) };
        })
      : trace.objectsAt(action.atUs, 'networkpolicies.networking.k8s.io/').map(({ key }) => ({
          name: key.split('/').at(-1) ?? '',
          text: t('replay.fault.policy.done'),
        }));
  const [need, kind] =
    role === 'proxy' ? (['routes', 'Service'] as const) : (['policy', 'NetworkPolicy'] as const);
  const result: Note = trial?.fails
    ? { text: t(`replay.fault.${need}.stuck`), tone: 'bad' }
    : { text: t(`replay.fault.${need}.done`), tone: 'good' };
  return column(
    { id: 'rules', gap: 4 },
    word(t('replay.fault.rules', { kind, n: rules.length }), smallOf(context), 'var(--t2)'),
    ...rules
      .slice(0, sketch.isNarrow ? 1 : 2)
      .map(({ name, text }) => ruleRow(context, name, { text, tone: 'good' }, width)),
    trial?.need === need && {
      ...ruleRow(context, t('replay.fault.new', { kind }), result, width),
      cue: WORK_CUE,
    },
  );
}

function endpointNoteOf({ cluster, health, t }: Context, endpoint: Endpoint): Note {
  const [key, node] = [podOf(endpoint), elide(endpoint.nodeName ?? '', 12)];
  const pod = cluster.index.get<Pod>(key);
  if (!endpoint.conditions?.ready)
    return { text: t('replay.fault.leftOut', { node }), tone: 'plain', icon: 'barrier' };
  return pod && health.runs(key, pod)
    ? { text: t('replay.fault.responds', { node }), tone: 'good' }
    : { text: t('replay.fault.refuses', { node }), tone: 'bad' };
}

/** Where the requests to a Service of these Pods go, and whether they are answered. */
export function serviceBox(context: Context, pods: readonly string[], width: number): Child {
  const { us, t, sketch } = context;
  const isOwn = (endpoint: Endpoint) => pods.includes(podOf(endpoint));
  const slice = slicesAt(context, us).find(({ endpoints }) => endpoints?.some(isOwn));
  if (slice === undefined) return undefined;
  const all = slice.endpoints ?? [];
  const endpoints = [
    ...all.filter(isOwn).slice(0, 1),
    ...all.filter((one) => !isOwn(one) && one.conditions?.ready),
  ];
  const name = serviceOf(slice);
  return column(
    { id: 'service', gap: 2 },
    row(
      { gap: 5 },
      icon('packet', sketch.scale.label, INK),
      word(t(`replay.fault.${name === 'kube-dns' ? 'lookups' : 'requests'}`), smallOf(context), 'var(--t2)'),
      code(elide(name, 16), smallOf(context)),
    ),
    wrapped(
      width,
      4,
      endpoints
        .slice(0, sketch.isNarrow ? 2 : ENDPOINTS_MAX)
        .map((endpoint) => noteBox(endpointNoteOf(context, endpoint), sketch.scale.label)),
    ),
  );
}
