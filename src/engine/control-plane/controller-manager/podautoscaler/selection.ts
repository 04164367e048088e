/** Whom to measure: what the scale of a target selects. Models validateAndParseSelector of horizontal.go. */
import { parseSelector, type Selector } from '../../../../kube/notation/labels.ts';
import { splitKey } from '../../../../kube/json/value.ts';
import type { View } from '../../../client-go/controller.ts';
import { autoscalersSelecting, withSelectorClaim } from './selector-claims.ts';
import type { AutoscalerMemory } from './memory.ts';
import { podsOf } from './selected-pods.ts';
import type { Refusal } from './types.ts';

const NO_SELECTOR: Refusal = {
  event: { reason: 'SelectorRequired', message: 'selector is required' },
  condition: { reason: 'InvalidSelector', message: "the HPA target's scale is missing a selector" },
};

function refusal(reason: string, message: string): Refusal {
  return { event: { reason, message }, condition: { reason, message } };
}

/** `text` is `status.selector` of the scale; `key` names the autoscaler. */
export function selectionOf(key: string, text: string, view: View<AutoscalerMemory>): Selector | Refusal {
  if (text === '') return NO_SELECTOR;
  const selector = parseSelector(text);
  if (typeof selector === 'string')
    return refusal(
      'InvalidSelector',
      `couldn't convert selector into a corresponding internal selector object: ${selector}`,
    );
  const { pods, claims } = view.memory;
  const selected = podsOf(pods, view.caches, splitKey(key).namespace, selector);
  const claiming = autoscalersSelecting(withSelectorClaim(claims, key, selector), selected);
  return claiming.length <= 1
    ? selector
    : refusal(
        'AmbiguousSelector',
        `pods by selector ${text} are controlled by multiple HPAs: [${claiming.join(' ')}]`,
      );
}
