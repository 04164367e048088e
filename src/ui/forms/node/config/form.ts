/** A ConfigMap's value beside its copies in containers, which change later or never. */
import type { Secret } from '../../../../kube/types/config.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { allOf } from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { lastSegmentOf } from '../../../trace/hop-search.ts';
import {
  centred,
  code,
  GROUND,
  icon,
  inkOf,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { valueBox } from '../../../shapes/records/record.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { type Connector, connect, ONLY_TURN } from '../../parts/connect.ts';
import { keep, moreBox } from '../../parts/fold.ts';
import { EMPTY, statusBox } from '../../parts/marks.ts';
import { panel } from '../../parts/panels.ts';
import { formPodOf, morePods } from '../../parts/pods.ts';
import { paper } from '../../parts/records.ts';
import { fillAboveStrip } from '../../parts/strip.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import {
  configStripOf,
  type ConfigUse,
  configUsesOf,
  followedOf,
  kindOf,
  latestValueOf,
  storedValueAt,
} from './config-uses.ts';
import { podFrame, podStatusBox, statusOf } from '../../parts/containers.ts';
import {
  containersOf,
  containerStateOf,
  otherPodsOf,
  podOnNode,
  type PodOnNode,
} from '../../parts/pod-on-node.ts';

const PODS_MAX = 2;
const COPIES_MAX = 2;

interface Copy extends ConfigUse {
  readonly id: string;
  readonly title: string;
  readonly value: string | undefined;
  readonly state: 'hidden' | 'absent' | 'current' | 'new' | 'old';
}

function copyOf(reading: Reading, { key, pod, evidence }: PodOnNode, use: ConfigUse, idSuffix: string): Copy {
  const { us, sinceUs } = reading;
  const value = use.valueAt(us);
  const kind = reading.t(`form.config.${use.kind}`);
  const title = containersOf(pod).length > 1 ? `${kind} · ${elide(use.container, 12)}` : kind;
  const own = { ...use, value, title, id: `copy:${key}:${use.kind}${idSuffix}` };
  if (reading.has(`hide:${use.kind}`)) return { ...own, state: 'hidden', value: '?', evidence };
  if (value === undefined) return { ...own, state: 'absent' };
  if (value !== latestValueOf(reading, use)) return { ...own, state: 'old' };
  return { ...own, state: use.valueAt(sinceUs) === value ? 'current' : 'new' };
}

/** A short value is drawn large. */
const valueScale = (value: string, scale: Scale, factor: number): Scale => ({
  ...scale,
  lettersMax: 12,
  subject: scale.subject * (value.length < 5 ? factor : 1),
});

function copyBox(
  { id, title, kind, place, value, state, evidence }: Copy,
  colour: string,
  { scale, isNarrow }: Sketch,
): Box {
  const isOld = state === 'old';
  const paint = surface(isOld ? tint('var(--barrier)', 0.35) : GROUND, {
    stroke: isOld ? TONES.warning : colour,
    strokeWidth: 2,
    radius: 10,
  });
  return row(
    {
      id,
      evidence,
      grow: 1,
      gap: scale.gap,
      padding: [2, isNarrow ? 4 : scale.padding],
      paint: state === 'absent' ? EMPTY : paint,
      cue: 0.8,
    },
    !isNarrow && icon(kind === 'file' ? 'file' : 'client', scale.subject * 1.4, 'var(--t2)'),
    column({}, word(title, scale.label, 'var(--t2)'), code(elide(place, isNarrow ? 15 : 22), scale.subject)),
    SPACER,
    value !== undefined && valueBox(plain('', value), colour, valueScale(value, scale, 1.9)),
  );
}

function sourceBox(reading: Reading, use: ConfigUse, colour: string, { scale, isNarrow }: Sketch): Box {
  const [value, before] = [reading.us, reading.sinceUs].map((us) => storedValueAt(reading, use, us));
  const isAbsent = reading.trace.objectAt(use.source, reading.us) === undefined;
  const hasExisted = reading.trace.objectHistory(use.source).some(({ atUs }) => atUs <= reading.us);
  const field = {
    ...plain('', value ?? '?'),
    ...(before !== undefined && before !== value && { was: before }),
  };
  const evidence = evidenceAt(reading.trace, use.source, reading.us);
  return paper(
    { key: use.source, evidence, kind: kindOf(use), name: lastSegmentOf(use.source), colour, isAbsent },
    scale,
    centred(
      { grow: 1, width: scale.subject * (isNarrow ? 0 : 9.2) },
      ...(isAbsent
        ? [
            statusBox(
              {
                text: reading.t(hasExisted ? 'stage.gone' : 'form.config.missing'),
                tone: 'bad',
              },
              scale,
            ),
          ]
        : [
            code(elide(use.entry, 14), scale.subject, 'var(--t2)'),
            valueBox(field, colour, valueScale(field.value, scale, isNarrow ? 1.4 : 2.6)),
          ]),
    ),
  );
}

