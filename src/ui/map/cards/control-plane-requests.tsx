/** Shows how many external requests reached the control plane. */
import { useText } from '../../kit/i18n.ts';
import { useThrottledAtPlayhead } from '../../session/hooks.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import css from './request-path-card.module.css';

interface RequestsHereProps {
  readonly isLarge?: boolean;
  readonly isShort?: boolean;
}

/** How many of the requests from outside came to the control plane. */
export function ControlPlaneRequests({ isLarge = false, isShort = false }: RequestsHereProps) {
  const t = useText();
  const sent = useThrottledAtPlayhead((trace, us) => clientsAt(trace, us)?.sent ?? 0);
  const here = useThrottledAtPlayhead((trace, us) => trace.traffic.strayCount(trace.traffic.sinceUs(us), us));
  const words = t(isShort ? 'traffic.hereShort' : 'traffic.here', { n: here, of: sent });
  return <span className={isLarge ? 'numbers' : `${css.here} numbers`}>{words}</span>;
}
