/** `kubectl logs` and `kubectl exec`: kube-apiserver calls the kubelet, which usually calls kube-apiserver. */
import { kubeletCallOf, type KubeletCall } from '../../parts/kubelet-call.ts';
import { latestHop } from '../../parts/sources.ts';
import { observed, observedAll } from '../../../../protocol/evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, lerp, point } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { urlPathOfLabel } from '../../../trace/hop-path.ts';
import { isWrite, lastSegmentOf } from '../../../trace/hop-search.ts';
import { latestCommand, senderOf } from '../../../trace/latest-command.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { APISERVER, KUBECTL } from '../../../cluster-model/components/topology.ts';
import { bold, centred, code, GROUND, icon, INK, surface, TONES, word } from '../../../shapes/basics.ts';
import { partId } from '../../../shapes/card.ts';
import type { IconName } from '../../../shapes/icons.ts';
import { nodeShape, nodeTitle } from '../../../shapes/things/node.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { sheetSurface } from '../../../shapes/things/record.ts';
import { stageCountOf } from '../../form.ts';
import { defineForm } from '../../declare.ts';
import { type Connector, connect } from '../../parts/connect.ts';
import { crossFlow, flow, gapBox } from '../../parts/layout.ts';
import { envelope, statusBox } from '../../parts/marks.ts';
import { etcdPanel, panel, partOptions, standsFor, titleRow } from '../../parts/panels.ts';
import { formPodOf, podBlock } from '../../parts/pods.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { type Message, messageBox, TOOL } from '../../parts/containers.ts';
import {
  containersOf,
  containerStateOf,
  focusedOn,
  podOnNode,
  type PodOnNode,
} from '../../parts/pod-on-node.ts';

const LOOK_BACK_IN_SECONDS = 60;
const LINES_MAX = 2;
const KUBELET_PORT = '10250';
/** Where the arrows run along kube-apiserver's side. */
const LANES = { heartbeat: 0.17, request: 0.53, response: 0.87 } as const;
const PROMPT: Message = { title: '$', lines: [], isError: false, evidence: undefined };

interface Call {
  readonly kind: 'logs' | 'exec';
  readonly outcome: 'pending' | 'answered' | 'failed';
  readonly terminal: Message;
  readonly legs: KubeletCall;
  /** The container that kube-apiserver asks the kubelet for. */
  readonly container: string;
}

