/** A Pod's deletion forks: one path stops its container, and the other takes it out of the rules. Requests keep coming. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { requestsUpTo } from '../../../trace/traffic/connection.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { nextHop } from '../../../trace/hop-search.ts';
import { writeRequestAt, together, latestEvidence } from '../../parts/sources.ts';
import {
  allOf,
  counted,
  inferred,
  observedAll,
  stateOf,
  type Evidence,
} from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER, text, wrapped } from '../../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  point,
  type Point,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import {
  bold,
  centred,
  code,
  failureMark,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { valueBox } from '../../../shapes/records/record.ts';
import { blockLook, podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { cueAt } from '../../../shapes/strip-items.ts';
import type { TimeStrip } from '../../../cluster-model/history/strip.ts';
import { imageOf, isOutdated, plain } from '../../../story/poses/fields.ts';
import { nameOf } from '../../../story/poses/names.ts';
import { defineForm } from '../../declare.ts';
import { arrow, connect } from '../../parts/connect.ts';
import { envelope, outcomeMark, pill } from '../../parts/marks.ts';
import { panel, titleRow } from '../../parts/panels.ts';
import { formPodOf, morePods, podBlock } from '../../parts/pods.ts';
import { paper, stampedIf } from '../../parts/records.ts';
import { drawStrip, stripRoom } from '../../parts/strip.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { type Ending, type Race, raceOf, raceStripOf } from './termination-race.ts';

const PILE_MAX = 20;

interface Scene extends Race {
  readonly reading: Reading;
  readonly colour: string;
  readonly podOf: (key: string) => Pod;
  readonly evidenceOf: (pod: string) => Evidence;
  /** The EndpointSlice, and the state of each kube-proxy. */
  readonly rules: Evidence;
}

function clientsPanel(
  { reading: { t }, endings, hasEarlier, perSecond, podOf }: Scene,
  { scale, isNarrow }: Sketch,
): Box {
  const requests = endings.flatMap((one) => one.lost);
  const lost = requests.length;
  const width = scale.subject * 6.6;
  const piles = endings
    .filter((one) => one.lost.length > 0 && !isNarrow)
    .map(({ pod, lost: own }) =>
      column(
        { id: `pile:${pod}`, cue: 0.6 },
        code(nameOf(podOf(pod)).slice(-12), Math.max(13, scale.label - 2), 'var(--t2)'),
        {
          ...wrapped(
            width,
            1,
            Array.from({ length: Math.min(PILE_MAX, own.length) }, () => failureMark(width / 10 - 1.1)),
          ),
          evidence: counted(own),
        },
      ),
    );
  const ink = inkOf(TONES[lost > 0 ? 'bad' : 'good']);
  return panel(
    { id: 'clients', gap: scale.gap / 2, width: width + 2 * scale.padding },
    scale,
    (isNarrow ? row : column)(
      { gap: isNarrow ? scale.padding * 2 : 0 },
      titleRow('users', t('form.clients'), scale),
      word(t('form.perSecond', { count: perSecond }), scale.label, 'var(--t2)'),
      row(
        { gap: scale.gap, evidence: counted(requests) },
        bold(String(lost), scale.subject * 1.8, ink),
        bold(t('form.termination.lost'), scale.subject, ink),
      ),
    ),
    hasEarlier && word(t('form.termination.latest', { count: endings.length }), 13, 'var(--t2)'),
    ...piles,
  );
}

function rulesPanel({ reading, backends, folded, ending, rules, evidenceOf }: Scene, { scale }: Sketch): Box {
  const { us, t } = reading;
  const entry = ({ pod, address }: Race['backends'][number]) => {
    const isRemoved = pod === ending?.pod && ending.removedAtUs <= us;
    const isStale = pod === ending?.pod && !isRemoved && ending.exitAtUs <= us;
    const colour = isRemoved ? QUIET : isStale ? TONES.bad : INK;
    return row(
      { id: `rule:${pod}`, height: scale.subject * 1.3, justify: 'end' },
      text(address, { size: scale.label, isMono: true, isBold: true, colour, isStruck: isRemoved }),
    );
  };
  return panel(
    {
      id: 'rules',
      evidence: rules,
      gap: 3,
      padding: [scale.gap * 0.6, scale.padding],
      height: scale.subject * 7.4,
    },
    scale,
    titleRow('proxy', t('form.termination.rules'), { ...scale, subject: Math.min(20, scale.subject) }),
    ...backends.map(entry),
    !reading.has('hide:pods') &&
      morePods(
        folded.map(({ pod }) => ({ key: pod, state: 'ready', evidence: evidenceOf(pod) })),
        scale,
        t,
      ),
  );
}

