import type { RuleSet } from '../../rule.ts';
import { bindingRules } from './bindings.ts';
import english from './en.json' with { type: 'json' };
import { forbiddenCommandRule, forbiddenRule } from './forbidden.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const access: RuleSet = {
  rules: [forbiddenCommandRule, forbiddenRule, ...bindingRules],
  english,
  chinese,
};
