/** A Pod's latest lookup, from its resolv.conf: the name's dots against `ndots`, and each name that it tried. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { counted, observed, observedAll } from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { cardOfPart } from '../../../trace/hop-search.ts';
import { dotsIn, type Lookup, lookupAt, type Rung } from '../../../trace/traffic/dns-lookup.ts';
import { spanOf } from '../../../shapes/timing.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  INK,
  noteBox,
  type Scale,
  surface,
  word,
} from '../../../shapes/basics.ts';
import { moreLine } from '../../parts/fold.ts';
import { lane } from '../../parts/layout.ts';
import { envelope, HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { addonsAt, panel, titleRow } from '../../parts/panels.ts';
import { foldPods, type FormPod, formPodOf, morePods, podBlock } from '../../parts/pods.ts';
import { rungBox, rungEvidence, RUNGS_MAX, shownRungs, toneOf, untriedRung } from '../dns/form.ts';
import { defineForm } from '../../declare.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, cueOf, type Sketch } from '../../../shapes/sketch.ts';
import { drawCross } from '../../parts/traffic.ts';

const SLOTS_MAX = 8;
const SERVERS_MAX = 2;

function confBox({ conf }: Lookup, scale: Scale, t: Translate): Box {
  const line = (name: string, value: Box) =>
    row({ gap: scale.padding }, word(name, scale.label, 'var(--t2)'), SPACER, value);
  return panel(
    { id: 'resolv-conf', gap: 1 },
    scale,
    titleRow('file', '/etc/resolv.conf', { ...scale, subject: scale.label }),
    line(
      'nameserver',
      row(
        { gap: scale.gap },
        code(conf.servers[0] ?? '', scale.label),
        moreLine(conf.servers.length - 1, scale, t),
      ),
    ),
    line('search', bold(t('form.resolver.domains', { n: conf.search.length }), scale.label)),
    line('options', code(`ndots:${conf.ndots}`, scale.subject)),
  );
}

/** One slot for each dot that the name would need to be tried first. */
function dotsBox({ name, conf: { ndots } }: Lookup, scale: Scale, t: Translate): Box {
  const [dots, size] = [dotsIn(name), scale.subject * 1.1];
  const slot = (i: number) =>
    row({
      width: size,
      height: size,
      paint: surface(i < dots ? INK : GROUND, {
        radius: size,
        stroke: INK,
        strokeWidth: 2,
        isDashed: i >= dots,
      }),
    });
  const isAbsolute = name.endsWith('.');
  return centred(
    { id: 'dots', grow: 1, gap: scale.gap },
    row(
      {},
      ...elide(name, 28)
        .split(/(\.)/)
        .filter(Boolean)
        .map((part, i, parts) =>
          row(
            part === '.' && (!isAbsolute || i === parts.length - 1) ? { paint: HIGHLIGHT } : {},
            code(part, scale.subject * 1.4),
          ),
        ),
    ),
    !isAbsolute &&
      row({ gap: scale.gap }, ...Array.from({ length: Math.min(SLOTS_MAX, ndots) }, (_, i) => slot(i))),
    bold(
      t(
        isAbsolute
          ? 'form.resolver.absolute'
          : dots < ndots
            ? 'form.resolver.searchFirst'
            : 'form.resolver.nameFirst',
        { dots, ndots },
      ),
      scale.label,
    ),
  );
}

/** The name that a question asks about. */
const nextBox = (name: string, { subject, label, gap }: Scale, t: Translate): Box =>
  centred(
    { id: 'next', grow: 1, gap },
    word(t('form.dns.next'), label, 'var(--t2)'),
    row(
      {},
      code(elide(name.replace(/\.$/, ''), 28), subject * 1.4),
      name.endsWith('.') && row({ paint: HIGHLIGHT }, code('.', subject * 1.4)),
    ),
  );

