import type { RuleSet } from '../../rule.ts';
import english from './en.json' with { type: 'json' };
import { drainRules } from './drains.ts';
import { finalizerRules } from './finalizers.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const deletion: RuleSet = { rules: [...drainRules, ...finalizerRules], english, chinese };
