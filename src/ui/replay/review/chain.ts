/** A chain of reasoning, from the top down: from a user to a rule, or from a ServiceAccount to its token. */
import { allOf, type Evidence } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { centred, clipped, code, GROUND, icon, inkOf, QUIET, tint, TONES } from '../../shapes/basics.ts';
import type { ChainLink } from '../../shapes/poses/pose.ts';
import { type Contents, fullest, type Room } from '../parts/answer.ts';
import { lettersIn } from '../read/records.ts';

const API_COLOUR = 'var(--w-http)';
const WIDTH_MAX = 440;
const RECORD = /^(?:(?:Cluster)?Role(?:Binding)?|ServiceAccount)$/;

export interface Step extends ChainLink {
  /** The key of its lines in the output. Empty for the output as a whole. */
  readonly key?: string;
  /** It stands beside the one above, and does not follow from it. */
  readonly isSibling?: boolean;
  /** The stored object that it stands for. */
  readonly record?: Evidence;
}

const colourOf = ({ isMissing }: Step): string => (isMissing ? TONES.bad : API_COLOUR);

function stepBox(
  step: Step,
  index: number,
  { width, size, scale }: Room,
  height: number,
  response: Evidence,
): Box {
  const { kind, name, isMissing, record = response } = step;
  const colour = colourOf(step);
  const inner = width - 2 * scale.padding - 8;
  const title = clipped(kind, Math.min(size, scale.label), inner * 0.45, 'var(--t2)');
  return row(
    {
      id: `link:${index}`,
      evidence: record,
      padding: [1, scale.padding],
      height,
      paint: {
        kind: RECORD.test(kind) ? 'paper' : 'rect',
        radius: 8,
        fill: isMissing ? GROUND : tint(colour),
        stroke: colour,
        strokeWidth: 2,
        isDashed: isMissing,
      },
    },
    title,
    SPACER,
    code(elide(name, lettersIn(inner - title.width - 8, size)), size, inkOf(colour)),
    row({ width: 8 }),
  );
}

/** `isJudged` puts a check mark or a cross on each joint. */
function jointBox(above: Step, below: Step, isJudged: boolean, height: number): Box {
  if (below.isSibling) return row({ height: 5 });
  const isBroken = above.isMissing || below.isMissing;
  if (!isJudged || height < 14)
    return centred(
      {},
      row({ width: 3, height, paint: { kind: 'rect', fill: isBroken ? TONES.bad : QUIET } }),
    );
  return centred(
    { height },
    icon(isBroken ? 'cross' : 'good', height - 3, isBroken ? TONES.bad : TONES.good),
  );
}

/** The response, and the stored objects that its lines come from. */
export const citeAnswer = (steps: readonly Step[], response: Evidence): Evidence =>
  allOf(response, ...steps.flatMap(({ key, record }) => (key !== undefined && record) || []));

/** `verdict` is the colour of a yes or a no. */
export function chainContents(
  steps: readonly Step[],
  verdict: string | undefined,
  room: Room,
  response: Evidence,
): Contents {
  const evidence = citeAnswer(steps, response);
  const links = steps.flatMap((step, i) =>
    step.key === undefined
      ? []
      : { from: `link:${i}`, keys: step.key ? [step.key] : [], colour: verdict ?? colourOf(step), evidence },
  );
  const own = { ...room, width: Math.min(room.width, WIDTH_MAX) };
  return fullest(7, room, (level) => ({
    box: column(
      { justify: 'centre', padding: [0, (room.width - own.width) / 2] },
      ...steps.flatMap((step, i) => [
        i > 0 && jointBox(steps[i - 1] as Step, step, verdict !== undefined, 2 + level * 4),
        stepBox(step, i, own, room.size * 1.25 + level * 3.5, response),
      ]),
    ),
    links,
  }));
}
