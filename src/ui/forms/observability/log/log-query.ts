/** The latest command that reads logs, and where its answer comes from. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Box } from '../../../diagram/box.ts';
import { bottomOf, centreOf, clamp, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { latestCommandContaining } from '../../../trace/terminal-commands.ts';
import { APISERVER, KUBECTL } from '../../../cluster-model/components/topology.ts';
import { bold, code, INK, type Scale, TONES, word } from '../../../shapes/basics.ts';
import { panel, standsFor } from '../../parts/panels.ts';
import type { Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

function terminalBox(
  reading: Reading,
  scale: Scale,
): { readonly box: Box; readonly source: string; readonly isFailure: boolean } | undefined {
  const { trace, us, t } = reading;
  const command = latestCommandContaining(trace, us, '');
  if (command === undefined) return undefined;
  const output = command.output
    .map(({ text }) => text)
    .join('\n')
    .trim();
  const [count, isFailure] = [
    /"count":\d+/.exec(output)?.[0],
    command.output.some(({ stream }) => stream === 'stderr'),
  ];
  const lines = count
    ? [t('form.log.matches', { n: Number(count.split(':')[1]) })]
    : isFailure
      ? [/\(\w+\)/.exec(output)?.[0] ?? output, output.split('): ').at(-1)?.split(' in ')[0] ?? '']
      : output.split('\n').slice(0, 3);
  return {
    isFailure,
    source: count ? 'elasticsearch' : 'log-file',
    box: panel(
      { gap: 2, target: standsFor(KUBECTL) },
      scale,
      code(
        `$ ${count ? `curl …/${command.prompt.text.split('/').at(-1)}` : elide(command.prompt.text, 28)}`,
        scale.label,
      ),
      ...(reading.has('hide:output') ? ['?'] : lines).map((line) => ({
        ...code(elide(line, 28), scale.subject, isFailure ? TONES.bad : INK),
        cue: 0.7,
      })),
    ),
  };
}

const ARROW = { colour: REQUEST_COLOUR, width: 3, hasArrow: true } as const;

/** From the file through the kubelet and kube-apiserver to the terminal. */
function drawRelay(sketch: Sketch, terminal: Box, file: Rect, top: number, node: string): void {
  const { scale } = sketch;
  const y = top + terminal.height / 2;
  const hop = (name: string, note = '') =>
    panel({ gap: 0 }, scale, bold(name, scale.subject), note !== '' && word(note, scale.label, 'var(--t2)'));
  let last = sketch.place('relay:kubelet', hop('kubelet', node), point(centreOf(file).x, y));
  sketch.wire('relay', [point(centreOf(file).x, bottomOf(file)), point(centreOf(file).x, last.y)], {
    ...ARROW,
    span: [0.3, 0.42],
  });
  for (const [i, box] of [hop(APISERVER), terminal].entries()) {
    const next = sketch.place(
      i === 0 ? 'apiserver' : 'client',
      box,
      point(rightOf(last) + scale.subject * 2.4, y),
      ANCHORS.left,
    );
    sketch.wire(`relay:${i}`, [point(rightOf(last), y), point(next.x, y)], {
      ...ARROW,
      span: [0.44 + 0.13 * i, 0.56 + 0.13 * i],
    });
    last = next;
  }
}

/** Returns whether the followed line still has room beside it. */
export function drawTerminal(sketch: Sketch, reading: Reading, top: number): boolean {
  const terminal = terminalBox(reading, sketch.scale);
  if (terminal === undefined) return true;
  const { box, source, isFailure } = terminal;
  const { area, isNarrow } = sketch;
  const from = sketch.rectOf('log-file');
  if (source === 'log-file' && !isFailure && !isNarrow) {
    drawRelay(
      sketch,
      box,
      from,
      top,
      reading.t('form.log.on', { node: reading.cluster.index.get<Pod>(reading.key)?.spec.nodeName ?? '' }),
    );
    return false;
  }
  if (isFailure && !isNarrow) {
    const { scale } = sketch;
    const y = top + box.height / 2;
    const server = sketch.place(
      'apiserver',
      panel({}, scale, bold(APISERVER, scale.label)),
      point(area.x, y),
      ANCHORS.left,
    );
    const client = sketch.place('client', box, point(rightOf(server) + scale.subject * 1.8, y), ANCHORS.left);
    sketch.wire('error', [point(rightOf(server), y), point(client.x, y)], { ...ARROW, colour: TONES.bad });
    return true;
  }
  const x = clamp(centreOf(from).x, area.x + box.width / 2, rightOf(area) - box.width / 2);
  sketch.place(isFailure ? 'client' : 'search', box, point(x, top), ANCHORS.top);
  return !isNarrow;
}

/** From the stored line to the search that counts it. */
export function drawMatch(sketch: Sketch): void {
  const [search, line] = ['search', 'line'].map((id) => sketch.items.find((item) => item.id === id)?.rect);
  if (search === undefined || line === undefined) return;
  const { y } = centreOf(search);
  sketch.wire('match', [point(line.x, y), point(rightOf(search), y)], { ...ARROW, span: [0.35, 0.7] });
}
