import { isRefusal, NO_STAGE_OUTPUT, type Stage } from '../../types.ts';
import { standInWarnings } from '../../warnings/stand-ins.ts';
import { addOnChecks } from './add-ons.ts';
import { certificateChecks } from './certificates.ts';
import { limitRangerCheck } from './limit-ranger.ts';
import { modelLimits } from './model-limits.ts';
import { nodeRestriction } from './node-restriction.ts';
import { admissionPolicies } from './policies.ts';
import { podResize } from './pod-resize.ts';
import { podSecurity } from './pod-security.ts';
import { onlyDefaultClass } from './priority.ts';
import { onlyClassOverhead } from './runtime-class.ts';
import { claimResize } from './storage.ts';
import { terminatingDefinitionCheck } from './terminating-definition.ts';

/** In the order in which kube-apiserver runs them, then the model's own. */
const VALIDATING: readonly Stage[] = [
  terminatingDefinitionCheck,
  limitRangerCheck,
  podSecurity,
  onlyDefaultClass,
  claimResize,
  onlyClassOverhead,
  certificateChecks,
  nodeRestriction,
  podResize,
  admissionPolicies,
  modelLimits,
  addOnChecks,
  standInWarnings,
];

/** Plugins that see the object as it will be stored. Each gives its own warnings. Webhooks and ResourceQuota follow. */
export const admit: Stage = (call, world) => {
  let { warnings } = call;
  for (const plugin of VALIDATING) {
    const result = plugin(call, world);
    if (isRefusal(result)) return result;
    if (result.warnings !== undefined) warnings = [...warnings, ...result.warnings];
  }
  return warnings === call.warnings ? NO_STAGE_OUTPUT : { warnings };
};
