/** The topic `operator`: the controller for the step's custom resource. It is dashed unless a Pod watches that resource. */
import { RefreshCw } from 'lucide-react';
import { ease, glide } from '../../../diagram/easing.ts';
import { bottomOf, boundsOf, centreOf, point, rect, rightOf } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { fitText } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import { PLACES } from '../../layout.ts';
import { Box, Fade, Icon, Label } from '../../shapes/basics.tsx';
import { Badge, Trail } from '../../shapes/component.tsx';
import { lastVersionOf } from '../model/subjects.ts';
import type { Topic, TopicProps } from '../model/topic.ts';
import { APISERVER, ETCD } from '../model/topology.ts';
import { podsWatching } from './watching-pods.ts';
import '../texts.ts';

const SUBJECT = 'operator';
const CARD = rect(880, 118, 440, 320);
const RECORDS = { ...PLACES.etcd, y: 20, height: 210 };

const STAGES = ['watch', 'compare', 'write'] as const;
const FIRST_STAGE_Y = PLACES.apiserver.y + 22;
const STAGE_PITCH = 50;

const planOf: Topic['planOf'] = (step, { isNarrow }) =>
  !isNarrow && step.subjects?.includes(SUBJECT)
    ? {
        cards: [ETCD, APISERVER],
        area: boundsOf([RECORDS, CARD]),
        side: 'left',
        slots: { [ETCD]: RECORDS, [APISERVER]: PLACES.apiserver },
      }
    : undefined;

function View({ step, previous, progress }: TopicProps) {
  const t = useText();
  const { trace } = useSession();
  const us = useAtPlayhead((_, now) => now);
  const key = step.subjects?.find((one) => lastVersionOf(trace, one, us));
  if (key === undefined) return null;
  const opening = previous ? 1 : progress;
  const kind = lastVersionOf(trace, key, us)?.kind ?? '';
  const pod = podsWatching(trace, us, key)[0]?.split('/').at(-1);
  const colour = pod ? 'var(--st-ready)' : 'var(--st-warning)';
  const wireAt = (y: number) => [point(rightOf(PLACES.apiserver), y), point(CARD.x, y)];
  return (
    <g data-subject={SUBJECT}>
      <path
        d={`M${centreOf(RECORDS).x} ${bottomOf(RECORDS)}V${PLACES.apiserver.y}`}
        stroke="var(--line2)"
        strokeWidth={1.5}
      />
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
        const shown = ease(opening, from, from + 0.25);
        return (
          <g key={stage}>
            <Badge at={point(CARD.x + 38, y)} number={i + 1} shown={shown} colour="var(--t2)" scale={1.15} />
            <Fade opacity={shown}>
              <Label x={CARD.x + 66} y={y} size={23} fill={pod ? 'var(--t1)' : 'var(--t2)'}>
                {t(`clusterScene.operator.${stage}`, { kind })}
              </Label>
            </Fade>
            {stage !== 'compare' && (
              <Trail
                route={routeThrough(stage === 'watch' ? wireAt(y) : wireAt(y).toReversed())}
                share={glide(opening, from, from + 0.25)}
                colour={colour}
                isWatch={stage === 'watch' || !pod}
              />
            )}
          </g>
        );
      })}
    </g>
  );
}

export const OPERATOR_TOPIC: Topic = { planOf, View };
