/** kubectl's latest request with its response. */
import { appOf } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { inferred, observed } from '../../../../protocol/evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { APISERVER } from '../../../cluster-model/components/topology.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  GROUND,
  icon,
  INK,
  LINE,
  QUIET,
  type Scale,
  surface,
  word,
} from '../../../shapes/basics.ts';
import { defineForm } from '../../declare.ts';
import { bounded } from '../../parts/fold.ts';
import { flow } from '../../parts/layout.ts';
import { HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { floorTitle, panel, standsFor, titleRow } from '../../parts/panels.ts';
import { formPodOf, podBlock } from '../../parts/pods.ts';
import { paper } from '../../parts/records.ts';
import { subjectsBox } from '../../parts/subjects.ts';
import { recordOf } from '../cards.ts';
import { type KubectlRequest, kubectlRequestOf, lanesOf } from '../kubectl-request.ts';
import { terminalBox, terminalPanel, typedBox } from '../terminal.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawLanes, REQUEST_COLOUR } from '../../parts/lanes.ts';
import { kubeconfigBox } from './kubeconfig.ts';
import { drawWriters, writersBox } from './writers.ts';
import { outsideConnection } from './outside-connection.ts';
import type { Drawing, Sketch } from '../../../shapes/sketch.ts';
import { pathSegmentsOf } from './path-segments.ts';

const OBJECTS_MAX = 3;

function pathBox({ id, verb, label }: HopEvent, scale: Scale, isNarrow: boolean, t: Translate): Box {
  const segments = [{ text: verb, role: 'method' as const }, ...pathSegmentsOf(label)];
  const cells = segments.map(({ text, role }) =>
    centred(
      { gap: 3, justify: 'start', ...(role === 'namespace' && { paint: HIGHLIGHT, padding: [0, 4] }) },
      code(
        elide(text, 20),
        scale.subject * (isNarrow ? 1 : 1.1),
        role === 'method' ? REQUEST_COLOUR : role || segments.length === 2 ? INK : QUIET,
      ),
      role &&
        column(
          { gap: 3, align: 'centre' },
          row({ height: 2, width: scale.subject * 2, paint: surface(LINE) }),
          word(t(`clusterScene.request.${role}`), scale.label, 'var(--t2)'),
        ),
    ),
  );
  const rows = isNarrow
    ? [0, 3, 6].map((i) => cells.slice(i, i + 3)).filter((some) => some.length > 0)
    : [cells];
  return panel(
    {
      id: 'path',
      evidence: observed(id),
      paint: surface(GROUND, { stroke: REQUEST_COLOUR, strokeWidth: 2, radius: 13 }),
      cue: 0.3,
    },
    scale,
    ...rows.map((some) => row({ gap: scale.gap * 1.5, align: 'start', justify: 'centre' }, ...some)),
  );
}

/** The step's objects under their namespace, or the kinds that a question is about. */
function objectsBox(reading: Reading, full: Scale): Box | false {
  const { cluster, subjects, t } = reading;
  const scale = { ...full, subject: Math.min(full.subject, 20), padding: 8 };
  const objects = subjects.flatMap((key) => {
    const object = cluster.get(key);
    return object ? { key, object } : [];
  });
  const boxes = [
    ...(reading.setting('with:missing')?.split(',') ?? []).map((kind) =>
      paper(
        { key: kind, evidence: inferred('supposed'), kind, name: '?', colour: QUIET, isAbsent: true },
        scale,
      ),
    ),
    ...objects.map(({ key, object }) =>
      object.kind === 'Pod'
        ? podBlock(
            { ...formPodOf(object as Pod, reading), name: appOf(object).name, isSubject: false },
            scale,
            `Pod · ${(object as Pod).status?.phase ?? ''}`,
          )
        : paper(recordOf(reading, key, object), scale),
    ),
  ];
  const namespace = objects[0]?.object.metadata.namespace;
  return (
    boxes.length > 0 &&
    column(
      { id: 'results', gap: scale.gap, width: scale.subject * 9, cue: 0.6 },
      namespace !== undefined && floorTitle(namespace, scale, t),
      ...bounded(boxes, OBJECTS_MAX, scale, t),
    )
  );
}

/** Beside the kubeconfig, it keeps its width while it is empty, so that the server stays in place. */
function storedBox(reading: Reading, scale: Scale): Box | false {
  if (!reading.has('with:kubeconfig')) return subjectsBox(reading, scale);
  const content = objectsBox(reading, scale);
  return centred(
    { id: 'stored', gap: 4, width: scale.subject * 11, padding: scale.gap, paint: FLOOR },
    bold(reading.t('form.connection.cluster'), scale.label, 'var(--t2)'),
    content || word(reading.t('form.connection.empty'), scale.label, 'var(--t2)'),
  );
}

function serverBox({ t, topology }: Reading, { server, fault }: KubectlRequest, sketch: Sketch): Box {
  const { scale, isNarrow } = sketch;
  const gates = (['authentication', 'authorization', 'admission'] as const).map((gate) =>
    centred(
      { padding: scale.gap / 2 + 2, paint: surface('var(--s2)', { stroke: LINE }) },
      icon(gate, scale.subject, fault ? LINE : 'var(--t2)'),
    ),
  );
  return panel(
    { id: 'apiserver', isBroken: fault !== null, target: standsFor(APISERVER) },
    scale,
    isNarrow
      ? bold(APISERVER, scale.label)
      : titleRow('apiserver', server === topology.balancer ? t('form.balancer') : APISERVER, scale),
    row({ grow: 1, gap: scale.gap, justify: 'centre' }, flow(sketch, { gap: scale.gap }, ...gates)),
    row(
      { justify: 'centre', height: scale.subject * 1.3 },
      fault !== null && statusBox({ text: t(`canvas.fault.${fault}`), tone: 'bad', icon: 'fault' }, scale),
    ),
  );
}

function clientBox(reading: Reading, { command }: KubectlRequest, { scale, isNarrow, area }: Sketch): Box {
  const width = isNarrow ? area.width * 0.34 : scale.subject * 12.5;
  const next = reading.setting('with:command');
  return terminalPanel(
    scale,
    { width },
    next !== undefined && typedBox(next, scale, width - 2 * scale.padding),
    command && terminalBox(command, scale, width - 2 * scale.padding),
    ...(reading.has('with:kubeconfig') && !isNarrow ? [SPACER, kubeconfigBox(reading, scale)] : []),
  );
}

function belowBox(
  reading: Reading,
  { command, request, lanes }: KubectlRequest,
  { scale, isNarrow }: Sketch,
): Box {
  if (reading.has('with:writers') && !isNarrow)
    return writersBox(reading, command?.prompt.atUs ?? reading.us, scale);
  const explained = !lanes.isRefused && !reading.has('hide:path') && request;
  if (isNarrow && !explained && reading.has('with:kubeconfig')) return kubeconfigBox(reading, scale);
  return explained
    ? pathBox(explained, scale, isNarrow, reading.t)
    : row({ height: isNarrow ? 0 : scale.subject * 3.7 });
}

function kubectlConnection(reading: Reading): Drawing {
  const latest = kubectlRequestOf(reading, reading.has('hide:request'));
  const exchange = reading.has('with:writers')
    ? { ...latest, request: undefined, lanes: lanesOf(reading.t) }
    : latest;
  const { lanes, command } = exchange;
  const idle = reading.has('with:writers') ? 'form.connection.done' : 'form.connection.none';
  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const results = !isNarrow && storedBox(reading, scale);
    const height = Math.min(area.height * (isNarrow ? 0.5 : 0.72), scale.subject * 17);
    const main = column(
      { gap: scale.padding * 1.5, justify: 'centre', grow: 1 },
      row(
        { align: 'stretch', height },
        clientBox(reading, exchange, sketch),
        row({ grow: 1, width: scale.subject * (isNarrow ? 7 : 9) }),
        serverBox(reading, exchange, sketch),
        ...(results ? [row({ width: scale.padding }), results] : []),
      ),
      belowBox(reading, exchange, sketch),
    );
    sketch.fill(main);
    drawWriters(sketch);
    const [client, server] = [sketch.rectOf('client'), sketch.rectOf('apiserver')];
    drawLanes(sketch, lanes, client, server);
    if (lanes.request.state !== 'idle' || !reading.has('with:kubeconfig') || reading.has('hide:request'))
      return;
    sketch.place(
      'idle',
      bold(command ? reading.t(idle) : '?', scale.subject, 'var(--t2)'),
      point((rightOf(client) + server.x) / 2, centreOf(client).y - scale.subject * 3.2),
    );
  };
}

export const connectionForm = defineForm(declaration, (reading) =>
  reading.key === CLIENTS ? outsideConnection(reading) : kubectlConnection(reading),
);
