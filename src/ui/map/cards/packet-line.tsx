import { memo } from 'react';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { isTraffic } from '../../trace/traffic/traffic-log.ts';
import { isTooFastToFollow } from '../../scene/cluster/model/playback-speed.ts';
import css from './request-path-card.module.css';

/** The newest packet on its way, with where it comes from and where it goes. */
function newestPacket({ trace, playhead }: Session, us: number): string {
  if (isTooFastToFollow(playhead)) return '';
  const hop = trace.hopsInFlight(us).findLast(({ wire }) => isTraffic(wire));
  return hop === undefined ? '' : `${hop.verb}  ${hop.label}`;
}

/** At Wire: what is written on the newest packet. */
export const PacketLine = memo(function PacketLine() {
  const session = useSession();
  const isWire = useSessionState((state) => state.depth === 3);
  const text = useAtPlayhead((_, us) => (isWire ? newestPacket(session, us) : ''));
  return <p className={`${css.packet} mono`}>{text}</p>;
});
