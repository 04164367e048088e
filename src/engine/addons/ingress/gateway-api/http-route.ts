/** The schema of HTTPRoute. Models apis/v1/httproute_types.go of sigs.k8s.io/gateway-api. */
import type { JsonSchema, ValidationRule } from '../../../../kube/schema/custom-resources/definition.ts';
import {
  byName,
  choice,
  conditions,
  controllerName,
  exactHostname,
  groupName,
  hostname,
  kindName,
  list,
  namespaceName,
  number,
  object,
  objectName,
  port,
  rule,
  sectionName,
  text,
  rootSchema,
} from '../../../../kube/schema/custom-resources/schema-builders.ts';

export const GATEWAY_GROUP = 'gateway.networking.k8s.io';

const parentRef = (description: string) =>
  object(description, 'name', {
    group: groupName('The group of the parent.', { default: GATEWAY_GROUP }),
    kind: kindName('The kind of the parent.', { default: 'Gateway' }),
    namespace: namespaceName('The namespace of the parent; that of the route when it is left out.'),
    name: objectName('The name of the parent.'),
    sectionName: sectionName('One listener of the parent; all of them when it is left out.'),
    port: port('The listeners of this port only.'),
  });

const headerName = (description: string) =>
  text(description, { minLength: 1, maxLength: 256, pattern: "^[A-Za-z0-9!#$%&'*+\\-.^_\\x60|~]+$" });

const valueMatch = (what: string) =>
  object(`A ${what} that a request needs to have.`, 'name value', {
    type: { ...choice('How the value is compared.', 'Exact', 'RegularExpression'), default: 'Exact' },
    name: headerName(`The name of the ${what}.`),
    value: text('The value, or an expression for it.', { minLength: 1, maxLength: 4096 }),
  });

const IS_PLAIN_PATH = "self.type in ['Exact','PathPrefix']";
const plainPath = (message: string, words: string) =>
  rule(`${message} when type one of ['Exact', 'PathPrefix']`, `(${IS_PLAIN_PATH}) ? ${words} : true`);
const ANY_PATH = { type: 'PathPrefix', value: '/' };

const PATH = object(
  'The path that a request needs to have.',
  '',
  {
    type: {
      ...choice(
        'How the value is compared; prefixes go by whole segments.',
        'Exact',
        'PathPrefix',
        'RegularExpression',
      ),
      default: 'PathPrefix',
    },
    value: text('The path, or an expression for it.', { maxLength: 1024, default: '/' }),
  },
  {
    default: ANY_PATH,
    'x-kubernetes-validations': [
      plainPath("value must be an absolute path and start with '/'", "self.value.startsWith('/')"),
      plainPath("must not contain '//'", "!self.value.contains('//')"),
      plainPath("must not contain '/../'", "!self.value.contains('/../')"),
      plainPath("must not contain '#'", "!self.value.contains('#')"),
    ],
  },
);

const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'CONNECT', 'OPTIONS', 'TRACE', 'PATCH'];
const MATCH = object('What a request needs to have, all of it.', '', {
  path: PATH,
  headers: byName('Headers.', valueMatch('header'), 16),
  queryParams: byName('Parameters of the query.', valueMatch('parameter'), 16),
  method: choice('The method.', ...METHODS),
});

const HEADER = object('A header with its value.', 'name value', {
  name: headerName('The name; case does not count.'),
  value: text('The value.', { minLength: 1, maxLength: 4096 }),
});
const headerFilter = (description: string) =>
  object(description, '', {
    set: byName('Replaces headers, or adds those that are not there.', HEADER, 16),
    add: byName('Adds to headers.', HEADER, 16),
    remove: list('Removes headers.', { type: 'string' }, 16, { 'x-kubernetes-list-type': 'set' }),
  });

const replaced = (field: string, type: string): readonly ValidationRule[] => [
  rule(
    `${field} must be specified when type is set to '${type}'`,
    `self.type == '${type}' ? has(self.${field}) : true`,
  ),
  rule(`type must be '${type}' when ${field} is set`, `has(self.${field}) ? self.type == '${type}' : true`),
];
const MODIFIED_PATH = object(
  'Another path.',
  'type',
  {
    type: choice('What of the path is replaced.', 'ReplaceFullPath', 'ReplacePrefixMatch'),
    replaceFullPath: text('Stands for the whole path.', { maxLength: 1024 }),
    replacePrefixMatch: text('Stands for the prefix that matched.', { maxLength: 1024 }),
  },
  {
    'x-kubernetes-validations': [
      ...replaced('replaceFullPath', 'ReplaceFullPath'),
      ...replaced('replacePrefixMatch', 'ReplacePrefixMatch'),
    ],
  },
);

