/** Namespaces as floors, and a Pod's latest lookup as one row for each search domain. */
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { requestEvidence } from '../../parts/requests.ts';
import { allOf, type Cited, type Evidence, observedAll, stored } from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import {
  type Connection,
  connectionOf,
  isDnsQuery,
  requestsUpTo,
} from '../../../trace/traffic/connection.ts';
import { type Lookup, lookupAt, type Rung } from '../../../trace/traffic/dns-lookup.ts';
import { podOfProcess } from '../../../trace/dynamic-components.ts';
import {
  bold,
  code,
  FLOOR,
  GROUND,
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
import { trailLabel } from '../../../shapes/trail-label.ts';
import { spanOf } from '../../../shapes/timing.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { defineForm } from '../../declare.ts';
import { connect } from '../../parts/connect.ts';
import { moreLine } from '../../parts/fold.ts';
import { flow } from '../../parts/layout.ts';
import { HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { floorTitle, panel, titleRow } from '../../parts/panels.ts';
import { foldPods, type FormPod, formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { servicePaper } from '../../parts/records.ts';
import { forwardedBy, namespaceIn, rulesEvidenceOf, selectedBy, slicesOf } from '../service.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawAsked, drawSource, hasClusterIp, kernelRule } from '../../parts/traffic.ts';
import { ANCHORS, cueOf, type Sketch, type Turn } from '../../../shapes/sketch.ts';

export const RUNGS_MAX = 4;
const CLIENTS_MAX = 3;

interface Target extends Cited {
  readonly key: string;
  readonly service: Service;
  readonly colour: string;
  readonly endpointCount: number;
  readonly hasRecord: boolean;
  /** The one that answered the client, if one did. */
  readonly pod: FormPod | undefined;
  readonly folded: readonly FormPod[];
  /** What the kernel's rule for it rests on. */
  readonly rules: Evidence;
  /** The client's request that `pod` answered. */
  readonly connection: Connection | undefined;
}

export const untriedRung = (suffix: string): Rung => ({
  suffix,
  outcome: 'untried',
  attempts: 0,
  sent: [],
  query: null,
  service: '',
  hasHostname: false,
  isInClusterZone: false,
});
/** A name's queries, and the response that decides its outcome. */
export const rungEvidence = ({ sent, query }: Rung): Evidence | undefined =>
  observedAll([...sent, query?.reply]);
export const toneOf = ({ outcome }: Rung): string =>
  outcome === 'found' ? TONES.good : outcome === 'untried' || outcome === 'waiting' ? QUIET : TONES.bad;

/** The last name that was tried always has a row. */
export function shownRungs(rungs: readonly Rung[]): readonly Rung[] {
  const last = Math.max(
    RUNGS_MAX - 1,
    rungs.findLastIndex(({ outcome }) => outcome !== 'untried'),
  );
  return rungs.filter((_, i) => i < RUNGS_MAX - 1 || i === last);
}

/** The client's latest request, if it was answered. */
function answeredOf({ trace, us, key }: Reading): Connection | undefined {
  const last = requestsUpTo(trace, us).find(({ from }) => podOfProcess(from) === key);
  const connection = last && !isDnsQuery(last) ? connectionOf(trace, last, us) : undefined;
  return connection?.outcome === 'answered' ? connection : undefined;
}

/** The records of a headless Service are its ready endpoints. */
const hasRecord = (reading: Reading, service: Service): boolean =>
  service.spec.clusterIP !== 'None' ||
  slicesOf(reading, service).some(({ object }) =>
    object.endpoints?.some(({ conditions }) => conditions?.ready !== false),
  );

/** The Service among the subjects, or else the one that the lookup found or might have meant. */
function targetOf(
  reading: Reading,
  { rungs, name, result }: Lookup,
  clients: readonly FormPod[],
): Target | undefined {
  const { cluster, subjects } = reading;
  const wanted = [
    ...subjects,
    ...rungs.filter(({ outcome }) => outcome === 'found').map(({ service }) => service),
  ];
  const services = cluster.index.list<Service>('services');
  // A name that has resolved means no other Service, however it begins.
  const meant = result === 'found' ? undefined : name.split('.')[0];
  const found =
    services.find(({ key }) => wanted.includes(key)) ??
    services.find(({ object }) => !isSystemObject(object) && object.metadata.name === meant);
  if (found === undefined) return undefined;
  const { key, object: service } = found;
  const connection = name !== '' && result === 'found' ? answeredOf(reading) : undefined;
  const pods = selectedBy(reading, service)
    .map((one) => ({ ...formPodOf(one, reading), isSubject: podKeyOf(one) === connection?.server }))
    .filter((one) => clients.every((client) => client.key !== one.key));
  const [[pod], folded] = foldPods(pods, 1);
  return {
    key,
    evidence: stored(key, service),
    service,
    colour: pod?.colour ?? cluster.colourOf(service),
    hasRecord: hasRecord(reading, service),
    endpointCount: forwardedBy({ ...reading, key }, '')?.length ?? 0,
    pod: pod && { ...pod, name: (folded.length === 0 && pod.app) || pod.name, app: '', isSubject: false },
    folded,
    rules: rulesEvidenceOf({ ...reading, key }, ''),
    connection: pod?.isSubject ? connection : undefined,
  };
}

export function rungBox(name: string, rung: Rung, i: number, scale: Scale, isNarrow: boolean): Box {
  const [colour, isTried] = [toneOf(rung), rung.outcome !== 'untried'];
  const size = isNarrow ? 13 : scale.subject * 0.9 + 1.3;
  const [letters, suffix] = [isNarrow ? 42 : scale.lettersMax * 2.5, rung.suffix && `.${rung.suffix}`];
  const shown = elide(name, Math.floor(Math.max(letters / 3, letters - suffix.length)));
  const cell = (content: string, fill: string, ink: string) =>
    content !== '' &&
    row(
      { padding: [scale.gap / 2, isNarrow ? 2 : scale.gap], paint: surface(fill) },
      code(content, size, ink),
    );
  return row(
    {},
    row(
      {
        id: `rung:${i}`,
        padding: 2,
        paint: surface(GROUND, {
          stroke: isTried ? colour : LINE,
          strokeWidth: 2,
          radius: 8,
          isDashed: !isTried,
        }),
      },
      cell(shown, GROUND, isTried ? INK : QUIET),
      cell(
        elide(suffix, Math.floor(letters - shown.length)),
        tint(colour, 0.14),
        isTried || name === '' ? INK : QUIET,
      ),
    ),
  );
}

function answerOf({ outcome, query }: Rung, t: Translate): string {
  if (outcome === 'found') return query?.records?.[0] ?? 'NOERROR';
  return outcome === 'nxdomain' ? t('form.dns.nxdomain') : query?.rcode || t('form.dns.noAnswer');
}

function targetBox(target: Target, sketch: Sketch, t: Translate): Box {
  const [{ service, colour, pod }, { scale }] = [target, sketch];
  const { clusterIP, externalName = '' } = service.spec;
  return flow(
    sketch,
    { gap: sketch.isNarrow ? scale.gap : scale.subject * 1.8, align: 'end' },
    servicePaper(
      target,
      colour,
      scale,
      code(clusterIP || elide(externalName, scale.lettersMax), scale.label),
    ),
    pod && column({ gap: 2 }, morePods(target.folded, scale, t), podBlock(pod, scale)),
  );
}

function floorBox(
  namespace: string,
  clients: readonly FormPod[],
  target: Target | undefined,
  sketch: Sketch,
  t: Translate,
): Box {
  const { scale } = sketch;
  const own = target && namespaceIn(target.key) === namespace ? target : undefined;
  return column(
    {
      id: `namespace:${namespace}`,
      grow: 1,
      paint: FLOOR,
      padding: [scale.gap, scale.padding],
      gap: scale.gap,
    },
    row(
      { align: 'start', gap: scale.padding, grow: 1 },
      column(
        { gap: scale.padding },
        floorTitle(namespace, scale, t),
        row(
          { gap: scale.gap },
          ...clients
            .filter(({ key }) => namespaceIn(key) === namespace)
            .map((pod) =>
              podBlock(pod, scale, 'Pod', { width: scale.subject * 5.5, padding: [2, scale.gap] }),
            ),
        ),
      ),
      own && SPACER,
      own && targetBox(own, sketch, t),
    ),
    !(target && hasClusterIp(target.service)) && row({ height: scale.label * 1.2 }),
  );
}

function recordBox({ key, colour, evidence }: Target, { label, gap }: Scale, t: Translate): Box {
  const [, namespace, name] = key.split('/');
  return column(
    { padding: [2, gap], paint: surface(tint(colour)), evidence },
    word(t('form.dns.record'), Math.max(13, label - 3), 'var(--t2)'),
    code(elide(`${name}.${namespace}.svc.cluster.local`, 34), label, inkOf(colour)),
  );
}

/** It passes below the other Pods, and ends at the kernel's rule. A headless Service has none. */
function drawConnection(sketch: Sketch, client: FormPod, target: Target, index: number, verb: string): void {
  if (target.connection === undefined) return;
  const end = hasClusterIp(target.service) ? 'rule' : podId(target.pod?.key ?? '');
  const [from, to] = [sketch.rectOf(podId(client.key)), sketch.rectOf(end)];
  const floor = sketch.rectOf(`namespace:${namespaceIn(target.key)}`);
  const y = end === 'rule' ? centreOf(to).y : bottomOf(floor) - sketch.scale.label * 0.9;
  const startX = sketch.isNarrow ? from.x + sketch.scale.subject * 2 : rightOf(from) - sketch.scale.subject;
  const endX = end === 'rule' ? to.x : centreOf(to).x;
  const rise = end === 'rule' ? [] : [point(endX, bottomOf(to))];
  sketch.trail('connect', [point(startX, bottomOf(from)), point(startX, y), point(endX, y), ...rise], {
    index,
    count: index + 1,
    verb,
    evidence: requestEvidence(target.connection),
    colour: client.colour,
    at: point(Math.min((startX + endX) / 2, startX + sketch.scale.subject * 4.5), y),
  });
}

/** The rule is in the nodes' kernels, so it lies outside every namespace. */
function drawTarget(sketch: Sketch, target: Target, rule: Box | undefined): void {
  const { key, colour, pod, rules, connection } = target;
  const look = { id: 'endpoint', colour, width: 3 };
  if (rule === undefined) {
    if (pod)
      connect(sketch, recordId(key), podId(pod.key), {
        ...look,
        evidence: allOf(target.evidence, pod.evidence),
        isHeadless: true,
      });
    return;
  }
  const [service, block] = [sketch.rectOf(recordId(key)), pod && sketch.rectOf(podId(pod.key))];
  const { y } = centreOf(sketch.rectOf('kernel'));
  const right = Math.min(centreOf(service).x + rule.width / 2, block ? block.x - 4 : Infinity);
  sketch.place('kernel-rule', { ...rule, evidence: rules }, point(right, y), ANCHORS.right);
  drawSource(sketch, recordId(key), 'rule', colour, rules);
  if (pod === undefined || block === undefined) return;
  const { x } = centreOf(block);
  sketch.wire(look.id, [point(right, y), point(x, y), point(x, bottomOf(block))], {
    ...look,
    ...(connection
      ? { evidence: requestEvidence(connection) }
      : { evidence: allOf(rules, pod.evidence), isHeadless: true }),
  });
}

/** The query that finds the name has its answer below it, and both are named if they have the room. */
function drawQuery(
  sketch: Sketch,
  rung: Rung,
  turn: Turn,
  [from, to]: readonly [Rect, Rect],
  t: Translate,
): void {
  const [{ label }, { index }, { y }] = [sketch.scale, turn, centreOf(from)];
  const [start, end] = spanOf(index, turn.count);
  const [left, middle] = [rightOf(from), (start + end) / 2];
  const look = { colour: toneOf(rung), width: 3, evidence: observedAll(rung.sent) };
  if (rung.outcome !== 'found')
    return sketch.wire(`query:${index}`, [point(left, y), point(to.x, y)], { ...look, span: [start, end] });
  const [up, down, x] = [y - label / 2, y + label / 2, (left + to.x) / 2];
  sketch.wire(`query:${index}`, [point(left, up), point(to.x, up)], { ...look, span: [start, middle] });
  const reply = observedAll([rung.query?.reply]);
  sketch.wire(`reply:${index}`, [point(to.x, down), point(left, down)], {
    ...look,
    evidence: reply,
    span: [middle, end],
  });
  if (index > 0 || to.x - left < label * 7) return;
  const name = (text: string, cue: number, evidence: Evidence | undefined) => ({
    ...bold(text, label, inkOf(look.colour)),
    cue,
    evidence,
  });
  sketch.label('query', name(t('form.dns.query'), start, look.evidence), point(x, up - 3), ANCHORS.bottom);
  sketch.label('reply', name(t('form.dns.answer'), middle, reply), point(x, down + 3), ANCHORS.top);
}

/** `next` is the name that a question asks about. */
function headingBox(
  client: FormPod,
  lookup: Lookup,
  next: string | undefined,
  scale: Scale,
  t: Translate,
): Box {
  return row(
    { gap: scale.gap * 1.5, height: scale.subject * 1.4 },
    code(elide(client.name, scale.lettersMax / 2), scale.subject, inkOf(client.colour)),
    word(
      t(next ? 'form.dns.next' : lookup.name === '' ? 'form.dns.searchList' : 'form.dns.looksUp'),
      scale.label,
      'var(--t2)',
    ),
    next !== undefined &&
      row(
        { id: 'next', padding: [0, scale.gap], paint: HIGHLIGHT },
        code(elide(next, scale.lettersMax), scale.subject),
      ),
    lookup.name !== '' && code(elide(lookup.name, scale.lettersMax), scale.subject),
    SPACER,
    lookup.name !== '' &&
      lookup.result === 'not-found' && {
        ...statusBox({ text: t('form.dns.notFound'), tone: 'bad' }, scale),
        cue: 0.85,
      },
  );
}

export const dnsForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, trace, us, subjects } = reading;
  const found = lookupAt(trace, us, key);
  const named = [...new Set([key, ...subjects])].flatMap((own) => {
    const pod = own.startsWith('pods/') ? cluster.index.get<Pod>(own) : undefined;
    return pod ? { ...formPodOf(pod, reading), isSubject: false } : [];
  });
  const [clients, client] = [named.slice(0, CLIENTS_MAX), named[0]];
  if (found === null || client === undefined) return undefined;
  const lookup = reading.has('hide:lookup') ? { ...found, name: '', rungs: [] } : found;
  const next = reading.setting('with:name');
  const target = targetOf(reading, lookup, clients);
  const all = lookup.name === '' ? lookup.conf.search.map(untriedRung) : lookup.rungs;
  const rungs = shownRungs(all);
  const tried = rungs.filter(({ outcome }) => outcome !== 'untried');
  const count = tried.length + Number(target?.connection !== undefined);
  // The Service's namespace is on the right, where its Pods are.
  const namespaces = [
    ...new Set([...clients, ...(target ? [target] : [])].map((one) => namespaceIn(one.key))),
  ].toSorted(
    (a, b) => Number(a === namespaceIn(target?.key ?? '')) - Number(b === namespaceIn(target?.key ?? '')),
  );

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const heading = headingBox(client, lookup, next, scale, t);
    const answer = (rung: Rung, index: number) => ({
      ...trailLabel(index, answerOf(rung, t), toneOf(rung), scale, rungEvidence(rung)),
      cue: cueOf({ index, count }),
    });
    const lines = rungs.map((rung, i) =>
      column(
        { gap: 2 },
        rungBox(lookup.name, rung, i, scale, isNarrow),
        isNarrow &&
          tried.includes(rung) &&
          row(
            { justify: 'end', gap: scale.gap },
            titleRow('dns', 'CoreDNS', { ...scale, subject: scale.label }),
            answer(rung, i),
          ),
      ),
    );
    const rule =
      target && hasClusterIp(target.service)
        ? kernelRule({ ...target, count: target.endpointCount, isAlone: true }, scale, t)
        : undefined;
    sketch.fill(
      column(
        { gap: rule ? scale.gap : scale.subject },
        row(
          { gap: isNarrow ? 4 : scale.padding, align: 'stretch' },
          ...namespaces.map((namespace) => floorBox(namespace, clients, target, sketch, t)),
          morePods(named.slice(CLIENTS_MAX), scale, t),
        ),
        rule && row({ id: 'kernel', height: rule.height + 2 * scale.gap }),
        row(
          { gap: scale.subject * 1.5, align: 'stretch', grow: 1 },
          panel(
            {
              id: 'resolver',
              grow: 1,
              gap: scale.gap * 1.3,
              paint: surface(GROUND, { stroke: client.colour, strokeWidth: 2, radius: 13 }),
            },
            scale,
            heading,
            next !== undefined && word(t('form.resolver'), scale.label, 'var(--t2)'),
            ...lines,
            moreLine(all.length - rungs.length, scale, t, 'form.dns.moreNames'),
          ),
          !isNarrow &&
            panel(
              { id: 'coredns', width: scale.subject * 11.5 },
              scale,
              titleRow('dns', 'CoreDNS', scale),
              SPACER,
              target?.hasRecord === true && recordBox(target, scale, t),
            ),
        ),
      ),
    );
    const [block, resolver, server] = [
      sketch.rectOf(podId(client.key)),
      sketch.rectOf('resolver'),
      sketch.rectOf('coredns'),
    ];
    const x = Math.min(block.x + scale.subject, rightOf(resolver) - scale.subject);
    sketch.wire('inside', [point(x, bottomOf(block)), point(x, resolver.y)], {
      colour: client.colour,
      width: 3,
      isDashed: true,
    });
    for (const [i, rung] of (isNarrow ? [] : tried).entries()) {
      const from = sketch.rectOf(`rung:${i}`);
      drawQuery(sketch, rung, { index: i, count }, [from, server], t);
      sketch.label(`answer:${i}`, answer(rung, i), point(server.x + scale.gap, centreOf(from).y), [0, 0.5]);
    }
    if (target) drawTarget(sketch, target, rule);
    if (next !== undefined && !isNarrow) {
      const name = sketch.rectOf('next');
      const { y } = centreOf(name);
      drawAsked(sketch, 'asked', [point(rightOf(name), y), point(server.x, y)], client.colour);
    }
    if (target) drawConnection(sketch, client, target, tried.length, t('form.dns.connect'));
  };
});
