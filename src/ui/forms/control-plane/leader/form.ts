/** The replicas of a component around the Lease that decides which of them works. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { lastWriteOf } from '../../api/exchange.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { answerAt, requestList } from '../../../trace/api-requests/requests.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import {
  allOf,
  type Cited,
  type Evidence,
  inferred,
  observed,
  observedAll,
} from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER, text } from '../../../diagram/box.ts';
import { bottomOf, centreOf, clamp, lerpPoint, point, type Point } from '../../../diagram/geometry.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { SCHEDULER } from '../../../cluster-model/components/topology.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { partId } from '../../../shapes/card.ts';
import { etcdShape, etcdTitle } from '../../../shapes/things/etcd.ts';
import { recordId, recordShape } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { recordOf } from '../../api/cards.ts';
import { defineForm } from '../../declare.ts';
import { arrow, connect, wayBetween } from '../../parts/connect.ts';
import { bounded, keepTop, moreLine } from '../../parts/fold.ts';
import { flow } from '../../parts/layout.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { apiserverPanel, panel, titleRow } from '../../parts/panels.ts';
import { podKeyOf } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { subjectPodsOf } from '../../parts/subjects.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const REPLICAS_MAX = 3;
const PODS_MAX = 2;

const leaseRequests = requestList(({ subject }) =>
  subject.startsWith('leases.coordination.k8s.io/kube-system/'),
);

interface LeaseState extends Cited {
  /** The machine of the replica that holds it. */
  readonly holder: string;
  readonly durationInSeconds: number;
  readonly leftInSeconds: number;
}

function leaseAt({ trace }: Reading, key: string, us: number): LeaseState | undefined {
  const stored = trace.objectAt(key, us);
  if (stored === undefined) return undefined;
  const { holderIdentity = '', leaseDurationSeconds = 15 } = (
    stored.object as { spec: { holderIdentity?: string; leaseDurationSeconds?: number } }
  ).spec;
  return {
    evidence: evidenceAt(trace, key, us),
    holder: holderIdentity.split('_')[0] || '–',
    durationInSeconds: leaseDurationSeconds,
    leftInSeconds: Math.max(0, leaseDurationSeconds - (us - stored.atUs) / SECOND_IN_US),
  };
}

/** A Lease also changes hands when its holder releases it, or when someone edits or deletes it. */
function hasExpired(reading: Reading, key: string, { holder, durationInSeconds }: LeaseState): boolean {
  const { trace, sinceUs, us } = reading;
  const history = trace.objectHistory(key);
  const index = history.findIndex(
    ({ atUs }) => atUs > sinceUs && atUs <= us && leaseAt(reading, key, atUs)?.holder !== holder,
  );
  const [last, next] = [history[index - 1], history[index]];
  return (
    last !== undefined && next !== undefined && next.atUs - last.atUs >= durationInSeconds * SECOND_IN_US
  );
}

interface Replica {
  readonly part: string;
  readonly machine: string;
  readonly fault: string | undefined;
  readonly isHolder: boolean;
}

function leaseBox(
  reading: Reading,
  key: string,
  now: LeaseState,
  before: LeaseState,
  isAbandoned: boolean,
  scale: Scale,
): Box {
  const { t } = reading;
  const size = scale.subject * 5;
  const shareOf = ({ leftInSeconds, durationInSeconds }: LeaseState) =>
    clamp(leftInSeconds / durationInSeconds);
  const hasChanged = before.holder !== now.holder;
  const isExpired = hasChanged && hasExpired(reading, key, before);
  const isBare = reading.has('hide:time');
  return row(
    {
      ...recordShape(key, {
        colour: 'var(--t2)',
        role: 'source',
        evidence: hasChanged ? allOf(now.evidence, before.evidence) : now.evidence,
      }),
      gap: scale.padding * 1.5,
      padding: [scale.gap, scale.padding * 1.5],
      target: { kind: 'record', id: key, label: 'Lease' },
    },
    centred(
      {
        id: 'ring',
        width: size,
        height: size,
        paint: {
          kind: 'ring',
          start: hasChanged ? 0 : shareOf(before),
          share: shareOf(now),
          colour: TONES[isAbandoned ? 'warning' : 'good'],
        },
      },
      bold(
        isBare ? '?' : t('stage.seconds', { seconds: Math.round(now.leftInSeconds) }),
        scale.subject * 1.15,
      ),
      word(t('form.leader.left'), scale.label, 'var(--t2)'),
    ),
    column(
      { gap: scale.gap / 2 },
      bold('Lease', scale.subject),
      word(t('form.leader.heldBy'), scale.label, 'var(--t2)'),
      row(
        { gap: scale.gap },
        hasChanged &&
          text(before.holder, { size: scale.subject, colour: QUIET, isMono: true, isStruck: true }),
        isExpired && bold(t('form.leader.expired'), scale.label, TONES.bad),
        row(
          {
            padding: [2, scale.gap],
            paint: surface(isAbandoned ? TONES.bad : TONES.good),
            ...(hasChanged && { cue: 0.7 }),
          },
          code(now.holder, scale.subject, GROUND),
        ),
      ),
      isExpired &&
        bold(t('form.leader.waited', { seconds: before.durationInSeconds }), scale.label, TONES.warning),
    ),
  );
}

