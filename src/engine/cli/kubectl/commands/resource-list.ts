import { canonicalText, tryParseQuantity } from '../../../../kube/notation/quantity.ts';
import type { ResourceList } from '../../../../kube/json/value.ts';

/** `cpu=200m,memory=512Mi`; a text is what is wrong with it. Models generate/versioned populateResourceListV1. */
export function readResourceList(text: string): ResourceList | string {
  const out: Record<string, string> = {};
  for (const pair of text === '' ? [] : text.split(',')) {
    const [name = '', value, ...more] = pair.split('=');
    if (value === undefined || more.length > 0)
      return `Invalid argument syntax ${pair}, expected <resource>=<value>`;
    const quantity = tryParseQuantity(value);
    if (typeof quantity === 'string') return quantity;
    out[name] = canonicalText(quantity);
  }
  return out;
}