function drawForwarding(
  sketch: Sketch,
  { colour, rules }: Scene,
  key: string,
  block: Rect,
  hasExited: boolean,
): void {
  const { subject, label } = sketch.scale;
  const { y } = centreOf(block);
  const points = [
    point(rightOf(sketch.rectOf('rules')), y),
    point(block.x - (hasExited ? subject * 1.4 : 0), y),
  ];
  arrow(sketch, `forwards:${key}`, points, {
    colour: hasExited ? TONES.bad : tint(colour, 0.6),
    width: 4,
    evidence: rules,
  });
  if (hasExited)
    sketch.label(`refused:${key}`, failureMark(subject * 1.1), point(block.x - 4, y), ANCHORS.right);
  // The rows do not send in step.
  const delay = (y % 7) / 50;
  for (const start of [0.3 + delay, 0.55 + delay])
    sketch.send(envelope(`request:${key}:${start}`, hasExited ? TONES.bad : colour, label), points, [
      start,
      start + 0.22,
    ]);
}

function drawBackend(sketch: Sketch, scene: Scene, key: string): void {
  const { reading, ending, colour, podOf, evidenceOf } = scene;
  const { us, t, cluster } = reading;
  const { scale } = sketch;
  const [{ y, height }, pod] = [sketch.rectOf(`rule:${key}`), podOf(key)];
  const at = rect(sketch.rectOf('kubelet').x, y, scale.subject * 4.4, height);
  const size = { height, padding: [0, 4] } as const;
  const own = key === ending?.pod && ending;
  if (!own && reading.has('hide:pods')) {
    const { paint, ink } = blockLook({ state: 'ready', isOutdated: false }, colour);
    const others = centred(
      { id: 'others', paint, padding: [0, scale.gap] },
      bold(t('form.termination.others'), scale.label, ink),
    );
    drawForwarding(
      sketch,
      scene,
      key,
      sketch.fill(others, { ...at, y: y + scale.gap, height: height * 2.6 }),
      false,
    );
    return;
  }
  const hasExited = own && own.exitAtUs <= us;
  const look = {
    ...formPodOf(pod, reading),
    evidence: evidenceOf(key),
    app: '',
    isOutdated: isOutdated(pod, cluster),
    ...(hasExited && { state: 'off' as const }),
  };
  const block = sketch.fill(podBlock(look, { ...scale, subject: Math.min(22, scale.subject) }, '', size), at);
  const note = hasExited
    ? bold(t('form.pod.finished'), scale.label, inkOf(TONES.bad))
    : word(imageOf(pod)?.split(':').at(-1)?.slice(0, 8) ?? '', scale.label, 'var(--t2)');
  sketch.place(`note:${key}`, note, point(rightOf(block) + scale.gap, centreOf(block).y), ANCHORS.left);
  if (!own || own.removedAtUs > us) drawForwarding(sketch, scene, key, block, hasExited);
}

/** What each path of a deleted Pod rests on. The kubelet may not have been told, or have acted, yet. */
function forkOf(
  { reading, backends: [{ pod, slice, node }], evidenceOf }: Scene,
  ending: Ending,
): Record<'slice' | 'kubelet' | 'signal', Evidence> {
  const { trace, us, cluster } = reading;
  const kubelet = `kubelet/${node}`;
  const record = evidenceOf(pod);
  const next = (test: (hop: HopEvent) => boolean) =>
    observedAll([nextHop(trace, { atUs: ending.askedAtUs }, us, (hop) => hop.subject === pod && test(hop))]);
  const coming = inferred('next-step', [record]);
  return {
    slice: together(
      record,
      cluster.evidenceOf(slice),
      observedAll([writeRequestAt(trace, slice, ending.awayAtUs)]),
    ),
    kubelet: next(({ to, role }) => to === kubelet && role === 'event') ?? coming,
    signal:
      next(({ from, verb }) => from === kubelet && verb === 'StopContainer') ??
      (ending.turnedAtUs <= us ? stateOf(kubelet) : coming),
  };
}

