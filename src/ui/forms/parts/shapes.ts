/** The shapes that forms share. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { keyOf } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { mix, type Target } from '../../diagram/frame.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { cardOfPart } from '../../trace/hop-search.ts';
import type { Field, Note, PodState } from '../../shapes/poses/pose.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  inkOf,
  noteBox,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import { valueBox } from '../../shapes/records/record.ts';
import { nodeTitle } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { closedPod, podId, podInk, podTarget } from '../../shapes/things/pod.ts';
import { recordId, recordShape, recordTitle } from '../../shapes/things/record.ts';
import { plain, statusField, usualFields } from '../../story/poses/fields.ts';
import { nameOf } from '../../story/poses/names.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import type { FormReading } from '../form.ts';

export const SECOND_IN_US = 1_000_000;

export const podKeyOf = (pod: KubeObject): string => `pods/${keyOf(pod)}`;

export interface FormPod {
  readonly key: string;
  /** Its app, if that differs from its name. */
  readonly app: string;
  readonly name: string;
  readonly colour: string;
  readonly state: PodState;
  readonly isOutdated: boolean;
  /** The step points at it. */
  readonly isSubject: boolean;
}

export function formPodOf(pod: Pod, { cluster, subjects }: FormReading): FormPod {
  const [name, app] = [nameOf(pod), appOf(pod).name];
  return {
    key: podKeyOf(pod),
    name,
    app: pod.metadata.generateName === undefined || app === pod.metadata.name ? '' : app,
    colour: cluster.colourOf(pod),
    state: podStateOf(pod),
    isOutdated: false,
    isSubject: subjects.includes(podKeyOf(pod)),
  };
}

/** A Pod's block. `note` is its second line. */
export function podBlock(pod: FormPod, scale: Scale, note = '', options: BoxOptions = {}): Box {
  const { key, app, name } = pod;
  const ink = podInk(pod);
  return closedPod(
    key,
    { ...pod, isOutlined: pod.isSubject },
    {
      target: podTarget(key, note),
      padding: [scale.gap, scale.padding],
      height: scale.subject * 2.6,
      ...options,
    },
    code(elide(name, scale.lettersMax / 2), scale.subject, ink),
    (note || app) !== '' && bold(elide(note || app, scale.lettersMax * 0.75), scale.label, ink),
  );
}

export const fieldRow = (field: Field, colour: string, scale: Scale): Box =>
  row(
    { gap: scale.gap * 2, height: scale.subject * 1.4 },
    field.name !== '' && word(field.name, scale.label, 'var(--t2)'),
    field.name !== '' && SPACER,
    valueBox(field, colour, scale),
  );

export interface FormRecord {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly colour: string;
  /** It does not exist yet, or no longer. */
  readonly isAbsent?: boolean;
}

export function paper(
  { key, kind, name, colour, isAbsent = false }: FormRecord,
  scale: Scale,
  ...content: readonly Child[]
): Box {
  const look = { colour, state: isAbsent ? 'gone' : 'stored' } as const;
  return column(
    {
      ...recordShape(key, look),
      gap: scale.gap - 2,
      padding: [scale.padding * 0.7, scale.padding],
      ...(!isAbsent && { target: { kind: 'record', id: key, label: `${name} (${kind})` } }),
    },
    recordTitle({ ...look, kind, name: elide(name, scale.lettersMax * 0.7) }, scale),
    ...content,
  );
}

/** As an address that traffic passes, a Service is not drawn as a record. */
export const serviceBox = (key: string, colour: string, scale: Scale, note: Box): Box =>
  centred(
    {
      id: recordId(key),
      padding: [scale.gap, scale.padding * 1.3],
      paint: surface(GROUND, {
        stroke: colour,
        strokeWidth: 2.5,
        isDashed: true,
        radius: scale.subject * 1.4,
      }),
      target: { kind: 'record', id: key, label: `${key.split('/').at(-1)} (Service)` },
    },
    word('Service', scale.label, 'var(--t2)'),
    code(elide(key.split('/').at(-1) ?? '', 14), scale.subject, inkOf(colour)),
    note,
  );

export const titleRow = (symbol: IconName, name: string, scale: Scale, ...rest: readonly Child[]): Box =>
  row({ gap: scale.gap }, panelTitle(symbol, name, scale.subject, { lettersMax: scale.lettersMax }), ...rest);

/** A component or a node. */
export const panel = (
  { isBroken = false, ...options }: BoxOptions & { readonly isBroken?: boolean },
  scale: Scale,
  ...content: readonly Child[]
): Box =>
  column(
    {
      gap: scale.gap,
      padding: [scale.padding * 0.8, scale.padding],
      paint: panelPaint({ isBroken }),
      ...options,
    },
    ...content,
  );

