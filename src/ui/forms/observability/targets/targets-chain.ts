/** Prometheus, a ServiceMonitor, a Service and its Pods, with each selector wired to what it must match. */
import { keyOf, type KubeObject, type LabelSelector } from '../../../../kube/json/value.ts';
import { formatLabelSelector, matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { allOf, counted, stored, type Evidence } from '../../../../protocol/evidence.ts';
import { moreLine } from '../../parts/fold.ts';
import type { GateName } from '../../../../protocol/addons/prometheus-operator/chain.ts';
import { MONITORING_GROUP } from '../../../../protocol/addons/prometheus-operator/objects.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, lerpPoint, type Point, point, rightOf } from '../../../diagram/geometry.ts';
import { spanOf } from '../../../shapes/timing.ts';
import type { Field } from '../../../shapes/poses/pose.ts';
import { FLOOR, INK, QUIET, TONES, word } from '../../../shapes/basics.ts';
import { valueBox } from '../../../shapes/records/record.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { shortLabels } from '../../../story/poses/names.ts';
import { HIGHLIGHT, outcomeMark } from '../../parts/marks.ts';
import { foldPods, formPodOf, morePods, podBlock } from '../../parts/pods.ts';
import { paper, servicePaper } from '../../parts/records.ts';
import type { Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import type { Selection } from './targets-reading.ts';

const PODS_MAX = 2;
const GATES: readonly GateName[] = ['monitor', 'service', 'port', 'pods'];

const prometheusKeyOf = ({ prometheus }: Selection): string =>
  `prometheuses.${MONITORING_GROUP}/${prometheus ? keyOf(prometheus) : ''}`;

/** Of a missing object, not even the name is known. */
const evidenceOf = (resource: string, object: KubeObject | undefined): Evidence =>
  object ? stored(`${resource}/${keyOf(object)}`, object) : counted([]);

export const prometheusEvidenceOf = ({ prometheus }: Selection): Evidence =>
  evidenceOf(`prometheuses.${MONITORING_GROUP}`, prometheus);

/** The object that has a selector, and those that it is compared with. */
function gateEvidenceOf(selection: Selection, gate: GateName): Evidence {
  const monitor = evidenceOf(`servicemonitors.${MONITORING_GROUP}`, selection.monitor);
  const service = evidenceOf('services', selection.service);
  if (gate === 'monitor') return allOf(prometheusEvidenceOf(selection), monitor);
  return gate === 'pods' ? allOf(service, counted(selection.pods.map(citePod))) : allOf(monitor, service);
}

const selectorField = (selector: LabelSelector | null | undefined): Field =>
  plain('selects', selector ? shortLabels(formatLabelSelector(selector)).replace('<none>', '*') : '');

/** The labels that a selector asks about, or else the first. */
function labelField(object: KubeObject | undefined, selector: LabelSelector | null | undefined): Field {
  const all = Object.entries(object?.metadata.labels ?? {});
  const keys = [
    ...Object.keys(selector?.matchLabels ?? {}),
    ...(selector?.matchExpressions ?? []).map(({ key }) => key),
  ];
  const asked = all.filter(([name]) => keys.includes(name));
  const value = (asked.length > 0 ? asked : all.slice(0, 1)).map((pair) => pair.join('=')).join();
  const isMatch = matchesLabelSelector(selector, object?.metadata.labels ?? {});
  return { name: 'label', value: shortLabels(value), look: isMatch ? 'label' : 'mismatch' };
}

/** For each selector, what it asks for and what is there. */
function fieldsOf({
  prometheus,
  monitor,
  service,
  pods,
}: Selection): Record<GateName, readonly [Field, Field]> {
  const [ofMonitors, matchLabels] = [prometheus?.spec?.serviceMonitorSelector, service?.spec.selector];
  const wanted = monitor.spec.endpoints.map(({ port, targetPort = '' }) => port ?? targetPort);
  const names = service?.spec.ports?.map(({ name = '' }) => name) ?? [];
  const port = names.find((name) => wanted.includes(name));
  return {
    monitor: [selectorField(ofMonitors), labelField(monitor, ofMonitors)],
    service: [selectorField(monitor.spec.selector), labelField(service, monitor.spec.selector)],
    port: [
      plain('port', port ?? wanted[0] ?? ''),
      { ...plain('port', port ?? names[0] ?? ''), tone: port === undefined ? 'bad' : 'plain' },
    ],
    pods: [
      selectorField(matchLabels && { matchLabels }),
      labelField(pods[0], matchLabels && { matchLabels }),
    ],
  };
}

export function chainBox(reading: Reading, selection: Selection, { scale, isNarrow }: Sketch): Box {
  const { cluster, t } = reading;
  const { prometheus, monitor, service, pods, otherServices } = selection;
  const [fields, colour] = [fieldsOf(selection), cluster.colourOf(service ?? monitor)];
  const values = {
    ...scale,
    subject: isNarrow ? scale.label : scale.label + 2,
    lettersMax: Math.min(16, scale.lettersMax * 0.75),
  };
  const titles = { ...scale, lettersMax: 20 };
  const isPointedAt = reading.has('with:label');
  const line = (gate: GateName, end: 0 | 1) => {
    const field = fields[gate][end];
    const value: Field =
      field.value === '' ? { ...field, value: t('form.targets.missing'), look: 'blank' } : field;
    return row(
      {
        id: `${gate}:${end}`,
        gap: scale.gap,
        height: values.subject * 1.6,
        ...(isPointedAt && gate === 'monitor' && { paint: HIGHLIGHT }),
      },
      word(t(`form.targets.${field.name as 'port'}`), scale.label, 'var(--t2)'),
      SPACER,
      valueBox(value, colour, values),
    );
  };
  const record = (key: string, kind: string, object: KubeObject | undefined, ...lines: readonly Child[]) => {
    const name = object?.metadata.name ?? t('form.targets.missing');
    const evidence = evidenceOf(key.split('/')[0] ?? '', object);
    const own = {
      key,
      evidence,
      kind,
      name,
      colour: kind === 'Prometheus' ? INK : colour,
      isAbsent: !object,
    };
    return { ...paper(own, titles, ...lines), grow: 1 };
  };
  const small = { ...scale, subject: scale.label, lettersMax: 16 };
  const [shown, folded] = foldPods(
    pods.map((pod) => ({ ...formPodOf(pod, reading), app: '' })),
    pods.length > PODS_MAX ? PODS_MAX - 1 : PODS_MAX,
  );
  const serviceLines = [
    line('pods', 0),
    line('service', 1),
    line('port', 1),
    moreLine(
      otherServices.map((one) => ({ evidence: evidenceOf('services', one) })),
      scale,
      t,
      'form.targets.moreServices',
    ),
  ];
  const cards = [
    record(prometheusKeyOf(selection), 'Prometheus', prometheus, line('monitor', 0)),
    record(reading.key, 'ServiceMonitor', monitor, line('monitor', 1), line('service', 0), line('port', 0)),
    service
      ? {
          ...servicePaper(
            { key: `services/${keyOf(service)}`, evidence: evidenceOf('services', service) },
            colour,
            titles,
            ...serviceLines,
          ),
          grow: 1,
        }
      : record('services/', 'Service', undefined, ...serviceLines),
    column(
      {
        id: 'pods',
        grow: 1,
        paint: FLOOR,
        gap: scale.gap - 2,
        padding: [scale.padding * 0.7, scale.padding],
      },
      column(
        { height: (scale.label + scale.subject) * 1.25, evidence: counted(pods.map(citePod)) },
        word(t('form.controller.count', { count: pods.length, kind: 'Pod' }), scale.label, 'var(--t2)'),
      ),
      line('pods', 1),
      row(
        { gap: scale.gap, grow: 1, align: 'end' },
        ...shown.map((pod) => podBlock(pod, small, '', { grow: 1, padding: 4 })),
        morePods(folded, scale, t, { id: 'more-pods' }),
      ),
    ),
  ] as const;
  if (!isNarrow) return row({ align: 'stretch', gap: scale.subject * 2.4 }, ...cards);
  const half = (...boxes: readonly Box[]) => column({ grow: 1, gap: 30 }, ...boxes);
  const height = cards[1].height;
  return row(
    { align: 'stretch', gap: 30 },
    half({ ...cards[0], height }, { ...cards[3], height: Math.max(height, cards[3].height) }),
    half(cards[1], cards[2]),
  );
}

function wireOf(sketch: Sketch, gate: GateName): readonly [Point, Point] {
  const cardOf = (end: number) =>
    sketch.rectOf(sketch.items.find(({ id }) => id === `${gate}:${end}`)?.parent ?? '');
  const [from, to, { y }] = [cardOf(0), cardOf(1), centreOf(sketch.rectOf(`${gate}:0`))];
  if (to.x > rightOf(from)) return [point(rightOf(from), y), point(to.x, y)];
  if (rightOf(to) < from.x) return [point(from.x, y), point(rightOf(to), y)];
  const x = from.x + from.width * (gate === 'port' ? 0.7 : 0.3);
  return [point(x, bottomOf(from)), point(x, to.y)];
}

/** `shown` are the selectors whose verdict is drawn. */
export function drawGates(sketch: Sketch, selection: Selection, shown: readonly GateName[]): void {
  for (const [i, gate] of GATES.entries()) {
    const [points, isMatch] = [
      wireOf(sketch, gate),
      shown.includes(gate) ? selection.matches[gate] : undefined,
    ];
    if (isMatch === undefined) {
      sketch.wire(`gate:${gate}`, points, { colour: QUIET, isDotted: true });
      continue;
    }
    const [id, span] = [`gate:${gate}:${isMatch}`, spanOf(i, GATES.length)];
    sketch.wire(id, points, {
      colour: TONES[isMatch ? 'good' : 'bad'],
      width: 4,
      evidence: gateEvidenceOf(selection, gate),
      isHeadless: !isMatch,
      span,
    });
    const mark = outcomeMark(isMatch, sketch.scale.subject * (isMatch ? 1.1 : 1.5));
    sketch.label(id, { ...mark, cue: span[1] }, lerpPoint(...points, isMatch ? 0.38 : 0.5));
  }
}

/** Numbers the selectors in the order in which to check them. */
export function drawOrder(sketch: Sketch, selection: Selection): void {
  for (const [index, gate] of (['monitor', 'service', 'pods', 'port'] as const).entries()) {
    const points = wireOf(sketch, gate);
    sketch.trail(`check:${gate}`, points, {
      index,
      count: GATES.length,
      verb: '',
      evidence: gateEvidenceOf(selection, gate),
      colour: 'var(--barrier)',
      at: lerpPoint(...points, 0.38),
    });
  }
}

export const prometheusId = (selection: Selection): string => recordId(prometheusKeyOf(selection));
