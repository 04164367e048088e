/** What the command could not write. It is drawn outside etcd, on a branch from the stage that has rejected it. */
import { counted, observed } from '../../../protocol/evidence.ts';
import { type Box, row } from '../../diagram/box.ts';
import { point, type Point } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { bold, code, failureMark, GROUND, inkOf, surface, TONES, word } from '../../shapes/basics.ts';
import { gateBox, GATES } from '../../shapes/control-plane/apiserver.ts';
import { ANCHORS, type Sketch } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { requestModelOf } from '../../trace/api-requests/request-model.ts';
import { times } from './path.ts';
import type { Outcome } from './pieces.ts';
import { shortKindOf } from './result.ts';

const [GATES_INSET, GATE_GAP] = [22, 4];
const LETTERS_MAX = 30;

export function rejectedBox({ verdict: { refusal }, path, t }: Outcome, size: number): Box | undefined {
  const objects = refusal?.objects.filter(({ isSent }) => isSent === refusal.code > 0) ?? [];
  const [first, n, ink] = [objects[0], objects.length, inkOf(TONES.bad)];
  if (!refusal || !first) return undefined;
  const isAlike = objects.every(({ kind }) => kind === first.kind);
  const kind = elide(isAlike ? shortKindOf(first.kind) : t('stage.kinds.mixed'), 20);
  const paint = surface(GROUND, { stroke: TONES.bad, strokeWidth: 1.6, isDashed: true });
  const evidence = n > 1 ? counted(objects) : first.evidence;
  return row(
    { id: 'rejected-object', evidence, gap: 6, padding: [3, 8], paint, cue: spanOf(0, path.count)[1] },
    failureMark(size),
    word(times(kind, n), size, 'var(--t2)'),
    n === 1 && code(elide(first.name, LETTERS_MAX - kind.length), size, ink),
    bold(
      refusal.code > 0
        ? t('replay.outcome.refusedWith', { code: String(refusal.code) })
        : t('replay.outcome.unknownKind'),
      size,
      ink,
    ),
  );
}

/** The index of the gate that has rejected a request. Validation and storage are behind the last. */
function failedGateOf({ verdict: { refusal }, cluster: { trace } }: Outcome): number | undefined {
  if (refusal?.request === undefined) return undefined;
  const { steps } = requestModelOf(trace, refusal.request, trace.frontierUs);
  const [step = ''] = Object.entries(steps).find(([, state]) => state === 'failed') ?? [];
  const index = GATES.findIndex((gate) => step.endsWith(gate));
  return index < 0 ? GATES.length : index;
}

/** `start` is where the client's line enters kube-apiserver, and `y` the height of the rejected object. */
export function drawGates(sketch: Sketch, start: Point, y: number, outcome: Outcome): void {
  const [{ label }, failed] = [sketch.scale, failedGateOf(outcome)];
  const gates = GATES.map((id, i) => gateBox(id, i === failed ? 'bad' : 'good', label - 3));
  const { width } = gates[0] as Box;
  const evidence = observed(outcome.verdict.refusal?.request ?? outcome.writes[0].request);
  const all = row({ gap: GATE_GAP, evidence }, ...gates, failed === GATES.length && failureMark(width));
  sketch.label('gates', all, point(start.x + GATES_INSET, start.y), ANCHORS.left);
  const box = rejectedBox(outcome, label);
  if (box === undefined) return;
  // A document of an unknown kind never reaches kube-apiserver.
  const x = start.x + (failed === undefined ? -9 : GATES_INSET + failed * (width + GATE_GAP) + width / 2);
  const points = [point(x, start.y), point(x, y), point(start.x + 6, y)];
  sketch.wire('rejected', points, {
    colour: TONES.bad,
    width: 3,
    evidence: box.evidence,
    isHeadless: true,
    span: spanOf(0, outcome.path.count),
  });
  sketch.label('rejected', box, point(start.x + 6, y), ANCHORS.left);
}
