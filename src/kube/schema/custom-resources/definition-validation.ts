/** What the server has against a definition. Models apis/apiextensions/validation/validation.go and schema/defaulting/validation.go. */
import { lookupTable, ownValue } from '../../../base/lookup.ts';
import {
  duplicateValue,
  type FieldError,
  forbiddenValue,
  immutableValue,
  invalidValue,
  requiredValue,
  tooManyValue,
  unsupportedValue,
} from '../../api/field-error.ts';
import { dns1035LabelErrors, dns1123SubdomainErrors } from '../../notation/names.ts';
import { isKnownFormat } from '../../notation/schema-formats.ts';
import { isObject, jsonEqual } from '../../json/value.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../validation/metadata.ts';
import {
  type Definition,
  type DefinitionNames,
  type DefinitionVersion,
  hasCondition,
  itemsOf,
  additionalOf,
  type JsonSchema,
  type PrinterColumn,
} from './definition.ts';
import { validateEmbedded } from './invariants.ts';
import { validateRuleSet } from './rule-validation.ts';
import { prunedObject } from './schema-values.ts';
import { validateBySchema } from './schema-validation.ts';
import { validateSchemaKeywords } from './schema-keywords.ts';
import { structuralErrors } from './structural.ts';

const APPROVAL = 'api-approved.kubernetes.io';
const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string'];
const COLUMN_FORMATS = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];
const SELECTABLE_MAX = 8;
const WARNING_MAX = 256;

/**
 * Inside of the server a part that is the same in all versions stands once, above them: errors name that place. Models Convert_v1_CustomResourceDefinitionSpec_To_apiextensions.
 */
function sharedPart(versions: readonly DefinitionVersion[], part: keyof DefinitionVersion): boolean {
  return versions.length > 0 && versions.every((version) => jsonEqual(version[part], versions[0]?.[part]));
}

function validateNames(names: DefinitionNames, path: string, out: FieldError[]): void {
  const label = (key: string, value: string | undefined) => {
    const errors = value ? dns1035LabelErrors(value) : [];
    if (errors.length > 0) out.push(invalidValue(`${path}.${key}`, value, errors.join(',')));
  };
  const kind = (key: 'kind' | 'listKind') => {
    const value = names[key] ?? '';
    const errors = value === '' ? [] : dns1035LabelErrors(value.toLowerCase());
    if (errors.length > 0)
      out.push(
        invalidValue(
          `${path}.${key}`,
          value,
          `may have mixed case, but should otherwise match: ${errors.join(',')}`,
        ),
      );
  };
  label('plural', names.plural);
  label('singular', names.singular);
  kind('kind');
  kind('listKind');
  names.shortNames?.forEach((name, i) => label(`shortNames[${i}]`, name));
  if (names.kind !== '' && names.kind === names.listKind)
    out.push(invalidValue(`${path}.listKind`, names.listKind, 'kind and listKind may not be the same'));
  names.categories?.forEach((name, i) => label(`categories[${i}]`, name));
}

/** What may stand beside the properties of an object that has a status of its own. */
const ROOT_KEYWORDS: ReadonlySet<string> = new Set(
  'description type format title maximum exclusiveMaximum minimum exclusiveMinimum maxLength minLength pattern maxItems minItems uniqueItems multipleOf required items properties externalDocs example x-kubernetes-preserve-unknown-fields x-kubernetes-validations'.split(
    ' ',
  ),
);
const ROOT_FIELDS =
  '[Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations]';

function validateRoot(schema: JsonSchema, path: string, hasStatus: boolean, out: FieldError[]): void {
  if (hasStatus && schema.type !== 'object')
    out.push(
      invalidValue(
        `${path}.type`,
        schema.type ?? '',
        'only "object" is allowed as the type at the root of the schema if the status subresource is enabled',
      ),
    );
  else if (hasStatus && Object.keys(schema).some((word) => !ROOT_KEYWORDS.has(word)))
    out.push(
      invalidValue(
        path,
        schema,
        `only ${ROOT_FIELDS} fields are allowed at the root of the schema if the status subresource is enabled`,
      ),
    );
  if (schema.nullable === true)
    out.push(forbiddenValue(`${path}.nullable`, 'nullable cannot be true at the root'));
}

