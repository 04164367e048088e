/** The two motions that rewrite a source address: a reply passing conntrack, and SNAT. */
import { glide, ramp } from '../../../../diagram/easing.ts';
import { point } from '../../../../diagram/geometry.ts';
import type { Route } from '../../../../diagram/route.ts';
import { useText } from '../../../../kit/i18n.ts';
import { Fade, Place } from '../../../shapes/basics.tsx';
import { FAILED } from '../../../shapes/block.tsx';
import { Trail } from '../../../shapes/component.tsx';
import { replyPathOf, routeOf, rowOf, snatPathOf, spanOf } from '../model/paths.ts';
import { vethOf } from '../model/picture.ts';
import { AT } from '../model/stage.ts';
import { Conntrack } from './kernel.tsx';
import type { RequestMotionProps } from './motion.ts';
import { Capsule, Mark, PACKET } from './shapes.tsx';

function factsOf({ picture, row, connection }: RequestMotionProps) {
  const { source, newSource, destination, newDestination, outcome, answer, server, serverNode } = connection;
  if (picture.step.part === 'snat') {
    const ghostAt = connection.client === '' ? undefined : vethOf(row, connection.client).at(-1);
    return {
      path: snatPathOf(picture, row, connection),
      before: source,
      after: newSource,
      entry: [source, newSource],
      title: 'SNAT',
      // The request stops on the lane, so its entry lies above it.
      entryY: -58,
      status: '',
      ghostAt,
    };
  }
  const target = rowOf(picture, serverNode);
  const status =
    outcome === 'answered'
      ? (/^\d+$/.exec(answer?.verb ?? '')?.[0] ?? '')
      : outcome === 'refused'
        ? 'RST'
        : 'ICMP';
  const ghostAt = target && target !== row ? vethOf(target, server).at(-1) : undefined;
  return {
    path: replyPathOf(picture, row, connection),
    before: newDestination,
    after: destination,
    entry: [destination, newDestination],
    title: 'conntrack',
    entryY: 0,
    status,
    ghostAt,
  };
}

export function SourceRewrite(props: RequestMotionProps) {
  const { picture, row, connection, progress, children } = props;
  const t = useText();
  const isReply = picture.step.part === 'reply';
  if (isReply && connection.answer === undefined) return children;
  const { path, before, after, entry, entryY, title, status, ghostAt } = factsOf(props);
  const [toRewrite, onward, arrival] = path.map(routeOf) as [Route, Route, Route];
  const isRewritten = before !== after;
  const [first, second] = [glide(progress, 0, isRewritten ? 0.5 : 0.85), glide(progress, 0.75, 0.92)];
  const colour = isReply && connection.outcome !== 'answered' ? FAILED : PACKET;
  const shared = {
    span: spanOf(picture, row),
    word: `${status} ${t('packet.from')}`.trim(),
    address: before,
    colour,
  };
  return (
    <>
      <Trail
        route={toRewrite}
        share={first * (1 + 4 / toRewrite.length)}
        colour={colour}
        hasHead={false}
        width={3.5}
      />
      <Trail route={onward} share={second} colour={colour} hasHead={false} width={3.5} />
      <Trail
        route={arrival}
        share={arrival.length < 1 ? 0 : glide(progress, 0.9, 1)}
        colour={colour}
        width={3.5}
      />
      {children}
      {isRewritten && (
        <>
          <Place at={point(row.x, row.y + entryY)}>
            <Mark
              at={point(AT.forkX + 28, 104)}
              number={1}
              shown={ramp(first, 0.6, 0.9)}
              text={title}
              colour={colour}
            />
            <Conntrack from={entry[0] ?? ''} to={entry[1] ?? ''} light={ramp(first, 0.6, 0.9)} />
          </Place>
          <Fade opacity={ramp(first, 0.3, 0.6)}>
            {ghostAt && <Capsule {...shared} at={ghostAt} look="ghost" />}
          </Fade>
        </>
      )}
      <g data-subject={isReply ? 'packet:reply' : isRewritten ? 'packet:snat' : undefined}>
        <Capsule
          {...shared}
          at={second > 0 ? onward.at(second) : toRewrite.at(first)}
          newAddress={after}
          flip={isRewritten ? glide(progress, 0.52, 0.74) : 0}
          look={isReply ? 'reply' : 'request'}
          scale={ramp(progress, 0, 0.08)}
        />
      </g>
    </>
  );
}
