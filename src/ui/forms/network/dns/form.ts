/** Namespaces as floors, and a Pod's latest lookup as one row for each search domain. */
import { isSystemObject } from '../../../../kube/relations/app.ts';
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { connectionOf, isDnsQuery, requestsUpTo } from '../../../trace/traffic/connection.ts';
import { type Lookup, lookupAt, type Rung } from '../../../trace/traffic/dns-lookup.ts';
import { podOfProcess } from '../../../trace/dynamic-components.ts';
import {
  code,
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
import { HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { FLOOR, floorTitle, panel, titleRow } from '../../parts/panels.ts';
import { type FormPod, formPodOf, podBlock } from '../../parts/pods.ts';
import { servicePaper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawAsked } from '../../parts/traffic.ts';
import { cueOf, type Sketch } from '../../../shapes/sketch.ts';

export const RUNGS_MAX = 4;

interface Target {
  readonly key: string;
  readonly service: Service;
  readonly colour: string;
  readonly pod: FormPod | undefined;
}

const namespaceOf = (key: string): string => key.split('/')[1] ?? '';
export const untriedRung = (suffix: string): Rung => ({ suffix, outcome: 'untried', query: null }) as Rung;
export const toneOf = ({ outcome }: Rung): string =>
  outcome === 'found' ? TONES.good : outcome === 'untried' || outcome === 'waiting' ? QUIET : TONES.bad;

/** The Service among the subjects, or else the one that the lookup found or might have meant. */
function targetOf(reading: Reading, { rungs, name }: Lookup): Target | undefined {
  const { cluster, subjects } = reading;
  const wanted = [
    ...subjects,
    ...rungs.filter(({ outcome }) => outcome === 'found').map(({ service }) => service),
  ];
  const services = cluster.index.list<Service>('services');
  const found =
    services.find(({ key }) => wanted.includes(key)) ??
    services.find(({ object }) => !isSystemObject(object) && object.metadata.name === name.split('.')[0]);
  if (found === undefined) return undefined;
  const { metadata, spec } = found.object;
  const pod = cluster.index
    .list<Pod>('pods', metadata.namespace)
    .find(
      ({ object }) =>
        spec.selector && matchesLabelSelector({ matchLabels: spec.selector }, object.metadata.labels),
    );
  return {
    key: found.key,
    service: found.object,
    colour: cluster.colourOf(pod?.object ?? found.object),
    pod: pod && formPodOf(pod.object, reading),
  };
}

export function rungBox(name: string, rung: Rung, i: number, scale: Scale, isNarrow: boolean): Box {
  const [colour, isTried] = [toneOf(rung), rung.outcome !== 'untried'];
  const size = isNarrow ? 13 : scale.subject * 0.9 + 1.3;
  const cell = (content: string, fill: string, ink: string) =>
    content !== '' &&
    row(
      { padding: [scale.gap / 2, isNarrow ? 2 : scale.gap], paint: surface(fill) },
      code(elide(content, 36), size, ink),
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
      cell(name, GROUND, isTried ? INK : QUIET),
      cell(rung.suffix && `.${rung.suffix}`, tint(colour, 0.14), isTried || name === '' ? INK : QUIET),
    ),
  );
}

function answerOf({ outcome, query }: Rung, t: Translate): string {
  if (outcome === 'found') return query?.records?.[0] ?? 'NOERROR';
  return outcome === 'nxdomain' ? t('form.dns.nxdomain') : query?.rcode || t('form.dns.noAnswer');
}

function floorBox(
  namespace: string,
  clients: readonly FormPod[],
  target: Target | undefined,
  scale: Scale,
  t: Translate,
): Box {
  const own = target && namespaceOf(target.key) === namespace ? target : undefined;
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
            .filter(({ key }) => namespaceOf(key) === namespace)
            .map((pod) =>
              podBlock(pod, scale, 'Pod', { width: scale.subject * 5.5, padding: [2, scale.gap] }),
            ),
        ),
      ),
      own && SPACER,
      own &&
        row(
          { gap: scale.subject, padding: [scale.gap, 0] },
          servicePaper(own.key, own.colour, scale, code(own.service.spec.clusterIP ?? '', scale.label)),
          own.pod &&
            scale.subject > 13 &&
            podBlock({ ...own.pod, name: own.pod.app || own.pod.name, app: '' }, scale),
        ),
    ),
    row({ height: scale.label * 1.2 }),
  );
}

function recordBox({ key, colour }: Target, { label, gap }: Scale, t: Translate): Box {
  const [, namespace, name] = key.split('/');
  return column(
    { padding: [2, gap], paint: surface(tint(colour)) },
    word(t('form.dns.record'), Math.max(13, label - 3), 'var(--t2)'),
    code(elide(`${name}.${namespace}.svc.cluster.local`, 34), label, inkOf(colour)),
  );
}

