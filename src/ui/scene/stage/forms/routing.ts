/** The Ingress controller's latest request: the rule that matched, and how its backends share the requests. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import {
  endpointCountKey,
  type IngressDetail,
  type IngressRule,
  type RoutedRequest,
} from '../../../../protocol/addons/ingress.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { clientsAt } from '../../../trace/traffic/responses.ts';
import { hostAndPort } from '../../../trace/traffic/services.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { lastVersionOf } from '../../cluster/model/subjects.ts';
import { viewStateDetailOf } from '../../cluster/model/view-state-detail.ts';
import {
  bold,
  centred,
  code,
  INK,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  word,
} from '../shapes/basics.ts';
import { recordId } from '../shapes/record.ts';
import { plain } from '../views/fields.ts';
import { type Form, type FormReading, isAdded } from './form.ts';
import {
  addonPanel,
  addonsAt,
  envelope,
  fieldRow,
  FLOOR,
  type FormPod,
  formPodOf,
  panel,
  paper,
  podBlock,
  standsFor,
  titleRow,
  HIGHLIGHT,
} from './parts.ts';
import { ANCHORS, type Sketch } from './sketch.ts';

const COLOUR = 'var(--w-packet)';
const PODS_MAX = 4;
const RULES_MAX = 2;
const DOTS = { columns: 16, rows: 16 } as const;
const WEIGHT = 'nginx.ingress.kubernetes.io/canary-weight';

interface Backend {
  readonly pod: FormPod;
  /** Its configured share of the rule's requests. */
  readonly share: number;
  /** Since the rule last changed. */
  readonly count: number;
}

/** The Pods of the matched rule, and those among the subjects that get nothing. */
function backendsOf(reading: FormReading, { rules, latest, counts }: IngressDetail): readonly Backend[] {
  const rule = rules.find(({ id }) => id === latest?.rule);
  return reading.cluster.index
    .list<Pod>('pods')
    .flatMap(({ key, object }) => {
      const address = object.status?.podIP ?? '';
      const own = rule?.backends.find(({ addresses }) => addresses.includes(address));
      if (!isPodActive(object) || (own === undefined && !reading.subjects.includes(key))) return [];
      return {
        pod: { ...formPodOf(object, reading), isSubject: false },
        share: own ? own.share / own.addresses.length : 0,
        count: counts[endpointCountKey(rule?.id ?? '', own?.name ?? '', address)] ?? 0,
      };
    })
    .slice(0, PODS_MAX);
}

const line = (name: string, value: string, scale: Scale): Box =>
  row({ gap: scale.gap }, word(name, scale.label, 'var(--t2)'), code(elide(value, 18), scale.label));

function clientsBox(reading: FormReading, { host, method, path }: RoutedRequest, scale: Scale): Box {
  const { trace, us, t } = reading;
  const hasLayers = isAdded(reading, 'layers');
  const address = hostAndPort(clientsAt(trace, us)?.url ?? '');
  const layer = (number: 4 | 7, ...lines: readonly Box[]) =>
    column(
      { gap: 2, padding: scale.gap, paint: hasLayers && number === 7 ? HIGHLIGHT : FLOOR },
      hasLayers && bold(t(`form.routing.layer${number}`), scale.label),
      ...lines,
    );
  return panel(
    { id: 'users', target: standsFor(CLIENTS) },
    scale,
    titleRow('users', t('form.clients'), scale),
    hasLayers && layer(4, code(`${address.host}:${address.port}`, scale.label)),
    layer(7, line('Host', host, scale), line(method, path, scale)),
  );
}

function ruleBox({ host, path, backends }: IngressRule, isMatched: boolean, scale: Scale): Box {
  return column(
    {
      gap: 2,
      padding: scale.gap,
      paint: surface(tint(COLOUR, isMatched ? 0.14 : 0), {
        stroke: isMatched ? COLOUR : LINE,
        strokeWidth: 2,
      }),
    },
    code(elide(host + path, 18), scale.subject),
    ...backends.slice(0, 2).map(({ service }) => line('→ Service', service.split('/').at(-1) ?? '', scale)),
  );
}

/** The Ingresses among the subjects. One that the step has deleted is dashed. */
function recordsOf({ trace, us, subjects, cluster, t }: FormReading, scale: Scale): readonly Box[] {
  return subjects.flatMap((key) => {
    const object = key.startsWith('ingresses.') ? lastVersionOf(trace, key, us) : undefined;
    if (!object) return [];
    const [isAbsent, weight] = [cluster.index.get(key) === undefined, object.metadata.annotations?.[WEIGHT]];
    const field = isAbsent
      ? plain('', t('stage.gone'))
      : weight && { ...plain('canary-weight', weight), look: 'stamp' as const };
    const small = { ...scale, subject: Math.min(20, scale.subject) };
    const record = paper(
      { key, kind: 'Ingress', name: object.metadata.name ?? '', colour: 'var(--t2)', isAbsent },
      small,
      field ? fieldRow(field, INK, small) : undefined,
    );
    return isAbsent ? { ...record, target: standsFor(key) } : record;
  });
}

