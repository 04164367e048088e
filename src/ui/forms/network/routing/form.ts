/** The Ingress controller's latest request: the rule that matched, and how its backends share the requests. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import type { Ingress } from '../../../../kube/types/network.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { allOf, type Evidence, inferred, stateOf } from '../../../../protocol/evidence.ts';
import {
  endpointCountKey,
  type IngressDetail,
  type IngressRule,
  type RoutedRequest,
} from '../../../../protocol/addons/ingress.ts';
import { type Box, type Child, column, row } from '../../../diagram/box.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import { bottomOf, centreOf, type Point, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { clientsAt } from '../../../trace/traffic/responses.ts';
import { hostAndPort } from '../../../trace/traffic/services.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import type { Field } from '../../../shapes/poses/pose.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  INK,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { moreLine } from '../../parts/fold.ts';
import { crossFlow, lane } from '../../parts/layout.ts';
import { HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { addonPanel, addonsAt, clientsPanel, standsFor } from '../../parts/panels.ts';
import { type FormPod, formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { fitPods, replicaNameOf, selectedBy } from '../service.ts';
import { declaration, type Reading } from './declaration.ts';
import { proxyEvidenceOf, proxyOf, ROUTES } from '../gateway-routes.ts';
import { recentRequestsOf, resultOf } from '../../parts/requests.ts';
import { drawInlet, PACKET_COLOUR, pile, repeated, sendStream } from '../../parts/traffic.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const BACKENDS_MAX = 2;
const RULES_MAX = 2;
const DOTS = { columns: 16, rows: 16 } as const;
const PREFIX = 'nginx.ingress.kubernetes.io/';
const NO_CONTROLLER: IngressDetail = { kind: 'ingress', rules: [], moreRules: 0, latest: null, counts: {} };

interface Backend extends FormPod {
  readonly phase: string;
  /** Another backend has the same app, so its name needs its suffix. */
  readonly isReplica: boolean;
  /** Its configured share of the rule's requests. */
  readonly share: number;
  /** Since the rule last changed. */
  readonly count: number;
  /** A question asks for its share. */
  readonly isAsked: boolean;
  /** The controller's state, which has the share and the count. */
  readonly proxy: Evidence | undefined;
}

/** The Pods of the matched rule's Services, and those among the subjects. Each backend's first Pod is a subject. */
function backendsOf(reading: Reading, { rules, latest, counts }: IngressDetail): readonly Backend[] {
  const rule = rules.find(({ id }) => id === latest?.rule);
  const selected = (rule?.backends ?? []).flatMap(({ service }) => {
    const object = reading.cluster.index.get<Service>(`services/${service}`);
    return object ? selectedBy(reading, object).map(podKeyOf) : [];
  });
  return reading.cluster.index
    .list<Pod>('pods')
    .flatMap(({ key, object }) => {
      const address = object.status?.podIP ?? '';
      const own = rule?.backends.find(({ addresses }) => addresses.includes(address));
      if (!isPodActive(object) || (own === undefined && ![...selected, ...reading.subjects].includes(key)))
        return [];
      return {
        ...formPodOf(object, reading),
        isSubject: own?.addresses[0] === address,
        proxy: proxyEvidenceOf(reading),
        phase: object.status?.phase ?? '',
        isAsked: reading.setting('with:weight') !== undefined,
        share: own ? own.share / own.addresses.length : 0,
        count: counts[endpointCountKey(rule?.id ?? '', own?.name ?? '', address)] ?? 0,
      };
    })
    .map((pod, _, all) => ({
      ...pod,
      isReplica: pod.app !== '' && all.filter(({ app }) => app === pod.app).length > 1,
    }));
}

const line = (name: string, value: string, scale: Scale): Box =>
  row({ gap: scale.gap }, word(name, scale.label, 'var(--t2)'), code(elide(value, 18), scale.label));

function requestBox(reading: Reading, { rules, latest }: IngressDetail, scale: Scale): readonly Child[] {
  const { trace, us, t } = reading;
  const hasLayers = reading.has('with:layers');
  const clients = clientsAt(trace, us);
  const address = hostAndPort(clients?.url ?? '');
  const {
    host = clients?.host ?? reading.setting('with:host') ?? '',
    method = 'GET',
    path = '/',
    headers = [],
  } = latest ?? {};
  const tested = rules
    .flatMap(({ conditions, backends }) => [...conditions, ...backends.map(({ override }) => override)])
    .map((condition) => condition.split(':')[0]?.toLowerCase());
  const layer = (number: 4 | 7, ...lines: readonly Box[]) =>
    column(
      { gap: 2, padding: scale.gap, paint: hasLayers && number === 7 ? HIGHLIGHT : FLOOR },
      hasLayers && bold(t(`form.routing.layer${number}`), scale.label),
      ...lines,
    );
  return [
    hasLayers && layer(4, code(`${address.host}:${address.port}`, scale.label)),
    host !== '' &&
      layer(
        7,
        line('Host', host, scale),
        line(method, path, scale),
        ...headers.flatMap(([name, value]) =>
          tested.includes(name.toLowerCase()) ? line(name, value, scale) : [],
        ),
      ),
  ];
}