/** Defaults have to be what they stand in for. */
function validateDefaults(schema: JsonSchema | undefined, path: string, out: FieldError[]): void {
  if (schema === undefined) return;
  const value = schema.default;
  if (value !== undefined) {
    const at = `${path}.default`;
    const embedded: FieldError[] = [];
    // Pruning a part is pruning an object that has nothing else.
    const whole = { type: 'object', properties: { value: schema } };
    if (prunedObject({ value }, whole).unknown.length > 0)
      out.push(invalidValue(at, value, 'must not have unknown fields'));
    if (isObject(value)) validateEmbedded(value, schema, embedded);
    out.push(...(embedded.length > 0 ? embedded : validateBySchema(value, schema, undefined, at)));
  }
  validateDefaults(itemsOf(schema), `${path}.items`, out);
  validateDefaults(additionalOf(schema), `${path}.additionalProperties`, out);
  for (const [name, inner] of Object.entries(schema.properties ?? {}))
    validateDefaults(inner, `${path}.properties[${name}]`, out);
}

function validateSchema(schema: JsonSchema, path: string, hasStatus: boolean, out: FieldError[]): void {
  validateRoot(schema, path, hasStatus, out);
  const structural = [...structuralErrors(schema, path)];
  if (structural.length === 0) validateDefaults(schema, path, structural);
  const words = validateSchemaKeywords(schema, path);
  out.push(...structural, ...words);
  if (structural.length === 0 && words.length === 0) out.push(...validateRuleSet(schema, path));
}

function validateColumn(
  { name, type, format, jsonPath }: PrinterColumn,
  path: string,
  out: FieldError[],
): void {
  const types = `must be one of ${COLUMN_TYPES.join(',')}`;
  if (!name) out.push(requiredValue(`${path}.name`));
  if (!type) out.push(requiredValue(`${path}.type`, types));
  else if (!COLUMN_TYPES.includes(type)) out.push(invalidValue(`${path}.type`, type, types));
  if (format && !COLUMN_FORMATS.includes(format))
    out.push(invalidValue(`${path}.format`, format, `must be one of ${COLUMN_FORMATS.join(',')}`));
  if (!jsonPath) out.push(requiredValue(`${path}.JSONPath`));
  else if (!jsonPath.startsWith('.'))
    out.push(invalidValue(`${path}.JSONPath`, jsonPath, 'must be a simple json path starting with .'));
}

function validateScale({ subresources }: DefinitionVersion, path: string, out: FieldError[]): void {
  const scale = subresources?.scale;
  if (scale === undefined) return;
  const look = (key: string, value: string | undefined, roots: readonly string[], words: string) => {
    const field = `${path}.scale.${key}`;
    if (!value) {
      if (key !== 'labelSelectorPath') out.push(requiredValue(field));
    } else if (!value.startsWith('.'))
      out.push(invalidValue(field, value, 'must be a simple json path starting with .'));
    else if (!roots.some((root) => value.startsWith(root)))
      out.push(invalidValue(field, value, `should be a json path under ${words}`));
  };
  look('specReplicasPath', scale.specReplicasPath, ['.spec.'], '.spec');
  look('statusReplicasPath', scale.statusReplicasPath, ['.status.'], '.status');
  look('labelSelectorPath', scale.labelSelectorPath, ['.spec.', '.status.'], 'either .spec or .status');
}

function schemaAt(schema: JsonSchema, path: string): JsonSchema | undefined {
  const steps = path.split('.').slice(1);
  return steps.reduce<JsonSchema | undefined>(
    (at, name) => (at?.properties === undefined ? at && additionalOf(at) : ownValue(at.properties, name)),
    schema,
  );
}

