/** The latest command that reads logs, and where its answer comes from. */
import { readJson } from '../../../../kube/json/json-text.ts';
import { isObject } from '../../../../kube/json/value.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { kubeletCallOf, type KubeletCall } from '../../parts/kubelet-call.ts';
import { latestHop } from '../../parts/sources.ts';
import { observed, observedAll } from '../../../../protocol/evidence.ts';
import type { Box } from '../../../diagram/box.ts';
import { centreOf, clamp, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { urlPathOfLabel } from '../../../trace/hop-path.ts';
import { latestCommand, type ReportedCommand } from '../../../trace/latest-command.ts';
import { APISERVER, KUBECTL } from '../../../cluster-model/components/topology.ts';
import { bold, code, INK, type Scale, TONES, word } from '../../../shapes/basics.ts';
import { connect } from '../../parts/connect.ts';
import { addonsAt, panel, standsFor } from '../../parts/panels.ts';
import type { Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const LINES_MAX = 3;

interface Terminal {
  readonly box: Box;
  readonly source: string;
  readonly isFailure: boolean;
  /** The last response that the command got. */
  readonly response: HopEvent | undefined;
}

interface Search {
  readonly request: HopEvent;
  readonly count: number;
}

/** A command in a container has asked Elasticsearch for a count, and printed the response. */
function searchOf(
  reading: Reading,
  { prompt, programs }: ReportedCommand,
  output: string,
): Search | undefined {
  if (!programs.some(({ command }) => command === 'kubectl exec')) return undefined;
  const members = addonsAt(reading, 'elasticsearch');
  const request = latestHop(
    reading,
    ({ id, to, label }) =>
      id > prompt.id && members.includes(to) && urlPathOfLabel(label).endsWith('/_count'),
  );
  const body = readJson(output);
  const count = 'value' in body && isObject(body.value) ? body.value['count'] : undefined;
  return request && typeof count === 'number' ? { request, count } : undefined;
}

function linesOf({ t }: Reading, output: string, isFailure: boolean): readonly string[] {
  if (isFailure)
    return [/\(\w+\)/.exec(output)?.[0] ?? output, output.split('): ').at(-1)?.split(' in ')[0] ?? ''];
  const all = output.split('\n');
  return all.length > LINES_MAX
    ? [...all.slice(0, LINES_MAX - 1), t('form.log.moreLines', { n: all.length - LINES_MAX + 1 })]
    : all;
}

function terminalBox(reading: Reading, scale: Scale): Terminal | undefined {
  const { trace, us, t } = reading;
  const command = latestCommand(trace, us);
  if (command === undefined) return undefined;
  const output = command.output
    .map(({ text }) => text)
    .join('\n')
    .trim();
  const search = searchOf(reading, command, output);
  const logs = command.programs.findLast((program) => program.command === 'kubectl logs');
  if (!search && !logs) return undefined;
  const isFailure = !search && logs?.exitCode === 1;
  const lines = search ? [t('form.log.matches', { n: search.count })] : linesOf(reading, output, isFailure);
  return {
    isFailure,
    response: latestHop(
      reading,
      ({ id, to, role }) => to === KUBECTL && role === 'answer' && id > command.prompt.id,
    ),
    source: search ? 'elasticsearch' : 'log-file',
    box: panel(
      {
        gap: 2,
        evidence: observed(command.prompt, search?.request, ...command.output),
        target: standsFor(KUBECTL),
      },
      scale,
      code(
        `$ ${search ? `curl …/${command.prompt.text.split('/').at(-1)}` : elide(command.prompt.text, 28)}`,
        scale.label,
      ),
      ...(reading.has('hide:output') ? ['?'] : lines).map((line) => ({
        ...code(elide(line, 28), scale.subject, isFailure ? TONES.bad : INK),
        cue: 0.7,
      })),
    ),
  };
}

const ARROW = { colour: REQUEST_COLOUR, width: 3 } as const;

/** From the file through the kubelet and kube-apiserver to the terminal. */
function drawRelay(sketch: Sketch, terminal: Box, top: number, note: string, call: KubeletCall): void {
  const { scale } = sketch;
  const kubelet = panel(
    { gap: 0 },
    scale,
    bold('kubelet', scale.subject),
    word(note, scale.label, 'var(--t2)'),
  );
  const server = panel({}, scale, bold(APISERVER, scale.subject));
  const at = point(centreOf(sketch.rectOf('log-file')).x, top + terminal.height / 2);
  const placeAfter = (last: Rect, id: string, box: Box) =>
    sketch.place(id, box, point(rightOf(last) + scale.subject * 2.4, at.y), ANCHORS.left);
  placeAfter(placeAfter(sketch.place('relay:kubelet', kubelet, at), 'apiserver', server), 'client', terminal);
  connect(sketch, 'log-file', 'relay:kubelet', {
    ...ARROW,
    id: 'relay',
    evidence: observedAll([call.runtime.response]),
    span: [0.3, 0.42],
  });
  connect(sketch, 'relay:kubelet', 'apiserver', {
    ...ARROW,
    id: 'relay:0',
    evidence: observedAll([call.kubelet.response]),
    span: [0.44, 0.56],
  });
  connect(sketch, 'apiserver', 'client', {
    ...ARROW,
    id: 'relay:1',
    evidence: observedAll([call.apiserver.response]),
    span: [0.57, 0.69],
  });
}

/** Returns whether the followed line still has room beside it. */
export function drawTerminal(sketch: Sketch, reading: Reading, top: number): boolean {
  const terminal = terminalBox(reading, sketch.scale);
  if (terminal === undefined) return true;
  const { box, source, isFailure, response } = terminal;
  const { area, isNarrow } = sketch;
  const from = sketch.rectOf('log-file');
  if (source === 'log-file' && !isFailure && !isNarrow) {
    const node = reading.cluster.index.get<Pod>(reading.key)?.spec.nodeName ?? '';
    const call = kubeletCallOf(reading, reading.key, Number.POSITIVE_INFINITY);
    drawRelay(sketch, box, top, reading.t('form.log.on', { node }), call);
    return false;
  }
  if (isFailure && !isNarrow) {
    const { scale } = sketch;
    const y = top + box.height / 2;
    const server = panel({}, scale, bold(APISERVER, scale.label));
    const at = sketch.place('apiserver', server, point(area.x, y), ANCHORS.left);
    sketch.place('client', box, point(rightOf(at) + scale.subject * 1.8, y), ANCHORS.left);
    connect(sketch, 'apiserver', 'client', {
      ...ARROW,
      id: 'error',
      evidence: observedAll([response]),
      colour: TONES.bad,
    });
    return true;
  }
  const x = clamp(centreOf(from).x, area.x + box.width / 2, rightOf(area) - box.width / 2);
  sketch.place(isFailure ? 'client' : 'search', box, point(x, top), ANCHORS.top);
  return !isNarrow;
}

/** From the stored line to the search that counts it. */
export function drawMatch(sketch: Sketch): void {
  const evidence = sketch.items.find(({ parent }) => parent === 'search')?.evidence;
  if (evidence && sketch.items.some(({ id }) => id === 'line'))
    connect(sketch, 'line', 'search', { ...ARROW, id: 'match', evidence, span: [0.35, 0.7] });
}
