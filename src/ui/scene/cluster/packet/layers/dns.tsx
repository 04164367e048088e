/** A name lookup: each query goes to CoreDNS, and its answer comes back. The client's node lists the names that were tried. */
import { Search } from 'lucide-react';
import { glide, ramp } from '../../../../diagram/easing.ts';
import type { Point } from '../../../../diagram/geometry.ts';
import { MONO_ADVANCE_IN_EM, monoWidth } from '../../../../diagram/text-width.ts';
import { useText } from '../../../../kit/i18n.ts';
import { useSession } from '../../../../session/hooks.ts';
import { dnsAnswerOf } from '../../../../trace/traffic/dns-answer.ts';
import { shortName } from '../../../../widgets/objects/short-name.ts';
import { Fade, Label, mix, Place } from '../../../shapes/basics.tsx';
import { FAILED } from '../../../shapes/block.tsx';
import { Trail } from '../../../shapes/component.tsx';
import { approachOf, onwardOf, routeOf, spanOf } from '../model/paths.ts';
import { AT, TEXT, WIDTH } from '../model/stage.ts';
import { KernelTitle } from './kernel.tsx';
import type { RequestMotionProps } from './motion.ts';
import { Capsule } from './shapes.tsx';

const DNS = mix('var(--w-dns)', 'var(--st-warning)', 0.45);
const QUERIES_MAX = 4;
const LEFT = AT.forkX + 14;
const RIGHT = WIDTH - 18;

const hasAddress = (answer: string): boolean => /^(\d|NOERROR)/.test(answer);

export function Dns({ picture, row, progress, children }: RequestMotionProps) {
  const t = useText();
  const { trace } = useSession();
  const queries = picture.step.queries.slice(-QUERIES_MAX);
  const index = Math.min(queries.length - 1, Math.floor(progress * queries.length));
  const query = queries[index];
  if (query === undefined) return children;
  const share = progress * queries.length - index;
  const [out, back] = [glide(share, 0, 0.45), query.answer ? glide(share, 0.55, 0.95) : 0];
  const path = [...approachOf(picture, row, query), ...onwardOf(picture, row, query)];
  const onBridges = routeOf(path.slice(1, -1));
  const [asked, answered] = [onBridges.at(out), onBridges.at(1 - back)] as [Point, Point];
  // On one bridge, the answer would cover the query.
  const isCovered = query.serverNode === row.node;
  const answer = dnsAnswerOf(trace, query);
  const shared = { span: spanOf(picture, row), icon: Search };
  return (
    <>
      <Trail route={routeOf(path)} share={out} colour={DNS} width={3.5} />
      <Trail route={routeOf(path.toReversed())} share={back} colour={DNS} width={3.5} />
      {children}
      <Place at={row}>
        {queries.length < QUERIES_MAX && <KernelTitle text={t('packet.queries')} />}
        {queries.slice(0, index + 1).map((one, i) => {
          const [y, result] = [(queries.length < QUERIES_MAX ? 50 : 24) + i * 27, dnsAnswerOf(trace, one)];
          // The last line has room for its answer below it.
          const isBelow = i === queries.length - 1 && queries.length < QUERIES_MAX - 1;
          const room = RIGHT - LEFT - (isBelow ? 0 : monoWidth(result, TEXT) + 12);
          return (
            <g key={one.first.id}>
              <Label x={LEFT} y={y} size={TEXT} weight={600} isMono>
                {shortName(one.first.label.replace(/\.$/, ''), Math.floor(room / TEXT / MONO_ADVANCE_IN_EM))}
              </Label>
              <Fade opacity={i < index ? 1 : ramp(back, 0.8, 1)}>
                <Label
                  x={isBelow ? LEFT : RIGHT}
                  y={y + (isBelow ? 30 : 0)}
                  size={isBelow ? TEXT + 8 : TEXT}
                  weight={700}
                  anchor={isBelow ? 'start' : 'end'}
                  fill={hasAddress(result) ? DNS : FAILED}
                  isMono
                >
                  {isBelow && /^\d/.test(result) ? `ClusterIP ${result}` : result}
                </Label>
              </Fade>
            </g>
          );
        })}
      </Place>
      <g data-subject="packet:dns">
        <Fade opacity={isCovered ? 1 - ramp(back, 0, 0.2) : 1}>
          <Capsule
            {...shared}
            at={asked}
            address={`${query.first.label.split('.')[0]}?`}
            colour={DNS}
            scale={ramp(share, 0, 0.08)}
          />
        </Fade>
        <Capsule
          {...shared}
          at={answered}
          address={answer}
          colour={hasAddress(answer) ? DNS : FAILED}
          look="reply"
          scale={ramp(back, 0, 0.15)}
        />
      </g>
    </>
  );
}