function arrowOf(
  reading: Reading,
  copy: Copy,
  colour: string,
  { scale, isNarrow }: Sketch,
): Omit<Connector, 'evidence'> | undefined {
  const { kind, isSynced, state, value = '' } = copy;
  const verb = (name: 'mounted' | 'set' | 'sync' | 'waits' | 'once' | 'missing') =>
    isNarrow ? '' : reading.t(`form.config.${name}`);
  if (state !== 'hidden' && storedValueAt(reading, copy, reading.us) === undefined)
    return state === 'absent'
      ? { colour: TONES.bad, verb: verb('missing'), fails: true, turn: ONLY_TURN }
      : undefined;
  switch (state) {
    case 'absent':
      return { isDotted: true };
    case 'old':
      return { colour: TONES.warning, verb: verb(isSynced ? 'waits' : 'once'), isDotted: true };
    case 'new': {
      const cargo = row(
        { id: `${copy.id}:value`, padding: [2, 10], paint: surface(inkOf(colour)) },
        code(elide(value, 8), scale.subject, GROUND),
      );
      return { colour: REQUEST_COLOUR, verb: verb(isSynced ? 'sync' : 'once'), turn: ONLY_TURN, cargo };
    }
    default:
      return { colour: 'var(--t2)', verb: verb(kind === 'file' ? 'mounted' : 'set') };
  }
}

/** Only a Secret that the step names is decoded. */
function secretBox({ subjects, cluster, t }: Reading, { scale, isNarrow }: Sketch): Box | undefined {
  const key = subjects.find((one) => one.startsWith('secrets/')) ?? '';
  const entries = Object.entries(cluster.index.get<Secret>(key)?.data ?? {});
  const [name, encoded] = entries[0] ?? [];
  if (name === undefined || encoded === undefined) return undefined;
  const evidence = cluster.evidenceOf(key);
  const value = (content: string) => code(elide(content, 12), scale.subject * (isNarrow ? 1.1 : 1.9));
  const record = paper(
    { key, evidence, kind: 'Secret', name: lastSegmentOf(key), colour: REQUEST_COLOUR },
    scale,
    centred({ grow: 1 }, code(elide(name, 14), scale.subject, 'var(--t2)'), value(encoded)),
    moreBox('values', entries.length - 1, scale, t),
  );
  return row(
    { grow: 8, align: 'stretch', gap: scale.subject * (isNarrow ? 6 : 11) },
    { ...record, id: 'secret' },
    panel(
      { id: 'decoded', evidence, grow: 1, align: 'centre', justify: 'centre', cue: 0.8 },
      scale,
      statusBox({ text: t('form.config.decoded'), tone: 'warning' }, scale),
      value(atob(encoded)),
    ),
  );
}

export const configForm = defineForm(declaration, (reading) => {
  const { t } = reading;
  const own = podOnNode(reading);
  const first = own && followedOf(reading, configUsesOf(reading, own));
  if (own === undefined || first === undefined) return undefined;
  const all = [own, ...otherPodsOf(reading)];
  const folded = all.slice(PODS_MAX).map(({ pod }) => formPodOf(pod, reading));
  const pods = all.slice(0, PODS_MAX).map((pod) => {
    const uses = configUsesOf(reading, pod);
    const copies = uses
      .filter(
        ({ source, entry, isReported }) => isReported && source === first.source && entry === first.entry,
      )
      .map((use, i, same) =>
        copyOf(reading, pod, use, same.findIndex(({ kind }) => kind === use.kind) < i ? `:${i}` : ''),
      );
    return { pod, copies: keep(copies, COPIES_MAX, ({ state }) => state === 'old'), count: uses.length };
  });
  const shown = pods[0]?.copies.filter(({ state }) => state !== 'hidden') ?? [];
  const hasStrip = pods.length === 1 && storedValueAt(reading, first, reading.us) !== undefined;
  const strip = hasStrip ? configStripOf(reading, shown) : undefined;
  const source = evidenceAt(reading.trace, first.source, reading.us);
  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const frames = pods.map(({ pod, copies, count }) => {
      const [status, { restarts }] = [statusOf(pod), containerStateOf(pod, reading)];
      const text =
        status.tone === 'good' && !isNarrow
          ? `${status.text} · ${t('form.restarts', { count: restarts })}`
          : status.text;
      const badge = podStatusBox({ ...status, text }, pod, scale);
      return podFrame(
        pod,
        sketch,
        { status: !isNarrow && badge, grow: copies.length },
        isNarrow && badge,
        ...copies.map((copy) => copyBox(copy, pod.colour, sketch)),
        moreBox('values', count - copies.length, scale, t),
      );
    });
    const secret = secretBox(reading, sketch);
    const top = row(
      { grow: 1, align: 'stretch', gap: scale.subject * (isNarrow ? 2 : 11) },
      sourceBox(reading, first, own.colour, sketch),
      column({ grow: 1, gap: scale.gap }, ...frames, morePods(folded, scale, t)),
    );
    const history = allOf(source, ...shown.map(({ evidence }) => evidence));
    fillAboveStrip(sketch, column({ gap: scale.gap * 1.5 }, top, secret), strip, history);
    for (const copy of pods.flatMap(({ copies }) => copies)) {
      const arrow = arrowOf(reading, copy, own.colour, sketch);
      if (arrow)
        connect(sketch, recordId(first.source), copy.id, {
          ...arrow,
          evidence: allOf(source, copy.evidence),
        });
    }
    const evidence = sketch.items.find(({ id }) => id === 'secret')?.evidence;
    if (evidence)
      connect(sketch, 'secret', 'decoded', {
        colour: REQUEST_COLOUR,
        verb: 'base64 -d',
        turn: ONLY_TURN,
        evidence,
      });
  };
});
