/** The fields of `lab.yaml` that choose a variant. They are read before any variable has a value. */
import * as v from 'valibot';
import { complaint, type Schema } from '../../base/schema/issue.ts';
import { isMapping, mapping, openMapping, orderedDictionary } from '../../base/schema/mappings.ts';
import { convert, either, integer, oneOrMany, text } from '../../base/schema/values.ts';

const PLANTED_MAX = 5;

interface Range {
  readonly from: number;
  readonly to: number;
}

const range = (min: number, max: number): Schema<Range> =>
  convert(mapping({ from: integer(min, max), to: integer(min, max) }), (ends, report) =>
    ends.to < ends.from ? report(complaint('must not be less than "from"'), 'to') : ends,
  );

const choices = convert(oneOrMany(text), (values, report) => {
  if (values.length === 0) return report(complaint('needs at least one value'));
  return values.some((value) => value.includes('\n')) ? report(complaint('must be one line')) : values;
});

export const variableSchema: Schema<Range | readonly string[]> = either(
  isMapping,
  range(0, 1_000_000_000),
  choices,
);
export const plantSchema: Schema<Range | number> = either(
  isMapping,
  range(1, PLANTED_MAX),
  integer(1, PLANTED_MAX),
);

/** Only the values that a variant uses are read, so a default may be empty if every fault sets it. */
const variables = v.optional(orderedDictionary(v.unknown()), {});

export const templateSchema = openMapping({
  vars: variables,
  plant: v.optional(plantSchema, 1),
  faults: v.optional(orderedDictionary(openMapping({ group: v.optional(text, ''), set: variables })), {}),
});
