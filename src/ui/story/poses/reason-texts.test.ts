import { expect, test } from 'vitest';
import type { Reason } from '../../../protocol/reason.ts';
import en from '../../kit/i18n/en/reason.json';
import zhCN from '../../kit/i18n/zh-CN/reason.json';

const ACTS = ['wanted', 'saw', 'finding', 'action'];
/** A wait is a step of its own, with a title and a caption. */
const WAITS = [...ACTS, 'actor', 'what', 'why'];

/** The type makes a new rule fail to compile until it is listed. */
const PARTS: Readonly<Record<Reason['rule'], readonly string[]>> = {
  pods: ACTS,
  replicas: ACTS,
  rollout: ACTS,
  history: ACTS,
  completions: ACTS,
  failures: ACTS,
  backoff: WAITS,
  deadline: ACTS,
  ttl: ACTS,
  schedule: ACTS,
  'schedule.wait': WAITS,
  usage: ACTS,
  'usage.hold': WAITS,
  bounds: ACTS,
  disabled: WAITS,
  heartbeat: ACTS,
  toleration: ACTS,
  'toleration.wait': WAITS,
  probe: ACTS,
  template: ACTS,
  paused: WAITS,
  suspended: WAITS,
  ordinals: ACTS,
  order: WAITS,
  revision: ACTS,
  nodes: ACTS,
  adopt: ACTS,
  release: ACTS,
  replace: ACTS,
  policy: ACTS,
  endpoints: ACTS,
  owner: ACTS,
  foreground: ACTS,
  orphan: ACTS,
  dependents: ACTS,
  contents: ACTS,
  emptied: ACTS,
  missing: ACTS,
  volume: ACTS,
  consumer: WAITS,
  unbound: WAITS,
  provision: ACTS,
  available: ACTS,
  reclaim: ACTS,
  unused: ACTS,
  used: WAITS,
  metrics: WAITS,
  conditions: ACTS,
  taint: ACTS,
  abandoned: ACTS,
  generated: ACTS,
  address: ACTS,
  containers: ACTS,
  mount: ACTS,
};

test.each([
  ['en', en],
  ['zh-CN', zhCN],
])('every rule has all its texts in %s', (_, texts) => {
  const codes = Object.entries(PARTS).flatMap(([rule, parts]) =>
    parts.map((part) => `reason.${rule}.${part}`),
  );
  expect(codes.filter((code) => !(code in texts))).toEqual([]);
});