function replicaBox(
  reading: Reading,
  { part, machine, fault, isHolder }: Replica,
  scale: Scale,
  isNarrow: boolean,
): Box {
  const { t, key } = reading;
  const [symbol, name, fill, ink] = fault
    ? (['fault', fault, tint(TONES.bad, 0.14), inkOf(TONES.bad)] as const)
    : reading.has('hide:lease')
      ? (['check', t('form.leader.running'), 'var(--s3)', 'var(--t1)'] as const)
      : isHolder
        ? (['leader', t('form.leader.leader'), TONES.good, GROUND] as const)
        : (['standby', t('form.leader.standby'), 'var(--s3)', 'var(--t2)'] as const);
  return panel(
    {
      id: partId(part),
      grow: 1,
      isBroken: fault !== undefined,
      target: { kind: 'part', id: part, label: `${part}, ${name}` },
    },
    scale,
    row(
      { gap: scale.gap },
      !isNarrow && titleRow(key === SCHEDULER ? 'scheduler' : 'controllers', key.replace('kube-', ''), scale),
      SPACER,
      code(machine, scale.subject, 'var(--t2)'),
    ),
    row(
      { gap: scale.gap, justify: 'centre', height: scale.subject * 2, paint: surface(fill) },
      !isNarrow && icon(symbol, scale.subject, ink),
      bold(name, isNarrow ? 14 : scale.subject, ink),
    ),
  );
}

/** The holder's write, which for a new holder is its first, or the response to a standby's read. */
function leaseMessageOf(
  { trace, us, sinceUs }: Reading,
  { part, isHolder }: Replica,
  lease: string,
  isNew: boolean,
): Evidence | undefined {
  const own = leaseRequests(trace, us).filter(({ from, subject }) => from === part && subject === lease);
  const succeeded = (request: HopEvent) => answerAt(trace, request, us)?.verb.startsWith('2') !== false;
  const writes = own.filter(({ verb }) => verb !== 'GET');
  if (isHolder)
    return observedAll([
      (isNew ? writes.find((one) => one.dueAtUs > sinceUs && succeeded(one)) : undefined) ?? writes.at(-1),
    ]);
  const read = own.findLast((one) => one.verb === 'GET' && answerAt(trace, one, us));
  return observedAll([read && answerAt(trace, read, us)]);
}

function drawTraffic(
  sketch: Sketch,
  reading: Reading,
  replica: Replica,
  lease: string,
  isNew: boolean,
): void {
  const { t } = reading;
  const { part, fault, isHolder } = replica;
  const evidence = fault ? undefined : leaseMessageOf(reading, replica, lease, isNew);
  const { scale } = sketch;
  const [server, record] = [sketch.rectOf('apiserver'), sketch.rectOf(recordId(lease))];
  const [low, high] = wayBetween(sketch.rectOf(partId(part)), server, 0, 0.3);
  const [{ x }, middle] = [low, lerpPoint(low, high, 0.5)];
  const say = (content: string, colour: string) =>
    sketch.label(
      `says:${part}`,
      { ...bold(content, scale.label, colour), evidence },
      { ...middle, x: x + scale.subject * 0.8 },
      ANCHORS.left,
    );
  if (fault) {
    sketch.wire(`link:${part}`, [low, high], { colour: TONES.bad, width: 3, isDotted: true });
    sketch.label(`lost:${part}`, outcomeMark(false, scale.subject), middle);
    if (isHolder) say(t('form.leader.silent'), TONES.bad);
  } else if (isHolder) {
    const [y, endX] = [bottomOf(server) - scale.gap * 3, centreOf(record).x];
    const points = [low, point(x, y), point(endX, y), point(endX, bottomOf(record))];
    arrow(sketch, `renews:${part}`, points, { colour: TONES.good, width: 4, span: [0.35, 0.7], evidence });
    say(t(isNew ? 'form.leader.takesOver' : 'form.leader.renews'), TONES.good);
  } else {
    sketch.wire(`reads:${part}`, [high, low], { colour: QUIET, width: 2.5, evidence });
    say(t('form.leader.reads'), 'var(--t2)');
  }
}

/** Without the Lease, any replica might bind the Pod. */
function drawClaim(sketch: Sketch, { t }: Reading, { part }: Replica): void {
  const id = `claims:${part}`;
  const evidence = inferred('supposed');
  const [from, to] = connect(sketch, partId(part), 'apiserver', { id, width: 3, evidence }) as [Point, Point];
  const at = point(from.x + 8, (from.y + to.y) / 2);
  sketch.label(id, { ...bold(t('form.leader.mayBind'), sketch.scale.label), evidence }, at, ANCHORS.left);
}