function answerBox(rung: Rung, { label }: Scale, t: Translate): Box {
  const { outcome, query } = rung;
  if (outcome === 'found') return noteBox({ text: query?.records?.[0] ?? 'NOERROR', tone: 'good' }, label);
  return noteBox({ text: query?.rcode || t('form.dns.noAnswer'), tone: 'bad' }, label);
}

const serversOf = (reading: Reading): readonly FormPod[] =>
  addonsAt(reading, 'coredns').flatMap((part) => {
    const pod = reading.cluster.index.get<Pod>(cardOfPart(part));
    return pod && isPodActive(pod) ? { ...formPodOf(pod, reading), app: '', isSubject: false } : [];
  });

const isTried = ({ outcome }: Rung): boolean => outcome !== 'untried' && outcome !== 'waiting';

/** The names that a lookup skips keep their rows. */
function rungsOf({ name, rungs, conf }: Lookup): readonly Rung[] {
  const skipped = name === '' || name.endsWith('.') ? conf.search.map(untriedRung) : [];
  return [...rungs, ...skipped];
}

function drawQuery(
  sketch: Sketch,
  rung: Rung,
  span: readonly [number, number],
  id: string,
  perName: number,
): void {
  const [from, server, upstream] = [sketch.rectOf(id), sketch.rectOf('coredns'), sketch.rectOf('upstream')];
  const { y } = centreOf(from);
  const look = { colour: toneOf(rung), width: 3, span };
  const evidence = observedAll(rung.sent);
  const points = [point(rightOf(from), y), point(server.x, y)];
  sketch.wire(`query:${id}:${rung.suffix}:${rung.outcome}`, points, { ...look, evidence });
  if (rung.outcome === 'unanswered') {
    const { subject, label } = sketch.scale;
    const sent = Array.from({ length: Math.min(2, rung.attempts) * perName }, (_, n) =>
      envelope(`sent:${id}:${n}`, look.colour, label * 0.9),
    );
    sketch.label(
      `sent:${id}`,
      row({ gap: 3, cue: 0.6, evidence }, ...sent),
      point(server.x - subject * 0.3, y + subject * 1.5),
      ANCHORS.right,
    );
    drawCross(sketch, `unanswered:${id}`, point(server.x - subject * 0.6, y));
  }
  if (rung.query?.forwarded)
    sketch.wire(`forwarded:${id}`, [point(rightOf(server), y), point(upstream.x, y)], {
      ...look,
      evidence: observed(rung.query.forwarded),
    });
}

