/** How rules get into the kernels: a program on each node watches kube-apiserver and writes them. */
import type { HopEvent } from '../../../../protocol/trace.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { type Evidence, observed, observedAll } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { glide, ramp } from '../../../diagram/easing.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { bold, code, inkOf } from '../../../shapes/basics.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { recordPaint } from '../../../shapes/things/record.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { lastSegmentOf } from '../../../trace/hop-search.ts';
import { apiserverPanel } from '../../parts/panels.ts';
import { paper, servicePaper } from '../../parts/records.ts';
import { desiredRulesAt, rulesEvidenceAt } from '../kernel-tables.ts';
import { POLICY_COLOUR } from './kernel.ts';
import { drawTrail, pointOn } from './paths.ts';
import type { PacketStep } from './packet-step.ts';
import { type OpenNode, policyOf } from './picture.ts';
import { findRect, isSync, type Scene, station, WRITTEN } from './scene.ts';

const WATCHED = 0.6;
const ENDPOINTS_MAX = 3;

const colourOf = ({ step, colour }: Scene): string => (step.part === 'policy' ? POLICY_COLOUR : colour);

const changeOf = ({ isWriterDown, change }: OpenNode): HopEvent | undefined =>
  isWriterDown ? undefined : change;

const writeOf = ({ part }: PacketStep, { isWriterDown, policies, write }: OpenNode): Evidence | undefined =>
  isWriterDown || (part === 'policy' && policies.length === 0) ? undefined : write;

/** One label for the arrows of all nodes. A writer that started after the last change got the objects from a list. */
function verbBoxes(scene: Scene): readonly Child[] {
  const { rows, step, scale, progress, t, isStacked } = scene;
  const changes = rows.flatMap((open) => changeOf(open) ?? []);
  const watched = observedAll(changes.filter(({ role }) => role === 'event'));
  const verbBox = (i: number, verb: string, evidence: Evidence | undefined) =>
    evidence &&
    station(
      scene,
      `verb:${i}`,
      trailLabel(i, verb, colourOf(scene), scale, evidence),
      ramp(progress, i * WATCHED, i * WATCHED + 0.1),
    );
  const write = rows.map((open) => writeOf(step, open)).find(Boolean);
  return [
    verbBox(0, watched ? 'watch' : 'list', watched ?? observedAll(changes)),
    isStacked && verbBox(1, t('packet.write'), write),
  ];
}

/** kube-apiserver with the object that is watched, and a Service's current endpoints. */
export function sourceBox(scene: Scene): Box {
  const {
    scale,
    step: { part, service, us },
    reading: { trace },
    rows,
    isStacked,
  } = scene;
  const policy = policyOf(
    scene.step,
    rows.flatMap(({ policies }) => policies),
  );
  const [colour, endpoints] = [
    colourOf(scene),
    (service && desiredRulesAt(trace, service, us)?.endpoints) ?? [],
  ];
  const lines =
    endpoints.length > ENDPOINTS_MAX ? [...endpoints.slice(0, 2), `+${endpoints.length - 2}`] : endpoints;
  const content = isStacked ? [] : lines.map((line) => code(line, scale.label, inkOf(colour)));
  const record =
    part === 'policy'
      ? policy !== undefined &&
        paper(
          {
            key: policy,
            evidence: evidenceAt(trace, policy, us),
            kind: 'NetworkPolicy',
            name: lastSegmentOf(policy),
            colour,
          },
          scale,
        )
      : service &&
        servicePaper(
          { key: service.key, evidence: rulesEvidenceAt(trace, service.key, us) },
          colour,
          scale,
          ...content,
        );
  const server = isStacked ? apiserverPanel(scale, { note: record }) : apiserverPanel(scale, {}, record);
  const verbs = column({ gap: scale.gap, align: 'end' }, ...verbBoxes(scene));
  return isStacked
    ? row({}, row({ width: 16 }), server, SPACER, verbs)
    : row({}, column({ gap: scale.gap }, server, verbs), row({ width: scale.subject * 1.6 }));
}

export function drawWrite(scene: Scene, open: OpenNode): void {
  const { node } = open;
  const { sketch, step, progress, reading, isStacked } = scene;
  const [writer, kernel] = [findRect(scene, `proxy:${node}`), findRect(scene, `kernel:${node}`)];
  const evidence = writeOf(step, open);
  if (!writer || !kernel || !evidence) return;
  const [{ x, y }, colour] = [centreOf(writer), colourOf(scene)];
  const drawn = isSync(step) ? glide(progress, WATCHED, WRITTEN) : 1;
  const path = isStacked
    ? [point(x, bottomOf(writer)), point(x, kernel.y + 2)]
    : [point(rightOf(writer), y), point(kernel.x + 4, y)];
  drawTrail(scene, `write:${node}`, path, { colour, drawn, evidence });
  if (isStacked || drawn === 0) return;
  const verb = reading.t('packet.write');
  const box = isSync(step)
    ? trailLabel(1, verb, colour, sketch.scale, evidence)
    : bold(verb, sketch.scale.label, inkOf(colour));
  if (node === scene.rows.find((one) => writeOf(step, one))?.node)
    sketch.label(
      `write:${node}`,
      { ...box, evidence, opacity: drawn },
      point(kernel.x - 2, bottomOf(writer) + 3),
      [1, 0],
    );
}

export function drawWatch(scene: Scene, open: OpenNode): void {
  const { node } = open;
  const change = changeOf(open);
  const { sketch, progress, isStacked } = scene;
  const [server, card, writer] = [
    sketch.rectOf('apiserver'),
    sketch.rectOf(nodeId(node)),
    findRect(scene, `proxy:${node}`),
  ];
  if (!writer || !change) return;
  const [{ subject }, from, to] = [sketch.scale, centreOf(server), centreOf(writer)];
  const [x, y] = [card.x - (isStacked ? 14 : subject * 0.8), card.y - subject * 0.4];
  const path = isStacked
    ? [point(server.x, from.y), point(x, from.y), point(x, to.y), point(writer.x, to.y)]
    : [point(rightOf(server), from.y), point(x, from.y), point(x, y), point(to.x, y), point(to.x, writer.y)];
  const [colour, drawn] = [colourOf(scene), glide(progress, 0, WATCHED)];
  drawTrail(scene, `watch:${node}`, path, {
    colour,
    drawn,
    width: 3,
    isDotted: true,
    evidence: observed(change),
  });
  const copy = row({
    width: subject * 1.3,
    height: subject * 1.6,
    paint: recordPaint({ colour, isCopy: true }),
  });
  if (drawn > 0 && drawn < 1) sketch.label(`watch:${node}`, copy, pointOn(path, drawn));
}