function drawBinding(sketch: Sketch, reading: Reading, { part }: Replica, pod: Pod): void {
  const { cluster, t } = reading;
  const binding = lastWriteOf(
    reading,
    ({ from, verb, subject }) => from === part && verb === 'POST' && subject === podKeyOf(pod),
  );
  // An earlier leader may have bound it.
  if (binding === undefined) return;
  const evidence = observed(binding);
  const [card, server, record] = [
    sketch.rectOf(partId(part)),
    sketch.rectOf('apiserver'),
    sketch.rectOf(recordId(podKeyOf(pod))),
  ];
  const [x, y, colour] = [
    card.x + card.width * 0.78,
    bottomOf(server) - sketch.scale.gap,
    cluster.colourOf(pod),
  ];
  const end = point(centreOf(record).x, bottomOf(record));
  const points = [point(x, card.y), point(x, y), point(end.x, y), end];
  arrow(sketch, `binds:${part}`, points, { colour, width: 4, span: [0.6, 0.8], evidence });
  sketch.label(
    `binds:${part}`,
    { ...bold(t('form.leader.binds'), sketch.scale.label, inkOf(colour)), evidence, cue: 0.6 },
    point(x + 10, (card.y + bottomOf(server)) / 2),
    ANCHORS.left,
  );
}

export const leaderForm = defineForm(declaration, (reading) => {
  const { key, trace, us, sinceUs, t, topology, cluster } = reading;
  const leaseKey = `leases.coordination.k8s.io/kube-system/${key}`;
  const now = leaseAt(reading, leaseKey, us);
  if (now === undefined) return undefined;
  const before = leaseAt(reading, leaseKey, sinceUs) ?? now;
  const all = (topology.components.find(({ id }) => id === key)?.parts ?? []).map((part): Replica => {
    const [machine = '', fault] = [part.split('/')[1], partFaultOn(trace, us, part)];
    return {
      part,
      machine,
      fault: fault === null ? undefined : t(`canvas.fault.${fault}`),
      isHolder: machine === now.holder,
    };
  });
  const replicas = keepTop(all, REPLICAS_MAX, ({ isHolder, fault }) =>
    isHolder ? 2 : Number(Boolean(fault)),
  );
  const pods = subjectPodsOf(reading);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const podRecord = (pod: Pod) => {
      const [colour, { nodeName }] = [cluster.colourOf(pod), pod.spec];
      const field = { ...plain('', nodeName ?? 'Pending'), tone: nodeName ? 'good' : 'warning' } as const;
      return paper(recordOf(reading, podKeyOf(pod), pod), scale, {
        ...fieldRow(field, colour, scale),
        cue: 0.8,
      });
    };
    const lease = reading.has('hide:lease')
      ? paper(
          {
            key: 'next',
            evidence: inferred('supposed'),
            kind: t('form.leader.nextPod'),
            name: 'nodeName: ?',
            colour: QUIET,
            isAbsent: true,
          },
          { ...scale, subject: scale.subject * 1.5, label: scale.subject, padding: scale.padding * 2 },
        )
      : leaseBox(
          reading,
          leaseKey,
          now,
          before,
          replicas.some(({ isHolder, fault }) => isHolder && fault),
          scale,
        );
    const records = row(
      { gap: scale.padding, grow: 1, justify: 'centre' },
      ...bounded(pods.map(podRecord), PODS_MAX, scale, t),
    );
    sketch.fill(
      column(
        {},
        panel(
          { ...etcdShape(), grow: 1, justify: 'centre' },
          scale,
          flow(
            sketch,
            { gap: scale.padding, align: 'centre' },
            row({ width: isNarrow ? 0 : scale.subject * 9 }, etcdTitle(scale.subject)),
            ...(isNarrow
              ? [records, lease]
              : [reading.has('hide:lease') && row({ width: scale.subject * 7 }), lease, records]),
          ),
        ),
        row({ height: scale.subject }),
        // On a phone, a larger title would lie on the leader's wire.
        apiserverPanel(isNarrow ? { ...scale, subject: 14 } : scale, { height: scale.subject * 3.2 }),
        row({ height: scale.subject * 2.8 }),
        row(
          { gap: isNarrow ? 4 : scale.padding, align: 'stretch' },
          ...replicas.map((one) => ({
            ...replicaBox(reading, one, scale, isNarrow),
            width: (sketch.area.width - 2 * scale.padding) / replicas.length,
          })),
        ),
        moreLine(all.length - replicas.length, scale, t),
      ),
    );
    for (const replica of replicas)
      if (reading.has('hide:lease')) drawClaim(sketch, reading, replica);
      else drawTraffic(sketch, reading, replica, leaseKey, before.holder !== now.holder);
    const bound = pods.slice(0, PODS_MAX).find((pod) => pod.spec.nodeName);
    const leader = replicas.find(({ isHolder, fault }) => isHolder && !fault);
    if (bound && leader && key === SCHEDULER && !isNarrow) drawBinding(sketch, reading, leader, bound);
  };
});