function validateSelectable(version: DefinitionVersion, path: string, out: FieldError[]): void {
  const schema = version.schema?.openAPIV3Schema ?? {};
  const seen = new Set<string>();
  version.selectableFields?.forEach(({ jsonPath }, i) => {
    const field = `${path}[${i}].jsonPath`;
    if (!jsonPath) return out.push(requiredValue(field));
    const found = jsonPath.startsWith('.') ? schemaAt(schema, jsonPath) : undefined;
    if (found === undefined) {
      const why = jsonPath.includes('[')
        ? 'array notation is not allowed'
        : jsonPath.startsWith('.')
          ? 'does not refer to a valid field'
          : `expected [ or . but got: ${jsonPath.split('.')[0]}`;
      return out.push(invalidValue(field, jsonPath, `is an invalid path: ${why}`));
    }
    if (jsonPath.startsWith('.metadata'))
      out.push(invalidValue(field, jsonPath, 'must not point to fields in metadata'));
    if (!['string', 'boolean', 'integer'].includes(found.type ?? ''))
      out.push(
        invalidValue(
          field,
          jsonPath,
          'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
        ),
      );
    if (seen.has(jsonPath)) out.push(duplicateValue(field, jsonPath));
    seen.add(jsonPath);
    return undefined;
  });
  if (seen.size > SELECTABLE_MAX) out.push(tooManyValue(path, seen.size, SELECTABLE_MAX));
}

function validateWarning(
  { deprecated, deprecationWarning }: DefinitionVersion,
  path: string,
  out: FieldError[],
): void {
  if (deprecationWarning === undefined) return;
  const complain = (detail: string) =>
    out.push(invalidValue(`${path}.deprecationWarning`, deprecationWarning, detail));
  if (deprecated !== true) complain('can only be set for deprecated versions');
  else if (deprecationWarning.length > WARNING_MAX) complain(`must be <= ${WARNING_MAX} characters long`);
  else if (deprecationWarning === '') complain('must not be an empty string');
}

/** Parts that versions have in common, and so stand above them. */
type Shared = Readonly<
  Record<'schema' | 'subresources' | 'additionalPrinterColumns' | 'selectableFields', boolean>
>;

function validateVersion(
  version: DefinitionVersion,
  path: string,
  shared: Shared,
  anyStatus: boolean,
  out: FieldError[],
): void {
  const isFirst = path.endsWith('[0]');
  /** The field path of a part; undefined if it is shared and was validated with the first version. */
  const fieldPathOf = (part: keyof Shared, above: string, own: string) =>
    shared[part] ? (isFirst ? above : undefined) : `${path}.${own}`;
  const errors = dns1035LabelErrors(version.name);
  if (errors.length > 0) out.push(invalidValue(`${path}.name`, version.name, errors.join(',')));
  validateWarning(version, path, out);
  const schema = version.schema?.openAPIV3Schema;
  const schemaPath = fieldPathOf('schema', 'spec.validation', 'schema');
  const hasStatus = shared.schema ? anyStatus : version.subresources?.status !== undefined;
  if (schema === undefined) out.push(requiredValue(`${path}.schema.openAPIV3Schema`));
  else if (schemaPath !== undefined) validateSchema(schema, `${schemaPath}.openAPIV3Schema`, hasStatus, out);
  const scalePath = fieldPathOf('subresources', 'spec.subresources', 'subresources');
  if (scalePath !== undefined) validateScale(version, scalePath, out);
  const columns = fieldPathOf(
    'additionalPrinterColumns',
    'spec.additionalPrinterColumns',
    'additionalPrinterColumns',
  );
  if (columns !== undefined)
    version.additionalPrinterColumns?.forEach((column, i) => validateColumn(column, `${columns}[${i}]`, out));
  const selectable = fieldPathOf('selectableFields', 'spec.selectableFields', 'selectableFields');
  if (selectable !== undefined) validateSelectable(version, selectable, out);
}

