import { forbidden } from '../../../../../kube/api/status.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import { NO_STAGE_OUTPUT, type Stage } from '../../types.ts';
import { aggregateText, claimOutsideRange, podOutsideRange, withRangeDefaults } from './limit-range.ts';
import { createsResource, type AdmissionPlugin } from './plugin.ts';

/** Fills in the resources that a Namespace's LimitRanges give by default. Models plugin/pkg/admission/limitranger. */
export const limitRanger: AdmissionPlugin = {
  name: 'LimitRanger',
  handles: (call) => createsResource(call, '', 'pods'),
  admit: (object, call, world) =>
    world.cachedIn('limitranges', call.info.namespace).reduce<Pod>(withRangeDefaults, object as Pod),
};

/** Refuses Pods and claims outside of their Namespace's LimitRanges; a claim is looked at when it changes, too. */
export const limitRangerCheck: Stage = (call, world) => {
  const { object, info } = call;
  const isPod = createsResource(call, '', 'pods');
  const isClaim =
    info.resource?.plural === 'persistentvolumeclaims' && info.subresource === '' && info.verb !== 'delete';
  if (object === undefined || !(isPod || isClaim)) return NO_STAGE_OUTPUT;
  for (const range of world.cachedIn('limitranges', info.namespace)) {
    const complaints = isPod ? podOutsideRange(object as Pod, range) : claimOutsideRange(object, range);
    if (complaints.length > 0)
      return forbidden(
        { group: '', plural: info.resource?.plural ?? '' },
        object.metadata.name ?? '',
        aggregateText(complaints),
      );
  }
  return NO_STAGE_OUTPUT;
};
