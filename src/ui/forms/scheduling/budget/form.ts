/** A PodDisruptionBudget: its ready Pods against the line that an eviction must not cross, between kubectl and the nodes. */
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { PodDisruptionBudget } from '../../../../kube/types/policy.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { together } from '../../parts/sources.ts';
import {
  counted,
  inferred,
  observedAll,
  stored,
  type Cited,
  type Evidence,
} from '../../../../protocol/evidence.ts';
import { column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf, rowOf } from '../../../diagram/geometry.ts';
import { bold, centred, icon, INK, surface, tint, TONES } from '../../../shapes/basics.ts';
import { blockLook } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { podStateOf } from '../../../story/poses/nodes.ts';
import { lastHop } from '../../../trace/hop-search.ts';
import { defineForm } from '../../declare.ts';
import { connect } from '../../parts/connect.ts';
import { flow } from '../../parts/layout.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { podKeyOf } from '../../parts/pods.ts';
import { fieldRow, paper, stampedIf } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawTank } from '../../parts/gauge.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { componentCard, schedulerCard } from '../components.ts';
import { drawExchange, exchangeBox, isEviction, readExchange } from '../exchange.ts';
import { slotCountOf } from '../node-rows.ts';
import { nodeRowsOf } from '../read-nodes.ts';
import { readPlacement } from '../read-placement.ts';
import { nodesBox } from '../zones.ts';

const GAUGE_ID = 'gauge';
/** kubectl drain asks again every 5 seconds. */
const RETRY_IN_SECONDS = 6;

interface Gauge extends Cited {
  readonly colour: string;
  /** The ready ones first. */
  readonly pods: readonly Pod[];
  readonly ready: number;
  readonly required: number;
  /** An eviction is waiting, so a second stack shows what it would leave. */
  readonly isAsked: boolean;
}

function stackEvidenceOf({ pods, ready, evidence }: Gauge, isEvicted: boolean): Evidence {
  const count = counted(pods.slice(0, ready).map(citePod));
  return isEvicted ? inferred('supposed', [evidence, count]) : count;
}

function drawStack(sketch: Sketch, gauge: Gauge, at: Rect, pitch: number, isEvicted: boolean): void {
  const { colour, pods, ready, required } = gauge;
  drawTank(sketch, `${isEvicted}`, at, stackEvidenceOf(gauge, isEvicted));
  const inset = Math.min(4, pitch / 8);
  for (const [i, pod] of pods.slice(0, isEvicted ? ready : undefined).entries()) {
    const cell = rect(at.x + 6, bottomOf(at) - (i + 1) * pitch + inset, at.width - 12, pitch - 2 * inset);
    const size = Math.min(cell.height * 0.7, cell.width * 0.7, sketch.scale.subject * 1.4);
    const { paint, ink } = blockLook({ state: podStateOf(pod), isOutdated: false }, colour);
    const tone = TONES[ready > required ? 'good' : 'bad'];
    const box =
      isEvicted && i === ready - 1
        ? centred(
            {
              id: 'evicted',
              cue: 0.5,
              paint: surface(tint(tone), {
                stroke: tone,
                strokeWidth: 2,
                isDashed: true,
                hatch: tint(tone, 0.25),
              }),
            },
            size >= 12 && (ready > required ? icon('eviction', size, tone) : outcomeMark(false, size)),
          )
        : centred(
            { id: `level:${isEvicted}:${podKeyOf(pod)}`, paint, ...citePod(pod) },
            size >= 12 && i < ready && icon('check', size, ink),
          );
    sketch.fill(box, cell);
  }
}

function drawGauge(sketch: Sketch, gauge: Gauge, { t }: Reading): void {
  const { pods, ready, required, isAsked } = gauge;
  const { label, subject, gap } = sketch.scale;
  const whole = sketch.rectOf(GAUGE_ID);
  const area = { ...whole, height: whole.height - subject * 1.25 - gap };
  const pitch = area.height / Math.max(4, pods.length, required + 1);
  for (const [i, at] of rowOf(area, isAsked ? 2 : 1, gap * 2).entries()) {
    drawStack(sketch, gauge, at, pitch, i === 1);
    const count = Math.max(0, ready - i);
    const words = t(i === 0 ? 'form.budget.ready' : 'form.budget.ifEvicted', { count });
    sketch.place(
      `count:${i}`,
      {
        ...bold(words, isAsked ? label : subject, count < required ? TONES.bad : INK),
        evidence: stackEvidenceOf(gauge, i === 1),
      },
      point(centreOf(at).x, bottomOf(at) + gap),
      ANCHORS.top,
    );
  }
  const y = bottomOf(area) - required * pitch;
  sketch.wire('required', [point(area.x - 5, y), point(rightOf(area) + 5, y)], {
    colour: TONES.bad,
    width: 4,
  });
  const sign = row(
    { evidence: gauge.evidence, padding: [0, 8], paint: surface(TONES.bad) },
    bold(t('form.budget.atLeast', { count: required }), label, 'var(--s1)'),
  );
  sketch.label('required', sign, point(centreOf(area).x, Math.min(y, bottomOf(area) - sign.height / 2)));
}