/** Both paths play at once. One that has not been taken is dotted. */
function drawFork(sketch: Sketch, scene: Scene): void {
  const {
    reading,
    ending,
    colour,
    rules,
    backends: [followed],
  } = scene;
  const { us, t } = reading;
  const { scale, isNarrow } = sketch;
  const [record, slice] = [recordId(followed.pod), recordId(followed.slice)];
  const paths = {
    slice: [record, slice],
    kubelet: [record, 'kubelet'],
    rules: [slice, 'rules'],
    signal: ['kubelet', podId(followed.pod)],
  } as const;
  if (ending === undefined) {
    for (const [id, [from, to]] of Object.entries(paths))
      connect(sketch, from, to, {
        id: `idle:${id}`,
        colour: LINE,
        width: 2,
        isDotted: true,
        evidence: undefined,
      });
    return;
  }
  const fork = forkOf(scene, ending);
  const first = { colour: INK, width: 3, span: [0.3, 0.5] } as const;
  const second = { ...first, span: [0.55, 0.75] } as const;
  for (const [path, verb] of [
    ['slice', 'update'],
    ['kubelet', 'watch'],
  ] as const) {
    const name = !isNarrow && pill(INK, scale, t(`form.termination.${verb}`));
    connect(sketch, record, paths[path][1], {
      ...first,
      id: `fork:${path}`,
      evidence: fork[path],
      label: name,
    });
  }
  const sync = ending.removedAtUs <= us ? 'synced' : 'syncing';
  const late = sync === 'syncing' && { colour: TONES.warning, isDashed: true };
  const [top, bottom] = connect(sketch, ...paths.rules, {
    ...second,
    ...late,
    id: `fork:${sync}`,
    evidence: rules,
  }) as [Point, Point];
  sketch.label(
    `fork:${sync}`,
    { ...bold(t(`form.termination.${sync}`), scale.label, late ? inkOf(TONES.warning) : INK), cue: 0.6 },
    point(top.x + 12, (top.y + bottom.y) / 2),
    ANCHORS.left,
  );
  const hasHook = ending.preStop !== '' || reading.has('with:preStop');
  const hook =
    hasHook && pill(TONES.warning, scale, ending.preStop === '' ? t('form.termination.noHook') : 'preStop');
  const signal = ending.termAtUs <= us && pill(INK, scale, t('form.termination.signal'));
  const label = (hook || signal) && column({ gap: 1, align: 'centre' }, hook, signal);
  connect(sketch, ...paths.signal, { ...second, id: 'fork:signal', evidence: fork.signal, label });
  const sheet = sketch.rectOf(record);
  if (!isNarrow)
    sketch.label(
      'deleted',
      valueBox(stampedIf(true, plain('', t('stage.gone'))), colour, { ...scale, subject: scale.label }),
      point(centreOf(sheet).x, bottomOf(sheet) + 4),
      ANCHORS.top,
    );
}

