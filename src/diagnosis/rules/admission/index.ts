import type { RuleSet } from '../../rule.ts';
import english from './en.json' with { type: 'json' };
import { refusalRules } from './refused.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const admission: RuleSet = { rules: [...refusalRules], english, chinese };