/** One dot for each request. */
function backendBox(
  { pod, count }: Backend,
  rows: number,
  { scale, isNarrow }: Sketch,
  { t }: FormReading,
): Box {
  const pitch = scale.label * 0.8;
  const colours = Array.from({ length: Math.min(DOTS.columns * rows, count) }, () => pod.colour);
  const own = { ...pod, name: pod.app || pod.name, app: '' };
  return column(
    { id: `backend:${pod.key}`, gap: scale.gap, justify: 'centre' },
    podBlock(own, scale, 'Running', { padding: [2, scale.gap] }),
    bold(t('form.routing.requests', { n: count }), scale.label, inkOf(pod.colour)),
    !isNarrow &&
      row({
        width: DOTS.columns * pitch,
        height: rows * pitch,
        paint: { kind: 'dots', pitch, colours, columns: DOTS.columns },
        cue: 0.8,
      }),
  );
}

/** A pipe is as wide as its share. */
function drawPipes(sketch: Sketch, backends: readonly Backend[], controller: string): void {
  const { scale, isNarrow } = sketch;
  const [from, users] = [sketch.rectOf(controller), sketch.rectOf('users')];
  const full = scale.subject * (isNarrow ? 0.6 : 1.2);
  const inlet = elbowBetween(users, from);
  sketch.wire('requests', inlet, { colour: tint(COLOUR, 0.35), width: full });
  sketch.wire('direction', inlet, { colour: COLOUR, width: 3, hasArrow: true });
  for (const [i, { pod, share }] of backends.entries()) {
    const to = sketch.rectOf(`pod:${pod.key}`);
    const y = centreOf(from).y + (i - (backends.length - 1) / 2) * full * 1.4;
    const [x, end] = [from.x - scale.subject * 1.6, point(rightOf(to), centreOf(to).y)];
    const points = isNarrow ? elbowBetween(from, to) : [point(from.x, y), point(x, y), point(x, end.y), end];
    const look =
      share > 0
        ? { colour: tint(pod.colour, 0.6), width: Math.max(3, full * share) }
        : { colour: QUIET, isDotted: true };
    sketch.wire(`pipe:${pod.key}`, points, look);
    if (!isNarrow)
      sketch.place(
        `share:${pod.key}`,
        bold(`${Math.round(share * 100)}%`, scale.subject, share > 0 ? inkOf(pod.colour) : QUIET),
        point((end.x + x) / 2, end.y - full / 2 - 2),
        ANCHORS.bottom,
      );
    for (let n = 0; n < Math.ceil(share * 4); n++)
      sketch.send(
        envelope(`packet:${pod.key}:${n}`, pod.colour, scale.label),
        [...inlet, ...points],
        [0.1 + 0.11 * n + 0.05 * i, 0.5 + 0.11 * n + 0.05 * i],
      );
  }
}

export const routingForm: Form = (reading) => {
  const { trace, us, t } = reading;
  const [part] = addonsAt(reading, 'ingress');
  const detail = viewStateDetailOf(trace.viewStateAt(part ?? '', us), 'ingress');
  if (!detail?.latest) return undefined;
  const { latest } = detail;
  const rules = detail.rules
    .toSorted((a, b) => Number(b.id === latest.rule) - Number(a.id === latest.rule))
    .slice(0, RULES_MAX);
  const backends = backendsOf(reading, detail);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const controller = addonPanel(
      { id: 'ingress', symbol: 'balancer', name: t('form.routing.controller'), part },
      scale,
      t,
      ...rules.map((rule) => ruleBox(rule, rule.id === latest.rule, scale)),
    );
    const lane = (width: number) => centred({ grow: 1, width: scale.subject * width, height: 30 });
    const pods = (isNarrow ? row : column)(
      { id: 'backends', gap: scale.padding, justify: 'centre' },
      ...backends.map((backend) =>
        backendBox(
          backend,
          Math.floor(DOTS.rows / backends.length ** (backends.length > 2 ? 1.5 : 1)),
          sketch,
          reading,
        ),
      ),
    );
    const [clients, records] = [clientsBox(reading, latest, scale), recordsOf(reading, scale)];
    const drop = row({ height: records.length > 0 ? scale.subject * 3 : 0 });
    // Users are on the right, as in the whole cluster.
    sketch.fill(
      isNarrow
        ? column({}, clients, lane(1), controller, lane(1), pods)
        : row({}, pods, lane(6), column({}, drop, controller), lane(2.5), column({}, drop, clients)),
    );
    drawPipes(sketch, backends, controller.id ?? '');
    if (isNarrow || records.length === 0) return;
    const at = sketch.rectOf(controller.id ?? '');
    const above = sketch.place(
      'records',
      row({ gap: scale.gap, align: 'end' }, ...records),
      point(at.x, at.y - scale.subject * 1.4),
      [0, 1],
    );
    for (const { id = '' } of records) {
      const record = sketch.rectOf(id);
      const x = Math.min(centreOf(record).x, rightOf(at) - scale.subject);
      const isAbsent = reading.subjects.some(
        (key) => recordId(key) === id && !reading.cluster.index.get(key),
      );
      if (!isAbsent)
        sketch.wire(`configures:${id}`, [point(x, bottomOf(above)), point(x, at.y)], {
          colour: QUIET,
          width: 2.5,
          hasArrow: true,
        });
    }
  };
};