const framed = (colour: string | undefined, scale: Scale, ...content: readonly Child[]): Box =>
  column(
    {
      gap: 2,
      padding: scale.gap,
      paint: surface(tint(colour ?? LINE, colour ? 0.14 : 0), { stroke: colour ?? LINE, strokeWidth: 2 }),
    },
    ...content,
  );

const ruleBox = (
  { host, path, conditions, backends }: IngressRule,
  isMatched: boolean,
  scale: Scale,
  t: Translate,
): Box =>
  framed(
    isMatched ? PACKET_COLOUR : undefined,
    scale,
    code(elide(host + path, 18), scale.subject),
    conditions.length > 0 && code(elide(conditions.join(', '), 22), scale.label),
    ...backends
      .slice(0, BACKENDS_MAX)
      .map(({ service }) => line('→ Service', service.split('/').at(-1) ?? '', scale)),
    moreLine(backends.length - BACKENDS_MAX, scale, t),
  );

/** The controller's own redirects, and its 400 for a malformed path, come before any rule. */
const isUnmatched = ({ rule, backend, code: status }: RoutedRequest): boolean =>
  rule === '' && (backend !== '' || status < 300 || status > 400);

/** A missing controller leaves a dashed place. */
function controllerBox(reading: Reading, { rules, moreRules, latest }: IngressDetail, scale: Scale): Box {
  const { t } = reading;
  const [part] = addonsAt(reading, 'ingress');
  const shown = rules
    .toSorted((a, b) => Number(b.id === latest?.rule) - Number(a.id === latest?.rule))
    .slice(0, RULES_MAX);
  const name = t(shown[0]?.source.startsWith(ROUTES) ? 'form.routing.proxy' : 'form.routing.controller');
  if (part === undefined) {
    const [isOpen, url] = [reading.has('hide:controller'), clientsAt(reading.trace, reading.us)?.url];
    const paint = surface('none', {
      stroke: isOpen ? QUIET : TONES.bad,
      strokeWidth: 2.5,
      isDashed: true,
      radius: 13,
    });
    return centred(
      {
        id: 'ingress',
        paint,
        padding: scale.padding * 1.6,
        width: scale.subject * 11.5,
        height: scale.subject * 7.5,
      },
      ...(isOpen
        ? [bold('?', scale.subject * 2, QUIET)]
        : [bold(name, scale.subject), bold(t('form.routing.missing'), scale.subject, TONES.bad)]),
      !isOpen &&
        url !== undefined &&
        statusBox(
          { text: t('form.routing.closed', { port: String(hostAndPort(url).port) }), tone: 'bad' },
          scale,
        ),
    );
  }
  return addonPanel(
    { id: 'ingress', symbol: 'balancer', name, part, evidence: stateOf(part) },
    scale,
    t,
    ...shown.map((rule) => ({ ...ruleBox(rule, rule.id === latest?.rule, scale, t), cue: 0.5 })),
    moreLine(rules.length + moreRules - shown.length, scale, t, 'form.routing.moreRules'),
    latest !== null &&
      isUnmatched(latest) &&
      framed(
        TONES.bad,
        scale,
        bold(t('form.routing.noRule'), scale.subject, TONES.bad),
        line(t('form.routing.defaultBackend'), String(latest.code || ''), scale),
      ),
  );
}

function addressField({ status }: Ingress, { t }: Reading): Field {
  const { ip, hostname = ip } = status?.loadBalancer?.ingress?.[0] ?? {};
  return hostname === undefined
    ? { ...plain('ADDRESS', t('form.routing.empty')), look: 'blank' }
    : plain('ADDRESS', hostname);
}

/** The first rule of an Ingress, and the address that a controller has given it. */
function ruleFields(ingress: Ingress, reading: Reading): readonly Field[] {
  const { rules = [] } = ingress.spec ?? {};
  const [[rule], n] = [rules, rules.flatMap(({ http }) => http?.paths ?? []).length - 1];
  return [
    plain('host', rule?.host ?? '*'),
    plain('Service', rule?.http?.paths?.[0]?.backend?.service?.name ?? ''),
    ...(n > 0 ? [plain('', reading.t('form.routing.moreRules', { n }))] : []),
    addressField(ingress, reading),
  ];
}

