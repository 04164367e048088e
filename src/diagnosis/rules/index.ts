import type { RuleSet } from '../rule.ts';
import { access } from './access/index.ts';
import { admission } from './admission/index.ts';
import { autoscaling } from './autoscaling/index.ts';
import { cluster } from './cluster/index.ts';
import { containers } from './containers/index.ts';
import { deletion } from './deletion/index.ts';
import { network } from './network/index.ts';
import { scheduling } from './scheduling/index.ts';
import { storage } from './storage/index.ts';
import { workloads } from './workloads/index.ts';

/** Among chains of equal length to one root cause, the one that starts in an earlier set is shown. */
export const RULE_SETS: readonly RuleSet[] = [
  network,
  access,
  workloads,
  autoscaling,
  admission,
  scheduling,
  containers,
  storage,
  deletion,
  cluster,
];