export const budgetForm = defineForm(declaration, (reading) => {
  const { key, cluster, trace, sinceUs, t } = reading;
  const budget = cluster.index.get<PodDisruptionBudget>(key);
  if (budget?.kind !== 'PodDisruptionBudget') return undefined;
  const { metadata, spec, status } = budget;
  const pods = cluster.index
    .list<Pod>('pods', metadata.namespace)
    .map(({ object }) => object)
    .filter((pod) => isPodActive(pod) && matchesLabelSelector(spec.selector, pod.metadata.labels))
    .sort((a, b) => Number(podStateOf(a) !== 'ready') - Number(podStateOf(b) !== 'ready'));
  const exchange = readExchange(
    reading,
    (hop) => isEviction(hop) || hop.subject.startsWith('nodes/'),
    'kubectl drain',
  );
  const colour = cluster.colourOf(pods[0] ?? budget);
  const evidence = stored(key, budget);
  const gauge = {
    evidence,
    colour,
    pods,
    ready: pods.filter((pod) => podStateOf(pod) === 'ready').length,
    required: status?.desiredHealthy ?? 0,
    isAsked: exchange.status === '429',
  };
  const before = trace.objectAt(key, sinceUs)?.object as PodDisruptionBudget | undefined;
  const field = (name: string, read: (one: PodDisruptionBudget) => string | number | undefined) =>
    stampedIf(read(before ?? budget) !== read(budget), plain(name, read(budget) ?? ''));
  const rule = spec.maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable';
  const fields = [
    field(rule, (one) => one.spec[rule]),
    ...(reading.has('hide:allowed')
      ? []
      : [field('disruptionsAllowed', (one) => one.status?.disruptionsAllowed)]),
  ];
  const placement = readPlacement(reading);
  const isBlocked = (pod: string) =>
    gauge.isAsked &&
    (pod === exchange.request?.subject ||
      lastHop(
        trace,
        reading.us,
        RETRY_IN_SECONDS,
        (hop) => hop.role === 'answer' && hop.subject === pod && isEviction(hop),
      )?.verb === '429');
  const rows = nodeRowsOf(placement).map((node) => ({
    ...node,
    zone: '',
    isSubject: reading.subjects.includes(`nodes/${node.name}`),
    pods: node.pods.map((pod) =>
      isBlocked(pod.key) ? { ...pod, isSubject: true, fate: t('form.budget.blocked') } : pod,
    ),
  }));

  return (sketch) => {
    const { area, scale, isNarrow } = sketch;
    const gap = isNarrow ? 6 : 26;
    const [sideWidth, cardWidth] = isNarrow
      ? [(area.width - gap) / 2, (area.width - gap) / 2]
      : [Math.min(316, area.width * 0.32), area.width * 0.27];
    const side = column(
      { width: sideWidth, gap: isNarrow ? 4 : scale.gap },
      exchangeBox(exchange, reading, scale, sideWidth),
      componentCard('controllers', reading, scale),
      schedulerCard(placement, scale, { width: sideWidth, trackWidth: 0, isBrief: true }),
    );
    const card = paper(
      { key, evidence, kind: 'PodDisruptionBudget', name: metadata.name ?? '', colour },
      scale,
      ...fields.map((one) => fieldRow(one, colour, scale)),
      row({ id: GAUGE_ID, grow: 1, height: 150 }),
    );
    const top = row({ gap, align: 'stretch', grow: Number(isNarrow) }, side, {
      ...card,
      width: Math.max(card.width, cardWidth),
    });
    const style = {
      width: area.width - (isNarrow ? 0 : top.width + gap),
      height: isNarrow ? 0 : area.height,
      verdicts: undefined,
      trackInMilliCpu: 0,
      slotCount: slotCountOf(rows, 3),
      outsideShare: 0,
      hasFoot: false,
    };
    const nodes = { ...nodesBox(placement, rows, undefined, style, sketch), grow: Number(!isNarrow) };
    sketch.fill(flow(sketch, { gap }, top, nodes));
    drawGauge(sketch, gauge, reading);
    drawExchange(sketch, exchange, reading);
    if (isEviction(exchange.request))
      connect(sketch, 'apiserver', recordId(key), {
        id: 'check',
        colour,
        width: 3,
        isDashed: true,
        evidence: together(evidence, observedAll([exchange.request])),
        isHeadless: true,
      });
  };
});