const MARKABLE = ['host', 'Service', 'ADDRESS', 'canary-weight'] as const;

const isRecord = (key: string): boolean => key.startsWith('ingresses.') || key.startsWith(ROUTES);

/** An annotation has no effect without its prefix, so even a phone marks the omission. */
function canaryFields(canary: string | undefined, weight: string, isNarrow: boolean): readonly Field[] {
  const weighted: Field = { ...plain('…/canary-weight', weight), look: 'stamp' };
  if (isNarrow) return [weighted];
  return [plain(PREFIX, ''), ...(canary === undefined ? [] : [plain('…/canary', canary)]), weighted];
}

/** The Ingresses and HTTPRoutes among the subjects. One that has been deleted is dashed. */
function recordsOf(reading: Reading, { scale, isNarrow }: Sketch): readonly Box[] {
  const { trace, us, subjects, cluster, t } = reading;
  return subjects.filter(isRecord).flatMap((key) => {
    const object = lastVersionOf(trace, key, us);
    if (!object) return [];
    const isAbsent = cluster.index.get(key) === undefined;
    const [canary, weight] = ['canary', 'canary-weight'].map(
      (name) => object.metadata.annotations?.[PREFIX + name],
    );
    const kind = key.startsWith(ROUTES) ? 'HTTPRoute' : 'Ingress';
    const fields = [
      ...(reading.has('with:rules') && kind === 'Ingress' ? ruleFields(object, reading) : []),
      ...(weight ? canaryFields(canary, weight, isNarrow) : []),
    ];
    const small = { ...scale, subject: Math.min(20, scale.subject) };
    const record = paper(
      {
        key,
        evidence: evidenceAt(trace, key, us),
        kind,
        name: object.metadata.name ?? '',
        colour: 'var(--t2)',
        isAbsent,
      },
      small,
      ...(isAbsent ? [plain('', t('stage.gone'))] : fields).map((field) => ({
        ...fieldRow(field, INK, small),
        ...(MARKABLE.some((name) => field.name.endsWith(name) && reading.has(`with:${name}`)) && {
          paint: HIGHLIGHT,
        }),
      })),
    );
    return isAbsent ? { ...record, target: standsFor(key) } : record;
  });
}

/** The canary Ingress that a question supposes. */
function plannedCanary(reading: Reading, { scale, isNarrow }: Sketch): readonly Box[] {
  const weight = reading.setting('with:weight');
  if (weight === undefined) return [];
  const small = { ...scale, subject: Math.min(20, scale.subject) };
  return [
    paper(
      {
        key: 'planned',
        evidence: inferred('supposed'),
        kind: 'Ingress',
        name: 'canary',
        colour: INK,
        isAbsent: true,
      },
      small,
      ...canaryFields('true', weight, isNarrow).map((field) => fieldRow(field, INK, small)),
    ),
  ];
}

function backendBox(pod: Backend, rows: number, { scale, isNarrow }: Sketch, { t }: Reading): Box {
  const { count, isAsked } = pod;
  const name = pod.isReplica ? replicaNameOf(pod, scale.lettersMax / 2) : pod.app || pod.name;
  return column(
    { id: `backend:${pod.key}`, gap: scale.gap, justify: 'centre' },
    podBlock({ ...pod, name, isSubject: false }, scale, pod.phase, { padding: [2, scale.gap] }),
    {
      ...bold(isAsked ? '' : t('form.routing.requests', { n: count }), scale.label, inkOf(pod.colour)),
      evidence: isAsked ? undefined : pod.proxy,
    },
    !isNarrow && pile(repeated(pod.colour, isAsked ? 0 : count), DOTS.columns, rows, scale.label * 0.8),
  );
}

