import { formatDuration } from '../../../kit/template.ts';
import type { MetricsNotice } from '../../../../protocol/addons/metrics.ts';

const ROLE_KINDS = ['Node', 'Pod', 'Service', 'Endpoints', 'EndpointSlice', 'Ingress'];

export const roleKindOf = (role: string): string =>
  ROLE_KINDS.find((kind) => kind.toLowerCase() === role) ?? 'static_configs';

/** A duration in whole seconds, for countdowns. */
export const wholeSeconds = (us: number): string =>
  us < 500_000 ? '0 s' : formatDuration(Math.round(us / 1e6) * 1e6);

/** A duration as a configuration file has it: `1m`, `15s`. */
export const settingText = (us: number): string => wholeSeconds(us).replaceAll(' ', '');

/** An alert that joins a group after its first notification waits for the next group_interval. */
export const waitTextOf = ({ startsAtUs, toldAtUs, groupWaitInUs }: MetricsNotice): string =>
  toldAtUs - startsAtUs > groupWaitInUs + 1_000_000
    ? 'group_interval'
    : `group_wait: ${settingText(groupWaitInUs)}`;
