/** The topic `operator`: the controller for the step's custom resource. It is dashed unless a Pod watches that resource. */
import '../texts.ts';
import { RefreshCw } from 'lucide-react';
import { ease, glide } from '../../../diagram/easing.ts';
import { point, rect, rightOf } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { fitText } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import { PLACES } from '../../layout.ts';
import { Box, Fade, Icon, Label } from '../../shapes/basics.tsx';
import { Badge, Trail } from '../../shapes/component.tsx';
import type { Story } from '../input/use-story.ts';
import { cardOverNodes, presenceOf, shotOverNodes } from '../model/over-nodes.ts';
import { lastVersionOf } from '../model/subjects.ts';
import type { ShotOf } from '../model/topic.ts';
import { podsWatching } from './watching-pods.ts';

const SUBJECT = 'operator';
const COLUMN = cardOverNodes(440);
const CARD = rect(COLUMN.x + 60, PLACES.etcd.y + 40, COLUMN.width, 320);
/** The wires to the nodes would end in empty space. */
const NODE_WIRES = { ...COLUMN, x: rightOf(PLACES.controlPlane) + 1 };
const STAGES = ['watch', 'compare', 'write'] as const;
const FIRST_STAGE_Y = PLACES.apiserver.y + 22;
const STAGE_PITCH = 50;

const isOwn = (key: string): boolean => key === SUBJECT;
const shotOf: ShotOf = (step, context) =>
  step.subjects?.some(isOwn) ? shotOverNodes(step, context, CARD) : undefined;

function Layer({ story }: { readonly story: Story }) {
  const t = useText();
  const { trace } = useSession();
  const us = useAtPlayhead((_, now) => presenceOf(story(), isOwn) && now);
  const presence = presenceOf(story(), isOwn);
  const [key] = presence?.shown.unfolded.records ?? [];
  if (us === undefined || presence === undefined || key === undefined) return null;
  const kind = lastVersionOf(trace, key, us)?.kind ?? '';
  const pod = podsWatching(trace, us, key)[0]?.split('/').at(-1);
  const colour = pod ? 'var(--st-ready)' : 'var(--st-warning)';
  const wireAt = (y: number) => [point(rightOf(PLACES.apiserver), y), point(CARD.x, y)];
  return (
    <Fade opacity={presence.opacity}>
      <Box box={NODE_WIRES} radius={0} fill="var(--bg)" />
      <g data-subject={SUBJECT}>
        <Box
          box={CARD}
          radius={14}
          fill="var(--bg)"
          stroke={colour}
          strokeWidth={2}
          strokeDasharray={pod ? undefined : '8 8'}
        />
        <Icon icon={RefreshCw} x={CARD.x + 38} y={CARD.y + 42} size={28} colour={colour} />
        <Label x={CARD.x + 66} y={CARD.y + 42} size={28} weight={600}>
          {t('clusterScene.operator', { kind })}
        </Label>
        <Label x={CARD.x + 24} y={CARD.y + 88} size={23} weight={600} fill={colour}>
          {fitText(pod ?? t('clusterScene.operator.missing'), CARD.width - 40, 23)}
        </Label>
        {STAGES.map((stage, i) => {
          const y = FIRST_STAGE_Y + i * STAGE_PITCH;
          const from = 0.2 + i * 0.25;
          const shown = ease(presence.opening, from, from + 0.25);
          return (
            <g key={stage}>
              <Badge
                at={point(CARD.x + 38, y)}
                number={i + 1}
                shown={shown}
                colour="var(--t2)"
                scale={1.15}
              />
              <Fade opacity={shown}>
                <Label x={CARD.x + 66} y={y} size={23} fill={pod ? 'var(--t1)' : 'var(--t2)'}>
                  {t(`clusterScene.operator.${stage}`, { kind })}
                </Label>
              </Fade>
              {stage !== 'compare' && (
                <Trail
                  route={routeThrough(stage === 'watch' ? wireAt(y) : wireAt(y).toReversed())}
                  share={glide(presence.opening, from, from + 0.25)}
                  colour={colour}
                  isWatch={stage === 'watch' || !pod}
                />
              )}
            </g>
          );
        })}
      </g>
    </Fade>
  );
}

export const OPERATOR_TOPIC = { shotOf, Layer };
