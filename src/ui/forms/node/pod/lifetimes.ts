/** When each of a Pod's containers has run, on one time axis. */
import type { Container } from '../../../../kube/types/pod.ts';
import type { ContainerRow } from '../../../../protocol/view-state.ts';
import { point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { lastSegmentOf, SECOND_IN_US } from '../../../trace/hop-search.ts';
import type { PodSample } from '../../../trace/kubelet/pod-history.ts';
import { bold, centred, code, LINE, surface, tint, TONES, word } from '../../../shapes/basics.ts';
import { blockLook } from '../../../shapes/things/pod.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { outcomeMark } from '../../parts/marks.ts';

/** Older runs would be too thin to see. */
const SPAN_MAX_IN_US = 120 * SECOND_IN_US;
const SPAN_MIN_IN_SECONDS = 10;

interface Run {
  readonly state: 'ready' | 'terminating';
  readonly fromUs: number;
  toUs: number;
  exitCode?: number | undefined;
}

export function runStateOf(row: ContainerRow | undefined): Run['state'] | undefined {
  if (row?.state !== 'Running') return undefined;
  return row.stopping && row.stopping.phase !== 'turn' ? 'terminating' : 'ready';
}

function runsOf(samples: readonly PodSample[], name: string, endUs: number): readonly Run[] {
  const runs: Run[] = [];
  let open: Run | undefined;
  for (const { atUs, row, presence } of samples) {
    const own = row.containers.find((one) => one.name === name);
    const state = presence === 'gone' ? undefined : runStateOf(own);
    if (open?.state === state) continue;
    if (open) Object.assign(open, { toUs: atUs, exitCode: state ? undefined : own?.exit?.code });
    open = state && { state, fromUs: atUs, toUs: endUs };
    if (open) runs.push(open);
  }
  return runs;
}

/** The start and length of each back-off. */
const waitsOf = (samples: readonly PodSample[], name: string): ReadonlyMap<number, number> =>
  new Map(
    samples.flatMap(({ row }) => {
      const { backoffUntilUs = 0, backoffInUs } = row.containers.find((one) => one.name === name) ?? {};
      return backoffInUs ? [[backoffUntilUs - backoffInUs, backoffInUs] as const] : [];
    }),
  );

const pitchOf = (sketch: Sketch, laneCount: number): number =>
  (sketch.rectOf('lifetimes').height - sketch.scale.label * 1.3) / laneCount;

function drawSpan(sketch: Sketch, id: string, words: string, colour: string, at: Rect): void {
  const label = bold(words, sketch.scale.label);
  const paint = surface(tint(colour, 0.25), { stroke: colour, isDashed: true });
  sketch.fill(centred({ id, paint }, label.width + at.height * 2 < at.width && label), at);
}

/** The seconds of a `sleep` that is the container's program or begins its script. Otherwise 0. */
function firstSleepOf(container: Container | undefined): number {
  const [program = '', first = '', script = ''] = [...(container?.command ?? []), ...(container?.args ?? [])];
  const name = lastSegmentOf(program);
  if (name === 'sleep') return Number(first) || 0;
  const isScript = ['sh', 'bash'].includes(name) && first === '-c';
  return isScript ? Number(/^\s*sleep (\d+) *(?:[;\n]|&&|$)/.exec(script)?.[1] ?? 0) : 0;
}

/** On an empty axis: how long the first container's command sleeps, and a question for the others. */
export function drawExpectedRun(
  sketch: Sketch,
  containers: readonly Container[],
  colour: string,
  t: Translate,
): void {
  const n = firstSleepOf(containers[0]);
  if (n === 0) return;
  const pitch = pitchOf(sketch, containers.length);
  for (const [i, { name }] of containers.entries()) {
    const { x, y, width } = sketch.rectOf(`life:${name}:line`);
    const at = rect(x, y - pitch * 0.4, (width - pitch) * Math.min(1, n / SPAN_MIN_IN_SECONDS), pitch * 0.8);
    drawSpan(
      sketch,
      `expected:${name}`,
      i === 0 ? t('form.alert.seconds', { n }) : '?',
      i === 0 ? colour : LINE,
      at,
    );
  }
}

export function drawLifetimes(
  sketch: Sketch,
  samples: readonly PodSample[],
  containers: readonly Container[],
  colour: string,
  us: number,
  t: Translate,
): void {
  const { scale } = sketch;
  const area: Rect = sketch.rectOf('lifetimes');
  const last = samples.at(-1);
  const endUs = last?.presence === 'gone' ? last.atUs : us;
  const lanes = containers.map(({ name }) => ({ name, runs: runsOf(samples, name, endUs) }));
  const firstUs = Math.min(...lanes.map(({ runs }) => runs[0]?.fromUs ?? endUs));
  const fromUs = Math.max(endUs - SPAN_MAX_IN_US, firstUs);
  const spanInUs = Math.max(SPAN_MIN_IN_SECONDS * SECOND_IN_US, endUs - fromUs);
  const [left, pitch] = [area.x + scale.label * 8, pitchOf(sketch, lanes.length)];
  const xOf = (at: number) => left + ((rightOf(area) - left - pitch) * Math.max(0, at - fromUs)) / spanInUs;
  for (const [i, { name, runs }] of lanes.entries()) {
    const y = area.y + pitch * (i + 0.5);
    sketch.place(
      `life:${name}`,
      code(elide(name, 12), scale.label, 'var(--t2)'),
      point(area.x, y),
      ANCHORS.left,
    );
    sketch.paint(`life:${name}:line`, surface(LINE), rect(left, y, rightOf(area) - left, 1));
    for (const [start, length] of waitsOf(samples, name)) {
      const width = xOf(Math.min(endUs, start + length)) - xOf(start);
      const words = t('form.pod.backoff', { seconds: Math.round(length / SECOND_IN_US) });
      if (width > 0)
        drawSpan(
          sketch,
          `wait:${name}:${start}`,
          words,
          TONES.warning,
          rect(xOf(start), y - pitch * 0.35, width, pitch * 0.7),
        );
    }
    for (const { state, fromUs: start, toUs, exitCode } of runs.filter((run) => run.toUs >= fromUs)) {
      const id = `life:${name}:${start}`;
      sketch.paint(
        id,
        { ...blockLook({ state, isOutdated: false }, colour).paint, isGrowing: true },
        rect(xOf(start), y - pitch * 0.36, Math.max(4, xOf(toUs) - xOf(start)), pitch * 0.72),
      );
      const note = state === 'terminating' && bold(t('form.pod.stopping'), Math.max(13, scale.label - 3));
      if (note && note.width + pitch < xOf(toUs) - xOf(start))
        sketch.place(`${id}:name`, note, point(xOf(start) + 4, y), ANCHORS.left);
      // Of exits in quick succession, the last one is marked.
      const isCovered = runs.some(
        (run) => run.exitCode !== undefined && run.toUs > toUs && xOf(run.toUs) - xOf(toUs) < pitch * 0.8,
      );
      if (exitCode !== undefined && !isCovered)
        sketch.label(
          `${id}:exit`,
          { ...outcomeMark(exitCode === 0, pitch * 0.8), cue: 0.5 },
          point(xOf(toUs), y),
        );
    }
  }
  for (const [end, id] of ['life:start', 'life:end'].entries()) {
    const atUs = fromUs + end * spanInUs;
    const time = t('form.alert.seconds', { n: Math.round((atUs - firstUs) / SECOND_IN_US) });
    sketch.place(id, word(time, scale.label), point(xOf(atUs), area.y + area.height), [end, 1]);
  }
}
