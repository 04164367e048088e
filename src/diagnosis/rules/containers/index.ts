import type { RuleSet } from '../../rule.ts';
import english from './en.json' with { type: 'json' };
import { imageRules } from './images.ts';
import { referenceRules } from './references.ts';
import { crashRules } from './crashes.ts';
import { readinessRules } from './readiness.ts';
import { failedPodRules } from './failed-pods.ts';
import chinese from './zh-CN.json' with { type: 'json' };

export const containers: RuleSet = {
  rules: [...imageRules, ...referenceRules, ...crashRules, ...readinessRules, ...failedPodRules],
  english,
  chinese,
};