/** Without a timestamp and a level. */
const lastLines = (texts: readonly { readonly text: string }[]): readonly string[] =>
  texts
    .slice(-LINES_MAX)
    .flatMap(({ text }) => text.trim().split('\n'))
    .slice(-LINES_MAX)
    .map((line) => line.replace(/^\d.*?\] (?:\d+#\d+: )?/, ''));

function outcomeOf(reading: Reading, response: HopEvent | undefined): Call['outcome'] {
  if (response === undefined || stageCountOf(reading, ['request', 'response']) === 1) return 'pending';
  return /^[12]/.test(response.verb) ? 'answered' : 'failed';
}

function callOf(reading: Reading, { key, node, pod, name }: PodOnNode): Call | undefined {
  const { trace, us } = reading;
  const kubelet = `kubelet/${node}`;
  const legs = kubeletCallOf(reading, key, LOOK_BACK_IN_SECONDS);
  const relayed = legs.kubelet.request;
  // A call from before the kubelet failed or recovered says nothing about it now.
  if (!relayed || partFaultOn(trace, relayed.atUs, kubelet) !== partFaultOn(trace, us, kubelet))
    return undefined;
  const kind = relayed.label.startsWith('/exec') ? 'exec' : 'logs';
  const outcome = outcomeOf(reading, legs.kubelet.response);
  const sender = legs.apiserver.request && senderOf(legs.apiserver.request);
  const { prompt, output = [] } = latestCommand(trace, us, (one) => one.prompt === sender?.prompt) ?? {};
  const lines =
    outcome === 'pending' ? [] : lastLines(output).map((line) => line.replace(/ Get "\S+":/, ' …'));
  const title = `$ ${prompt?.text.replace(pod.metadata.name ?? name, (full) => (full === name ? full : `…${name}`)) ?? kind}`;
  const container = lastSegmentOf(urlPathOfLabel(relayed.label));
  const evidence = observedAll([prompt, ...(outcome === 'pending' ? [] : output)]);
  return {
    kind,
    outcome,
    container,
    legs,
    terminal: { title, lines, evidence, isError: outcome === 'failed' },
  };
}

function clientsBox({ t }: Reading, call: Call | undefined, sketch: Sketch): Box {
  const { scale, isNarrow, area } = sketch;
  const card = (id: string, subject: string, symbol: IconName) =>
    panel(
      { id, target: standsFor(subject), grow: 1, justify: 'centre', padding: scale.gap },
      scale,
      isNarrow
        ? titleRow(symbol, subject, scale)
        : centred({ gap: scale.gap }, icon(symbol, scale.subject * 1.5, INK), bold(subject, scale.subject)),
    );
  const etcd = etcdPanel(
    scale,
    { padding: scale.gap, gap: 0, align: 'centre' },
    !isNarrow && word(t('form.stream.objects'), scale.label, 'var(--t2)'),
  );
  const [client, server] = [card('client', KUBECTL, 'client'), card('apiserver', APISERVER, 'apiserver')];
  const terminal = column(
    { height: scale.label * 6.4 },
    { ...messageBox(call?.terminal ?? PROMPT, sketch, area.width * (isNarrow ? 1 : 0.38)), grow: 1 },
  );
  if (isNarrow)
    return column(
      {},
      terminal,
      row({ height: 4 }),
      { ...client, grow: 0 },
      gapBox(sketch, 0),
      row({ gap: scale.subject }, server, etcd),
    );
  return column(
    { grow: 1, gap: scale.gap },
    row({}, SPACER, etcd),
    row({ height: scale.gap }),
    row({ grow: 1, align: 'stretch' }, client, gapBox(sketch, 5.4), server),
    terminal,
  );
}

function nodeBox(reading: Reading, own: PodOnNode, sketch: Sketch): Box {
  const [{ trace, us, t }, { scale, isNarrow }] = [reading, sketch];
  const kubelet = `kubelet/${own.node}`;
  const fault = partFaultOn(trace, us, kubelet);
  const size = Math.max(13, scale.label - 2);
  const { state, note } = reading.has('hide:states')
    ? ({ state: 'starting', note: '?' } as const)
    : containerStateOf(own, reading);
  const logs = trace.logsOf(`${own.key}/${own.main.name}`, us);
  const file = column(
    {
      id: 'log-file',
      evidence: observedAll(logs.slice(-LINES_MAX)) ?? own.onNode,
      padding: [scale.gap, scale.gap * 1.5],
      paint: sheetSurface(own.colour, 0.06),
      grow: 1,
      justify: 'centre',
    },
    bold(t('form.log.file'), scale.subject),
    containersOf(own.pod).length > 1 && code(elide(own.main.name, 12), size),
    ...lastLines(logs).map((line) => code(elide(line, isNarrow ? 12 : 23), size, 'var(--t2)')),
  );
  const runtime = centred(
    {
      ...partOptions(own.runtime),
      padding: scale.gap,
      height: scale.subject * 2.6,
      paint: TOOL,
    },
    bold(own.runtime.split('/')[0] ?? '', scale.subject),
  );
  return panel(
    { ...nodeShape(own.node), grow: Number(isNarrow) },
    scale,
    !isNarrow && nodeTitle(own.node, scale.subject),
    flow(
      sketch,
      { grow: 1 },
      panel(
        {
          ...partOptions(kubelet),
          isBroken: fault !== null,
          padding: scale.gap,
          align: 'centre',
          height: scale.subject * 4,
          justify: isNarrow ? 'end' : 'start',
        },
        scale,
        crossFlow(
          sketch,
          { gap: scale.gap, align: 'centre' },
          bold('kubelet', scale.subject),
          fault === null
            ? icon('kubelet', scale.subject * 1.4, TONES.good)
            : statusBox({ text: t(`canvas.fault.${fault}`), tone: 'bad' }, { ...scale, label: size }),
          fault === null &&
            partFaultOn(trace, reading.sinceUs - 1, kubelet) !== null &&
            bold(t('form.runtimes.restarted'), size, TONES.good),
        ),
      ),
      gapBox(sketch, 4.6),
      crossFlow(
        sketch,
        { grow: 1, gap: scale.subject * (isNarrow ? 1.4 : 2) },
        file,
        runtime,
        podBlock(
          { ...formPodOf(own.pod, reading), state, isSubject: false, evidence: own.onNode },
          scale,
          note,
          {
            grow: 1,
            padding: scale.gap,
          },
        ),
      ),
    ),
    isNarrow && nodeTitle(own.node, scale.subject),
  );
}

function drawPort(sketch: Sketch, kubelet: string, isOpen: boolean): void {
  const [server, box, { scale, isNarrow }] = [sketch.rectOf('apiserver'), sketch.rectOf(kubelet), sketch];
  const port = row(
    { padding: 3, paint: surface(isOpen ? INK : TONES.bad) },
    code(`:${KUBELET_PORT}`, scale.subject, GROUND),
  );
  const at = isNarrow
    ? point(lerp(box.x, server.x + server.width, LANES.request), box.y)
    : point(box.x, lerp(Math.max(server.y, box.y), bottomOf(server), LANES.request));
  sketch.place('port', port, at, isNarrow ? [0.5, 0] : [0, 0.5]);
}

type Look = Omit<Connector, 'evidence'>;

/** The request's way, and then the response's. Only the one that the step is about has trails. */
function drawCall({ t }: Reading, own: PodOnNode, { kind, outcome, legs }: Call, sketch: Sketch): void {
  const [kubelet, isLogs] = [partId(`kubelet/${own.node}`), kind === 'logs'];
  const source = isLogs ? 'log-file' : partId(own.runtime);
  const isReturning = isLogs && outcome === 'answered';
  const trail = (index: number, verb: string, colour: string): Look => ({
    colour,
    verb: sketch.isNarrow ? '' : verb,
    turn: { index, count: 3 },
    cargo: envelope(`packet:${index}`, colour, sketch.scale.label),
  });
  const draw = (hop: HopEvent | undefined, from: string, to: string, look: Look) =>
    hop && connect(sketch, from, to, { ...look, evidence: observed(hop) });
  const request = (index: number) =>
    isReturning
      ? { colour: REQUEST_COLOUR, verb: t('form.stream.request') }
      : trail(index, kind, REQUEST_COLOUR);
  draw(legs.apiserver.request, 'client', 'apiserver', { ...request(0), at: LANES.request });
  draw(legs.kubelet.request, 'apiserver', kubelet, {
    ...request(1),
    at: LANES.request,
    fails: outcome === 'failed',
  });
  if (outcome === 'failed')
    draw(legs.apiserver.response, 'apiserver', 'client', {
      ...trail(2, t('form.stream.error'), TONES.bad),
      at: LANES.response,
    });
  if (outcome === 'failed' || outcome === 'pending') return;
  const response = (index: number, verb: string) =>
    isReturning
      ? trail(index, verb, TONES.good)
      : { colour: TONES.good, verb: sketch.isNarrow ? '' : t('form.stream.output') };
  draw(legs.kubelet.response, kubelet, 'apiserver', {
    ...response(1, t('form.stream.lines')),
    at: LANES.response,
  });
  draw(legs.apiserver.response, 'apiserver', 'client', {
    ...response(2, t('form.stream.lines')),
    at: LANES.response,
  });
  if (isLogs) {
    draw(legs.runtime.response, source, kubelet, response(0, t('form.usage.read')));
    return;
  }
  draw(legs.runtime.request, kubelet, source, { ...request(2), at: 0.3 });
  draw(legs.runtime.response, source, kubelet, { colour: TONES.good, at: 0.75 });
  draw(legs.runtime.request, source, podId(own.key), {
    colour: REQUEST_COLOUR,
    verb: sketch.isNarrow ? '' : t('form.stream.run'),
    at: 0.1,
  });
}

export const streamForm = defineForm(declaration, (reading) => {
  const { trace, us, t } = reading;
  const own = podOnNode(reading);
  if (!own?.runtime) return undefined;
  const [call, kubelet] = [
    reading.has('hide:call') ? undefined : callOf(reading, own),
    `kubelet/${own.node}`,
  ];
  const isUp = partFaultOn(trace, us, kubelet) === null;
  const shown = focusedOn(own, ({ name }) => name === call?.container);
  const line = trace.logsOf(`${own.key}/${shown.main.name}`, us).at(-1);
  const lookup = latestHop(
    reading,
    ({ wire, role, label }) => wire === 'etcd' && role === 'request' && label.endsWith(own.key),
  );
  const heartbeat = latestHop(
    reading,
    (hop) => hop.from === kubelet && isWrite(hop) && hop.subject.startsWith('leases.'),
  );
  return (sketch) => {
    const { isNarrow } = sketch;
    sketch.fill(
      flow(
        sketch,
        {},
        clientsBox(reading, call, sketch),
        gapBox(sketch, 6.4, 3.4),
        nodeBox(reading, shown, sketch),
      ),
    );
    drawPort(sketch, partId(kubelet), isUp);
    connect(sketch, 'apiserver', 'etcd', { evidence: observedAll([lookup]) });
    const output = (verb: string) => ({
      colour: own.colour,
      evidence: observedAll([line]),
      verb: isNarrow || !line ? '' : verb,
      at: 0.55,
    });
    // The output of `exec` bypasses the log.
    if (call?.kind !== 'exec' && !reading.has('hide:states')) {
      connect(sketch, podId(own.key), partId(own.runtime), output('stdout'));
      connect(sketch, partId(own.runtime), 'log-file', output(t('form.security.write')));
    }
    if (isUp && heartbeat)
      connect(sketch, partId(kubelet), 'apiserver', {
        colour: 'var(--t2)',
        evidence: observed(heartbeat),
        verb: t('form.stream.heartbeat'),
        at: isNarrow ? 0.02 : LANES.heartbeat,
      });
    if (call) drawCall(reading, own, call, sketch);
  };
});
