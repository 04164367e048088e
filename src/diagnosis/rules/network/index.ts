import type { RuleSet } from '../../rule.ts';
import english from './en.json' with { type: 'json' };
import { ingressRules } from './ingress.ts';
import { requestRule } from './requests.ts';
import { serviceRule } from './services.ts';
import { execRule } from './commands.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const network: RuleSet = {
  rules: [execRule, requestRule, ...ingressRules, serviceRule],
  english,
  chinese,
};