export const resolverForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, trace, us } = reading;
  const [found, pod] = [lookupAt(trace, us, key), cluster.index.get<Pod>(key)];
  if (found === null || pod === undefined) return undefined;
  const lookup: Lookup = reading.has('hide:lookup')
    ? { ...found, name: '', rungs: [], queryCount: 0, result: 'none' }
    : found;
  const [all, servers] = [rungsOf(lookup), serversOf(reading)];
  const [rungs, [shown, folded]] = [shownRungs(all), foldPods(servers, SERVERS_MAX)];
  const tried = rungs.filter(isTried);
  const perName = Math.min(2, Math.ceil(lookup.queryCount / Math.max(1, all.filter(isTried).length)));
  const queries = (lookup.result === 'pending' ? all.filter(isTried) : all)
    .flatMap(({ sent }) => sent)
    .map((hop) => ({ evidence: observed(hop) }));
  const unanswered = rungs.find(({ outcome }) => outcome === 'unanswered');
  const hasFailed = lookup.result === 'not-found' || lookup.result === 'unanswered';

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const { subject, label, gap, padding } = scale;
    const large = { ...scale, subject: isNarrow ? subject : subject * 1.06 };
    const answer = (rung: Rung, index: number) =>
      tried.includes(rung) &&
      (isNarrow || rung.outcome !== 'unanswered') &&
      row(
        {
          gap: 4,
          cue: cueOf({ index, count: tried.length }),
          justify: isNarrow ? 'end' : 'start',
          id: `answer:${index}`,
          evidence: rungEvidence(rung),
        },
        perName > 1 ? code('A+AAAA', label, 'var(--t2)') : envelope(`query:${index}`, toneOf(rung), label),
        answerBox(rung, scale, t),
        rung.query?.isFromCache === true &&
          rung.outcome === 'found' &&
          word(t('form.resolver.cached'), label, 'var(--t2)'),
      );
    const nameOf = (rung: Rung) => (lookup.rungs.includes(rung) ? lookup.name : '');
    const heading = row(
      { gap: padding },
      lookup.name === ''
        ? bold(t('form.resolver'), subject)
        : { ...bold(t('form.resolver.queries', { n: queries.length }), subject), evidence: counted(queries) },
      moreLine(all.length - rungs.length, scale, t, 'form.dns.moreNames'),
      hasFailed && {
        ...statusBox({ text: t(unanswered ? 'form.dns.noAnswer' : 'form.dns.notFound'), tone: 'bad' }, scale),
        cue: 0.85,
      },
      unanswered &&
        !isNarrow &&
        word(t('form.resolver.attempts', { n: unanswered.attempts }), label, 'var(--t2)'),
    );
    const title = row(
      { gap },
      titleRow('dns', 'CoreDNS', scale),
      ...shown.map((one) =>
        podBlock({ ...one, name: 'Pod' }, { ...scale, subject: label }, '', {
          padding: [0, gap],
          height: subject * 1.4,
        }),
      ),
      morePods(folded, scale, t),
      servers.length === 0 && statusBox({ text: t('form.noPod'), tone: 'bad' }, scale),
    );
    // The ladder and the servers have the same bands, so that each answer is level with its query.
    const bands = (head: Box, lines: readonly (Box | false)[]) => [
      row({ height: subject * 1.6 }, head),
      ...Array.from({ length: RUNGS_MAX }, (_, i) => row({ grow: 1, height: subject * 1.9 }, lines[i])),
    ];
    const ladder = rungs.map((rung, i) =>
      row(
        { gap: padding },
        rungBox(nameOf(rung), rung, i, large, isNarrow),
        (nameOf(rung) !== lookup.name || (hasFailed && !isNarrow && rung.outcome === 'untried')) &&
          word(t('form.resolver.skipped'), label, 'var(--t2)'),
      ),
    );
    const client = row(
      { gap: padding },
      podBlock({ ...formPodOf(pod, reading), isSubject: false }, scale, '', { height: subject * 4.5 }),
      confBox(lookup, scale, t),
    );
    const next = reading.setting('with:name');
    const dots = next ? nextBox(next, scale, t) : lookup.name !== '' && dotsBox(lookup, scale, t);
    const coredns = { id: 'coredns', isBroken: servers.length === 0 };
    if (isNarrow) {
      const lines = rungs.map((rung, i) => column({ gap: 2 }, ladder[i], answer(rung, i)));
      sketch.fill(column({ gap }, client, dots, heading, ...lines, SPACER, panel(coredns, scale, title)));
      return;
    }
    sketch.fill(
      column(
        { gap: padding },
        row({}, client, dots),
        row(
          { grow: 1, align: 'stretch' },
          column({ gap, padding: [padding * 0.8, 0] }, ...bands(heading, ladder)),
          lane(subject * 1.6),
          panel({ ...coredns, width: subject * 12 }, scale, ...bands(title, rungs.map(answer))),
          row({ width: subject * 1.8 }),
          panel(
            { id: 'upstream' },
            scale,
            ...bands(
              titleRow('cluster', t('form.resolver.upstream'), scale),
              rungs.map((rung) =>
                word(rung.query?.upstream ? t('form.resolver.forwarded') : '', label, 'var(--t2)'),
              ),
            ),
          ),
        ),
      ),
    );
    for (const [i, rung] of tried.entries())
      drawQuery(sketch, rung, spanOf(i, tried.length), `rung:${rungs.indexOf(rung)}`, perName);
  };
});
