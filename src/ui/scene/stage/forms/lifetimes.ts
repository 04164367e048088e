/** When each of a Pod's containers has run, on one time axis. */
import type { ContainerRow } from '../../../../protocol/view-state.ts';
import { point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { PodSample } from '../../../trace/kubelet/pod-history.ts';
import { bold, code, LINE, QUIET, surface, word } from '../shapes/basics.ts';
import { blockLook } from '../things/pod.ts';
import { outcomeMark, SECOND_IN_US } from './parts.ts';
import { ANCHORS, type Sketch } from './sketch.ts';

/** Older runs would be too thin to see. */
const SPAN_MAX_IN_US = 120 * SECOND_IN_US;

interface Run {
  readonly state: 'ready' | 'terminating';
  readonly fromUs: number;
  toUs: number;
  exitCode?: number | undefined;
}

function stateOf(row: ContainerRow | undefined): Run['state'] | undefined {
  if (row?.state !== 'Running') return undefined;
  return row.stopping && row.stopping.phase !== 'turn' ? 'terminating' : 'ready';
}

function runsOf(samples: readonly PodSample[], name: string, endUs: number): readonly Run[] {
  const runs: Run[] = [];
  let open: Run | undefined;
  for (const { atUs, row, presence } of samples) {
    const own = row.containers.find((one) => one.name === name);
    const state = presence === 'gone' ? undefined : stateOf(own);
    if (open?.state === state) continue;
    if (open) Object.assign(open, { toUs: atUs, exitCode: state ? undefined : own?.exit?.code });
    open = state && { state, fromUs: atUs, toUs: endUs };
    if (open) runs.push(open);
  }
  return runs;
}

export function drawLifetimes(
  sketch: Sketch,
  samples: readonly PodSample[],
  names: readonly string[],
  colour: string,
  us: number,
  t: Translate,
): void {
  const { scale } = sketch;
  const area: Rect = sketch.rectOf('lifetimes');
  const last = samples.at(-1);
  const endUs = last?.presence === 'gone' ? last.atUs : us;
  const lanes = names.map((name) => ({ name, runs: runsOf(samples, name, endUs) }));
  const fromUs = Math.max(endUs - SPAN_MAX_IN_US, lanes[0]?.runs[0]?.fromUs ?? endUs);
  const spanInUs = Math.max(10 * SECOND_IN_US, endUs - fromUs);
  const [left, pitch] = [area.x + scale.label * 8, (area.height - scale.label * 1.3) / lanes.length];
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
      if (exitCode !== undefined)
        sketch.label(
          `${id}:exit`,
          { ...outcomeMark(exitCode === 0, pitch * 0.8), cue: 0.5 },
          point(xOf(toUs), y),
        );
    }
  }
  const bottom = area.y + area.height;
  sketch.place(
    'life:start',
    word(t('form.alert.seconds', { n: 0 }), scale.label, QUIET),
    point(left, bottom),
    [0, 1],
  );
  sketch.place(
    'life:end',
    word(t('form.alert.seconds', { n: Math.round(spanInUs / SECOND_IN_US) }), scale.label, QUIET),
    point(xOf(fromUs + spanInUs), bottom),
    [1, 1],
  );
}
