/** Karmada divides one Deployment's replicas among its member clusters. */
import { type Box, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { connect } from '../../forms/parts/connect.ts';
import { FLOOR, panel, titleRow } from '../../forms/parts/panels.ts';
import { paper } from '../../forms/parts/records.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { FederationPose, MemberPose } from '../../pictures/map/federation-pose.ts';
import { bold, code, type Scale, word } from '../../shapes/basics.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { closedPod, podInk } from '../../shapes/things/pod.ts';
import { slotSurface } from '../../shapes/things/record.ts';
import { API_COLOUR, middle, SOFT } from './parts.ts';

const SLOTS_MAX = 8;

function deploymentBox(
  { template: { kind, name }, colour }: FederationPose,
  owner: string,
  count: number,
  scale: Scale,
): Box {
  const slot = row({
    width: scale.subject * 1.1,
    height: scale.subject * 1.4,
    paint: slotSurface(colour, true),
  });
  const slots = Array.from({ length: Math.min(count, SLOTS_MAX) }, () => slot);
  const replicas = row({ gap: 4 }, ...slots, row({ width: 2 }), bold(String(count), scale.subject * 1.3));
  return paper({ key: `${owner} deployment`, kind, name, colour }, scale, replicas);
}

function memberBox(
  pose: FederationPose,
  { name, deployed = 0, nodes, isOwn }: MemberPose,
  sketch: Sketch,
  t: Translate,
): Box {
  const [{ scale, isNarrow }, look] = [sketch, { colour: pose.colour, state: 'ready' } as const];
  const pods = nodes
    .flatMap((node) => node.pods)
    .slice(0, SLOTS_MAX)
    .map(({ key }) =>
      closedPod(
        key,
        look,
        { padding: isNarrow ? 3 : [scale.padding, scale.gap], cue: 0.9 },
        code(pose.template.name, isNarrow ? scale.label : scale.subject, podInk(look)),
        bold('Pod', scale.label, podInk(look)),
      ),
    );
  return panel(
    { id: `member:${name}`, grow: 1, paint: FLOOR, ...(isNarrow && { padding: 4 }) },
    scale,
    row(
      { gap: scale.gap },
      titleRow('cluster', name, scale),
      !isNarrow && word(t(isOwn ? 'map.federation.own' : 'map.federation.member'), scale.label, SOFT),
    ),
    (isNarrow ? column : row)(
      { gap: scale.gap },
      { ...deploymentBox(pose, name, deployed, scale), cue: 0.7 },
      !isNarrow && SPACER,
      wrapped(scale.subject * 9, 4, pods),
    ),
  );
}

export const divisionDrawing =
  (pose: FederationPose, t: Translate): Drawing =>
  (sketch) => {
    const [{ scale, isNarrow }, { members, template }] = [sketch, pose];
    const shares = members.map(({ deployed = 0 }) => deployed).join(' + ');
    const karmada = panel(
      { id: 'karmada' },
      scale,
      (isNarrow ? column : row)(
        { gap: scale.padding * 2, justify: 'centre', align: 'centre' },
        titleRow('system', 'Karmada', scale),
        deploymentBox(pose, 'karmada', template.replicas, scale),
        column(
          { align: 'centre', cue: 0.3 },
          word(t('map.federation.divide'), scale.label, SOFT),
          bold(`${template.replicas} = ${shares}`, scale.subject * 1.6),
        ),
      ),
    );
    const below = row(
      { gap: isNarrow ? 4 : scale.padding, align: 'stretch' },
      ...members.map((member) => memberBox(pose, member, sketch, t)),
    );
    sketch.fill(middle(karmada, row({ height: scale.subject * 3.6 }), below));
    for (const { name, deployed: n = 0 } of members)
      connect(sketch, 'karmada', `member:${name}`, {
        verb: isNarrow ? String(n) : t('architecture.replicas', { n }),
        colour: API_COLOUR,
        turn: { index: 0, count: 1 },
      });
  };
