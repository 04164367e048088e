import type { RuleSet } from '../../rule.ts';
import english from './en.json' with { type: 'json' };
import { commandRules } from './commands.ts';
import { nodeRules } from './nodes.ts';
import { controlPlaneRules } from './control-plane.ts';
import { faultRules } from './faults.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const cluster: RuleSet = {
  rules: [...commandRules, ...nodeRules, ...controlPlaneRules, ...faultRules],
  english,
  chinese,
};