function validateVersions({ spec: { versions } }: Definition, out: FieldError[]): void {
  const anyStatus = versions.some(({ subresources }) => subresources?.status !== undefined);
  const shared: Shared = {
    schema: sharedPart(versions, 'schema'),
    subresources: sharedPart(versions, 'subresources'),
    additionalPrinterColumns: sharedPart(versions, 'additionalPrinterColumns'),
    selectableFields: sharedPart(versions, 'selectableFields'),
  };
  versions.forEach((version, i) => validateVersion(version, `spec.versions[${i}]`, shared, anyStatus, out));
}

/** Versions as Go prints those of the server's own type. */
const versionsValue = (versions: readonly DefinitionVersion[]) =>
  versions.map(({ name, served, storage, deprecated = false, deprecationWarning = null }) => ({
    Name: name,
    Served: served,
    Storage: storage,
    Deprecated: deprecated,
    DeprecationWarning: deprecationWarning,
    Schema: null,
    Subresources: null,
    AdditionalPrinterColumns: null,
    SelectableFields: null,
  }));

function validateConversion({ spec }: Definition, out: FieldError[]): void {
  const { strategy = '', webhook } = spec.conversion ?? {};
  const path = 'spec.conversion';
  if (strategy === '') out.push(requiredValue(`${path}.strategy`));
  else if (strategy !== 'None' && strategy !== 'Webhook')
    out.push(unsupportedValue(`${path}.strategy`, strategy, ['None', 'Webhook']));
  const client = webhook?.['clientConfig'];
  if (strategy === 'Webhook') {
    if (client === undefined)
      out.push(requiredValue(`${path}.webhookClientConfig`, 'required when strategy is set to Webhook'));
    if (!(webhook?.['conversionReviewVersions'] as readonly string[] | undefined)?.length)
      out.push(requiredValue(`${path}.conversionReviewVersions`));
  } else if (client !== undefined)
    out.push(
      forbiddenValue(`${path}.webhookClientConfig`, 'should not be set when strategy is not set to Webhook'),
    );
}

function validateSpec(definition: Definition, out: FieldError[]): void {
  const { group, scope, versions, names } = definition.spec;
  const groupErrors = dns1123SubdomainErrors(group);
  if (group === '') out.push(requiredValue('spec.group'));
  else if (groupErrors.length > 0) out.push(invalidValue('spec.group', group, groupErrors.join(',')));
  else if (!group.includes('.'))
    out.push(invalidValue('spec.group', group, 'should be a domain with at least one dot'));
  if (scope === '') out.push(requiredValue('spec.scope'));
  else if (scope !== 'Cluster' && scope !== 'Namespaced')
    out.push(unsupportedValue('spec.scope', scope, ['Cluster', 'Namespaced']));
  validateVersions(definition, out);
  if (new Set(versions.map(({ name }) => name)).size < versions.length)
    out.push(invalidValue('spec.versions', versionsValue(versions), 'must contain unique version names'));
  if (versions.filter(({ storage }) => storage).length !== 1)
    out.push(
      invalidValue(
        'spec.versions',
        versionsValue(versions),
        'must have exactly one version marked as storage version',
      ),
    );
  for (const key of ['plural', 'singular', 'kind', 'listKind'] as const)
    if (!names[key]) out.push(requiredValue(`spec.names.${key}`));
  validateNames(names, 'spec.names', out);
  validateConversion(definition, out);
}

function validateStored({ spec, status }: Definition, out: FieldError[]): void {
  const path = 'status.storedVersions';
  const stored = status?.storedVersions ?? [];
  if (stored.length === 0) {
    out.push(invalidValue(path, stored, 'must have at least one stored version'));
    return;
  }
  const storage = spec.versions.find((version) => version.storage)?.name;
  if (storage !== undefined && !stored.includes(storage))
    out.push(invalidValue(path, stored, `must have the storage version ${storage}`));
  stored.forEach((name, i) => {
    if (spec.versions.some((version) => version.name === name)) return;
    const detail = `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`;
    out.push(invalidValue(`${path}[${i}]`, name, detail));
  });
}

const LINK = 'see https://github.com/kubernetes/enhancements/pull/1111';