/** It passes below the other Pods, on the floors' lower edge. */
function drawConnection(sketch: Sketch, client: FormPod, target: Target, index: number, verb: string): void {
  const [from, to] = [sketch.rectOf(podId(client.key)), sketch.rectOf(recordId(target.key))];
  const y = bottomOf(sketch.rectOf(`namespace:${namespaceOf(target.key)}`)) - sketch.scale.label * 0.9;
  const [startX, endX] = [rightOf(from) - sketch.scale.subject, centreOf(to).x];
  sketch.trail(
    'connect',
    [point(startX, bottomOf(from)), point(startX, y), point(endX, y), point(endX, bottomOf(to))],
    {
      index,
      count: index + 1,
      verb,
      colour: client.colour,
      at: point(Math.min((startX + endX) / 2, startX + sketch.scale.subject * 4.5), y),
    },
  );
}

function isConnected({ trace, us, key }: Reading): boolean {
  const last = requestsUpTo(trace, us).find(({ from }) => podOfProcess(from) === key);
  return last !== undefined && !isDnsQuery(last) && connectionOf(trace, last, us).outcome === 'answered';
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
    code(client.name, scale.subject, inkOf(client.colour)),
    word(
      t(next ? 'form.dns.next' : lookup.name === '' ? 'form.dns.searchList' : 'form.dns.looksUp'),
      scale.label,
      'var(--t2)',
    ),
    next !== undefined &&
      row({ id: 'next', padding: [0, scale.gap], paint: HIGHLIGHT }, code(elide(next, 24), scale.subject)),
    lookup.name !== '' && code(elide(lookup.name, 24), scale.subject),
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
  const clients = [...new Set([key, ...subjects])].flatMap((own) => {
    const pod = own.startsWith('pods/') ? cluster.index.get<Pod>(own) : undefined;
    return pod ? { ...formPodOf(pod, reading), isSubject: false } : [];
  });
  const [client] = clients;
  if (found === null || client === undefined) return undefined;
  const lookup = reading.has('hide:lookup') ? { ...found, name: '', rungs: [] } : found;
  const next = reading.setting('with:name');
  const target = targetOf(reading, lookup);
  const rungs = (lookup.name === '' ? lookup.conf.search.map(untriedRung) : lookup.rungs).slice(0, RUNGS_MAX);
  const tried = rungs.filter(({ outcome }) => outcome !== 'untried');
  const connects =
    target !== undefined && lookup.name !== '' && lookup.result === 'found' && isConnected(reading);
  const count = tried.length + Number(connects);
  // The Service's namespace is on the right, where its Pods are.
  const namespaces = [
    ...new Set([...clients, ...(target ? [target] : [])].map((one) => namespaceOf(one.key))),
  ].toSorted(
    (a, b) => Number(a === namespaceOf(target?.key ?? '')) - Number(b === namespaceOf(target?.key ?? '')),
  );

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const heading = headingBox(client, lookup, next, scale, t);
    const answer = (rung: Rung, index: number) => ({
      ...trailLabel(index, answerOf(rung, t), toneOf(rung), scale),
      cue: cueOf({ index, count }),
    });
    const lines = rungs.map((rung, i) =>
      column(
        { gap: 2 },
        rungBox(lookup.name, rung, i, scale, isNarrow),
        isNarrow && tried.includes(rung) && row({ justify: 'end' }, answer(rung, i)),
      ),
    );
    sketch.fill(
      column(
        { gap: scale.subject },
        row(
          { gap: isNarrow ? 4 : scale.padding, align: 'stretch' },
          ...namespaces.map((namespace) => floorBox(namespace, clients, target, scale, t)),
        ),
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
          ),
          !isNarrow &&
            panel(
              { id: 'coredns', width: scale.subject * 11.5 },
              scale,
              titleRow('dns', 'CoreDNS', scale),
              SPACER,
              target && recordBox(target, scale, t),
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
      const { y } = centreOf(from);
      sketch.wire(`query:${i}`, [point(rightOf(from), y), point(server.x, y)], {
        colour: toneOf(rung),
        width: 3,
        hasArrow: true,
        span: spanOf(i, count),
      });
      sketch.label(`answer:${i}`, answer(rung, i), point(server.x + scale.gap, y), [0, 0.5]);
    }
    if (target?.pod && scale.subject > 13) {
      const [from, to] = [sketch.rectOf(recordId(target.key)), sketch.rectOf(podId(target.pod.key))];
      sketch.wire('endpoint', [point(rightOf(from), centreOf(to).y), point(to.x, centreOf(to).y)], {
        colour: target.colour,
        width: 3,
      });
    }
    if (next !== undefined && !isNarrow) {
      const name = sketch.rectOf('next');
      const { y } = centreOf(name);
      drawAsked(sketch, 'asked', [point(rightOf(name), y), point(server.x, y)], client.colour);
    }
    if (connects) drawConnection(sketch, client, target, tried.length, t('form.dns.connect'));
  };
});
