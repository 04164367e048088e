import type { RuleSet } from '../../rule.ts';
import english from './en.json' with { type: 'json' };
import { claimRules } from './claims.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const storage: RuleSet = { rules: [...claimRules], english, chinese };
