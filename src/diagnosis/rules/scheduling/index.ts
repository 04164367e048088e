import type { RuleSet } from '../../rule.ts';
import english from './en.json' with { type: 'json' };
import { pendingRules } from './pending.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const scheduling: RuleSet = { rules: [...pendingRules], english, chinese };
