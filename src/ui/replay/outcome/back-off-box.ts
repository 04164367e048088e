/** The kubelet's waits between the restarts of a crash loop, as bars to scale. */
import { allOf, type Evidence } from '../../../protocol/evidence.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, INK, inkOf, type Scale, surface, tint, TONES } from '../../shapes/basics.ts';
import { panelPaint } from '../../shapes/things/panel.ts';
import type { CrashLoop } from '../../story/writes/crash-loop.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';

const PADDING = 8;
const GAP = 6;
const BAR = surface(tint(TONES.warning, 0.35), { stroke: TONES.warning, radius: 3 });

export function backOffBox({ backOffs }: CrashLoop, width: number, { label }: Scale, t: Translate): Box {
  const longestInUs = Math.max(...backOffs.map(({ lengthInUs }) => lengthInUs));
  const textOf = (inUs: number) =>
    bold(t('stage.seconds', { seconds: Math.round(inUs / SECOND_IN_US) }), label, INK);
  const room = width - 2 * PADDING - GAP - textOf(longestInUs).width;
  const bars = backOffs.map(({ lengthInUs, evidence }) =>
    row(
      { gap: GAP, evidence },
      row({ width: (room * lengthInUs) / longestInUs, height: label - 2, paint: BAR }),
      textOf(lengthInUs),
    ),
  );
  return column(
    {
      id: 'back-off',
      evidence: allOf(...(backOffs.map(({ evidence }) => evidence) as [Evidence, ...Evidence[]])),
      padding: [5, PADDING],
      align: 'start',
      paint: panelPaint({}),
    },
    bold(t('replay.outcome.backOff'), label, inkOf(TONES.warning)),
    ...bars,
  );
}
