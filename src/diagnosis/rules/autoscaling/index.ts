import type { RuleSet } from '../../rule.ts';
import english from './en.json' with { type: 'json' };
import { autoscalerRules } from './autoscalers.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const autoscaling: RuleSet = { rules: [...autoscalerRules], english, chinese };
