/** The forms of a node that have a track. */

import { type Box, type Child, column, firstFitting, row, SPACER } from '../../diagram/box.ts';
import { nodeNameOfPart, partRoleOf } from '../../narration/captions/caption-names.ts';
import type { TrackedNode } from '../poses/close-up-pose.ts';
import type { Emphasis } from '../poses/cluster-pose.ts';
import type { PodView } from '../poses/pose.ts';
import { nodeTitle } from '../things/node.ts';
import { bold, clipped, icon, INK, LINE, QUIET, type Scale, SMALL, surface, word } from '../basics.ts';
import { partId, wrappedNote } from '../card.ts';
import { slipBox } from '../cargo.ts';
import type { IconName } from '../icons.ts';
import { fittedNote, nodeOptions, type NodeStyle, smallPods } from './node.ts';
import { trackBox } from './track.ts';

/** `full` has its programs, and `line` has the name beside the track. */
export type TrackedForm = 'full' | 'low' | 'line';

export const trackInsetOf = ({ padding }: Scale): number => padding * 1.3;

export const programBox = (part: string, symbol: IconName, size: number, isLit: boolean): Box =>
  row(
    {
      id: partId(part),
      gap: size * 0.35,
      padding: [size * 0.3, size * 0.5],
      target: { kind: 'part', id: part, label: `${partRoleOf(part)} (${nodeNameOfPart(part)})` },
      paint: surface('var(--s3)', {
        radius: size / 2,
        stroke: isLit ? 'var(--now)' : LINE,
        strokeWidth: isLit ? 1.8 : 1,
      }),
    },
    icon(symbol, size, isLit ? INK : 'var(--t2)'),
    word(partRoleOf(part), size, isLit ? INK : 'var(--t2)'),
  );

const guessBox = ({ guess }: TrackedNode, { label }: Scale): Child =>
  guess !== undefined &&
  row(
    { padding: [1, 9], paint: surface('var(--now)', { radius: label }) },
    bold(guess, label, 'var(--nowink)'),
  );

function programsBox(
  { name, runtime, remark, agent, received }: TrackedNode,
  { label }: Scale,
  width: number,
): Box {
  const kubelet = programBox(`kubelet/${name}`, 'kubelet', label, agent !== undefined);
  const both = row(
    {},
    kubelet,
    ...(runtime === ''
      ? []
      : [
          row({ width: label, height: 1.5, paint: surface(LINE) }),
          programBox(`${runtime}/${name}`, 'container', label, false),
        ]),
  );
  if (remark === undefined) return both.width <= width ? both : row({}, kubelet);
  const note = (size: number) =>
    remark.tone === 'plain'
      ? clipped(remark.text, size, width, agent ? 'var(--now)' : QUIET)
      : wrappedNote(remark, size, width);
  const forms = [
    ...(received
      ? [label, label - 1, SMALL.label].map((size) =>
          row({ gap: 6 }, kubelet, note(Math.max(SMALL.label, size)), slipBox(received, label + 2)),
        )
      : []),
    ...(remark.tone === 'plain' ? [] : [row({ gap: 10 }, both, note(label))]),
    row({ gap: 10 }, kubelet, note(label)),
    column({ align: 'start' }, kubelet, note(SMALL.label)),
  ];
  return firstFitting(forms, { width }, (form) => form);
}

/** Pods that take no room in the track are beside `start`, or else below it. */
export function withUnsized(
  start: Box,
  pods: readonly PodView[],
  width: number,
  style: Pick<NodeStyle, 'scale' | 'cue'>,
): Box {
  if (pods.length === 0) return start;
  const free = width - start.width - 8;
  return free < 60
    ? column({ gap: 3 }, start, smallPods(pods, 'dot', width, style))
    : row({ gap: 8 }, start, smallPods(pods, pods.length * 29 <= free ? 'tile' : 'dot', free - 8, style));
}

export function trackedNodeBox(
  node: TrackedNode,
  form: TrackedForm,
  emphasis: Emphasis,
  { scale, width: outer, cue }: NodeStyle,
): Box {
  const { name, notes, track, capacity, unsized, remark } = node;
  const inset = trackInsetOf(scale);
  const width = outer - 2 * inset;
  const own = {
    ...nodeOptions(node, {
      emphasis: node.guess ? 'subject' : emphasis,
      isBroken: [...notes, remark].some((note) => note?.tone === 'bad'),
    }),
    width: outer,
    grow: 1,
  };
  const colour = emphasis === 'muted' ? QUIET : INK;
  const marks = [
    form !== 'full' && unsized.length > 0 && smallPods(unsized, 'dot', 45, { scale, cue }),
    notes[0] && wrappedNote(notes[0], SMALL.label, 0),
  ];
  if (form === 'line') {
    const title = row(
      { gap: 4, width: scale.label * 4.5 },
      nodeTitle(name, scale.label, { colour, hasIcon: false, lettersMax: 9 }),
      ...marks,
    );
    return row(
      { ...own, padding: [3, inset] },
      title,
      trackBox(name, track, { width: width - title.width, height: 24 }, SMALL, cue),
    );
  }
  const title = nodeTitle(name, width > 200 ? scale.subject : scale.label, { colour });
  const named = [marks[0], ...notes.slice(0, 1).map((note) => fittedNote(note, width - title.width - 34))];
  const ends = [guessBox(node, scale) || (capacity !== '' && word(capacity, scale.label))];
  const headers = [named, marks].flatMap((remarks) =>
    [...ends, undefined].map((end) => row({ gap: 6 }, title, ...remarks, SPACER, end)),
  );
  return column(
    { ...own, padding: [scale.gap, inset], gap: scale.gap, justify: 'centre' },
    firstFitting(headers, { width }, (header) => header),
    trackBox(name, track, { width, height: scale.subject * (form === 'full' ? 2.7 : 2) }, scale, cue),
    form === 'full' && withUnsized(programsBox(node, scale, width), unsized, width, { scale, cue }),
  );
}
