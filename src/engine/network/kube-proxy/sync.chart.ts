import { setup } from 'xstate';
import { namedGuard, chartOf } from '../../sim/chart.ts';

/**
 * When the rules of one family are written: as soon as something has changed, but with a pause between two times, in which changes gather. After a failure it is
 * tried again without a change. Models pkg/proxy/runner/bounded_frequency_runner.go.
 */
export const syncChart = chartOf(
  setup({ guards: { 'changes wait': namedGuard('changes wait') } }).createMachine({
    id: 'rule-sync',
    initial: 'listing',
    states: {
      listing: { on: { LISTED: 'writing' } },
      writing: { on: { OVER: 'pausing' } },
      pausing: { on: { RESTED: [{ guard: 'changes wait', target: 'writing' }, { target: 'idle' }] } },
      idle: { on: { CHANGED: 'writing' } },
    },
  }),
);