/** Each filter with its own field, named as its type begins in lower case. */
const FILTERS: Readonly<Record<string, readonly [field: string, schema: JsonSchema]>> = {
  RequestHeaderModifier: ['requestHeaderModifier', headerFilter('Changes headers of the request.')],
  ResponseHeaderModifier: ['responseHeaderModifier', headerFilter('Changes headers of the answer.')],
  RequestMirror: [
    'requestMirror',
    object('Sends every request to another backend, too, whose answers nobody gets.', 'backendRef', {
      backendRef: object('That backend.', 'name', {
        group: groupName('Its group.', { default: '' }),
        kind: kindName('Its kind.', { default: 'Service' }),
        namespace: namespaceName('Its namespace; that of the route when it is left out.'),
        name: objectName('Its name.'),
        port: port('Its port.'),
      }),
    }),
  ],
  RequestRedirect: [
    'requestRedirect',
    object('Sends the client elsewhere.', '', {
      scheme: choice('Another scheme.', 'http', 'https'),
      hostname: exactHostname('Another host.'),
      path: MODIFIED_PATH,
      port: port('Another port.'),
      statusCode: {
        type: 'integer',
        description: 'The code of the answer.',
        enum: [301, 302, 303, 307, 308],
        default: 302,
      },
    }),
  ],
  URLRewrite: [
    'urlRewrite',
    object('The backend is asked for something else than the client has asked for.', '', {
      hostname: exactHostname('Another host.'),
      path: MODIFIED_PATH,
    }),
  ],
  ExtensionRef: [
    'extensionRef',
    object('A filter that is no part of the Gateway API.', 'group kind name', {
      group: groupName('Its group.'),
      kind: kindName('Its kind.'),
      name: objectName('Its name.'),
    }),
  ],
};

const filters = (description: string) =>
  list(
    description,
    object(
      'A change to requests or answers.',
      'type',
      {
        type: choice('Which filter it is.', ...Object.keys(FILTERS)),
        ...Object.fromEntries(Object.values(FILTERS)),
      },
      {
        'x-kubernetes-validations': Object.entries(FILTERS).flatMap(([type, [field]]) => [
          rule(
            `filter.${field} must be nil if the filter.type is not ${type}`,
            `!(has(self.${field}) && self.type != '${type}')`,
          ),
          rule(
            `filter.${field} must be specified for ${type} filter.type`,
            `!(!has(self.${field}) && self.type == '${type}')`,
          ),
        ]),
      },
    ),
    16,
    {
      'x-kubernetes-validations': [
        rule(
          'May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both',
          "!(self.exists(f, f.type == 'RequestRedirect') && self.exists(f, f.type == 'URLRewrite'))",
        ),
      ],
    },
  );

const BACKEND = object(
  'Who answers a share of the requests.',
  'name',
  {
    group: groupName('The group of the backend.', { default: '' }),
    kind: kindName('The kind of the backend.', { default: 'Service' }),
    namespace: namespaceName(
      'The namespace of the backend; that of the route when it is left out. Another one needs a ReferenceGrant there.',
    ),
    name: objectName('The name of the backend.'),
    port: port('The port of the Service.'),
    weight: {
      ...number('Its share: this, of the sum of all weights of the rule.', 0, 1_000_000),
      default: 1,
    },
    filters: filters('Changes for requests that go to this backend.'),
  },
  {
    'x-kubernetes-validations': [
      rule(
        'Must have port for Service reference',
        "(size(self.group) == 0 && self.kind == 'Service') ? has(self.port) : true",
      ),
    ],
  },
);

const prefixOnly = (field: string, name: string) =>
  rule(
    `When using ${name} filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified`,
    `(has(self.filters) && self.filters.exists_one(f, has(f.${field}) && has(f.${field}.path) && f.${field}.path.type == 'ReplacePrefixMatch' && has(f.${field}.path.replacePrefixMatch))) ? (size(self.matches) == 1 && has(self.matches[0].path) && self.matches[0].path.type == 'PathPrefix') : true`,
  );

const RULE = object(
  'Which requests it is about, and what becomes of them.',
  '',
  {
    name: sectionName('The name of the rule.'),
    matches: list('One of these is enough.', MATCH, 64, { default: [{ path: ANY_PATH }] }),
    filters: filters('Changes for all requests of the rule.'),
    backendRefs: list('Who answers. Without any the answer is 500.', BACKEND, 16),
  },
  {
    'x-kubernetes-validations': [
      rule(
        'RequestRedirect filter must not be used together with backendRefs',
        '(has(self.backendRefs) && size(self.backendRefs) > 0) ? (!has(self.filters) || self.filters.all(f, !has(f.requestRedirect))): true',
      ),
      prefixOnly('requestRedirect', 'RequestRedirect'),
      prefixOnly('urlRewrite', 'URLRewrite'),
    ],
  },
);

export const HTTP_ROUTE: JsonSchema = rootSchema(
  'Where HTTP requests go that reach a Gateway.',
  object('What is wanted.', '', {
    parentRefs: list(
      'The Gateways whose requests it is about.',
      parentRef('A Gateway, or a listener of it.'),
      32,
    ),
    hostnames: list(
      'Hosts that clients ask for; all of the listener when there are none.',
      hostname('A host, or `*.` and what it ends with.'),
      16,
    ),
    rules: list('Rules. Of those that match the most specific one counts.', RULE, 16, {
      default: [{ matches: [{ path: ANY_PATH }] }],
    }),
  }),
  object('What controllers have made of it.', 'parents', {
    parents: list(
      'What became of it, by parent.',
      object('What became of it at one parent.', 'conditions controllerName parentRef', {
        parentRef: parentRef('The parent, as the route names it.'),
        controllerName: controllerName('Who has written this.'),
        conditions: conditions({ minItems: 1 }),
      }),
      32,
    ),
  }),
);
