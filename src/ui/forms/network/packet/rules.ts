/** A Service's rules in a kernel: its address, and a switch with one track for each endpoint. */
import { type Box, column, row } from '../../../diagram/box.ts';
import type { Surface } from '../../../diagram/frame.ts';
import { bold, centred, code, GROUND, icon, inkOf, surface, tint, TONES } from '../../../shapes/basics.ts';
import { standsFor } from '../../parts/panels.ts';
import { capsuleBox, capsulesOf } from './capsule.ts';
import type { OpenNode, ShownRules } from './picture.ts';
import { type Scene, station, WRITTEN } from './scene.ts';

/** Endpoints flash this often before one is chosen. */
const FLASHES = 5;

const dashed = (colour: string): Surface =>
  surface(tint(colour), { stroke: colour, strokeWidth: 1.8, isDashed: true });

export const pill = ({ scale }: Scene, paint: Surface, ...content: readonly Box[]): Box =>
  row({ padding: [2, scale.gap + 1], gap: scale.gap, justify: 'centre', paint }, ...content);

export const rulesNowOf = ({ before, progress }: Scene, { node, rules }: OpenNode): ShownRules | undefined =>
  before && progress < WRITTEN ? before.get(node) : rules;

function isLit(
  { step: { connection, stream }, at }: Scene,
  { endpoints }: ShownRules,
  endpoint: string,
): boolean {
  if (connection === undefined || at('choose') === 0) return true;
  if (stream.length > 0) return stream.some(({ newDestination }) => newDestination === endpoint);
  const remaining = Math.floor((1 - at('choose')) * FLASHES);
  return (
    endpoint === endpoints[(endpoints.indexOf(connection.newDestination) + remaining) % endpoints.length]
  );
}

function endpointBox(scene: Scene, rules: ShownRules, endpoint: string): Box {
  const [{ subject, label }, ink] = [scene.scale, inkOf(scene.colour)];
  if (rules.stale.includes(endpoint))
    return {
      ...pill(scene, dashed(TONES.bad), icon('cross', label, TONES.bad), code(endpoint, subject, TONES.bad)),
      target: standsFor('packet:stale'),
    };
  return isLit(scene, rules, endpoint)
    ? pill(scene, surface(ink), code(endpoint, subject, GROUND))
    : pill(scene, surface(tint(scene.colour, 0.18)), code(endpoint, subject, ink));
}

function endpointBoxes(scene: Scene, rules: ShownRules | undefined): readonly Box[] {
  if (rules === undefined) return [];
  const { subject } = scene.scale;
  if (rules.endpoints.length === 0)
    return [pill(scene, dashed(TONES.bad), bold(scene.t('packet.noEndpoints'), subject, TONES.bad))];
  return [
    ...rules.endpoints.map((endpoint) => endpointBox(scene, rules, endpoint)),
    ...(rules.hiddenCount > 0 ? [pill(scene, surface(GROUND), bold(`+${rules.hiddenCount}`, subject))] : []),
  ];
}

const addressBox = (scene: Scene, rules: ShownRules | undefined): Box => ({
  ...pill(scene, dashed(scene.colour), code(rules?.address ?? '', scene.scale.subject, inkOf(scene.colour))),
  target: standsFor(scene.step.service?.key ?? ''),
});

/** Rules that the step's packet does not pass keep their shape and lose their addresses. */
export function rulesBox(scene: Scene, open: OpenNode, isIdle: boolean): Box {
  const {
    scale,
    step: { part, connection },
    colour,
    at,
  } = scene;
  const [{ node }, rules] = [open, rulesNowOf(scene, open)];
  const dimmed = (box: Box, paint: Surface) =>
    isIdle ? row({ width: box.width, height: scale.label, paint }) : { ...box, evidence: rules?.evidence };
  const address = addressBox(scene, rules ?? open.rules);
  // The packet rests on its endpoint's row.
  const packet =
    part === 'dnat' && connection && !isIdle
      ? capsuleBox(capsulesOf(scene, connection)[1], scale)
      : undefined;
  const covered =
    packet && at('follow') === 1 ? rules?.endpoints.indexOf(connection?.newDestination ?? '') : -1;
  const gap = scale.gap * (packet ? 2 : 1);
  // The old and the new rules get the same room, so that nothing moves when they are written.
  const sizes = (isIdle ? [] : [open.rules, scene.before?.get(node)]).map((one) =>
    column({ gap }, ...endpointBoxes(scene, one)),
  );
  return row(
    {},
    station(
      scene,
      `service:${node}`,
      dimmed(address, dashed(tint(colour, 0.4))),
      Number(rules !== undefined),
    ),
    centred({ grow: 1, width: scale.subject * (scene.isStacked ? 1.2 : 2) }),
    column(
      {
        gap,
        justify: 'centre',
        width: Math.max(packet?.width ?? 0, ...sizes.map(({ width }) => width)),
        height: Math.max(0, ...sizes.map(({ height }) => height)),
      },
      ...endpointBoxes(scene, rules).map((box, i) =>
        station(
          scene,
          `endpoint:${node}:${i}`,
          dimmed(box, surface(tint(colour, 0.2))),
          Number(i !== covered),
        ),
      ),
    ),
  );
}