/** The ground of a namespace or of the control plane. */
export const FLOOR = surface(mix('var(--bg)', QUIET, 0.11), { radius: 16 });

/** Behind what a step points at. */
export const HIGHLIGHT = surface(tint('var(--barrier)', 0.35));

export const statusBox = (note: Note, { label }: Scale): Box => row({}, noteBox(note, label));

export const outcomeMark = (isOk: boolean, size: number, content = ''): Box =>
  centred(
    { width: size, height: size, paint: surface(TONES[isOk ? 'good' : 'bad'], { radius: isOk ? size : 4 }) },
    content === ''
      ? icon(isOk ? 'check' : 'cross', size * 0.75, 'var(--s1)')
      : bold(content, Math.max(13, size * 0.65), 'var(--s1)'),
  );

export const envelope = (id: string, colour: string, size: number): Box =>
  centred(
    { id, width: size * 1.5, height: size * 1.2, paint: surface(colour, { radius: 5 }) },
    icon('packet', size, 'var(--s1)'),
  );

/** A large value above its name. */
export const figure = (value: string, name: string, colour: string, { subject, label }: Scale): Box =>
  centred({}, bold(value, subject * 2.1, colour), word(name, label, 'var(--t2)'));

export const floorTitle = (namespace: string, scale: Scale, t: Translate): Box =>
  (scale.subject > 16 ? row : column)(
    { gap: scale.subject > 16 ? scale.gap : 0 },
    word(t('form.namespace'), scale.label, 'var(--t2)'),
    code(elide(namespace, 14), scale.subject),
  );

/** A card that stands for a subject, but cannot be selected. */
export const standsFor = (subject: string): Target => ({ kind: 'group', id: subject, label: subject });

const PODS_MAX = 4;

/** The first record and the first few Pods among the step's subjects. */
export function subjectsBox(reading: FormReading, scale: Scale): Box | false {
  const { cluster, subjects, t } = reading;
  const objects = subjects.flatMap((key) =>
    cluster.get(key) ? { key, object: cluster.get(key) as Pod } : [],
  );
  const pods = objects.filter(({ key }) => key.startsWith('pods/')).slice(0, PODS_MAX);
  const records = objects.filter(({ key }) => !/^(?:pods|nodes)\//.test(key)).slice(0, 1);
  const small = { ...scale, subject: Math.min(scale.subject, 20) };
  return (
    pods.length + records.length > 0 &&
    column(
      { id: 'results', gap: scale.gap, justify: 'centre' },
      ...records.map(({ key, object }) => {
        const [colour, { name = '', namespace }] = [cluster.colourOf(object), object.metadata];
        const fields = [
          ...(namespace ? [plain('namespace', namespace)] : []),
          ...usualFields(object, cluster, t).slice(0, 1),
        ];
        return {
          ...paper(
            { key, kind: object.kind ?? '', name, colour },
            small,
            ...fields.map((field) => fieldRow(field, colour, small)),
          ),
          cue: 0.6,
        };
      }),
      pods.length > 0 &&
        panel(
          { id: 'results:nodes' },
          small,
          nodeTitle(t('form.nodes'), scale.label),
          ...pods.map(({ object }) =>
            podBlock(
              { ...formPodOf(object, reading), name: appOf(object).name, isSubject: false },
              small,
              [formPodOf(object, reading).app && nameOf(object), statusField(object)?.value]
                .filter(Boolean)
                .join(' · '),
              {
                padding: [0, scale.gap],
              },
            ),
          ),
        ),
    )
  );
}

/** A program of an add-on, with the node that its Pod is on. */
export function addonPanel(
  {
    id,
    symbol,
    name,
    part,
    ...options
  }: BoxOptions & Readonly<{ id: string; symbol: IconName; name: string; part: string | undefined }>,
  scale: Scale,
  t: Translate,
  ...content: readonly Child[]
): Box {
  const key = part && cardOfPart(part);
  return panel(
    {
      id: key ? podId(key) : id,
      isBroken: key === undefined,
      target: key ? { kind: 'pod', id: key, label: name } : standsFor(id),
      ...options,
    },
    scale,
    column(
      {},
      scale.subject > 16 ? titleRow(symbol, name, scale) : bold(name, scale.subject),
      part
        ? word(t('form.podOn', { node: part.split('/')[1] ?? '' }), scale.label, 'var(--t2)')
        : bold(t('form.noPod'), scale.label, TONES.bad),
    ),
    ...content,
  );
}

export const addonsAt = ({ trace, us }: FormReading, kind: string): readonly string[] =>
  trace.dynamicComponents.presentAt(us).flatMap((entry) => (entry.kind === kind ? [entry.id] : []));
