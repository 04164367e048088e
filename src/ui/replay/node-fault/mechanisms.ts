/** What an open node shows of the way a fault takes effect: its disk, its clock, the kubelet's lists, or the kernel's rules. */
import { EPOCH_SECONDS } from '../../../protocol/epoch.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import {
  bold,
  clipped,
  code,
  failureMark,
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
import { blockLook } from '../../shapes/things/pod.ts';
import { sheetSurface } from '../../shapes/things/record.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { arrivalOf, trialKindOf } from './records.ts';
import { servicesAt } from './site.ts';
import type { Context } from './stage.ts';

/** The kubelet's default is `nodefs.available<10%`. */
const DISK_LIMIT = 0.9;
/** The trace does not say how much of a healthy disk is used. */
const DISK_USUAL = 0.3;
const CELLS_MAX = 3;
const PROBES_MAX = 6;

function diskBox({ t, isRepair, sketch: { scale } }: Context, width: number): Box {
  const piece = (share: number, fill: string) =>
    row({
      width: width * share,
      height: scale.label * 0.8,
      paint: surface(fill, { radius: 0, stroke: LINE }),
    });
  const [used, tone] = isRepair ? [DISK_USUAL, TONES.good] : [DISK_LIMIT, TONES.bad];
  return column(
    { id: 'disk', padding: [2, 0] },
    row(
      { width: width * DISK_LIMIT },
      bold(t(`replay.node.${isRepair ? 'disk-free' : 'disk-full'}.label`), scale.label, inkOf(tone)),
      SPACER,
      word(t('replay.node.threshold.label'), scale.label, INK),
      row({ width: width * (1 - DISK_LIMIT) }),
    ),
    row(
      {},
      piece(used, tint(tone, 0.45)),
      isRepair && piece(DISK_LIMIT - used, GROUND),
      row({ width: 3, height: scale.label * 1.2, paint: surface(INK, { radius: 0 }) }),
      piece(1 - DISK_LIMIT - 4 / width, isRepair ? GROUND : TONES.bad),
    ),
  );
}

function clocksBox({ us, t, node, sketch: { scale } }: Context, offsetInSeconds: number): Box {
  const clock = (name: string, offset: number) => {
    const [seconds, size] = [EPOCH_SECONDS + us / SECOND_IN_US + offset, scale.subject * 2.2];
    const colour = offset === 0 ? INK : inkOf(TONES.warning);
    return row(
      { gap: 8 },
      row({ width: size, height: size, paint: { kind: 'clock', minutes: (seconds / 60) % 720, colour } }),
      column(
        {},
        code(new Date(seconds * 1000).toISOString().slice(11, 19), scale.subject, colour),
        clipped(name, scale.label, scale.label * 8, 'var(--t2)'),
      ),
    );
  };
  return row(
    { id: 'clocks', gap: scale.subject, justify: 'centre' },
    clock(t('replay.node.true-time.label'), 0),
    bold(offsetInSeconds === 0 ? '=' : '≠', scale.subject * 1.4, offsetInSeconds === 0 ? INK : TONES.warning),
    clock(node, offsetInSeconds),
  );
}

export function gaugeBox(context: Context, width: number): Child {
  const { fault, isRepair } = context;
  if (fault.kind === 'clock-skew') return clocksBox(context, isRepair ? 0 : fault.offsetInSeconds);
  return fault.kind === 'disk-full' && diskBox(context, width);
}

/** A sheet for each Pod that the API assigns to the node, and a block for each that the runtime runs. */
export function listsBox(context: Context): Child {
  const { lists, pods, cluster, t, sketch } = context;
  if (lists === undefined) return undefined;
  const { label, subject } = sketch.scale;
  const side = (name: 'desired' | 'running') => {
    const cells = pods
      .filter(({ key }) => lists[name].includes(key))
      .map(({ object }) => {
        const colour = cluster.colourOf(object);
        const paint =
          name === 'desired' ? sheetSurface(colour, 0.3) : blockLook({ state: 'ready' }, colour).paint;
        return row({ width: subject, height: subject * 1.25, paint });
      });
    return column(
      {
        align: 'centre',
        gap: 2,
        ...arrivalOf(context, ({ from }) => from === (name === 'desired' ? 'apiserver' : 'engine')),
      },
      row(
        { gap: 3 },
        ...cells.slice(0, sketch.isNarrow ? 0 : CELLS_MAX),
        bold(String(cells.length), subject),
      ),
      word(t(`replay.node.${name}.label`), label, 'var(--t2)'),
    );
  };
  const isEqual = lists.desired.length === lists.running.length;
  const sign = bold(isEqual ? '=' : '≠', subject * 1.4, TONES[isEqual ? 'good' : 'bad']);
  return row({ gap: sketch.isNarrow ? 3 : 10 }, side('desired'), { ...sign, cue: 0.84 }, side('running'));
}

/** One mark for each failure that the probe's threshold allows. */
export const probesBox = ({ failures, sketch: { scale } }: Context): Child =>
  failures !== undefined &&
  row(
    { gap: 3, cue: 0.6 },
    ...Array.from({ length: Math.min(failures, PROBES_MAX) }, () => failureMark(scale.label)),
  );

/** The rules that kube-proxy or the policy agent had written when the fault began. */
export function rulesBox(context: Context, width: number): Box {
  const { trace, action, role, service, trial, t, sketch, calls = [] } = context;
  const { label, subject } = sketch.scale;
  const isUsed = (key: string) => key === service?.key && calls.some(({ from }) => from === 'pods');
  const rule = (name: string, note: Note) =>
    column(
      {
        width,
        padding: [3, 6],
        gap: 1,
        paint: surface(GROUND, {
          stroke: note.tone === 'plain' ? LINE : TONES[note.tone],
          isDashed: note.tone === 'bad',
          strokeWidth: 1.6,
        }),
      },
      clipped(name, sketch.isNarrow ? label : subject, width - 12, INK, true),
      row(
        { gap: 4 },
        note.tone === 'plain' && icon('plain', label, INK),
        note.tone === 'plain' ? word(note.text, label, INK) : noteBox(note, label),
      ),
    );
  const rules =
    role === 'proxy'
      ? servicesAt(trace, action.atUs)
          .toSorted((a, b) => Number(b.key === service?.key) - Number(a.key === service?.key))
          .map(({ key, name, ready }) =>
            rule(name, {
              text: t('replay.node.targets.label', { n: ready.length }),
              tone: isUsed(key) ? 'good' : 'plain',
            }),
          )
      : trace
          .objectsAt(action.atUs, 'networkpolicies.networking.k8s.io/')
          .map(({ key }) =>
            rule(key.split('/').at(-1) ?? '', { text: t('replay.node.enforced.label'), tone: 'plain' }),
          );
  const kind = trialKindOf(context);
  return column(
    { id: 'rules', gap: 4 },
    word(t('replay.node.rules.label', { kind, n: rules.length }), label, 'var(--t2)'),
    ...rules.slice(0, sketch.isNarrow ? 1 : 2),
    trial && { ...rule(t('replay.node.trial.label', { kind }), trial), cue: 0.84 },
  );
}
