import type { RuleSet } from '../../rule.ts';
import english from './en.json' with { type: 'json' };
import { replicaRules } from './replicas.ts';
import { jobRules } from './jobs.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const workloads: RuleSet = { rules: [...replicaRules, ...jobRules], english, chinese };