/** Requests that are close together pile up, the lost ones first. */
function drawRequests(sketch: Sketch, scene: Scene, strip: TimeStrip): void {
  const {
    requestsIn,
    reading,
    rules,
    evidenceOf,
    backends: [{ pod }],
  } = scene;
  const { xOf, lanes } = drawStrip(sketch, strip, allOf(evidenceOf(pod), rules, stateOf(CLIENTS)));
  const lane = lanes[2] as Rect;
  const size = Math.min(lane.height / 2 - 1, sketch.scale.subject * 0.85);
  const wouldSucceed =
    reading.has('with:preStop') &&
    centred(
      {
        width: size,
        height: size,
        paint: surface('none', { stroke: TONES.good, radius: size, isDashed: true }),
      },
      icon('check', size * 0.75, TONES.good),
    );
  for (const [i, requests] of groupBy(requestsIn(strip.startUs, strip.endUs), ({ atUs }) =>
    Math.round(xOf(atUs) / (size + 1)),
  ))
    for (const [level, { atUs, isLost }] of requests
      .toSorted((a, b) => Number(b.isLost) - Number(a.isLost))
      .slice(0, 2)
      .entries())
      sketch.place(
        `sent:${atUs}`,
        { ...((isLost && wouldSucceed) || outcomeMark(!isLost, size)), ...cueAt(strip, atUs) },
        point(i * (size + 1), lane.y + 2 + level * (size + 1)),
        ANCHORS.top,
      );
}

export const terminationForm = defineForm(declaration, (reading) => {
  const { trace, us, cluster } = reading;
  const race = raceOf(reading);
  if (race === undefined) return undefined;
  const [followed] = race.backends;
  const podOf = (key: string) =>
    (cluster.get(key) ?? { kind: 'Pod', ...lastVersionOf(trace, key, us) }) as Pod;
  if (race.backends.some(({ pod }) => lastVersionOf(trace, pod, us) === undefined)) return undefined;
  const colour = cluster.colourOf(podOf(followed.pod));
  // One entry stands for all hidden Pods, so that they cannot be counted.
  const backends: Race['backends'] = reading.has('hide:pods')
    ? [followed, ...race.backends.slice(1, 2).map((one) => ({ ...one, address: '…' }))]
    : race.backends;
  const evidenceOf = (key: string) => latestEvidence(reading, key, podOf(key));
  const proxies = trace
    .parts()
    .filter((part) => part.startsWith('kube-proxy/') && trace.viewStateAt(part, us));
  const rules = allOf(cluster.evidenceOf(followed.slice), ...proxies.map((part) => stateOf(part)));
  const scene = { ...race, backends, reading, colour, podOf, evidenceOf, rules };
  const request = requestsUpTo(trace, us).find(({ from }) => from === CLIENTS);
  const strip = raceStripOf(reading, race, colour);
  const service = cluster.get(followed.slice)?.metadata.labels?.['kubernetes.io/service-name'] ?? '';

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const table = rulesPanel(scene, sketch);
    const compact = { ...scale, padding: scale.padding * 0.75 };
    const slice = paper(
      {
        key: followed.slice,
        evidence: cluster.evidenceOf(followed.slice),
        kind: 'EndpointSlice',
        name: service,
        colour,
      },
      compact,
    );
    const fork = column(
      { grow: 1, gap: scale.label * (isNarrow ? 3 : 2.2) },
      row(
        { align: 'stretch', gap: scale.gap * 3 },
        { ...slice, width: Math.max(slice.width, isNarrow ? 110 : table.width) },
        SPACER,
        paper(
          {
            key: followed.pod,
            evidence: evidenceOf(followed.pod),
            kind: 'Pod',
            name: nameOf(podOf(followed.pod)),
            colour,
          },
          compact,
        ),
        SPACER,
        panel(
          {
            id: 'kubelet',
            gap: 0,
            justify: 'centre',
            padding: [0, scale.padding],
            width: scale.subject * 8.6,
          },
          scale,
          word(followed.node, scale.label, 'var(--t2)'),
          titleRow('kubelet', 'kubelet', scale),
        ),
      ),
      row({}, table),
    );
    const clients = clientsPanel(scene, sketch);
    sketch.fill(
      column(
        { gap: scale.gap },
        isNarrow
          ? column({ gap: scale.subject * 1.6 }, fork, clients)
          : row({ gap: scale.subject * 2, align: 'stretch' }, clients, fork),
        stripRoom(sketch, strip),
      ),
    );
    connect(sketch, 'clients', 'rules', {
      id: 'requests',
      evidence: observedAll([request]),
      colour: tint(colour, 0.6),
      width: 5,
    });
    for (const { pod } of backends) drawBackend(sketch, scene, pod);
    drawFork(sketch, scene);
    drawRequests(sketch, scene, strip);
  };
});