/** A pipe is as wide as its share. */
function drawPipes(
  sketch: Sketch,
  backends: readonly Backend[],
  controller: string,
  inlet: readonly Point[],
): void {
  const { scale, isNarrow } = sketch;
  const from = sketch.rectOf(controller);
  const full = scale.subject * (isNarrow ? 0.6 : 1.2);
  // Replicas of one app always have equal shares.
  const hasShares = !isNarrow && (backends.length === 1 || new Set(backends.map(({ app }) => app)).size > 1);
  for (const [i, pod] of backends.entries()) {
    const { share, isAsked, proxy } = pod;
    const to = sketch.rectOf(podId(pod.key));
    const y = centreOf(from).y + (i - (backends.length - 1) / 2) * full * 1.4;
    // Lower pipes turn earlier when they go down, and later when they go up, so that none merge.
    const turn = (backends.length > 2 ? 0.8 : 1.3) * (1 + (centreOf(to).y < y ? i : backends.length - 1 - i));
    const [x, end] = [from.x - scale.subject * turn, point(rightOf(to), centreOf(to).y)];
    const points = isNarrow ? elbowBetween(from, to) : [point(from.x, y), point(x, y), point(x, end.y), end];
    const look =
      share > 0
        ? {
            colour: tint(pod.colour, 0.6),
            width: Math.max(3, full * share),
            evidence: proxy,
            isHeadless: true,
          }
        : { colour: QUIET, isDotted: true };
    sketch.wire(
      `pipe:${pod.key}`,
      points,
      isAsked ? { colour: pod.colour, width: 3, evidence: inferred('supposed') } : look,
    );
    if (hasShares)
      sketch.place(
        `share:${pod.key}`,
        bold(
          `${isAsked ? '? ' : Math.round(share * 100)}%`,
          scale.subject,
          isAsked || share > 0 ? inkOf(pod.colour) : QUIET,
        ),
        point((end.x + x) / 2, end.y - full / 2 - 2),
        ANCHORS.bottom,
      );
    sendStream(sketch, `packet:${pod.key}`, [...inlet, ...points], pod.colour, Math.ceil(share * 4));
  }
}

function drawRecords(sketch: Sketch, reading: Reading, records: readonly Box[], controller: string): void {
  const { scale } = sketch;
  const at = sketch.rectOf(controller);
  const above = sketch.place(
    'records',
    row({ gap: scale.gap, align: 'end' }, ...records),
    point(at.x, at.y - scale.subject * 1.4),
    [0, 1],
  );
  const proxy = proxyEvidenceOf(reading);
  if (proxy === undefined) return;
  for (const key of reading.subjects.filter((one) => isRecord(one) && reading.cluster.index.get(one))) {
    const x = Math.min(centreOf(sketch.rectOf(recordId(key))).x, rightOf(at) - scale.subject);
    sketch.wire(`configures:${key}`, [point(x, bottomOf(above)), point(x, at.y)], {
      colour: QUIET,
      width: 2.5,
      evidence: allOf(reading.cluster.evidenceOf(key), proxy),
    });
  }
}

export const routingForm = defineForm(declaration, (reading) => {
  const { t, subjects } = reading;
  const detail = proxyOf(reading) ?? NO_CONTROLLER;
  if (detail.latest === null && !subjects.some(isRecord)) return undefined;
  const [backends, folded] = fitPods(backendsOf(reading, detail));
  // The folded Pods share one pipe.
  const share = folded.reduce((sum, one) => sum + one.share, 0);
  const ends = [...backends, ...folded.slice(0, 1).map((one) => ({ ...one, key: 'more', share }))];
  const [request] = recentRequestsOf(reading, 1);
  const rows = Math.floor(DOTS.rows / ends.length ** (ends.length > 2 ? 1.5 : 1));

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const controller = controllerBox(reading, detail, scale);
    const pods = crossFlow(
      sketch,
      { id: 'backends', gap: scale.padding, justify: 'centre' },
      ...backends.map((backend) => backendBox(backend, rows, sketch, reading)),
      morePods(folded, scale, t, { id: podId('more') }),
    );
    const result = request && { ...statusBox(resultOf(request, t), scale), cue: 0.7 };
    const clients = clientsPanel(sketch, t, ...requestBox(reading, detail, scale), result);
    const records = [...recordsOf(reading, sketch), ...plannedCanary(reading, sketch)];
    const hasRules = reading.has('with:rules');
    const drop = row({ height: scale.subject * Math.min(records.length, 1) * (hasRules ? 9 : 7) });
    const gap = (width: number) => lane(scale.subject * width);
    // Users are on the right, as in the whole cluster.
    sketch.fill(
      isNarrow
        ? column(
            {},
            hasRules || records.length < 2
              ? clients
              : row({ gap: scale.gap }, { ...clients, grow: 1 }, records.at(-1)),
            gap(1),
            row({ gap: scale.gap, justify: 'centre' }, ...(hasRules ? records : []), {
              ...controller,
              grow: 1,
            }),
            gap(1),
            pods,
          )
        : row({}, pods, gap(6), column({}, drop, controller), gap(2.5), column({}, drop, clients)),
    );
    const id = controller.id ?? '';
    drawPipes(sketch, ends, id, drawInlet(sketch, sketch.rectOf(id), request));
    if (!isNarrow && records.length > 0) drawRecords(sketch, reading, records, id);
  };
});
