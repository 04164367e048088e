/** Schemas in few words: what the definitions of the Gateway API say of values, with the patterns and limits of apis/v1 of sigs.k8s.io/gateway-api. */
import type { JsonSchema, ValidationRule } from './definition.ts';

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const SUBDOMAIN = `${LABEL}(\\.${LABEL})*`;

export const text = (description: string, more: JsonSchema = {}): JsonSchema => ({
  type: 'string',
  description,
  ...more,
});
export const choice = (description: string, ...words: readonly string[]): JsonSchema =>
  text(description, { enum: words });

export const number = (description: string, minimum: number, maximum: number): JsonSchema => ({
  type: 'integer',
  format: 'int32',
  description,
  minimum,
  maximum,
});
export const port = (description: string): JsonSchema => number(description, 1, 65_535);

/** `required`: names of properties, by spaces. */
export const object = (
  description: string,
  required: string,
  properties: Readonly<Record<string, JsonSchema>>,
  more: JsonSchema = {},
): JsonSchema => ({
  type: 'object',
  description,
  properties,
  ...(required === '' ? {} : { required: required.split(' ') }),
  ...more,
});

export const list = (
  description: string,
  items: JsonSchema,
  maxItems: number,
  more: JsonSchema = {},
): JsonSchema => ({
  type: 'array',
  description,
  items,
  maxItems,
  'x-kubernetes-list-type': 'atomic',
  ...more,
});

/** Elements that are told apart by their name. */
export const byName = (description: string, items: JsonSchema, maxItems: number): JsonSchema =>
  list(description, items, maxItems, {
    'x-kubernetes-list-type': 'map',
    'x-kubernetes-list-map-keys': ['name'],
  });

export const rule = (message: string, words: string): ValidationRule => ({ message, rule: words });

export const objectName = (description: string): JsonSchema =>
  text(description, { minLength: 1, maxLength: 253 });
export const namespaceName = (description: string): JsonSchema =>
  text(description, { minLength: 1, maxLength: 63, pattern: `^${LABEL}$` });
export const sectionName = (description: string): JsonSchema =>
  text(description, { minLength: 1, maxLength: 253, pattern: `^${SUBDOMAIN}$` });
export const hostname = (description: string): JsonSchema =>
  text(description, { minLength: 1, maxLength: 253, pattern: `^(\\*\\.)?${SUBDOMAIN}$` });
/** One host, without a star. */
export const exactHostname = (description: string): JsonSchema =>
  text(description, { minLength: 1, maxLength: 253, pattern: `^${SUBDOMAIN}$` });
export const controllerName = (description: string): JsonSchema =>
  text(description, {
    minLength: 1,
    maxLength: 253,
    pattern: `^${SUBDOMAIN}\\/[A-Za-z0-9\\/\\-._~%!$&'()*+,;=:]+$`,
  });
export const groupName = (description: string, more: JsonSchema = {}): JsonSchema =>
  text(description, { maxLength: 253, pattern: `^$|^${SUBDOMAIN}$`, ...more });
export const kindName = (description: string, more: JsonSchema = {}): JsonSchema =>
  text(description, {
    minLength: 1,
    maxLength: 63,
    pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$',
    ...more,
  });

const CONDITION = object(
  'One thing that is so, or is not.',
  'lastTransitionTime message reason status type',
  {
    lastTransitionTime: text('When the status changed last.', { format: 'date-time' }),
    message: text('For people.', { maxLength: 32_768 }),
    observedGeneration: {
      type: 'integer',
      format: 'int64',
      minimum: 0,
      description: 'The generation of the object that it was found out for.',
    },
    reason: text('For programs.', {
      minLength: 1,
      maxLength: 1024,
      pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$',
    }),
    status: choice('Whether it is so.', 'True', 'False', 'Unknown'),
    type: text('What it is about.', {
      maxLength: 316,
      pattern:
        '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$',
    }),
  },
);

export const conditions = (more: JsonSchema = {}): JsonSchema =>
  list('What the controller has found.', CONDITION, 8, {
    'x-kubernetes-list-type': 'map',
    'x-kubernetes-list-map-keys': ['type'],
    ...more,
  });

/** What stands there until a controller has looked. */
export const pendingConditions = (...types: readonly string[]): readonly object[] =>
  types.map((type) => ({
    type,
    status: 'Unknown',
    reason: 'Pending',
    message: 'Waiting for controller',
    lastTransitionTime: '1970-01-01T00:00:00Z',
  }));

/** The whole of a kind: what every object has, and its own. */
export const rootSchema = (description: string, spec: JsonSchema, status?: JsonSchema): JsonSchema =>
  object(description, 'spec', {
    apiVersion: text('The version of the API that the object is written in.'),
    kind: text('What the object is.'),
    metadata: { type: 'object' },
    spec,
    ...(status === undefined ? {} : { status }),
  });
