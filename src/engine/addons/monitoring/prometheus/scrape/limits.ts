/** Limits of what a target may serve. Models verifyLabelLimits of scrape/scrape.go of Prometheus. */
import { utf8Bytes } from '../../../../../base/encoding/utf8.ts';
import type { ScrapeLimits } from '../config/scrape-config.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { type Labels, valueOf } from '../labels.ts';

const LONGEST_SHOWN = 50;
const shown = (text: string) => Array.from(text).slice(0, LONGEST_SHOWN).join('');

export function labelLimitProblem(labels: Labels, limits: ScrapeLimits): string | undefined {
  const metric = `metric: ${shown(valueOf(labels, '__name__'))}`;
  const count = labels.length / 2;
  if (limits.labelLimit > 0 && count > limits.labelLimit)
    return `label_limit exceeded (${metric}, number of labels: ${count}, limit: ${limits.labelLimit})`;
  const { labelNameLengthLimit, labelValueLengthLimit } = limits;
  if (labelNameLengthLimit === 0 && labelValueLengthLimit === 0) return undefined;
  for (let i = 0; i < labels.length; i += 2) {
    const [name, value] = [labels[i] as string, labels[i + 1] as string];
    const [nameLength, valueLength] = [utf8Bytes(name).length, utf8Bytes(value).length];
    if (labelNameLengthLimit > 0 && nameLength > labelNameLengthLimit)
      return `label_name_length_limit exceeded (${metric}, label name: ${shown(name)}, length: ${nameLength}, limit: ${labelNameLengthLimit})`;
    if (labelValueLengthLimit > 0 && valueLength > labelValueLengthLimit)
      return (
        `label_value_length_limit exceeded (${metric}, label name: ${shown(name)}, value: ${quote(shown(value))}, ` +
        `length: ${valueLength}, limit: ${labelValueLengthLimit})`
      );
  }
  return undefined;
}