/** Groups of the community need to say who agreed to them. */
function approvalProblem({ metadata, spec }: Definition): FieldError | undefined {
  if (!/(?:^|\.)(?:k8s|kubernetes)\.io$/.test(spec.group)) return undefined;
  const annotation = metadata.annotations?.[APPROVAL] ?? '';
  const field = `metadata.annotations[${APPROVAL}]`;
  const words = `protected groups must have approval annotation ${JSON.stringify(APPROVAL)}`;
  if (annotation === '') return requiredValue(field, `${words}, ${LINK}`);
  const isGood = annotation.startsWith('unapproved') || /^[a-z]+:\/\/[^/]+/i.test(annotation);
  return isGood
    ? undefined
    : invalidValue(
        field,
        annotation,
        `${words} with either a URL or a reason starting with "unapproved", ${LINK}`,
      );
}

function validatePreserving({ spec }: Definition, out: FieldError[]): void {
  if (spec.preserveUnknownFields === true)
    out.push(
      invalidValue(
        'spec.preserveUnknownFields',
        true,
        'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
      ),
    );
}

/** A new definition, after its defaults and its strategy. */
export function validateDefinition(definition: Definition, out: FieldError[]): void {
  const { names, group } = definition.spec;
  const nameErrors = (name: string) => [
    ...dns1123SubdomainErrors(name),
    ...(name === `${names.plural}.${group}` ? [] : ['must be spec.names.plural+"."+spec.group']),
  ];
  validateObjectMeta(definition.metadata, false, nameErrors, 'metadata', out);
  validateSpec(definition, out);
  validateStored(definition, out);
  const approval = approvalProblem(definition);
  if (approval !== undefined) out.push(approval);
  validatePreserving(definition, out);
}

const unchanged = (next: unknown, old: unknown, field: string, out: FieldError[]) => {
  if (!jsonEqual(next, old)) out.push(immutableValue(field, next));
};

/** A changed definition: what its objects are kept by stays as it was. */
export function validateDefinitionUpdate(next: Definition, old: Definition, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateSpec(next, out);
  if (hasCondition(old, 'Established')) {
    unchanged(next.spec.scope, old.spec.scope, 'spec.scope', out);
    unchanged(next.spec.names.kind, old.spec.names.kind, 'spec.names.kind', out);
  }
  unchanged(next.spec.group, old.spec.group, 'spec.group', out);
  unchanged(next.spec.names.plural, old.spec.names.plural, 'spec.names.plural', out);
  validateStored(next, out);
  const [approval, before] = [approvalProblem(next), approvalProblem(old)];
  if (approval !== undefined && before === undefined) out.push(approval);
  validatePreserving(next, out);
}

function formatsIn(schema: JsonSchema, out: Set<string>): void {
  const { format = '', type = '' } = schema;
  const known: Readonly<Record<string, readonly string[]>> = lookupTable({
    integer: ['int32', 'int64'],
    number: ['float', 'double'],
  });
  const isKnown =
    type === '' || type === 'string' ? isKnownFormat(format) : (known[type] ?? []).includes(format);
  if (format !== '' && !isKnown) out.add(format);
  const items = itemsOf(schema);
  const rest = additionalOf(schema);
  for (const inner of [
    ...Object.values(schema.properties ?? {}),
    ...(items ? [items] : []),
    ...(rest ? [rest] : []),
  ])
    formatsIn(inner, out);
}

/** Formats that mean nothing to the server, if they are new. */
export function definitionWarnings(definition: Definition, old: Definition | undefined): readonly string[] {
  const found = ({ spec }: Definition) => {
    const formats = new Set<string>();
    for (const { schema } of spec.versions) formatsIn(schema?.openAPIV3Schema ?? {}, formats);
    return formats;
  };
  const before = old === undefined ? new Set<string>() : found(old);
  return [...found(definition)]
    .filter((format) => !before.has(format))
    .map((format) => `unrecognized format ${JSON.stringify(format)}`);
}
